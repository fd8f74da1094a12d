package dev.hedgerow.columns;

import dev.hedgerow.columns.table.WritableTables;
import dev.hedgerow.columns.table.WrittenRows;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import java.util.List;
import java.util.Optional;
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

    /** Saves the work for {@link Changes#reads}, which must not be called then. */
    public void skipReadSet() {
        data.skipReadSet();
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
     * @param unchanged the entities that were written without effect; new ones only if another
     *     transaction can name them
     */
    public record Changes(
            GraphVersion version,
            List<Change> rows,
            Supplier<ReadSet> readSet,
            List<EntityKey> unchanged) {

        public ReadSet reads() {
            return readSet.get();
        }
    }

    /** Ends the statement. */
    public Changes finish() {
        return finish(Integer.MAX_VALUE, _ -> false);
    }

    /**
     * Ends the statement.
     *
     * @param isBatch whether only the commit will read the changes, which then get no object for
     *     each row. It gets the name of a type if the statement has only updated rows of that type,
     *     and at least {@code rowsMin}.
     */
    public Changes finish(int rowsMin, Predicate<Optional<String>> isBatch) {
        var version = base.with(data.finish());
        WrittenRows written = data.changes(isBatch.test(data.updatedType(rowsMin)));
        return new Changes(version, written.changes(), this::reads, written.unchanged());
    }

    private ReadSet reads() {
        if (reads == null) {
            reads = data.reads(base.commit());
        }
        return reads;
    }
}
