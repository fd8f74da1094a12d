package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Clause.Match;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SubqueryRun;
import dev.hedgerow.cypher.join.Connected;
import dev.hedgerow.cypher.optimizer.Demand;
import dev.hedgerow.cypher.value.ListValue;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Translates subqueries in expressions. */
final class SubqueryCompiler {
    private final PlanContext context;
    private final QueryPlanner queries;

    SubqueryCompiler(PlanContext context, QueryPlanner queries) {
        this.context = context;
        this.queries = queries;
    }

    Evaluator compile(Subquery subquery, Scope scope, BitSet reads) {
        Connected connected = connected(subquery, scope);
        if (connected != null) {
            reads.or(SlotBits.of(connected.from(), connected.to()));
            return connected;
        }
        QueryPlan plan =
                switch (subquery.kind()) {
                    case EXISTS, PATTERN ->
                            queries.counted(subquery.query(), scope, Demand.Kind.DISTINCT);
                    case COUNT -> queries.counted(subquery.query(), scope, Demand.Kind.COUNTS);
                    case COLLECT -> queries.plan(subquery.query(), scope);
                };
        int index = context.subquery();
        reads.or(plan.reads());
        return switch (subquery.kind()) {
            case EXISTS, PATTERN ->
                    (execution, batch, row) -> {
                        SubqueryRun run = execution.subquery(index, plan);
                        run.open(batch, row);
                        return run.next() != null;
                    };
            case COUNT -> count(plan, index);
            case COLLECT -> collect(plan, index);
        };
    }

    /** The evaluator for a test of one plain relationship between two known nodes; else null. */
    private @Nullable Connected connected(Subquery subquery, Scope scope) {
        Match match = subquery.existing();
        if (match == null || match.where() != null || match.patterns().size() > 1) {
            return null;
        }
        Pattern pattern = match.patterns().getFirst();
        if (!pattern.isSimple()
                || pattern.isSelected()
                || pattern.where() != null
                || pattern.mode() != Pattern.Mode.TRAIL) {
            return null;
        }
        RelationshipPattern link = pattern.relationships().getFirst();
        Slot from = bareNode(pattern.nodes().getFirst(), scope);
        Slot to = bareNode(pattern.nodes().getLast(), scope);
        boolean isPlain =
                link.length() == null
                        && link.properties() == null
                        && link.where() == null
                        && !scope.contains(link.variable());
        return isPlain && from != null && to != null
                ? new Connected(from, to, link.types(), link.direction(), true, context.constant())
                : null;
    }

    private static @Nullable Slot bareNode(NodePattern node, Scope scope) {
        Slot slot = scope.find(node.variable());
        boolean isBare = node.labels() == null && node.properties() == null && node.where() == null;
        return isBare && slot != null && slot.kind() == Slot.Kind.NODE ? slot : null;
    }

    /** A query that returns the result of the comprehension. */
    Evaluator compile(PatternComprehension list, Scope scope, BitSet reads) {
        var match = new Clause.Match(false, List.of(list.pattern()), list.where(), Position.START);
        var item = new Projection.Item(list.result(), " result", Position.START);
        var projection =
                new Projection(false, false, List.of(item), List.of(), null, null, Position.START);
        var query =
                new Query(
                        List.of(new Query.Part(List.of(match, new Clause.Return(projection)))),
                        false);
        QueryPlan plan = queries.plan(query, scope);
        reads.or(plan.reads());
        return collect(plan, context.subquery());
    }

    private static Evaluator count(QueryPlan plan, int index) {
        Slot weight =
                plan.columns().stream()
                        .map(QueryPlan.Column::slot)
                        .filter(each -> each.kind() == Slot.Kind.INTEGER)
                        .findFirst()
                        .orElse(null);
        return (execution, batch, row) -> {
            SubqueryRun run = execution.subquery(index, plan);
            run.open(batch, row);
            long count = 0;
            for (Batch rows = run.next(); rows != null; rows = run.next()) {
                for (int i = 0; i < rows.size(); i++) {
                    count =
                            Math.addExact(
                                    count, weight == null ? 1 : rows.entities(weight.index())[i]);
                }
            }
            return count;
        };
    }

    private static Evaluator collect(QueryPlan plan, int index) {
        Slot column = plan.columns().getFirst().slot();
        Evaluator value = VariableEvaluators.variable(column);
        return (execution, batch, row) -> {
            SubqueryRun run = execution.subquery(index, plan);
            run.open(batch, row);
            var values = new ListValue();
            for (Batch rows = run.next(); rows != null; rows = run.next()) {
                for (int i = 0; i < rows.size(); i++) {
                    values.append(value.value(execution, rows, i), execution.budget());
                }
            }
            return values;
        };
    }
}
