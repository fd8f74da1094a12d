package dev.hedgerow.graph;

import dev.hedgerow.files.ColumnSink;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.RowField;
import java.util.List;

/**
 * A load into empty types that has committed, and still has its rows in memory. Columns can be
 * built from them without reading the store: see {@link GraphView#use}.
 *
 * @param epoch of erasures, when the rows were written
 * @param count the number of rows
 * @param progress of the load's request
 */
public record FirstLoad(
        GraphId graph,
        String branch,
        CommitTimestamp commit,
        long epoch,
        long count,
        Rows rows,
        LoadRequest.Progress progress) {
    /** The rows, which are valid until {@link Host#committed} returns. */
    public interface Rows {
        /**
         * Does what {@link GraphView#each(EntityType, List, ColumnSink)} does, or returns false.
         */
        boolean each(EntityType type, List<RowField> fields, ColumnSink sink);
    }

    /** Lends first loads their memory, and uses their rows. */
    public interface Host {
        Host NONE = new Host() {};

        /** Takes bytes if they are free, or returns them if the number is negative. Thread-safe. */
        default boolean take(long bytes) {
            return true;
        }

        /** Runs on the loading thread, and must not fail. */
        default void committed(FirstLoad load) {}
    }
}
