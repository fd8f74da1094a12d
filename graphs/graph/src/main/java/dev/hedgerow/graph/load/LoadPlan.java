package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.load.rows.LoadSorter;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Transaction;
import java.util.Iterator;
import java.util.Optional;

/** The rows of a load that are computed from the state of the branch, as those of an import are. */
public interface LoadPlan {
    /**
     * Computes the rows for a state, unless they were computed for the same head.
     *
     * @return whether they need a bulk load
     */
    boolean prepare(BranchSnapshot branch);

    /**
     * The records of {@link LoadedRow} in key order. Those that need a bulk load are read only
     * once.
     */
    Iterator<KeyedBytes> sorted();

    /** The sorter that has the records, if it can give them as a first load. */
    default Optional<LoadSorter> sorter() {
        return Optional.empty();
    }

    /**
     * The open schema that the commit gives the branch, which needs a bulk load; empty if it stays.
     * Only the changed rows are checked, so the others must obey it.
     */
    default Optional<Schemas.Plan> migration() {
        return Optional.empty();
    }

    /**
     * Applies the {@link #migration} in the commit of a bulk load, and returns the schema version.
     */
    default int adoptSchema(Transaction tx, BranchRecord branch) {
        return branch.schemaVersion();
    }

    SourceLocations locations();

    /** Receives the progress of {@link ChangeChecker}, and can throw to end the load. */
    void written(long steps);
}
