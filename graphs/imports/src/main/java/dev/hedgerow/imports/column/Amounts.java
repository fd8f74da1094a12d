package dev.hedgerow.imports.column;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses numbers that people write: with a decimal comma, with separators between thousands, and
 * with a currency.
 */
final class Amounts {
    /**
     * Other codes are words or keys too, such as CUP 1 and PEN 2. Percent is treated as a currency.
     */
    private static final String CURRENCY =
            "(\\p{Sc}|%|EUR|USD|GBP|CHF|JPY|CNY|INR|CAD|AUD|NZD|SEK|NOK|DKK|PLN|CZK|HUF|BRL|MXN|ZAR|SGD|HKD|KRW)";

    /** Symbols of one currency only; the dollar has many. */
    private static final Map<String, String> CODES = Map.of("€", "EUR", "£", "GBP", "₹", "INR");

    private static final Pattern AMOUNT =
            Pattern.compile(
                    "(-?)%1$s?[ \u00a0\u202f]?(-?[0-9.,]+)[ \u00a0\u202f]?%1$s?"
                            .formatted(CURRENCY));
    private static final Pattern POINT = number(",", "\\.");
    private static final Pattern COMMA = number("\\.", ",");

    /** With a decimal comma and more places than an amount has, or with an exponent. */
    private static final Pattern MEASUREMENT =
            Pattern.compile(
                    "-?(0|[1-9][0-9]{0,13})(,[0-9]{5,24}|(,[0-9]{1,24})?[eE][+-]?[0-9]{1,2})");

    private Amounts() {}

    private static Pattern number(String group, String mark) {
        return Pattern.compile(
                "-?(0|[1-9][0-9]{0,13}|[1-9][0-9]{0,2}(%s[0-9]{3}){1,4})(%s[0-9]{1,4})?"
                        .formatted(group, mark));
    }

    /** The number in {@code 1,200.50} or {@code $1,200.50}. */
    static @Nullable BigDecimal withPoint(String text) {
        String number = number(text);
        return POINT.matcher(number).matches() ? new BigDecimal(number.replace(",", "")) : null;
    }

    /** The number in {@code 1.200,50} or {@code 1.200,50 €}. */
    static @Nullable BigDecimal withComma(String text) {
        String number = number(text);
        return COMMA.matcher(number).matches()
                ? new BigDecimal(number.replace(".", "").replace(',', '.'))
                : measurement(number.isEmpty() ? text : number);
    }

    private static @Nullable BigDecimal measurement(String text) {
        return MEASUREMENT.matcher(text).matches() ? new BigDecimal(text.replace(',', '.')) : null;
    }

    /**
     * The number in a text such as {@code 1.000}, whose separator has two meanings.
     *
     * @param thousands whether the separator is one between thousands
     */
    static @Nullable BigDecimal ambiguous(String text, boolean thousands) {
        BigDecimal point = withPoint(text);
        BigDecimal comma = withComma(text);
        if (point == null || comma == null) {
            return point == null ? comma : point;
        }
        return thousands == point.abs().compareTo(comma.abs()) > 0 ? point : comma;
    }

    /** The currency of an amount. */
    static Optional<String> currency(String text) {
        if (isPlain(text)) {
            return Optional.empty();
        }
        Matcher amount = AMOUNT.matcher(text);
        return amount.matches()
                ? Optional.ofNullable(amount.group(2))
                        .or(() -> Optional.ofNullable(amount.group(4)))
                        .map(symbol -> CODES.getOrDefault(symbol, symbol))
                : Optional.empty();
    }

    /** The number without its currency; empty if the text is no amount. */
    private static String number(String text) {
        if (isPlain(text)) {
            return text;
        }
        Matcher amount = AMOUNT.matcher(text);
        boolean isAmount = amount.matches() && (amount.group(2) == null || amount.group(4) == null);
        return isAmount ? amount.group(1) + amount.group(3) : "";
    }

    /** Most numbers have no currency, and need no search for one. */
    private static boolean isPlain(String text) {
        return text.chars().allMatch(c -> (c >= '0' && c <= '9') || c == '.' || c == ',');
    }
}
