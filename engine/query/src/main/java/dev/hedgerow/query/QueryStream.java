package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A statement that is ready to send its rows. A read-only statement sends them while it runs. */
public final class QueryStream {
    /** A page has so many rows, unless it is the last one or has large values. */
    public static final int PAGE_ROWS = 1_000;

    private static final long PAGE_BYTES = 256 << 10;
    private static final int SMALL_PAGES = 16;
    private static final int LARGE_FACTOR = 4;

    private final GraphVersion version;
    private final List<String> columns;
    private final PreparedQuery query;
    private final Optional<QueryAnswer> answer;
    private final Map<String, @Nullable Object> parameters;
    private final Execution execution;

    /** Runs the query. */
    interface Execution {
        /**
         * @param page sends rows; the query releases its CPU slot meanwhile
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

        List<List<@Nullable Object>> rows() {
            return rows;
        }

        long bytes() {
            return bytes;
        }

        /** Pages of a long result are larger, since each costs a check of access and a flush. */
        boolean isFull(int pagesBefore) {
            int factor = pagesBefore < SMALL_PAGES ? 1 : LARGE_FACTOR;
            return rows.size() >= factor * PAGE_ROWS || bytes >= factor * PAGE_BYTES;
        }
    }

    /**
     * The end of a result.
     *
     * @param truncated whether the row limit truncated the result
     * @param milliseconds from the start of the execution to the last row, with the time to send
     * @param plan the plan of {@code EXPLAIN} and {@code PROFILE} in a {@link GraphTransaction}:
     *     step, details, estimate, and the measured rows and milliseconds
     */
    public record Summary(
            long rows,
            boolean truncated,
            double milliseconds,
            Counters counters,
            List<List<@Nullable Object>> plan) {
        Summary(long rows, boolean truncated, double milliseconds, PreparedQuery.Summary run) {
            this(rows, truncated, milliseconds, run.counters(), run.plan());
        }
    }

    QueryStream(
            QueryExecutor.Plan plan,
            List<String> columns,
            Optional<QueryAnswer> answer,
            Map<String, @Nullable Object> parameters,
            Execution execution) {
        this.version = plan.version();
        this.query = plan.query();
        this.columns = List.copyOf(columns);
        this.answer = answer;
        this.parameters = parameters;
        this.execution = execution;
    }

    /** Wraps a command, which has no rows. */
    static QueryStream of(QueryExecutor.Plan plan, SchemaRule.Command command) {
        return new QueryStream(
                plan,
                List.of(),
                Optional.of(QueryAnswer.of(plan.version(), command)),
                Map.of(),
                _ -> new Summary(0, false, 0, PreparedQuery.Summary.EMPTY));
    }

    /**
     * Wraps a statement that has ended.
     *
     * @param sent is called after the last row
     */
    static QueryStream of(PreparedQuery query, Update.Result result, Runnable sent) {
        QueryAnswer answer = result.answer();
        return new QueryStream(
                new QueryExecutor.Plan(answer.version(), query),
                answer.columns(),
                Optional.of(answer),
                Map.of(),
                sink -> {
                    var page = new Page();
                    page.rows.addAll(answer.rows());
                    sink.accept(page);
                    sent.run();
                    return new Summary(
                            answer.rows().size(),
                            answer.truncated(),
                            answer.milliseconds(),
                            result.summary());
                });
    }

    /** The same statement, with an action after its last row. */
    QueryStream then(Runnable sent) {
        return new QueryStream(
                new QueryExecutor.Plan(version, query),
                columns,
                answer,
                parameters,
                sink -> {
                    try {
                        return execution.run(sink);
                    } finally {
                        sent.run();
                    }
                });
    }

    /** The same statement with another whole result. */
    public QueryStream with(QueryAnswer whole) {
        return of(query, new Update.Result(whole, PreparedQuery.Summary.EMPTY, 0), () -> {});
    }

    /** The whole result of a write or a command; empty for a read, which has not run yet. */
    public Optional<QueryAnswer> answer() {
        return answer;
    }

    public PreparedQuery.Type type() {
        return query.type();
    }

    /** Whether the statement begins with {@code PROFILE}. */
    public boolean isProfiled() {
        return query.isProfiled();
    }

    /** The command that the caller has to authorize and execute. Nothing has run yet. */
    public Optional<SchemaRule.Command> command() {
        return answer.flatMap(QueryAnswer::command);
    }

    /** Warnings about unknown names, hints, and what the schema makes impossible. */
    public List<Notification> warnings() {
        return answer.map(QueryAnswer::warnings)
                .orElseGet(() -> query.warnings(version.data().vocabulary(), parameters));
    }

    /** The graph that is read; nodes and relationships in the rows belong to it. */
    public GraphVersion version() {
        return version;
    }

    /** The commit of {@link #version}. */
    public CommitTimestamp commit() {
        return version.commit();
    }

    public List<String> columns() {
        return columns;
    }

    /**
     * Runs the query.
     *
     * @param sink gets the rows page by page, and can block; it is called at least once, also for
     *     an empty result
     * @throws dev.hedgerow.kernel.HedgerowException like {@link Queries#run}
     */
    public Summary run(Consumer<List<List<@Nullable Object>>> sink) {
        return execution.run(page -> sink.accept(page.rows));
    }
}
