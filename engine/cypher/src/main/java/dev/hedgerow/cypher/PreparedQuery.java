package dev.hedgerow.cypher;

import dev.hedgerow.cypher.ast.Definition;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.batch.BatchedQuery;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.PlanTable;
import dev.hedgerow.cypher.execution.Profile;
import dev.hedgerow.cypher.execution.QueryPlan.Column;
import dev.hedgerow.cypher.execution.ResultCursor;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.StatementContext;
import dev.hedgerow.cypher.parser.QueryMode;
import dev.hedgerow.cypher.plan.NestedQueries;
import dev.hedgerow.cypher.plan.QueryPlanner.Planned;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.semantic.Warnings;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.Environment;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An analysed and planned query. Immutable and thread-safe; it runs any number of times, on any
 * graph version with its schema.
 */
public final class PreparedQuery {
    private final Planned planned;
    private final @Nullable Definition definition;
    private final @Nullable BatchedQuery batches;
    private final Warnings warnings;
    private final QueryMode mode;
    private final Environment environment;
    private final Origin origin;

    /** Computed once, because each execution reads it several times. */
    private final Outline outline;

    private record Outline(List<String> columns, boolean changesRows) {
        static Outline of(Planned planned) {
            return new Outline(
                    planned.plan().columns().stream().map(Column::name).toList(),
                    planned.plan().isUpdate());
        }
    }

    /** What a statement does when it runs. */
    public enum Type {
        READ,
        /** It changes the graph and has no columns. */
        WRITE,
        READ_WRITE,
        /** It is a {@link #command}, or calls a procedure that changes the schema. */
        SCHEMA
    }

    /**
     * What a run reports besides its rows.
     *
     * @param peakBytes the memory for rows and lists that the query kept at one time, about
     * @param plan of {@code EXPLAIN} and {@code PROFILE}, with the {@link #columns}; else empty
     */
    public record Summary(
            long peakBytes, Counters counters, List<List<@Nullable Object>> plan, Writes writes) {
        public static final Summary EMPTY = new Summary(0, Counters.NONE, List.of(), Writes.NONE);
    }

    /** Runs the parts of a query with {@code IN TRANSACTIONS}. */
    public interface Transactions {
        /**
         * Runs a query that only reads, on the newest commit. The sink can block, and can call
         * {@link #commit}.
         */
        void read(PreparedQuery query, Map<String, @Nullable Object> parameters, RowSink sink);

        /**
         * Runs a query in a transaction of its own, and commits it. Its rows contain no entities.
         */
        Outcome commit(PreparedQuery query, Map<String, @Nullable Object> parameters);

        /**
         * @param id names the commit that has the changes
         */
        record Outcome(List<List<@Nullable Object>> rows, Counters counters, String id) {}
    }

    /**
     * What is left after the last batch: an ordinary query, whose result is that of the whole one.
     *
     * @param counters of all batches that have committed
     */
    public record Remainder(
            PreparedQuery query, Map<String, @Nullable Object> parameters, Counters counters) {}

    /**
     * What a query has from its engine and its text.
     *
     * @param databases the names after {@code USE}
     * @param parameters those that a run must have, whether or not a row reaches them
     * @param calls the modes of its procedures
     */
    record Origin(
            Environment environment,
            Procedures procedures,
            String text,
            List<String> databases,
            List<Parameter> parameters,
            Set<Procedure.Mode> calls,
            PropertyFlow flow) {}

    PreparedQuery(
            Planned planned,
            @Nullable Definition definition,
            @Nullable BatchedQuery batches,
            Warnings warnings,
            QueryMode mode,
            Origin origin) {
        this(planned, Outline.of(planned), definition, batches, warnings, mode, origin);
    }

    private PreparedQuery(
            Planned planned,
            Outline outline,
            @Nullable Definition definition,
            @Nullable BatchedQuery batches,
            Warnings warnings,
            QueryMode mode,
            Origin origin) {
        this.planned = planned;
        this.outline = outline;
        this.definition = definition;
        this.batches = batches;
        this.warnings = warnings;
        this.mode = mode;
        this.environment = origin.environment();
        this.origin = origin;
    }

    /** The same plan for another graph with this schema, which may lack names that it uses. */
    public PreparedQuery forAnotherGraph() {
        return new PreparedQuery(
                planned, outline, definition, batches, warnings.unchecked(), mode, origin);
    }

    /** The names of the columns of {@link #run}. */
    public List<String> columns() {
        return mode == QueryMode.RUN ? resultColumns() : PlanTable.columns(isProfiled());
    }

    /** The names of the query's own columns, also after {@code EXPLAIN} and {@code PROFILE}. */
    public List<String> resultColumns() {
        return outline.columns();
    }

    public PropertyFlow flow() {
        return origin.flow();
    }

    public boolean isExplained() {
        return mode == QueryMode.EXPLAIN;
    }

    public boolean isProfiled() {
        return mode == QueryMode.PROFILE;
    }

    /** Whether the statement commits rows, or is a {@link #command}. */
    public boolean isUpdate() {
        return !isExplained() && (definition != null || outline.changesRows() || batches != null);
    }

    public boolean callsProcedures() {
        return !origin.calls().isEmpty();
    }

    /** The type of the statement, which {@code EXPLAIN} does not change. */
    public Type type() {
        if (definition != null || origin.calls().contains(Procedure.Mode.SCHEMA)) {
            return Type.SCHEMA;
        }
        if (!outline.changesRows() && !origin.calls().contains(Procedure.Mode.BATCHES)) {
            return Type.READ;
        }
        return planned.plan().columns().isEmpty() ? Type.WRITE : Type.READ_WRITE;
    }

    /**
     * The command that the caller has to execute instead of running the statement.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID if a parameter is no name
     */
    public Optional<SchemaRule.Command> command(
            Map<String, ? extends @Nullable Object> parameters) {
        return definition == null || isExplained()
                ? Optional.empty()
                : Optional.of(definition.bind(parameters));
    }

    /** Whether it has {@code IN TRANSACTIONS}, so that it needs {@link #runBatches}. */
    public boolean isBatched() {
        return batches != null && !isExplained();
    }

    /**
     * Whether only procedures make its changes, in their own transactions, so that another can be
     * open.
     */
    public boolean commitsApart() {
        return batches != null && batches.isOfProcedures();
    }

    /**
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID if {@code USE} names another
     *     database than the current one
     */
    public void requireDatabase(Dbms dbms) {
        for (String name : origin.databases()) {
            if (!dbms.isCurrent(name)) {
                throw CypherError.UNSUPPORTED.at(
                        Position.START,
                        "Cannot switch to '%.100s' with USE: a transaction is bound to one database, chosen by its request or its first Bolt statement."
                                .formatted(name));
            }
        }
    }

    /**
     * Commits all batches. Those before a failure stay committed.
     *
     * @param limits for all batches together; the memory stays reserved for the remainder
     */
    public Remainder runBatches(
            Transactions transactions,
            Map<String, @Nullable Object> parameters,
            QueryLimits limits) {
        Execution.requireParameters(origin.parameters(), parameters);
        return Objects.requireNonNull(batches)
                .run(transactions, parameters, budget(limits), environment.clock());
    }

    private Budget budget(QueryLimits limits) {
        return new Budget(
                environment.clock(),
                environment.clock().deadline(limits.timeout()),
                limits.maxBytes(),
                limits.cancellation(),
                limits.account(),
                limits.spill());
    }

    /** The first few warnings of a run: see {@link Notification.Kind}. */
    public List<Notification> warnings(
            GraphVocabulary vocabulary, Map<String, ? extends @Nullable Object> parameters) {
        return warnings.of(vocabulary, parameters);
    }

    /**
     * Runs the query. After {@code EXPLAIN} or {@code PROFILE}, the rows are those of its plan.
     *
     * @param parameters values of the types that {@link GraphData} names
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for a value that an operation
     *     does not accept; DEADLINE_EXCEEDED; CANCELLED; LIMIT_EXCEEDED
     */
    public void run(
            GraphData graph,
            Map<String, @Nullable Object> parameters,
            QueryLimits limits,
            RowSink sink) {
        var _ = measure(graph, parameters, limits, sink);
    }

    /**
     * The same.
     *
     * @return the memory for rows and lists that the query kept at one time, about
     */
    public long measure(
            GraphData graph,
            Map<String, @Nullable Object> parameters,
            QueryLimits limits,
            RowSink sink) {
        Summary summary =
                execute(
                        graph,
                        parameters,
                        limits,
                        Dbms.NONE,
                        GraphHistory.NONE,
                        mode == QueryMode.RUN ? sink : _ -> true);
        sendAll(summary.plan(), sink);
        return summary.peakBytes();
    }

    /**
     * Like {@link #run}, but the sink always gets the query's own rows, and the summary its plan.
     */
    public Summary execute(
            GraphData graph,
            Map<String, @Nullable Object> parameters,
            QueryLimits limits,
            Dbms dbms,
            GraphHistory history,
            RowSink sink) {
        if (isExplained()) {
            return new Summary(0, Counters.NONE, plan(), Writes.NONE);
        }
        if (definition != null) {
            throw CypherError.UNSUPPORTED_COMMAND.at(
                    Position.START,
                    "Commands for indexes, constraints and databases are not supported here. Send the command to the server as a statement of its own.");
        }
        if (batches != null) {
            // LangChain and LlamaIndex look for the last four words, and then try again
            throw CypherError.IN_EXPLICIT_TRANSACTION.at(
                    Position.START,
                    (commitsApart()
                                    ? "The procedure commits by itself, so it cannot run after a change or in a serializable transaction"
                                    : "IN TRANSACTIONS commits by itself, so it cannot run inside of another transaction")
                            + ", only in an implicit transaction.");
        }
        Execution.requireParameters(origin.parameters(), parameters);
        Budget budget = budget(limits);
        var context =
                new CallContext(
                        graph,
                        budget,
                        environment.clock(),
                        environment.random(),
                        new StatementContext(
                                origin.text(),
                                dbms,
                                history,
                                new NestedQueries(origin.procedures()),
                                budget));
        graph.writer().ifPresent(writer -> writer.begin(budget::check));
        graph.writer()
                .filter(_ -> !planned.plan().assigns())
                .ifPresent(GraphWriter::expectNoAssignments);
        var execution = new Execution(graph, parameters, context, planned.layout());
        Profile profile = isProfiled() ? new Profile(environment.clock()) : null;
        if (profile != null) {
            execution.profile(profile);
        }
        try {
            execute(execution, sink);
        } finally {
            budget.close();
        }
        return new Summary(
                budget.peak(),
                execution.counters(),
                profile == null ? List.of() : PlanTable.rows(planned.plan(), profile),
                execution.writes());
    }

    /** The plan in rows: the name of a step, indented in subqueries, and its details. */
    public List<List<@Nullable Object>> plan() {
        return PlanTable.rows(planned.plan(), null);
    }

    private static void sendAll(List<List<@Nullable Object>> rows, RowSink sink) {
        for (List<@Nullable Object> row : rows) {
            if (!sink.accept(row)) {
                return;
            }
        }
    }

    private void execute(Execution execution, RowSink sink) {
        try {
            var rows = new ResultCursor(planned.plan(), execution);
            while (rows.hasNext() && sink.accept(rows.next())) {
                // the sink has the row
            }
            execution.finish();
            if (execution.changes() > 0) {
                execution.writer().addAssignments(flow().assignments());
            }
        } catch (StackOverflowError _) {
            throw CypherError.UNSUPPORTED.at(
                    Position.START, "The query or one of its values is nested too deeply.");
        } catch (RuntimeException e) {
            throw CypherError.placed(e, Position.START);
        } finally {
            execution.end();
        }
    }
}
