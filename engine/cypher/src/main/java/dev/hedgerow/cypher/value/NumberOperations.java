package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.kernel.SameValue;
import java.math.BigDecimal;
import java.math.MathContext;

/**
 * Arithmetic and comparison of numbers: Long, Double and BigDecimal. An operation with a Double
 * gives a Double, and one with a BigDecimal and no Double gives an exact BigDecimal.
 */
public final class NumberOperations {
    private static final int SCALE_MAX = 1_000;
    private static final int DIGITS_MAX = 2 * SCALE_MAX + 1;

    private NumberOperations() {}

    /**
     * The result of an arithmetic operator.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for a division of integers by
     *     zero and for a result that is too large
     */
    public static Object compute(BinaryOperator operator, Number left, Number right) {
        try {
            if (operator == BinaryOperator.POWER) {
                return Math.pow(left.doubleValue(), right.doubleValue());
            }
            if (left instanceof Double || right instanceof Double) {
                return floats(operator, left.doubleValue(), right.doubleValue());
            }
            if (left instanceof Long first && right instanceof Long second) {
                return integers(operator, first, second);
            }
            return checked(decimals(operator, checked(decimal(left)), checked(decimal(right))));
        } catch (ArithmeticException _) {
            if (right.doubleValue() == 0 && operator != BinaryOperator.MULTIPLY) {
                throw CypherError.DIVISION_BY_ZERO.of(
                        "Division by zero: %s %s 0".formatted(left, operator));
            }
            throw CypherError.NUMBER_OUT_OF_RANGE.of(
                    CypherError.Type.ARITHMETIC,
                    "Integer overflow: %s %s %s is out of range for a 64-bit integer."
                            .formatted(left, operator, right));
        }
    }

    private static Object integers(BinaryOperator operator, long left, long right) {
        return switch (operator) {
            case ADD -> Math.addExact(left, right);
            case SUBTRACT -> Math.subtractExact(left, right);
            case MULTIPLY -> Math.multiplyExact(left, right);
            case DIVIDE -> Math.divideExact(left, right);
            default -> left % right;
        };
    }

    private static Object floats(BinaryOperator operator, double left, double right) {
        return switch (operator) {
            case ADD -> left + right;
            case SUBTRACT -> left - right;
            case MULTIPLY -> left * right;
            case DIVIDE -> left / right;
            default -> left % right;
        };
    }

    private static BigDecimal decimals(BinaryOperator operator, BigDecimal left, BigDecimal right) {
        return switch (operator) {
            case ADD -> left.add(right);
            case SUBTRACT -> left.subtract(right);
            case MULTIPLY -> left.multiply(right, MathContext.DECIMAL128);
            case DIVIDE -> divide(left, right);
            default -> left.remainder(right);
        };
    }

    /** The quotient with up to 34 digits, and at least as many decimal places as the dividend. */
    public static BigDecimal divide(BigDecimal left, BigDecimal right) {
        BigDecimal quotient = left.divide(right, MathContext.DECIMAL128).stripTrailingZeros();
        return quotient.scale() < left.scale() ? quotient.setScale(left.scale()) : quotient;
    }

    /**
     * A decimal number that can be computed with.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for one with a huge exponent or
     *     too many digits, which would fill the memory
     */
    public static BigDecimal checked(BigDecimal number) {
        if (Math.abs((long) number.scale()) > SCALE_MAX || number.precision() > DIGITS_MAX) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of(
                    CypherError.Type.ARITHMETIC,
                    "The number %s is out of range.".formatted(number.round(new MathContext(5))));
        }
        return number;
    }

    /** The decimal that a finite number equals. */
    public static BigDecimal decimal(Number number) {
        return SameValue.decimal(number);
    }

    /** The opposite number. */
    public static Object negate(Number number) {
        return switch (number) {
            case Double value -> -value;
            case BigDecimal value -> value.negate();
            default -> compute(BinaryOperator.SUBTRACT, 0L, number);
        };
    }

    /** Whether the value is no number, which no comparison but {@code <>} accepts. */
    public static boolean isNaN(Number number) {
        return number instanceof Double value && value.isNaN();
    }

    /** The total order of numbers, by their {@link #decimal}. NaN is greater than all others. */
    public static int compare(Number left, Number right) {
        if (left instanceof Long first && right instanceof Long second) {
            return Long.compare(first, second);
        }
        if (!isFinite(left) || !isFinite(right)) {
            return Double.compare(
                    isFinite(left) ? 0 : left.doubleValue(),
                    isFinite(right) ? 0 : right.doubleValue());
        }
        if (left instanceof BigDecimal || right instanceof BigDecimal) {
            return decimal(left).compareTo(decimal(right));
        }
        double first = left.doubleValue();
        double second = right.doubleValue();
        if (first != second) {
            return Double.compare(first, second);
        }
        return Math.abs(first) < SameValue.EXACT ? 0 : decimal(left).compareTo(decimal(right));
    }

    private static boolean isFinite(Number number) {
        return !(number instanceof Double value) || Double.isFinite(value);
    }

    /** The same object for all numbers that are equal. */
    static Object key(Number number) {
        return SameValue.numberKey(number);
    }
}
