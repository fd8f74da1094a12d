package dev.hedgerow.kernel;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether values of different types are the same, as Cypher's {@code =} does. Reviews,
 * diffs, blame and comparisons ask it whether a conversion has kept a value. What is stored, merged
 * or copied is compared exactly instead.
 */
public final class SameValue {
    /** Floats have every integer below this. */
    public static final long EXACT = 1L << 53;

    /** A decimal with at most so many digits reads back equal from a float. */
    public static final int FLOAT_DIGITS = 15;

    /** So many digits tell all floats apart. */
    public static final int FLOAT_DIGITS_MAX = 17;

    private SameValue() {}

    /**
     * Whether a decimal is the printed form of a float, in its shortest form or with more of its
     * digits, as C's {@code %.17g} writes it. Reading any other as a float loses digits.
     */
    public static boolean isPrintedFloat(BigDecimal number) {
        double nearest = number.doubleValue();
        return Double.isFinite(nearest)
                && (BigDecimal.valueOf(nearest).compareTo(number) == 0
                        || new BigDecimal(nearest)
                                        .round(
                                                new MathContext(
                                                        number.precision(), RoundingMode.HALF_EVEN))
                                        .compareTo(number)
                                == 0);
    }

    /** Whether two values are the same. Null is the same as null. */
    public static boolean test(@Nullable Object one, @Nullable Object other) {
        return Objects.equals(one, other)
                || (one != null && other != null && key(one).equals(key(other)));
    }

    /**
     * An equal object for all values that are the same. Two values of one declared type never share
     * it, not even 0.0 and -0.0. So the old value and the new type determine a value that a review
     * does not list, and its digest needs nothing more.
     */
    public static Object key(Object value) {
        return switch (value) {
            case Double number when number.equals(-0.0) -> number;
            case BigInteger number -> numberKey(new BigDecimal(number));
            case Number number -> numberKey(number);
            case UUID id -> id.toString();
            case List<?> list ->
                    list.stream()
                            .<@Nullable Object>map(each -> each == null ? null : key(each))
                            .toList();
            default -> value;
        };
    }

    /**
     * The decimal that a finite number equals. For a float that is its shortest decimal form, as a
     * user writes it. Among the 64-bit integers it is the exact value, because floats compare with
     * those exactly and equality must be transitive. Both round to the float, so order is kept.
     */
    public static BigDecimal decimal(Number number) {
        return switch (number) {
            case BigDecimal decimal -> decimal;
            case Long integer -> BigDecimal.valueOf(integer);
            case BigInteger integer -> new BigDecimal(integer);
            default -> {
                double value = number.doubleValue();
                yield Math.abs(value) >= EXACT && Math.abs(value) <= 0x1p63
                        ? new BigDecimal(value)
                        : BigDecimal.valueOf(value);
            }
        };
    }

    /** The same object for all numbers that are equal. */
    public static Object numberKey(Number number) {
        if (number instanceof Double value) {
            if (!Double.isFinite(value)) {
                return value;
            }
            long integer = value.longValue();
            return integer == value && integer != Long.MAX_VALUE ? (Object) integer : value;
        }
        if (number instanceof BigDecimal value) {
            BigDecimal plain = value.stripTrailingZeros();
            boolean small = (long) plain.precision() - plain.scale() <= 19;
            if (plain.scale() <= 0 && small && plain.toBigInteger().bitLength() < Long.SIZE) {
                return plain.longValueExact();
            }
            double near = plain.doubleValue();
            return Double.isFinite(near) && decimal(near).compareTo(plain) == 0
                    ? (Object) near
                    : plain;
        }
        return number;
    }
}
