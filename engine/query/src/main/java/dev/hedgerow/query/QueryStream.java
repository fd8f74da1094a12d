package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.cypher.ValueSizes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A query that only reads and is ready to send its rows while it runs. */
public final class QueryStream {
    private static final int PAGE_ROWS = 1_000;
    private static final long PAGE_BYTES = 256 << 10;

    private final GraphVersion version;
    private final List<String> columns;
    private final Execution execution;

    /** Runs the query. */
    interface Execution {
        /**
         * @param page sends rows; the query gives its slot to others meanwhile
         */
        Summary run(Consumer<Page> page);
    }

    /** Rows that are sent together. */
    static final class Page {
        private final List<List<@Nullable Object>> rows = new ArrayList<>();
        private long bytes;

        void add(List<@Nullable Object> row) {
            rows.add(row);
            bytes += ValueSizes.of(row);
        }

        long bytes() {
            return bytes;
        }

        boolean isFull() {
            return rows.size() >= PAGE_ROWS || bytes >= PAGE_BYTES;
        }
    }

    /**
     * The end of a result.
     *
     * @param truncated whether the limit of rows cut it
     * @param milliseconds from the begin of the execution to the last row, with the time to send
     */
    public record Summary(long rows, boolean truncated, double milliseconds) {}

    QueryStream(GraphVersion version, List<String> columns, Execution execution) {
        this.version = version;
        this.columns = List.copyOf(columns);
        this.execution = execution;
    }

    /** The graph that is read; nodes and relationships in the rows belong to it. */
    public GraphVersion version() {
        return version;
    }

    public List<String> columns() {
        return columns;
    }

    /**
     * Runs the query.
     *
     * @param sink gets some rows at a time and can block; at least one call, with no rows for an
     *     empty result
     * @throws dev.hedgerow.kernel.HedgerowException like {@link Queries#run}
     */
    public Summary run(Consumer<List<List<@Nullable Object>>> sink) {
        return execution.run(page -> sink.accept(page.rows));
    }
}
