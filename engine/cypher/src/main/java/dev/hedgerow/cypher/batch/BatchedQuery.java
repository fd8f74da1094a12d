package dev.hedgerow.cypher.batch;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.PreparedQuery.Remainder;
import dev.hedgerow.cypher.PreparedQuery.Transactions;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.procedure.DetachedValues;
import dev.hedgerow.cypher.semantic.QueryAnalyzer.BatchScope;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The queries into which one with {@code IN TRANSACTIONS} is split. Immutable. */
public final class BatchedQuery {
    /** The parameter with the input of a stage. No query can name it. */
    private static final String ROWS = "\0rows";

    private static final Position AT = Position.START;
    private static final Variable ROW = new Variable(" row", AT);
    private static final String INDEX = " index";

    private final List<Step> stages;
    private final PreparedQuery last;

    /** A part that commits, and returns the detached rows for the next one. */
    sealed interface Step permits Stage, ProcedureStage {}

    /**
     * @param input the clauses up to a procedure that commits by itself, and its call
     */
    record ProcedureStage(PreparedQuery input, PreparedQuery reader, PreparedQuery writer)
            implements Step {}

    /**
     * One {@code IN TRANSACTIONS}. Its queries return one column, which is a list.
     *
     * @param keepsRows whether later clauses need its rows
     * @param input runs the clauses since the stage before, and returns all variables
     * @param settings returns the rows of a batch, the concurrency and the seconds for retries
     * @param batch gets rows that end with their index, and returns that and the subquery's columns
     */
    record Stage(
            Clause.InTransactions clause,
            int columns,
            boolean keepsRows,
            PreparedQuery input,
            PreparedQuery settings,
            PreparedQuery batch)
            implements Step {}

    /**
     * @param clauses of a query that has been checked
     * @param planner plans a query without checking it
     */
    public BatchedQuery(
            List<Clause> clauses,
            List<BatchScope> scopes,
            Function<List<Clause>, PreparedQuery> planner) {
        var found = new ArrayList<Step>();
        List<Clause> pending = new ArrayList<>();
        for (int at = 0; at < clauses.size(); at++) {
            Clause clause = clauses.get(at);
            if (found.size() == scopes.size()
                    || !scopes.get(found.size()).clause().equals(clause)) {
                pending.add(clause);
                continue;
            }
            BatchScope scope = scopes.get(found.size());
            if (!(clause instanceof Clause.InTransactions batched)) {
                pending.add(clause);
                found.add(
                        new ProcedureStage(
                                planner.apply(detached(pending, variables(scope.variables()))),
                                planner.apply(nested(DetachedValues.READ)),
                                planner.apply(nested(DetachedValues.WRITE))));
                pending = attached(scope.variables());
                if (clauses.size() == 1) {
                    pending.add(returned(scope.columns()));
                }
                continue;
            }

            found.add(stage(batched, scope, at < clauses.size() - 1, pending, planner));
            pending =
                    attached(
                            joined(
                                    joined(scope.variables(), scope.columns()),
                                    batched.status() == null
                                            ? List.of()
                                            : List.of(batched.status().name())));
        }
        this.stages = List.copyOf(found);
        this.last =
                planner.apply(
                        clauses.getLast() instanceof Clause.InTransactions
                                ? List.of(new Clause.Return(projection(List.of())))
                                : pending);
    }

    private static Stage stage(
            Clause.InTransactions batched,
            BatchScope scope,
            boolean keepsRows,
            List<Clause> before,
            Function<List<Clause>, PreparedQuery> planner) {
        List<Clause> batch = attached(joined(scope.variables(), List.of(INDEX)));
        batch.add(batched.call());
        return new Stage(
                batched,
                scope.columns().size(),
                keepsRows,
                planner.apply(detached(before, variables(scope.variables()))),
                planner.apply(
                        detached(
                                List.of(),
                                List.of(
                                        batched.rows(),
                                        batched.concurrency(),
                                        batched.retrySeconds()))),
                planner.apply(detached(batch, variables(joined(List.of(INDEX), scope.columns())))));
    }

    /** The query that runs a text with detached parameters; see {@link ProcedureBatches}. */
    private static List<Clause> nested(String procedure) {
        return List.of(call(procedure, new Parameter(ROWS, AT)), returned(List.of(ROW.name())));
    }

    private static Clause returned(List<String> names) {
        return new Clause.Return(
                projection(
                        names.stream()
                                .map(each ->
                                        new Projection.Item(
                                                new Variable(each, AT), each.strip(), AT))
                                .toList()));
    }

    /** Whether all changes are those of procedures. */
    public boolean isOfProcedures() {
        return !last.isUpdate() && stages.stream().allMatch(ProcedureStage.class::isInstance);
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<Expression> variables(List<String> names) {
        return names.stream().<Expression>map(each -> new Variable(each, AT)).toList();
    }

    private static Projection projection(List<Projection.Item> items) {
        return new Projection(false, false, items, List.of(), null, null, AT);
    }

    private static Clause call(String procedure, Expression argument) {
        return new Clause.CallProcedure(
                procedure,
                List.of(argument),
                List.of(new Clause.Yield("row", ROW)),
                false,
                null,
                AT);
    }

    /** Clauses that bind variables to the values of each input row. */
    private static List<Clause> attached(List<String> names) {
        List<Projection.Item> items =
                IntStream.range(0, names.size())
                        .mapToObj(i ->
                                new Projection.Item(
                                        new Subscript(ROW, new Literal((long) i), AT),
                                        names.get(i),
                                        AT))
                        .toList();
        return new ArrayList<>(
                List.of(
                        new Clause.Unwind(new Parameter(ROWS, AT), ROW),
                        call(DetachedValues.ATTACH, ROW),
                        new Clause.With(projection(items), null)));
    }

    private static List<Clause> detached(List<Clause> clauses, List<Expression> values) {
        return joined(
                clauses,
                List.of(
                        call(DetachedValues.DETACH, new ListLiteral(values)),
                        new Clause.Return(
                                projection(List.of(new Projection.Item(ROW, "row", AT))))));
    }

    /**
     * @param budget pays for the rows between the transactions
     */
    public Remainder run(
            Transactions transactions,
            Map<String, @Nullable Object> parameters,
            Budget budget,
            Clock clock) {
        List<List<@Nullable Object>> rows = List.of();
        Counters counters = Counters.NONE;
        for (Step step : stages) {
            switch (step) {
                case Stage stage -> {
                    var run = new StageRun(stage, transactions, parameters, budget, clock);
                    rows = run.run(rows);
                    counters = counters.plus(run.counters());
                }
                case ProcedureStage stage -> {
                    var batching =
                            new ProcedureBatches(
                                    transactions, stage.reader(), stage.writer(), budget);
                    rows = batching.run(stage.input(), with(parameters, rows));
                    counters = counters.plus(batching.counters());
                }
            }
        }
        return new Remainder(last, with(parameters, rows), counters);
    }

    /** The parameters of a query that begins with some rows. */
    static Map<String, @Nullable Object> with(
            Map<String, @Nullable Object> parameters, List<?> rows) {
        var all = new HashMap<String, @Nullable Object>(parameters);
        all.put(ROWS, rows);
        return all;
    }
}
