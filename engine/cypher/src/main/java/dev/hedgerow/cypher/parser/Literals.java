package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.kernel.SameValue;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** Reads numbers and texts as the language writes them. */
final class Literals {
    private static final Pattern HEXADECIMAL = Pattern.compile("0[xX][0-9a-fA-F]+");
    private static final Pattern OCTAL = Pattern.compile("0o[0-7]+");
    private static final Pattern DECIMAL = Pattern.compile("[0-9]+");
    private static final Pattern REAL =
            Pattern.compile("([0-9]+\\.?|[0-9]*\\.[0-9]+)([eE][-+]?[0-9]+)?");

    private static final int NUMBER_MAX = 1_000;

    private static final Pattern PLAIN =
            Pattern.compile("-?[0-9_]{0,100}\\.[0-9_]{1,100}([eE][-+]?[0-9]{1,2})?");

    private Literals() {}

    /**
     * A Long or Double.
     *
     * @param text can begin with a minus sign, since the smallest integer has no positive form
     */
    static Object number(String text, Position position) {
        if (text.length() > NUMBER_MAX) {
            throw CypherError.INVALID_NUMBER_LITERAL.at(
                    position, "A number must have at most %,d characters.".formatted(NUMBER_MAX));
        }
        String digits = text.replace("_", "");
        String sign = digits.startsWith("-") ? "-" : "";
        digits = digits.substring(sign.length());
        try {
            if (HEXADECIMAL.matcher(digits).matches()) {
                return Long.parseLong(sign + digits.substring(2), 16);
            }
            if (OCTAL.matcher(digits).matches()) {
                return Long.parseLong(sign + digits.substring(2), 8);
            }
            if (DECIMAL.matcher(digits).matches()) {
                return Long.parseLong(sign + digits);
            }
        } catch (NumberFormatException _) {
            throw CypherError.INTEGER_OVERFLOW.at(
                    position,
                    "%s is out of range for a 64-bit integer. Pass it as a parameter, which makes it a DECIMAL."
                            .formatted(text));
        }
        if (!REAL.matcher(digits).matches()) {
            throw CypherError.INVALID_NUMBER_LITERAL.at(
                    position, "'%s' is not a valid number.".formatted(text));
        }
        double value = Double.parseDouble(sign + digits);
        if (Double.isInfinite(value)) {
            throw CypherError.FLOATING_POINT_OVERFLOW.at(
                    position, "%s is out of range for a floating-point number.".formatted(text));
        }
        return value;
    }

    /**
     * A number as an expression. A float keeps the digits that it loses, for a decimal property.
     */
    static Expression numeric(String text, Position position) {
        Object value = number(text, position);
        if (value instanceof Double real
                && text.length() > SameValue.FLOAT_DIGITS
                && PLAIN.matcher(text).matches()) {
            var exact = new BigDecimal(text.replace("_", ""));
            if (SameValue.decimal(real).compareTo(exact) != 0) {
                return new Expression.FunctionCall(
                        "tofloat", false, List.of(new Expression.Literal(exact)), position);
            }
        }
        return new Expression.Literal(value);
    }

    /**
     * The content of a quoted text.
     *
     * @param text with its quotes
     */
    static String text(String text, Position position) {
        if (text.indexOf('\\') < 0) {
            return text.substring(1, text.length() - 1);
        }
        var content = new StringBuilder();
        int i = 1;
        while (i < text.length() - 1) {
            char next = text.charAt(i++);
            if (next != '\\') {
                content.append(next);
                continue;
            }
            char escaped = text.charAt(i++);
            switch (escaped) {
                case 'n' -> content.append('\n');
                case 't' -> content.append('\t');
                case 'r' -> content.append('\r');
                case 'b' -> content.append('\b');
                case 'f' -> content.append('\f');
                case 'u' -> {
                    content.append(unicode(text, i, position));
                    i += 4;
                }
                case '\\', '\'', '"' -> content.append(escaped);
                // as in Neo4j, so that '\d' is a regular expression
                default -> content.append('\\').append(escaped);
            }
        }
        return content.toString();
    }

    private static char unicode(String text, int from, Position position) {
        if (from + 4 < text.length()
                && text.substring(from, from + 4).chars().allMatch(HexFormat::isHexDigit)) {
            return (char) HexFormat.fromHexDigits(text, from, from + 4);
        }
        throw CypherError.INVALID_UNICODE_LITERAL.at(
                position, "\\u must be followed by 4 hexadecimal digits.");
    }
}
