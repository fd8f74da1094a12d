package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.temporal.Durations;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.PointValue;
import java.time.temporal.Temporal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operators with two operands, except the logical ones, comparisons and {@code =~}. */
public final class Operators {
    private Operators() {}

    /** The result of an operator; null when an operand is null, except in lists. */
    public static @Nullable Object apply(
            BinaryOperator operator, @Nullable Object left, @Nullable Object right, Budget budget) {
        if (operator != BinaryOperator.IN) {
            budget.visit(left);
            budget.visit(right);
        }
        return switch (operator) {
            case IN -> contains(left, right, budget);
            case STARTS_WITH ->
                    left instanceof String text && right instanceof String part
                            ? text.startsWith(part)
                            : null;
            case ENDS_WITH ->
                    left instanceof String text && right instanceof String part
                            ? text.endsWith(part)
                            : null;
            case CONTAINS ->
                    left instanceof String text && right instanceof String part
                            ? part.isEmpty() || new TextSearch(part, budget).find(text, 0) >= 0
                            : null;
            case ADD, CONCATENATE -> add(operator, Lists.view(left), Lists.view(right), budget);
            default -> left == null || right == null ? null : compute(operator, left, right);
        };
    }

    /** Whether a list has an element; null when that is unknown. */
    public static @Nullable Boolean contains(
            @Nullable Object element, @Nullable Object list, Budget budget) {
        if (list == null) {
            return null;
        }
        boolean unknown = false;
        boolean large = !(element instanceof Long || element instanceof Double);
        for (Object each : Lists.elements(list)) {
            budget.step();
            if (large) {
                budget.visit(element);
            }
            Boolean same = Comparisons.equal(element, each);
            if (same == null) {
                unknown = true;
            } else if (same) {
                return true;
            }
        }
        return unknown ? null : false;
    }

    private static @Nullable Object add(
            BinaryOperator operator, @Nullable Object left, @Nullable Object right, Budget budget) {
        if (left == null || right == null) {
            return null;
        }
        boolean alike =
                (left instanceof String && right instanceof String)
                        || (left instanceof List<?> && right instanceof List<?>);
        if (operator == BinaryOperator.CONCATENATE && !alike) {
            throw unsuitable(operator, left, right);
        }
        if (left instanceof List<?> || right instanceof List<?>) {
            var joined = new ListValue();
            append(joined, left, budget);
            append(joined, right, budget);
            return joined;
        }
        if (left instanceof String || right instanceof String) {
            String first = text(operator, left, right, left);
            String second = text(operator, left, right, right);
            budget.admit((long) first.length() + second.length());
            return first + second;
        }

        return compute(operator, left, right);
    }

    private static void append(ListValue list, Object value, Budget budget) {
        for (Object each : Lists.elements(value)) {
            list.append(each, budget);
        }
    }

    private static String text(BinaryOperator operator, Object left, Object right, Object value) {
        return switch (value) {
            case String _, Number _, Boolean _, Temporal _, DurationValue _, PointValue _ ->
                    ValueFormat.of(value);
            default -> throw unsuitable(operator, left, right);
        };
    }

    private static Object compute(BinaryOperator operator, Object left, Object right) {
        if (left instanceof Number first && right instanceof Number second) {
            return NumberOperations.compute(operator, first, second);
        }
        boolean add = operator == BinaryOperator.ADD;
        if (add || operator == BinaryOperator.SUBTRACT) {
            if (right instanceof DurationValue duration) {
                DurationValue signed = add ? duration : duration.negated();
                if (left instanceof Temporal point) {
                    return Durations.add(point, signed);
                }
                if (left instanceof DurationValue first) {
                    return first.plus(signed);
                }
            }
            if (add && left instanceof DurationValue duration && right instanceof Temporal point) {
                return Durations.add(point, duration);
            }
        }
        if (operator == BinaryOperator.MULTIPLY) {
            if (left instanceof DurationValue duration && right instanceof Number factor) {
                return Durations.multiply(duration, factor);
            }
            if (right instanceof DurationValue duration && left instanceof Number factor) {
                return Durations.multiply(duration, factor);
            }
        }
        if (operator == BinaryOperator.DIVIDE
                && left instanceof DurationValue duration
                && right instanceof Number divisor) {
            return Durations.divide(duration, divisor);
        }
        throw unsuitable(operator, left, right);
    }

    private static RuntimeException unsuitable(BinaryOperator operator, Object left, Object right) {
        return CypherError.INVALID_ARGUMENT_TYPE.of(
                CypherError.Type.TYPE,
                "'%s' cannot be applied to %s and %s."
                        .formatted(
                                operator,
                                ValueFormat.described(left),
                                ValueFormat.described(right)));
    }
}
