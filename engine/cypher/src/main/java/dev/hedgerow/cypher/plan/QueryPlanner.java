package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Clause.Match;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Pipeline;
import dev.hedgerow.cypher.execution.PlanLayout;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.QueryPlan.Column;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.operator.Apply;
import dev.hedgerow.cypher.operator.CallProcedure;
import dev.hedgerow.cypher.operator.Filter;
import dev.hedgerow.cypher.operator.Project;
import dev.hedgerow.cypher.operator.SlotAssignment;
import dev.hedgerow.cypher.operator.Unwind;
import dev.hedgerow.cypher.optimizer.Demand;
import dev.hedgerow.cypher.optimizer.MatchGroup;
import dev.hedgerow.cypher.optimizer.PredicatePushdown;
import dev.hedgerow.cypher.optimizer.Statistics;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.semantic.SubqueryImports;
import dev.hedgerow.cypher.update.Foreach;
import dev.hedgerow.cypher.update.ReadAll;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Plans queries clause by clause. */
public final class QueryPlanner {
    /** Assumed elements of a list that is not a literal. */
    private static final double UNWOUND = 100;

    private final PlanContext context;
    private final ExpressionCompiler expressions;

    /** A plan with what an execution has to provide for it. */
    public record Planned(QueryPlan plan, PlanLayout layout) {
        /** The plan of a statement that the engine does not run. */
        public static final Planned NOTHING =
                new Planned(
                        new QueryPlan(List.of(), false, List.of()),
                        new PlanLayout(List.of(), List.of(), 0, 0, 0));
    }

    private QueryPlanner(Statistics statistics, Procedures procedures, Budget budget) {
        this.context = new PlanContext(statistics, procedures, budget);
        this.expressions = new ExpressionCompiler(context, this);
    }

    /**
     * Plans a query that has been checked.
     *
     * @param statistics decide the order of the steps; the plan can run on other versions
     * @param budget its deadline is the one for planning
     */
    public static Planned plan(
            Query query, Statistics statistics, Procedures procedures, Budget budget) {
        var planner = new QueryPlanner(statistics, procedures, budget);
        QueryPlan plan = planner.plan(query, _ -> Scope.EMPTY, false, true);
        return new Planned(plan, planner.context.layout());
    }

    /** Plans a query that runs inside of another, on its thread alone. */
    public static Planned nested(
            Query query, Statistics statistics, Procedures procedures, Budget budget) {
        var planner = new QueryPlanner(statistics, procedures, budget);
        return new Planned(
                planner.plan(query, _ -> Scope.EMPTY, false, false), planner.context.layout());
    }

    /** Plans a query, or a subquery that imports some variables. */
    QueryPlan plan(Query query, Scope outer) {
        return plan(query, _ -> outer.imported(), false, false);
    }

    /**
     * Plans a subquery of which only the number of rows matters, or whether there is one. If the
     * plan has a column of integers, these are the weights of its rows.
     */
    QueryPlan counted(Query query, Scope outer, Demand.Kind demand) {
        if (query.parts().size() > 1
                || query.parts().getFirst().clauses().getLast() instanceof Clause.Return) {
            return plan(query, outer);
        }
        double input = context.rows();
        Part part =
                part(
                        query.parts().getFirst(),
                        outer.imported(),
                        new Demand(demand, Set.of(), null));
        Slot weight =
                new EagerAggregation(context, demand, demand == Demand.Kind.COUNTS)
                        .rewrite(part.steps(), SlotBits.NONE);
        List<Slot> outputs = weight == null ? List.of() : List.of(weight);
        context.setRows(input);
        return new QueryPlan(
                List.of(context.pipeline(part.steps(), outputs, input)),
                false,
                outputs.stream().map(each -> new Column(" weight", each)).toList());
    }

    /**
     * Plans a query or subquery.
     *
     * @param outer the variables that a part can use from the beginning
     * @param separate whether the columns need slots of their own, although they are variables from
     *     outside; then they can be null when the variables are not
     * @param isOutermost whether it runs once, so that its scans can be parallel
     */
    private QueryPlan plan(
            Query query, Function<Query.Part, Scope> outer, boolean separate, boolean isOutermost) {
        double input = context.rows();
        var parts = new ArrayList<Part>();
        for (Query.Part part : query.parts()) {
            parts.add(part(part, outer.apply(part), Demand.ROWS));
            context.setRows(input);
        }
        List<Column> columns = parts.getFirst().columns();
        boolean copied = parts.size() > 1 || separate;
        if (copied) {
            columns =
                    columns.stream()
                            .map(each -> new Column(each.name(), context.slot(Slot.Kind.VALUE)))
                            .toList();
        }
        boolean isParallel =
                isOutermost
                        && parts.stream()
                                .flatMap(each -> each.steps().stream())
                                .noneMatch(Step::isUpdate);
        var pipelines = new ArrayList<Pipeline>();
        for (Part part : parts) {
            if (copied && !columns.isEmpty()) {
                part.steps().add(copy(part.columns(), columns));
            }
            List<Slot> outputs = columns.stream().map(Column::slot).toList();

            List<Step> steps =
                    isParallel
                            ? new ParallelPlanner(context).plan(part.steps(), outputs)
                            : part.steps();
            pipelines.add(context.pipeline(steps, outputs, input));
        }
        return new QueryPlan(pipelines, query.distinct() && parts.size() > 1, columns);
    }

    /** The steps and columns of one part of a union. */
    private record Part(List<Step> steps, List<Column> columns) {}

    /** Copies the columns of one part to the slots that all parts share. */
    private static Step copy(List<Column> from, List<Column> to) {
        var assignments = new ArrayList<SlotAssignment>();
        Map<String, Slot> slots =
                from.stream().collect(Collectors.toMap(Column::name, Column::slot));
        for (Column column : to) {
            Slot slot = Objects.requireNonNull(slots.get(column.name()));
            assignments.add(
                    new SlotAssignment(
                            column.slot(),
                            new CompiledExpression(
                                    VariableEvaluators.variable(slot),
                                    SlotBits.of(slot),
                                    column.name())));
        }
        return new Project(assignments);
    }

    /**
     * @param last what is needed of the rows if the part does not end with a projection
     */
    private Part part(Query.Part part, Scope outer, Demand last) {
        List<Clause> clauses =
                PredicatePushdown.apply(part.clauses(), outer::mayContain, context.budget());
        var steps = new ArrayList<Step>();
        List<Column> columns = List.of();
        Scope scope = outer;
        boolean isOrdered = false;
        for (int at = 0; at < clauses.size(); ) {
            Clause clause = clauses.get(at);
            if (clause instanceof Match match && !match.optional()) {
                MatchGroup group = MatchGroup.at(clauses, at, scope::mayContain);
                Demand demand = group.end() == clauses.size() ? last : demand(clauses, group.end());
                MatchPlanner.Plan plan =
                        MatchPlanner.plan(
                                context,
                                expressions,
                                group.matches(),
                                scope,
                                at == 0 ? demand : demand.unordered());
                steps.addAll(plan.steps());
                scope = group.kept() == null ? plan.scope() : plan.scope().only(group.kept());
                isOrdered = plan.isOrdered();
                at = group.end();
                continue;
            }
            var projections = new ProjectionPlanner(context, expressions, steps);
            if (clause instanceof Clause.Return(var projection)) {
                Scope returned = projections.plan(projection, null, scope, isOrdered);
                columns = columns(returned.visible(), projection.items().size() == 1, returned);
            } else if (clause instanceof Clause.With(var projection, Expression where)) {
                scope =
                        scope.onlyImports()
                                .withAll(projections.plan(projection, where, scope, isOrdered));
            } else {
                scope = clause(clause, scope, steps);
                if (clause instanceof Clause.CallProcedure && clauses.size() == 1) {
                    columns = columns(scope.visible(), false, scope);
                }
            }
            isOrdered &= clause instanceof Match;
            at++;
        }
        return new Part(steps, columns);
    }

    private static Demand demand(List<Clause> clauses, int next) {
        return switch (clauses.get(next)) {
            // an outer join keeps all rows, and their order
            case Match match when match.optional() && next + 1 < clauses.size() ->
                    new Demand(Demand.Kind.ROWS, Set.of(), demand(clauses, next + 1).top());
            case Clause.Return(var projection) -> Demand.of(projection);
            case Clause.With(var projection, _) -> Demand.of(projection);
            default -> Demand.ROWS;
        };
    }

    /** All columns; a pattern comprehension has a single column with a hidden name. */
    private static List<Column> columns(Map<String, Slot> visible, boolean single, Scope scope) {
        if (visible.isEmpty() && single && scope.contains(" result")) {
            return List.of(new Column(" result", scope.slot(" result")));
        }
        return visible.entrySet().stream()
                .map(each -> new Column(each.getKey(), each.getValue()))
                .toList();
    }

    private Scope clause(Clause clause, Scope scope, List<Step> steps) {
        var updates = new UpdatePlanner(context, expressions, steps);
        switch (clause) {
            case Clause.Match match -> {
                return optionalMatch(match, scope, steps);
            }
            case Clause.Unwind(Expression list, var variable) -> {
                Slot slot = context.slot(Slot.Kind.VALUE);
                double elements =
                        list instanceof ListLiteral(List<Expression> items)
                                ? items.size()
                                : UNWOUND;
                context.add(
                        steps,
                        new Unwind(expressions.compile(list, scope), slot),
                        context.rows() * elements);
                return scope.with(variable.name(), slot);
            }
            case Clause.Create(var patterns) -> {
                return updates.create(patterns, scope);
            }
            case Clause.Merge merge -> {
                return updates.merge(merge, scope);
            }
            case Clause.SetProperties(var items) -> updates.set(items, scope);

            case Clause.Delete delete -> updates.delete(delete, scope);
            case Clause.Foreach(var variable, Expression list, var clauses) -> {
                Slot slot = context.slot(Slot.Kind.VALUE);
                QueryPlan inner =
                        plan(
                                new Query(List.of(new Query.Part(clauses)), false),
                                scope.with(variable.name(), slot));
                steps.add(new Foreach(expressions.compile(list, scope), slot, inner));
            }
            case Clause.CallSubquery call -> {
                return subquery(call, scope, steps);
            }
            case Clause.InTransactions batched -> { // only EXPLAIN uses this plan; see BatchedQuery
                Scope called = subquery(batched.call(), scope, steps);
                return batched.status() == null
                        ? called
                        : clause(
                                new Clause.Unwind(new MapLiteral(Map.of()), batched.status()),
                                called,
                                steps);
            }
            case Clause.CallProcedure call -> {
                return procedure(call, scope, steps);
            }
            case Clause.Return _, Clause.With _ ->
                    throw new IllegalStateException("A projection is planned with its input");
        }
        return scope;
    }

    private Scope optionalMatch(Match match, Scope scope, List<Step> steps) {
        MatchPlanner.Plan plan =
                MatchPlanner.plan(context, expressions, List.of(match), scope, Demand.ROWS);
        var introduced = new LinkedHashMap<String, Slot>();
        plan.scope()
                .visible()
                .forEach((name, slot) -> {
                    if (!scope.contains(name)) {
                        introduced.put(name, slot);
                    }
                });
        List<Slot> slots = List.copyOf(introduced.values());
        QueryPlan matches = plan.subplan(context, List.copyOf(introduced.keySet()));
        context.add(
                steps,
                new Apply(matches, true, true, slots),
                Math.max(plan.input(), context.rows()));
        Scope extended = scope;
        for (Map.Entry<String, Slot> each : introduced.entrySet()) {
            extended = extended.with(each.getKey(), each.getValue());
        }
        return extended;
    }

    private static Scope imported(Clause.CallSubquery call, Scope scope) {
        Scope imported = Scope.EMPTY;
        if (call.scope() != null) {
            for (Expression.Variable variable : call.scope()) {
                imported = imported.with(variable.name(), scope.slot(variable.name()));
            }
        }
        return imported;
    }

    private Scope subquery(Clause.CallSubquery call, Scope scope, List<Step> steps) {
        Scope imported = imported(call, scope);
        QueryPlan plan =
                plan(
                        call.query(),
                        part ->
                                call.scope() == null && SubqueryImports.isFirst(part)
                                        ? scope.local()
                                        : (call.importsAll() ? scope : imported).imported(),
                        call.optional(),
                        false);
        if (plan.isUpdate()) {
            steps.add(new ReadAll());
        }
        List<Slot> results = plan.columns().stream().map(Column::slot).toList();
        boolean returns = call.query().parts().getFirst().returnsRows();
        steps.add(new Apply(plan, call.optional(), returns, results));
        if (plan.isUpdate()) {
            // a later LIMIT must not end the changes
            steps.add(new ReadAll());
        }
        Scope extended = scope;
        for (Column column : plan.columns()) {
            extended = extended.with(column.name(), column.slot());
        }
        return extended;
    }

    private Scope procedure(Clause.CallProcedure call, Scope scope, List<Step> steps) {
        Procedure procedure = context.procedures().find(call.name()).orElseThrow();
        var results = new ArrayList<CallProcedure.Result>();
        Scope extended = scope;
        for (int i = 0; i < procedure.outputs().size(); i++) {
            String column = procedure.outputs().get(i).name();
            if (call.yields() == null) {
                Slot slot = context.slot(Slot.Kind.VALUE);
                results.add(new CallProcedure.Result(i, slot));
                extended = extended.with(column, slot);
                continue;
            }
            for (Clause.Yield each : call.yields()) {
                if (each.column().equals(column)) {
                    Slot slot = context.slot(Slot.Kind.VALUE);
                    results.add(new CallProcedure.Result(i, slot));
                    extended = extended.with(each.variable().name(), slot);
                }
            }
        }
        List<CompiledExpression> arguments =
                call.arguments() != null
                        ? call.arguments().stream()
                                .map(each -> expressions.compile(each, scope))
                                .toList()
                        : procedure.inputs().stream().map(QueryPlanner::implicit).toList();
        if (procedure.isUpdate()) {
            steps.add(new ReadAll());
        }
        steps.add(new CallProcedure(procedure, arguments, results, call.position()));
        if (procedure.isUpdate()) {
            steps.add(new ReadAll());
        }
        if (call.where() != null) {
            steps.add(new Filter(expressions.condition(call.where(), extended)));
        }
        return extended;
    }

    /** An argument of a call without parentheses, which is the parameter of its name. */
    private static CompiledExpression implicit(Procedure.Field input) {
        return new CompiledExpression(
                (execution, _, _) ->
                        input.optional()
                                ? execution.parameters().get(input.name())
                                : execution.parameter(input.name()),
                SlotBits.NONE,
                "$" + input.name());
    }
}
