package dev.hedgerow.columns.reference;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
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
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.semantic.Aggregates;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.NumberOperations;
import dev.hedgerow.cypher.value.Operators;
import dev.hedgerow.cypher.value.Properties;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Evaluates expressions for one row. */
final class Evaluation {
    private final Interpreter interpreter;
    private final Map<String, @Nullable Object> parameters;
    private final CallContext context;

    Evaluation(
            Interpreter interpreter,
            Map<String, @Nullable Object> parameters,
            CallContext context) {
        this.interpreter = interpreter;
        this.parameters = parameters;
        this.context = context;
    }

    /** Whether a condition is known to hold; a missing one does. */
    boolean holds(@Nullable Expression condition, Row row) {
        return condition == null || Boolean.TRUE.equals(value(condition, row));
    }

    @Nullable Object value(Expression expression, Row row) {
        interpreter.work();
        if (!row.projected().isEmpty() && row.projected().containsKey(expression)) {
            return row.projected().get(expression);
        }
        return switch (expression) {
            case Literal(Object value) -> value;
            case Parameter(String name, _) -> parameters.get(name);
            case Variable(String name, _) -> row.get(name);
            case PropertyAccess(Expression target, String name, _) ->
                    Properties.get(value(target, row), name);
            case Subscript(Expression target, Expression index, _) ->
                    Properties.element(value(target, row), value(index, row));
            case Slice slice -> slice(slice, row);
            case CountAll _ -> (long) group(row).size();
            case FunctionCall call when Aggregates.isAggregate(call) ->
                    new Aggregation(this, interpreter).value(call, group(row));
            case FunctionCall call ->
                    FunctionLibrary.find(call.name())
                            .orElseThrow()
                            .call(
                                    context,
                                    call.arguments().stream()
                                            .map(each -> value(each, row))
                                            .toArray());
            case ListLiteral(List<Expression> items) -> {
                var list = new ArrayList<@Nullable Object>();
                items.forEach(each -> list.add(value(each, row)));
                yield list;
            }
            case MapLiteral literal -> {
                var map = new LinkedHashMap<String, @Nullable Object>();
                literal.entries().forEach((key, each) -> map.put(key, value(each, row)));
                yield map;
            }
            case BinaryOperation operation -> binary(operation, row);
            case Comparison comparison -> comparison(comparison, row);
            case UnaryOperation operation -> unary(operation, row);
            case LabelPredicate(Expression target, LabelExpression labels, _) ->
                    switch (value(target, row)) {
                        case NodeValue node -> interpreter.patterns().hasLabels(node, labels);
                        case RelationshipValue relationship ->
                                labels.matches(Set.of(relationship.type()));
                        case null, default -> null;
                    };
            case CaseExpression cases -> cases(cases, row);
            case ListComprehension list -> comprehension(list, row);
            case Quantifier quantifier -> quantifier(quantifier, row);
            case Reduce reduce -> reduce(reduce, row);
            case MapProjection projection -> projection(projection, row);
            case PatternComprehension list -> {
                var values = new ArrayList<@Nullable Object>();
                for (Row each : interpreter.patterns().find(List.of(list.pattern()), row)) {
                    if (holds(list.where(), each)) {
                        values.add(value(list.result(), each));
                    }
                }
                yield values;
            }
            case Subquery(SubqueryKind kind, Query query, _) -> {
                List<Row> rows = interpreter.rows(query, _ -> Row.of(row.values()), true);
                yield switch (kind) {
                    case EXISTS, PATTERN -> !rows.isEmpty();
                    case COUNT -> (long) rows.size();
                    case COLLECT -> {
                        var values = new ArrayList<@Nullable Object>();
                        rows.forEach(each -> values.addAll(each.values().values()));
                        yield values;
                    }
                };
            }
        };
    }

    private static List<Row> group(Row row) {
        if (row.group() == null) {
            throw new IllegalStateException("No rows to aggregate");
        }
        return row.group();
    }

    private @Nullable Object slice(Slice slice, Row row) {
        Object from = slice.from() == null ? Long.valueOf(0) : value(slice.from(), row);
        Object to = slice.to() == null ? Long.valueOf(Long.MAX_VALUE) : value(slice.to(), row);
        if (!(value(slice.target(), row) instanceof List<?> list) || from == null || to == null) {
            return null;
        }
        long first = place((Long) from, list.size());
        long last = place((Long) to, list.size());
        var part = new ArrayList<@Nullable Object>();
        for (int i = 0; i < list.size(); i++) {
            if (i >= first && i < last) {
                part.add(list.get(i));
            }
        }
        return part;
    }

    private static long place(long index, int size) {
        return index < 0 ? index + size : index;
    }

    private @Nullable Object binary(BinaryOperation operation, Row row) {
        Object left = value(operation.left(), row);
        Object right = value(operation.right(), row);
        return switch (operation.operator()) {
            case AND -> and((Boolean) left, (Boolean) right);
            case OR -> not(and(not((Boolean) left), not((Boolean) right)));
            case XOR -> isUnknown(left, right) ? null : (Boolean) !left.equals(right);
            case MATCHES ->
                    isUnknown(left, right)
                            ? null
                            : (Boolean) ((String) left).matches((String) right);
            default -> Operators.apply(operation.operator(), left, right, context.budget());
        };
    }

    private static boolean isUnknown(@Nullable Object left, @Nullable Object right) {
        return left == null || right == null;
    }

    private static @Nullable Boolean and(@Nullable Boolean left, @Nullable Boolean right) {
        if (Boolean.FALSE.equals(left) || Boolean.FALSE.equals(right)) {
            return false;
        }
        return isUnknown(left, right) ? null : (Boolean) true;
    }

    private @Nullable Boolean not(@Nullable Boolean value) {
        if (value == null && interpreter.makes(Mutant.NULL_IS_FALSE)) {
            return true;
        }
        return value == null ? null : (Boolean) !value;
    }

    private @Nullable Boolean comparison(Comparison comparison, Row row) {
        Boolean all = true;
        for (int i = 0; i < comparison.operators().size(); i++) {
            Object left = value(comparison.terms().get(i), row);
            Object right = value(comparison.terms().get(i + 1), row);
            Boolean holds = Comparisons.holds(comparison.operators().get(i), left, right);
            if (left == null && right == null && interpreter.makes(Mutant.NULL_EQUALS_NULL)) {
                holds = comparison.operators().get(i).accepts(0);
            }
            all = and(all, holds);
        }
        return all;
    }

    private @Nullable Object unary(UnaryOperation operation, Row row) {
        Object value = value(operation.operand(), row);
        return switch (operation.operator()) {
            case IS_NULL -> value == null;
            case IS_NOT_NULL -> value != null;
            case NOT -> not((Boolean) value);
            case PLUS -> value;
            case NEGATE -> value == null ? null : NumberOperations.negate((Number) value);
        };
    }

    private @Nullable Object cases(CaseExpression cases, Row row) {
        for (CaseExpression.Branch branch : cases.branches()) {
            boolean chosen =
                    cases.subject() == null
                            ? holds(branch.condition(), row)
                            : Boolean.TRUE.equals(
                                    Comparisons.equal(
                                            value(cases.subject(), row),
                                            value(branch.condition(), row)));
            if (chosen) {
                return value(branch.result(), row);
            }
        }
        return cases.otherwise() == null ? null : value(cases.otherwise(), row);
    }

    private @Nullable Object comprehension(ListComprehension comprehension, Row row) {
        if (!(value(comprehension.list(), row) instanceof List<?> list)) {
            return null;
        }
        var values = new ArrayList<@Nullable Object>();
        for (Object each : list) {
            Row inner = row.with(comprehension.variable().name(), each);
            if (holds(comprehension.where(), inner)) {
                values.add(
                        comprehension.result() == null
                                ? each
                                : value(comprehension.result(), inner));
            }
        }
        return values;
    }

    private @Nullable Boolean quantifier(Quantifier quantifier, Row row) {
        if (!(value(quantifier.list(), row) instanceof List<?> list)) {
            return null;
        }
        Boolean all = true;
        Boolean none = true;
        int yes = 0;
        boolean unknown = false;
        for (Object each : list) {
            var holds =
                    (Boolean)
                            value(quantifier.where(), row.with(quantifier.variable().name(), each));
            all = and(all, holds);
            none = and(none, holds == null ? null : (Boolean) !holds);
            yes += Boolean.TRUE.equals(holds) ? 1 : 0;
            unknown |= holds == null;
        }
        return switch (quantifier.kind()) {
            case ALL -> all;
            case NONE -> none;
            case ANY -> none == null ? null : (Boolean) !none;
            case SINGLE -> yes > 1 ? (Boolean) false : unknown ? null : (Boolean) (yes == 1);
        };
    }

    private @Nullable Object reduce(Reduce reduce, Row row) {
        if (!(value(reduce.list(), row) instanceof List<?> list)) {
            return null;
        }
        Object result = value(reduce.initial(), row);
        for (Object each : list) {
            Row inner =
                    row.with(reduce.accumulator().name(), result)
                            .with(reduce.variable().name(), each);
            result = value(reduce.step(), inner);
        }
        return result;
    }

    private @Nullable Object projection(MapProjection projection, Row row) {
        Object target = value(projection.target(), row);
        if (target == null) {
            return null;
        }
        var map = new LinkedHashMap<String, @Nullable Object>();
        for (MapProjection.Item item : projection.items()) {
            switch (item) {
                case MapProjection.AllProperties _ -> map.putAll(Properties.all(target));
                case MapProjection.Entry(String key, Expression value) ->
                        map.put(key, value(value, row));
            }
        }
        return map;
    }
}
