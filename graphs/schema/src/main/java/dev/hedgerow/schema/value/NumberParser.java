package dev.hedgerow.schema.value;

import dev.hedgerow.schema.ValueType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses numbers. It never rounds, except from a decimal number to the nearest float. */
final class NumberParser {
    static final BigInteger U64_MAX = BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);

    /** The maximum number of digits, and the maximum exponent, so that arithmetic stays cheap. */
    private static final int DIGITS_MAX = 1000;

    private static final int FRACTION_DIGITS_MAX = 100;

    /** Every integer with this many digits fits into a long. */
    private static final int LONG_DIGITS = 18;

    private static final Pattern NUMBER =
            Pattern.compile("-?[0-9]{1,1000}(\\.[0-9]{1,1000})?([eE][+-]?[0-9]{1,4})?");
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,1000}");

    private NumberParser() {}

    /** The exact number of a raw value; null if it is not a number or is too large. */
    static @Nullable BigDecimal exact(Object raw) {
        BigDecimal number =
                switch (raw) {
                    case Byte n -> BigDecimal.valueOf(n);
                    case Short n -> BigDecimal.valueOf(n);
                    case Integer n -> BigDecimal.valueOf(n);
                    case Long n -> BigDecimal.valueOf(n);
                    case BigInteger n -> new BigDecimal(n);
                    case BigDecimal n -> n;
                    case Float n when Float.isFinite(n) -> new BigDecimal(n.toString());
                    case Double n when Double.isFinite(n) -> new BigDecimal(n.toString());
                    case String text when NUMBER.matcher(text).matches() -> new BigDecimal(text);
                    default -> null;
                };
        boolean fits =
                number != null
                        && Math.abs((long) number.scale()) <= 2L * DIGITS_MAX
                        && number.precision() <= 2 * DIGITS_MAX;
        return fits ? number : null;
    }

    static ParseResult whole(Object raw, BigInteger min, BigInteger max) {
        Object value =
                raw instanceof String text && isShortInteger(text) ? Long.valueOf(text) : raw;
        if (value instanceof Long n && min.bitLength() < Long.SIZE && max.bitLength() < Long.SIZE) {
            boolean inside = n >= min.longValue() && n <= max.longValue();
            return inside ? new ParseResult.Good(n) : outside(min, max);
        }
        BigDecimal number = exact(raw);
        if (number == null || (number.signum() != 0 && number.stripTrailingZeros().scale() > 0)) {
            return outside(min, max);
        }
        BigInteger whole = number.toBigInteger();
        if (whole.compareTo(min) < 0 || whole.compareTo(max) > 0) {
            return outside(min, max);
        }
        return new ParseResult.Good(
                whole.bitLength() < Long.SIZE ? (Object) whole.longValue() : whole);
    }

    /** Whether the text is an integer that fits into a long, so that no BigDecimal is needed. */
    private static boolean isShortInteger(String text) {
        int first = text.startsWith("-") ? 1 : 0;
        if (text.length() == first || text.length() - first > LONG_DIGITS) {
            return false;
        }
        for (int i = first; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    private static ParseResult outside(BigInteger min, BigInteger max) {
        return new ParseResult.Mismatch("an integer from " + min + " to " + max, "");
    }

    static ParseResult decimal(Object raw, ValueType.Decimal type) {
        BigDecimal number = exact(raw);
        if (number == null) {
            return new ParseResult.Bad("is not a number");
        }
        BigDecimal short_ = number.signum() == 0 ? BigDecimal.ZERO : number.stripTrailingZeros();
        if (short_.scale() > type.scale()) {
            return new ParseResult.Bad(
                    "has more than %d digits after the point".formatted(type.scale()),
                    "round it, or allow more digits");
        }
        int before = short_.precision() - short_.scale();
        if (short_.signum() != 0 && before > type.precision() - type.scale()) {
            return new ParseResult.Bad(
                    "has more than %d digits before the point"
                            .formatted(type.precision() - type.scale()),
                    "allow more digits");
        }
        return new ParseResult.Good(number.setScale(type.scale(), RoundingMode.UNNECESSARY));
    }

    static ParseResult f64(Object raw) {
        if (raw instanceof Double d && Double.isFinite(d)) {
            return new ParseResult.Good(d);
        }
        BigDecimal number = exact(raw);
        if (number == null || isTooLong(number)) {
            return new ParseResult.Bad("is not a finite number of at most 100 digits");
        }
        double nearest = number.doubleValue();
        if (!Double.isFinite(nearest) || (nearest == 0 && number.signum() != 0)) {
            return new ParseResult.Bad("is out of the range of F64");
        }
        if (isWhole(raw) && new BigDecimal(nearest).compareTo(number) != 0) {
            return new ParseResult.Bad("is an integer that F64 would round", "use I64 or Decimal");
        }
        return new ParseResult.Good(nearest == 0 && isNegative(raw) ? (Object) (-0.0) : nearest);
    }

    /** The double with the same shortest decimal: 0.1, not the float's 0.100000001490116. */
    static ParseResult f32(Object raw) {
        BigDecimal number = exact(raw);
        if (number == null || isTooLong(number)) {
            return new ParseResult.Bad("is not a finite number of at most 100 digits");
        }
        float nearest = number.floatValue();
        if (!Float.isFinite(nearest) || (nearest == 0 && number.signum() != 0)) {
            return new ParseResult.Bad("is out of the range of F32");
        }
        if (isWhole(raw) && new BigDecimal(nearest).compareTo(number) != 0) {
            return new ParseResult.Bad("is an integer that F32 would round", "use F64 or I64");
        }
        return new ParseResult.Good(
                nearest == 0 && isNegative(raw)
                        ? (Object) (-0.0)
                        : Double.parseDouble(Float.toString(nearest)));
    }

    private static boolean isTooLong(BigDecimal number) {
        return number.scale() > 0 && number.precision() > FRACTION_DIGITS_MAX;
    }

    /** Whether the text has neither a point nor an exponent, so that every digit is significant. */
    private static boolean isWhole(Object raw) {
        return switch (raw) {
            case Byte _, Short _, Integer _, Long _, BigInteger _ -> true;
            case String text -> WHOLE.matcher(text).matches();
            default -> false;
        };
    }

    private static boolean isNegative(Object raw) {
        return switch (raw) {
            case String text -> text.startsWith("-");
            case Double d -> Double.doubleToRawLongBits(d) < 0;
            case Float f -> Float.floatToRawIntBits(f) < 0;
            default -> false;
        };
    }
}
