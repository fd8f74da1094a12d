package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.CountAll;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.ListComprehension;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.MapProjection;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Quantifier;
import dev.hedgerow.cypher.ast.Expression.Reduce;
import dev.hedgerow.cypher.ast.Expression.Slice;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.SubqueryKind;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.value.Budget;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks expressions. */
final class ExpressionAnalyzer {
    private static final Set<StaticType> SIMPLE =
            Set.of(StaticType.NUMBER, StaticType.STRING, StaticType.BOOLEAN, StaticType.LIST);

    /** The work for an expression, in steps of the budget. */
    private static final int EXPRESSION_STEPS = 16;

    private final QueryAnalyzer queries;
    private final NameCheck names;
    private final SchemaCheck schema;
    private final FunctionCheck functions = new FunctionCheck(this);
    private final Budget budget;

    ExpressionAnalyzer(QueryAnalyzer queries, NameCheck names, SchemaCheck schema, Budget budget) {
        this.budget = budget;
        this.queries = queries;
        this.names = names;
        this.schema = schema;
    }

    Coercions coercions() {
        return schema.coercions();
    }

    Shapes shapes() {
        return schema.shapes();
    }

    /** Checks an expression that is no condition, so that a pattern cannot stand in it. */
    void check(@Nullable Expression expression, Variables variables) {
        check(expression, variables, false);
    }

    /** Checks a condition. */
    void checkCondition(@Nullable Expression expression, Variables variables) {
        if (expression == null) {
            return;
        }
        if (Aggregates.isIn(expression)) {
            throw CypherError.INVALID_AGGREGATION.at(
                    ExpressionPositions.of(expression),
                    "A condition cannot use aggregates. Compute them in a WITH before it.");
        }
        schema.assume(expression, variables);
        check(expression, variables, true);
        checkTruth(expression, variables);
    }

    private void checkAll(List<Expression> expressions, Variables variables) {
        expressions.forEach(each -> check(each, variables));
    }

    /**
     * @param condition whether a pattern can stand here
     */
    private void check(@Nullable Expression expression, Variables variables, boolean condition) {
        budget.step(EXPRESSION_STEPS);
        switch (expression) {
            case null -> {}
            case Literal _, Parameter _, CountAll _ -> {}
            case Variable variable -> variables.type(variable);
            case PropertyAccess property -> property(property, variables);
            case Subscript(Expression target, Expression index, _) -> {
                check(target, variables);
                check(index, variables);
            }
            case Slice(Expression target, Expression from, Expression to) -> {
                check(target, variables);
                requireList("A slice", target, ExpressionPositions.of(target), variables);
                check(from, variables);
                check(to, variables);
            }
            case ListLiteral(List<Expression> items) -> checkAll(items, variables);
            case MapLiteral map -> map.entries().values().forEach(each -> check(each, variables));
            case BinaryOperation operation -> binary(operation, variables);
            case Comparison comparison -> comparison(comparison, variables);
            case UnaryOperation(UnaryOperator operator, Expression operand, _) -> {
                boolean not = operator == UnaryOperator.NOT;
                check(operand, variables, not);
                if (not) {
                    checkTruth(operand, variables);
                }
            }
            case LabelPredicate predicate -> {
                check(predicate.target(), variables);
                names.checkLabels(predicate.labels(), type(predicate.target(), variables));
                schema.labels(predicate, variables);
            }
            case CaseExpression cases -> cases(cases, variables);
            case FunctionCall call -> functions.check(call, variables);
            case ListComprehension list -> comprehension(list, variables);
            case Quantifier quantifier -> quantifier(quantifier, variables);
            case Reduce reduce -> {
                check(reduce.initial(), variables);
                check(reduce.list(), variables);
                requireList("IN", reduce.list(), reduce.variable().position(), variables);
                refuseAggregates(reduce.step());
                check(reduce.step(), variables.with(reduce.accumulator()).with(reduce.variable()));
            }
            case MapProjection projection -> projection(projection, variables);
            case PatternComprehension list -> {
                Variables inner = variables.copy();
                queries.patterns().match(List.of(list.pattern()), inner);
                checkCondition(list.where(), inner);
                refuseAggregates(list.result());
                check(list.result(), inner);
            }
            case Subquery subquery -> subquery(subquery, variables, condition);
        }
        if (expression instanceof FunctionCall call) {
            schema.coercions().noteCall(call);
        } else if (expression != null && !(expression instanceof MapLiteral)) {
            schema.coercions().noteComparison(expression, variables);
        }
    }

    private void comparison(Comparison comparison, Variables variables) {
        List<Expression> terms = comparison.terms();
        checkAll(terms, variables);
        for (int i = 1; i < terms.size(); i++) {
            String operator = comparison.operators().get(i - 1).toString();
            schema.compare(
                    terms.get(i - 1), operator, terms.get(i), comparison.position(), variables);
        }
    }

    private void quantifier(Quantifier quantifier, Variables variables) {
        check(quantifier.list(), variables);
        requireList("IN", quantifier.list(), quantifier.variable().position(), variables);
        if (quantifier.where() == null) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    quantifier.variable().position(),
                    "The predicate is missing. Add WHERE, as in all(x IN list WHERE x > 0).");
        }
        refuseAggregates(quantifier.where());
        StaticType element = elementType(quantifier.list(), variables);
        Shape shape = shapes().of(quantifier.list(), variables).element();
        check(quantifier.where(), variables.with(quantifier.variable(), element, shape), true);
    }

    private void comprehension(ListComprehension list, Variables variables) {
        check(list.list(), variables);
        requireList("IN", list.list(), list.variable().position(), variables);
        Shape shape = shapes().of(list.list(), variables).element();
        Variables inner = variables.with(list.variable(), StaticType.ANY, shape);
        refuseAggregates(list.where());
        refuseAggregates(list.result());
        check(list.where(), inner, true);
        check(list.result(), inner);
    }

    private void projection(MapProjection projection, Variables variables) {
        variables.type(projection.target());
        for (MapProjection.Item item : projection.items()) {
            if (item instanceof MapProjection.Entry(_, Expression value)) {
                check(value, variables);
            }
        }
    }

    private void property(PropertyAccess property, Variables variables) {
        check(property.target(), variables);
        StaticType type = type(property.target(), variables);
        if (SIMPLE.contains(type)) {
            throw CypherError.INVALID_ARGUMENT_TYPE.at(
                    property.position(),
                    CypherError.Type.TYPE,
                    "A %s has no properties.".formatted(type));
        }
        if (type == StaticType.PATH || type == StaticType.RELATIONSHIPS) {
            throw CypherError.INVALID_ARGUMENT_TYPE.at(
                    property.position(),
                    "A %s has no properties; read the property from one of its elements, as in [r IN %s | r.name]."
                            .formatted(
                                    type,
                                    type == StaticType.PATH ? "relationships(path)" : "list"));
        }
        names.checkProperty(property.property(), type, property.position());
        schema.property(property, variables);
        if (property.target() instanceof Variable(String variable, _)) {
            names.properties().add(variable, property.property());
        }
    }

    private void binary(BinaryOperation operation, Variables variables) {
        boolean logical = operation.operator().isLogical();
        check(operation.left(), variables, logical);
        check(operation.right(), variables, logical);
        if (logical) {
            checkTruth(operation.left(), variables);
            checkTruth(operation.right(), variables);
        } else if (!operation.operator().isArithmetic()) {
            schema.compare(
                    operation.left(),
                    operation.operator().toString(),
                    operation.right(),
                    operation.position(),
                    variables);
        }
        if (operation.operator().isNumeric()) {
            refuseSimple(operation, type(operation.left(), variables));
            refuseSimple(operation, type(operation.right(), variables));
        }
        if (operation.operator() == BinaryOperator.IN) {
            requireList("IN", operation.right(), operation.position(), variables);
        }
    }

    /** Only a value whose type is not known before the query runs counts as a list of one. */
    private void requireList(String operator, Expression list, Position at, Variables variables) {
        StaticType type = type(list, variables);
        if (type != StaticType.ANY && !type.isList()) {
            throw CypherError.INVALID_ARGUMENT_TYPE.at(
                    at, "%s needs a list, not a %s.".formatted(operator, type));
        }
    }

    private static void refuseSimple(BinaryOperation operation, StaticType type) {
        if (type != StaticType.NUMBER && SIMPLE.contains(type)) {
            throw CypherError.INVALID_ARGUMENT_TYPE.at(
                    operation.position(),
                    "'%s' cannot be applied to a %s.".formatted(operation.operator(), type));
        }
    }

    /** The type of all elements of a list, as far as it is known. */
    private StaticType elementType(Expression list, Variables variables) {
        if (!(list instanceof ListLiteral(List<Expression> items)) || items.isEmpty()) {
            return StaticType.ANY;
        }
        StaticType first = type(items.getFirst(), variables);
        return items.stream().allMatch(each -> type(each, variables) == first)
                ? first
                : StaticType.ANY;
    }

    private void cases(CaseExpression cases, Variables variables) {
        check(cases.subject(), variables);
        for (CaseExpression.Branch branch : cases.branches()) {
            check(branch.condition(), variables, cases.subject() == null);
            if (cases.subject() != null) {
                schema.compare(
                        cases.subject(),
                        "=",
                        branch.condition(),
                        ExpressionPositions.of(cases.subject()),
                        variables);
            }
            check(branch.result(), variables);
        }
        check(cases.otherwise(), variables);
    }

    private void subquery(Subquery subquery, Variables variables, boolean condition) {
        if (subquery.kind() == SubqueryKind.PATTERN) {
            if (!condition) {
                throw CypherError.UNEXPECTED_SYNTAX.at(
                        subquery.position(),
                        "A pattern can be used only as a condition. Use COUNT { … } or a pattern comprehension here.");
            }
            var match = (Clause.Match) subquery.query().parts().getFirst().clauses().getFirst();
            queries.patterns().predicate(match.patterns(), variables.copy());
            return;
        }
        queries.checkSubquery(subquery, variables);
    }

    private static void refuseAggregates(@Nullable Expression expression) {
        if (expression != null && Aggregates.isIn(expression)) {
            throw CypherError.INVALID_AGGREGATION.at(
                    ExpressionPositions.of(expression),
                    "Aggregates are not allowed inside a list expression.");
        }
    }

    private void checkTruth(Expression expression, Variables variables) {
        StaticType type = type(expression, variables);
        if (type != StaticType.ANY && type != StaticType.BOOLEAN) {
            throw CypherError.INVALID_ARGUMENT_TYPE.at(
                    ExpressionPositions.of(expression),
                    "A condition must be a boolean, got a %s.".formatted(type));
        }
    }

    /** Whether the value depends on variables. */
    static boolean usesVariables(Expression expression) {
        return ExpressionTree.contains(expression, Variable.class::isInstance);
    }

    /** The type as far as it is known. */
    StaticType type(Expression expression, Variables variables) {
        return switch (expression) {
            case Variable variable -> variables.type(variable);
            case Literal(Object value) ->
                    switch (value) {
                        case Boolean _ -> StaticType.BOOLEAN;
                        case Number _ -> StaticType.NUMBER;
                        case String _ -> StaticType.STRING;
                        case null, default -> StaticType.ANY;
                    };
            case ListLiteral _, ListComprehension _, PatternComprehension _, Slice _ ->
                    StaticType.LIST;
            case MapLiteral _, MapProjection _ -> StaticType.MAP;
            case Comparison _, LabelPredicate _, Quantifier _ -> StaticType.BOOLEAN;
            case BinaryOperation operation -> type(operation, variables);
            case UnaryOperation(UnaryOperator operator, _, _) ->
                    operator == UnaryOperator.NEGATE || operator == UnaryOperator.PLUS
                            ? StaticType.NUMBER
                            : StaticType.BOOLEAN;
            case CountAll _ -> StaticType.NUMBER;
            case FunctionCall call -> FunctionCheck.type(call);
            case Subquery subquery ->
                    switch (subquery.kind()) {
                        case COUNT -> StaticType.NUMBER;
                        case COLLECT -> StaticType.LIST;
                        case EXISTS, PATTERN -> StaticType.BOOLEAN;
                    };
            case CaseExpression _, Parameter _, PropertyAccess _, Reduce _, Subscript _ ->
                    StaticType.ANY;
        };
    }

    private StaticType type(BinaryOperation operation, Variables variables) {
        if (!operation.operator().isArithmetic()) {
            return StaticType.BOOLEAN;
        }
        boolean numbers =
                type(operation.left(), variables) == StaticType.NUMBER
                        && type(operation.right(), variables) == StaticType.NUMBER;
        return numbers ? StaticType.NUMBER : StaticType.ANY;
    }
}
