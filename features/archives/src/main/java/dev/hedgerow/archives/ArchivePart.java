package dev.hedgerow.archives;

import dev.hedgerow.database.ErasureReport.Copy;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.List;

/** The hibernation of a graph, the time of its last backup, and its failed check. */
record ArchivePart(Store store, Hibernation hibernation) implements GraphPart {
    @Override
    public String name() {
        return "archives";
    }

    @Override
    public List<KeyRange> keys(GraphId graph) {
        return List.of(
                GraphBackup.keys(graph.value()),
                KeyRange.single(BackupCheck.FAILED.key(graph.value())));
    }

    @Override
    public void deleted(Transaction tx, GraphId graph) {
        // conflicts with the end of a wake
        var _ = Hibernation.outline(tx, graph);
    }

    @Override
    public void remove(Transaction tx, CatalogEntry graph) {
        Hibernation.abandon(tx, store, graph.id());
    }

    /** Backups stay, and are among the recorded copies. */
    @Override
    public List<Copy> eraseCopies(GraphId graph, Steps steps) {
        try {
            hibernation.deleteArchives(graph);
            return List.of();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.FORBIDDEN) {
                throw e;
            }
            // an object lock can last for years, and must not keep the erasure from other copies
            return List.of(new Copy("archive", String.valueOf(e.getMessage())));
        }
    }
}
