package dev.hedgerow.placement;

import dev.hedgerow.archives.ArchiveInspection;
import dev.hedgerow.archives.ArchiveSettings;
import dev.hedgerow.archives.Hibernation;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.machines.Machines;
import dev.hedgerow.machines.Provider;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Connects the operations on machines to graphs, erasures and webhooks.
 *
 * @param operator the tenant that gets the alerts
 */
record MachineLayers(Core core, Events events, String operator) implements Machines.Layers {
    public Machines open(Provider provider) {
        return new Machines(
                provider, core.store(), core.cells(), core.operations(), this, core.environment());
    }

    @Override
    public Stream<GraphId> graphs(Reader reader) {
        return core.graphs().all(reader);
    }

    @Override
    public void recordCopy(String place) {
        core.store()
                .transact(tx -> {
                    Copies.recordBackup(tx, core.store().lastCommitted(), place);
                    return place;
                });
    }

    @Override
    public void replaced(Transaction tx, Map<String, String> details) {
        events.emit(tx, operator, Optional.empty(), EventType.INSTANCE_REPLACED, details);
    }

    @Override
    public boolean isHibernated(Reader reader, GraphId graph) {
        return Hibernation.outline(reader, graph).isPresent();
    }

    @Override
    public Machines.ArchiveCheck checkArchive() {
        Egress.Archive archive = core.egress().archive();
        var missing = new ArrayList<>(ArchiveSettings.missing(core.store(), archive));
        try {
            if (missing.isEmpty()) {
                missing.addAll(ArchiveInspection.missingKeys(core));
            }
            Hibernation.probe(core.store(), archive);
            return new Machines.ArchiveCheck(missing, Optional.empty());
        } catch (HedgerowException e) {
            return new Machines.ArchiveCheck(missing, Optional.of(String.valueOf(e.getMessage())));
        }
    }
}
