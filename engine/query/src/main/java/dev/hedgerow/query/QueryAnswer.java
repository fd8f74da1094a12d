package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.query.admission.ResultRows;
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
 * @param milliseconds from the start of the execution to the last row
 * @param command a command for the caller to authorize and execute; nothing has run yet
 * @param warnings about unknown names, hints, and what the schema makes impossible
 */
public record QueryAnswer(
        GraphVersion version,
        List<String> columns,
        List<List<@Nullable Object>> rows,
        boolean truncated,
        Optional<WriteOutcome.Committed> committed,
        double milliseconds,
        Optional<SchemaRule.Command> command,
        List<Notification> warnings) {

    // This constructor is not compact, because javac would drop the nullness of the parameters.
    public QueryAnswer(
            GraphVersion version,
            List<String> columns,
            List<List<@Nullable Object>> rows,
            boolean truncated,
            Optional<WriteOutcome.Committed> committed,
            double milliseconds,
            Optional<SchemaRule.Command> command,
            List<Notification> warnings) {
        this.version = version;
        this.columns = List.copyOf(columns);
        this.rows = List.copyOf(rows);
        this.truncated = truncated;
        this.committed = committed;
        this.milliseconds = milliseconds;
        this.command = command;
        this.warnings = List.copyOf(warnings);
    }

    static QueryAnswer of(
            GraphVersion version,
            Call call,
            PreparedQuery query,
            ResultRows rows,
            double milliseconds) {
        return new QueryAnswer(
                version,
                call.columns(query),
                rows.rows(),
                rows.isTruncated(),
                Optional.empty(),
                milliseconds,
                Optional.empty(),
                query.warnings(version.data().vocabulary(), call.request().parameters()));
    }

    static QueryAnswer of(GraphVersion version, SchemaRule.Command command) {
        return new QueryAnswer(
                version,
                List.of(),
                List.of(),
                false,
                Optional.empty(),
                0,
                Optional.of(command),
                List.of());
    }

    /**
     * Keeps the warnings that also held before the statement. It can have deleted the last node of
     * a label, which is no misspelling.
     */
    QueryAnswer withWarningsAlsoIn(List<Notification> before) {
        List<Notification> lasting =
                warnings.stream()
                        .filter(now -> before.stream().anyMatch(then -> isSame(now, then)))
                        .toList();
        return new QueryAnswer(
                version, columns, rows, truncated, committed, milliseconds, command, lasting);
    }

    /** The messages can suggest different names. */
    private static boolean isSame(Notification a, Notification b) {
        return a.kind() == b.kind() && a.line() == b.line() && a.column() == b.column();
    }

    /** The newest commit that the result contains. */
    public CommitTimestamp commit() {
        return committed.map(WriteOutcome.Committed::commit).orElseGet(version::commit);
    }

    /** Returns this answer without rows, marked as truncated. */
    public QueryAnswer withoutRows() {
        return new QueryAnswer(
                version, columns, List.of(), true, committed, milliseconds, command, warnings);
    }

    /** Returns the answer of a command with the row that its execution has given. */
    public QueryAnswer with(List<String> names, List<@Nullable Object> row) {
        return new QueryAnswer(
                version, names, List.of(row), false, committed, milliseconds, command, warnings);
    }

    /** Returns this answer with the commit of its statement. */
    public QueryAnswer committedAs(WriteOutcome.Committed commit) {
        return new QueryAnswer(
                version,
                columns,
                rows,
                truncated,
                Optional.of(commit),
                milliseconds,
                command,
                warnings);
    }
}
