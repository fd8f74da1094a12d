package dev.hedgerow.imports.column;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which files write the values of a column. A column has the first format that all its
 * values have.
 */
public enum ValueFormat {
    TRUE_FALSE,
    YES_NO,
    Y_N,
    T_F,
    /** Whole numbers of 64 bits. A text that begins with a zero is not a number. */
    INTEGER,
    /** Numbers with few digits after the point, such as prices. */
    DECIMAL,
    /** {@code 1,200.50}, also with a currency. */
    AMOUNT_POINT,
    /** {@code 1.200,50}, also with a currency; and {@code 52,520008} or {@code 1,5E-05}. */
    AMOUNT_COMMA,
    /** Numbers that a double holds without rounding, or that are a double with all its digits. */
    REAL,
    /** Other numbers, with at most {@link #EXACT_DIGITS} digits. */
    EXACT,
    DATE,
    DATE_TIME,
    /** {@code 31.12.2026 9:05} */
    DOTS_TIME,
    /** {@code 31/12/2026 9:05} */
    DAY_FIRST_TIME,
    /** {@code 12/31/2026 9:05 PM} */
    MONTH_FIRST_TIME,
    /** {@code 31.12.2026} */
    DATE_DOTS,
    /** {@code 31/12/2026} */
    DAY_FIRST,
    /** {@code 12/31/2026} */
    MONTH_FIRST,
    TEXT_LIST,
    JSON,
    TEXT;

    /** The most digits after the point of a decimal number; beyond them it is a measurement. */
    static final int SCALE_MAX = 4;

    /** With {@link #SCALE_MAX} they fit into {@code Decimal(18,4)}. */
    static final int WHOLE_DIGITS_MAX = 14;

    /** A double holds this many digits without rounding. */
    static final int DOUBLE_DIGITS = 15;

    /** The largest precision of a {@code Decimal}. */
    static final int EXACT_DIGITS = 38;

    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9][0-9]{0,37})?(\\.[0-9]{0,60})?([eE][+-]?[0-9]{1,3})?");
    private static final Pattern SHORT = Pattern.compile("[1-9][0-9]{0,14}");

    /**
     * The value of a raw cell in the form that a load accepts, or null if it does not have this
     * format.
     */
    public @Nullable Object parse(Object raw) {
        return switch (this) {
            case TRUE_FALSE -> raw instanceof Boolean ? raw : word(raw, "true", "false");
            case YES_NO -> word(raw, "yes", "no");
            case Y_N -> word(raw, "y", "n");
            case T_F -> word(raw, "t", "f");
            case INTEGER -> integer(raw);
            case DECIMAL -> decimal(raw);
            case AMOUNT_POINT -> raw instanceof String text ? Amounts.withPoint(text) : null;
            case AMOUNT_COMMA -> raw instanceof String text ? Amounts.withComma(text) : null;
            case REAL -> real(raw);
            case EXACT -> number(raw);
            case DATE,
                    DATE_TIME,
                    DOTS_TIME,
                    DAY_FIRST_TIME,
                    MONTH_FIRST_TIME,
                    DATE_DOTS,
                    DAY_FIRST,
                    MONTH_FIRST ->
                    raw instanceof String text ? Moments.parse(this, text) : null;
            case TEXT_LIST ->
                    raw instanceof List<?> list && list.stream().allMatch(String.class::isInstance)
                            ? raw
                            : null;
            case JSON -> raw instanceof List<?> || raw instanceof Map<?, ?> ? raw : null;
            case TEXT -> text(raw);
        };
    }

    /** The type in the schema language. */
    public String type() {
        return switch (this) {
            case TRUE_FALSE, YES_NO, Y_N, T_F -> "Bool";
            case INTEGER -> "I64";
            case DECIMAL, AMOUNT_POINT, AMOUNT_COMMA -> "Decimal(18,4)";
            case REAL -> "F64";
            case EXACT -> "Decimal(38,18)";
            case DATE, DATE_DOTS, DAY_FIRST, MONTH_FIRST -> "Date";
            case DATE_TIME, DOTS_TIME, DAY_FIRST_TIME, MONTH_FIRST_TIME -> "DateTime";
            case TEXT_LIST -> "[String]";
            case JSON -> "Json";
            case TEXT -> "String";
        };
    }

    /** Whether keys can contain the values, and whether they identify something in practice. */
    public boolean isKeyable() {
        return this == INTEGER || this == TEXT || this == DATE || this == DATE_TIME;
    }

    private static @Nullable Object word(Object raw, String yes, String no) {
        if (!(raw instanceof String text) || text.length() > no.length() + 1) {
            return null;
        }
        String word = text.toLowerCase(Locale.ROOT);
        return word.equals(yes) ? (Object) true : word.equals(no) ? false : null;
    }

    private static @Nullable BigDecimal number(Object raw) {
        return switch (raw) {
            case Long number -> BigDecimal.valueOf(number);
            case BigInteger number -> new BigDecimal(number);
            case BigDecimal number -> number;
            case Double number -> Double.isFinite(number) ? BigDecimal.valueOf(number) : null;
            case String text when isNumber(text) -> new BigDecimal(text);
            default -> null;
        };
    }

    private static boolean isNumber(String text) {
        char last = text.isEmpty() ? ' ' : text.charAt(text.length() - 1);
        int first =
                text.startsWith("-.") ? 2 : text.startsWith("-") || text.startsWith(".") ? 1 : 0;
        return (last == '.' || isDigit(last))
                && first < text.length()
                && isDigit(text.charAt(first))
                && NUMBER.matcher(text).matches();
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }

    /** Also {@code 17.0}, which programs write for a whole number in a column with nulls. */
    private static @Nullable Object integer(Object raw) {
        if (raw instanceof Long) {
            return raw;
        }
        if (raw instanceof String text && SHORT.matcher(text).matches()) {
            return Long.valueOf(text);
        }
        BigDecimal number = raw instanceof String text && text.length() > 22 ? null : number(raw);
        if (number == null || number.scale() > 1 || number.scale() < 0) {
            return null;
        }
        if (number.scale() == 1 && number.stripTrailingZeros().scale() > 0) {
            return null;
        }
        BigInteger whole = number.toBigInteger();
        return whole.bitLength() < Long.SIZE ? whole.longValue() : null;
    }

    private static @Nullable Object decimal(Object raw) {
        BigDecimal number = number(raw);
        boolean fits =
                number != null
                        && number.scale() >= 0
                        && number.scale() <= SCALE_MAX
                        && number.precision() - number.scale() <= WHOLE_DIGITS_MAX;
        return fits ? number : null;
    }

    private static @Nullable Object real(Object raw) {
        BigDecimal number = number(raw);
        if (number == null) {
            return null;
        }
        double nearest = number.doubleValue();
        boolean isLost =
                !Double.isFinite(nearest)
                        || (nearest == 0 && number.signum() != 0)
                        || (number.precision() > DOUBLE_DIGITS
                                && (number.scale() == 0 || !isPrinted(nearest, number)));
        return isLost ? null : (Object) nearest;
    }

    /** Whether the number is the double, printed with the fewest digits or with a given number. */
    private static boolean isPrinted(double value, BigDecimal number) {
        return BigDecimal.valueOf(value).compareTo(number) == 0
                || new BigDecimal(value)
                                .round(new MathContext(number.precision(), RoundingMode.HALF_EVEN))
                                .compareTo(number)
                        == 0;
    }

    /** The text of any scalar, because one column can have numbers and texts. */
    private static @Nullable Object text(Object raw) {
        return switch (raw) {
            case String text -> text;
            case BigDecimal number -> number.toPlainString();
            case List<?> _, Map<?, ?> _ -> null;
            case Object scalar -> scalar.toString();
        };
    }
}
