package dev.hedgerow.columns;

import dev.hedgerow.columns.table.WritableTables;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ColumnUpdate;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A private version of a graph for one statement that changes it. Nothing is stored until the rows
 * are written. Used by one thread.
 */
public final class WritableVersion {
    private final GraphVersion base;
    private final WritableTables data;
    private @Nullable ReadSet reads;

    /**
     * @param environment its randomness gives new entities their ids
     */
    public WritableVersion(GraphVersion base, Environment environment) {
        this.base = base;
        this.data = Layouts.writable(base.tables(), base.indexes(), new Ids(environment));
    }

    /** The graph for the statement, which has a writer. */
    public GraphData data() {
        return data;
    }

    /**
     * The changes of a statement that has ended.
     *
     * @param version the graph with all changes, for the entities in the result
     * @param rows make the base version equal to it, at most one for each entity. A long list
     *     computes its elements while it is read.
     * @param readSet computes what the rows depend on, which only a serializable transaction needs
     * @param touched the entities that were written, also those that are unchanged in the end; new
     *     ones only if another transaction can name them
     */
    public record Changes(
            GraphVersion version,
            List<Change> rows,
            Supplier<ReadSet> readSet,
            List<EntityKey> touched) {
        public Changes {
            touched = List.copyOf(touched);
        }

        public ReadSet reads() {
            return readSet.get();
        }
    }

    /** Ends the statement. */
    public Changes finish() {
        return finish(Integer.MAX_VALUE, _ -> false, () -> {});
    }

    /**
     * Ends the statement, and offers its changes as columns if it has updated at least so many
     * rows.
     *
     * @param takes whether it will commit the update. The result then has no rows.
     * @param beforeRows otherwise, runs before an object is allocated for each row
     */
    public Changes finish(int rowsMin, Predicate<ColumnUpdate> takes, Runnable beforeRows) {
        var version = base.with(data.finish());
        if (data.update(rowsMin).filter(takes).isPresent()) {
            return new Changes(version, List.of(), this::reads, List.of());
        }
        beforeRows.run();
        return new Changes(version, data.changes(), this::reads, data.touched());
    }

    private ReadSet reads() {
        if (reads == null) {
            reads = data.reads(base.commit());
        }
        return reads;
    }
}
