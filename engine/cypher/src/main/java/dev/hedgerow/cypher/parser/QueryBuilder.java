package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.CountAll;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.QueryWithLocalDefinitionsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RegularQueryContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SingleQueryContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.UnionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WhenBranchContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WhenContext;

/**
 * Builds composed queries. {@code WHEN}, {@code NEXT} and braces are rewritten to subqueries, so
 * that analysis and planning know only {@code UNION}.
 */
final class QueryBuilder {
    private final ClauseBuilder clauses;
    private int conditionals;

    QueryBuilder(ClauseBuilder clauses) {
        this.clauses = clauses;
    }

    Query query(QueryWithLocalDefinitionsContext context) {
        if (!context.localDefinition().isEmpty()) {
            throw SourcePositions.unsupported(context);
        }
        List<RegularQueryContext> steps = context.nextStatement().regularQuery();
        Query query = query(steps.getFirst());
        for (RegularQueryContext step : steps.subList(1, steps.size())) {
            Query next = query(step);
            if (next.parts().size() > 1
                    || (step.union() != null && step.union().singleQuery(0).LCURLY() != null)) {
                throw SourcePositions.unsupported(
                        step,
                        "After NEXT, wrap a UNION or a query in braces in a subquery: CALL (*) { … }.");
            }
            query =
                    single(
                            followedBy(
                                    part(query, step),
                                    next.parts().getFirst(),
                                    SourcePositions.of(step)));
        }
        return query;
    }

    /**
     * The result of the first part is the input of the second; without a result that is one row.
     */
    private static List<Clause> followedBy(Query.Part first, Query.Part second, Position position) {
        var all = new ArrayList<>(first.clauses());
        Clause.Return last = all.getLast() instanceof Clause.Return result ? result : null;
        if (last != null) {
            all.removeLast();
        }
        var count = new Projection.Item(new CountAll(), " rows", position);
        all.add(
                new Clause.With(
                        last == null || last.isFinish()
                                ? projection(false, List.of(count), position)
                                : last.projection(),
                        null));
        all.addAll(second.clauses());
        return all;
    }

    private Query query(RegularQueryContext context) {
        UnionContext union = context.union();
        if (union == null) {
            return conditional(context.when());
        }
        boolean all = !union.ALL().isEmpty();
        if (all && union.ALL().size() < union.UNION().size()) {
            throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                    SourcePositions.of(union), "A query cannot combine UNION and UNION ALL.");
        }
        return new Query(union.singleQuery().stream().map(this::part).toList(), !all);
    }

    private Query.Part part(SingleQueryContext context) {
        clauses.use(context.useClause());
        return context.queryWithLocalDefinitions() != null
                ? part(query(context.queryWithLocalDefinitions()), context)
                : new Query.Part(clauses.clauses(context.clause()));
    }

    private static Query.Part part(Query query, ParserRuleContext context) {
        return query.parts().size() == 1
                ? query.parts().getFirst()
                : new Query.Part(called(List.of(), query, SourcePositions.of(context)));
    }

    /**
     * The number of the branch is computed once, since a branch can change what a condition reads.
     */
    private Query conditional(WhenContext context) {
        Position position = SourcePositions.of(context);
        var chosen = new Variable(" branch" + conditionals++, position);
        var conditions = new ArrayList<CaseExpression.Branch>();
        var bodies = new ArrayList<SingleQueryContext>();
        for (WhenBranchContext branch : context.whenBranch()) {
            conditions.add(
                    new CaseExpression.Branch(
                            clauses.expressions().expression(branch.expression()),
                            new Literal((long) bodies.size())));
            bodies.add(branch.singleQuery());
        }
        if (context.elseBranch() != null) {
            bodies.add(context.elseBranch().singleQuery());
        }
        var parts = new ArrayList<Query.Part>();
        for (SingleQueryContext body : bodies) {
            var isChosen =
                    new Comparison(
                            List.of(chosen, new Literal((long) parts.size())),
                            List.of(ComparisonOperator.EQUAL),
                            position);
            var filter = new Clause.With(projection(true, List.of(), position), isChosen);
            parts.add(
                    new Query.Part(
                            called(List.of(filter), single(part(body).clauses()), position)));
        }
        var number = new CaseExpression(null, conditions, new Literal((long) conditions.size()));
        var choice = new Clause.Unwind(new ListLiteral(List.of(number)), chosen);
        return single(called(List.of(choice), new Query(parts, false), position));
    }

    /**
     * Some clauses, then {@code CALL (*) { query }}, then a {@code RETURN} of the query's columns.
     */
    private static List<Clause> called(List<Clause> before, Query query, Position position) {
        var all = new ArrayList<>(before);
        all.add(new Clause.CallSubquery(query, List.of(), true, false, position));
        if (query.parts().getFirst().clauses().getLast() instanceof Clause.Return(var result)) {
            List<Projection.Item> columns =
                    result.items().stream()
                            .map(each ->
                                    new Projection.Item(
                                            new Variable(each.name(), position),
                                            each.name(),
                                            position))
                            .toList();
            all.add(new Clause.Return(projection(result.all(), columns, position)));
        }
        return all;
    }

    static Projection projection(boolean all, List<Projection.Item> items, Position position) {
        return new Projection(false, all, items, List.of(), null, null, position);
    }

    private static Query single(List<Clause> clauses) {
        return new Query(List.of(new Query.Part(clauses)), false);
    }
}
