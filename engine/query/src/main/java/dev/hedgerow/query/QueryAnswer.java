package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a query.
 *
 * @param version the graph that was read; nodes and relationships in the rows belong to it
 * @param rows each as long as {@code columns}; values as {@link dev.hedgerow.cypher.GraphData}
 *     describes them
 * @param truncated whether a limit of rows or bytes cut the result
 * @param committed the commit of a query that changes the graph
 * @param milliseconds from the begin of the execution to the last row
 */
public record QueryAnswer(
        GraphVersion version,
        List<String> columns,
        List<List<@Nullable Object>> rows,
        boolean truncated,
        Optional<WriteOutcome.Committed> committed,
        double milliseconds) {
    // not compact: javac drops the parameters' nullness from a compact constructor
    public QueryAnswer(
            GraphVersion version,
            List<String> columns,
            List<List<@Nullable Object>> rows,
            boolean truncated,
            Optional<WriteOutcome.Committed> committed,
            double milliseconds) {
        this.version = version;
        this.columns = List.copyOf(columns);
        this.rows = List.copyOf(rows);
        this.truncated = truncated;
        this.committed = committed;
        this.milliseconds = milliseconds;
    }

    /** The newest commit that the result contains. */
    public CommitTimestamp commit() {
        return committed.map(WriteOutcome.Committed::commit).orElseGet(version::commit);
    }

    /** The same result for another version of the graph. */
    QueryAnswer of(GraphVersion other) {
        return new QueryAnswer(other, columns, rows, truncated, committed, milliseconds);
    }

    QueryAnswer committedAs(WriteOutcome.Committed commit) {
        return new QueryAnswer(
                version, columns, rows, truncated, Optional.of(commit), milliseconds);
    }
}
