package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.function.ScalarFunction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Short ways to build nodes of the Cypher AST. */
final class Ast {
    static final Expression NULL = new Expression.Literal(null);

    private Ast() {}

    static Expression literal(@Nullable Object value) {
        return new Expression.Literal(value);
    }

    static Expression call(String name, Position position, Expression... arguments) {
        return new Expression.FunctionCall(name, false, List.of(arguments), position);
    }

    /** A call of a function that Cypher does not have. Equal bodies make equal expressions. */
    static Expression apply(
            ScalarFunction.Body body, Position position, List<Expression> arguments) {
        var all = new ArrayList<>(List.of(literal(body)));
        all.addAll(arguments);
        return new Expression.FunctionCall(FunctionLibrary.APPLY, false, all, position);
    }

    static Expression compare(
            Expression left, ComparisonOperator operator, Expression right, Position position) {
        return new Expression.Comparison(List.of(left, right), List.of(operator), position);
    }

    static Expression equal(Expression left, Expression right, Position position) {
        return compare(left, ComparisonOperator.EQUAL, right, position);
    }

    static Expression unary(UnaryOperator operator, Expression operand, Position position) {
        return new Expression.UnaryOperation(operator, operand, position);
    }

    /** A balanced tree, so that a long chain needs little stack. */
    static Expression chain(BinaryOperator operator, List<Expression> operands, Position position) {
        int half = operands.size() / 2;
        return half == 0
                ? operands.getFirst()
                : new Expression.BinaryOperation(
                        operator,
                        chain(operator, operands.subList(0, half), position),
                        chain(operator, operands.subList(half, operands.size()), position),
                        position);
    }

    /** The conjunction; null without operands. */
    static @Nullable Expression all(List<Expression> operands, Position position) {
        return operands.isEmpty() ? null : chain(BinaryOperator.AND, operands, position);
    }

    static Expression when(Expression condition, Expression result, Expression otherwise) {
        return new Expression.CaseExpression(
                null, List.of(new Expression.CaseExpression.Branch(condition, result)), otherwise);
    }

    static LabelExpression labels(List<DeclaredType> types, Position position) {
        List<LabelExpression> names =
                types.stream()
                        .map(DeclaredType::name)
                        .distinct()
                        .<LabelExpression>map(name -> new LabelExpression.Name(name, position))
                        .toList();
        return names.size() == 1 ? names.getFirst() : new LabelExpression.Or(names);
    }

    static Pattern.NodePattern node(Entity node, Position position) {
        return new Pattern.NodePattern(
                node.name(), labels(node.types(), position), null, null, position);
    }

    static Pattern pattern(Pattern.NodePattern node) {
        return new Pattern(
                null,
                List.of(node),
                List.of(),
                Pattern.Selector.ALL,
                Pattern.Mode.TRAIL,
                null,
                node.position());
    }

    static Pattern pattern(
            Pattern.NodePattern from, Pattern.RelationshipPattern edge, Pattern.NodePattern to) {
        return new Pattern(
                null,
                List.of(from, to),
                List.of(edge),
                Pattern.Selector.ALL,
                edge.length() == null ? Pattern.Mode.TRAIL : Pattern.Mode.DISTANCE,
                null,
                edge.position());
    }

    static Clause match(Pattern pattern, List<Expression> conditions) {
        return new Clause.Match(
                false, List.of(pattern), all(conditions, pattern.position()), pattern.position());
    }

    static Projection.Item item(Expression value, Expression.Variable name) {
        return new Projection.Item(value, name.name(), name.position());
    }

    static Projection projection(boolean distinct, List<Projection.Item> items) {
        return new Projection(
                distinct, false, items, List.of(), null, null, items.getFirst().position());
    }

    static Query query(List<Clause> clauses) {
        return new Query(List.of(new Query.Part(clauses)), false);
    }

    /** The clauses, followed by {@code RETURN value AS name}. */
    static Query returning(List<Clause> clauses, Expression value, Expression.Variable name) {
        var all = new ArrayList<>(clauses);
        all.add(new Clause.Return(projection(false, List.of(item(value, name)))));
        return query(all);
    }

    /** {@code CALL (*) { … }}. */
    static Clause subquery(Query query, Position position) {
        return new Clause.CallSubquery(query, List.of(), true, false, position);
    }
}
