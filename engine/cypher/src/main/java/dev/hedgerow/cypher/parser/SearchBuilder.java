package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.procedure.SearchProcedures;
import java.util.ArrayList;
import java.util.List;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CommandNameExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.IndexSpecificationClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SearchClauseContext;

/**
 * Rewrites {@code MATCH … SEARCH} to a call of a hidden procedure, whose hits the pattern then
 * extends. The {@code WHERE} inside becomes the population of the search, so it applies before the
 * limit; the pattern and its own {@code WHERE} apply afterwards, as in Neo4j.
 */
final class SearchBuilder {
    private static final Literal NULL = new Literal(null);

    private final ClauseBuilder clauses;
    private final ExpressionBuilder expressions;

    SearchBuilder(ClauseBuilder clauses) {
        this.clauses = clauses;
        this.expressions = clauses.expressions();
    }

    List<Clause> search(SearchClauseContext context, Clause.Match match) {
        Position at = SourcePositions.of(context);
        Variable variable = ExpressionBuilder.variable(context.variable());
        boolean isNode = isNode(variable, match);
        IndexSpecificationClauseContext index =
                context.sourceSpecification().indexSpecificationClause();
        if (index == null) {
            throw SourcePositions.unsupported(context.sourceSpecification());
        }
        if (index.VECTOR() != null && index.analyzerClause() != null) {
            throw SourcePositions.unsupported(
                    index.analyzerClause(), "Cannot use an analyzer with a vector index.");
        }
        CommandNameExpressionContext name = index.commandNameExpression();
        Expression filter = clauses.where(index.whereClause());
        List<Expression> arguments =
                List.of(
                        name.parameter() != null
                                ? ExpressionBuilder.parameter(name.parameter())
                                : new Literal(ExpressionBuilder.name(name.symbolicNameString())),
                        expressions.expression(index.forClause().expression()),
                        new Literal(isNode),
                        index.skip() == null
                                ? new Literal(0L)
                                : expressions.expression(index.skip().expression()),
                        expressions.expression(index.limit().expression()),
                        filter == null ? NULL : population(variable, isNode, filter, at),
                        index.analyzerClause() == null
                                ? NULL
                                : expressions.expression(index.analyzerClause().expression()));
        var yields = new ArrayList<>(List.of(new Clause.Yield("entity", variable)));
        if (context.scoreClause() != null) {
            yields.add(
                    new Clause.Yield(
                            "score", ExpressionBuilder.variable(context.scoreClause().variable())));
        }
        String procedure =
                index.VECTOR() != null
                        ? SearchProcedures.VECTOR_CLAUSE
                        : SearchProcedures.TEXT_CLAUSE;
        var call = new Clause.CallProcedure(procedure, arguments, yields, false, null, at);
        var rest = new Clause.Match(false, match.patterns(), match.where(), match.position());
        if (!match.optional()) {
            return List.of(call, rest);
        }
        var all = new Clause.Return(QueryBuilder.projection(true, List.of(), at));
        return List.of(new Clause.CallSubquery(query(call, rest, all), List.of(), true, true, at));
    }

    private static boolean isNode(Variable variable, Clause.Match match) {
        boolean isNode =
                match.patterns().stream()
                        .flatMap(each -> each.nodes().stream())
                        .anyMatch(node -> node.variable().equals(variable.name()));
        if (!isNode
                && match.patterns().stream()
                        .flatMap(each -> each.relationships().stream())
                        .noneMatch(link ->
                                link.variable().equals(variable.name()) && link.length() == null)) {
            throw CypherError.UNDEFINED_VARIABLE.at(
                    variable.position(),
                    "The SEARCH variable must be a node or a single relationship of its pattern, got '%s'."
                            .formatted(variable.name()));
        }
        return isNode;
    }

    /** {@code COLLECT { MATCH (v) WHERE filter RETURN v }}. */
    private static Expression population(
            Variable variable, boolean isNode, Expression filter, Position at) {
        var pattern =
                new Pattern(
                        null,
                        (isNode
                                        ? List.of(variable.name())
                                        : List.of(" search source", " search target"))
                                .stream()
                                        .map(name ->
                                                new Pattern.NodePattern(name, null, null, null, at))
                                        .toList(),
                        isNode
                                ? List.of()
                                : List.of(
                                        new Pattern.RelationshipPattern(
                                                variable.name(),
                                                null,
                                                null,
                                                null,
                                                Direction.OUTGOING,
                                                null,
                                                at)),
                        Pattern.Selector.ALL,
                        Pattern.Mode.TRAIL,
                        null,
                        at);
        var item = new Projection.Item(variable, variable.name(), at);
        return new Expression.Subquery(
                Expression.SubqueryKind.COLLECT,
                query(
                        new Clause.Match(false, List.of(pattern), filter, at),
                        new Clause.Return(QueryBuilder.projection(false, List.of(item), at))),
                at);
    }

    private static Query query(Clause... parts) {
        return new Query(List.of(new Query.Part(List.of(parts))), false);
    }
}
