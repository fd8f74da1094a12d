package dev.hedgerow.schema;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.kernel.SameValue;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The values that the fields of a text file have in an open graph, which has no types to parse them
 * by.
 */
public final class TextValues {
    private static final int DIGITS_MAX = 19;
    private static final Pattern FLOAT =
            Pattern.compile("-?(0|[1-9][0-9]{0,40})(\\.[0-9]{1,60})?([eE][-+]?[0-9]{1,3})?");
    private static final Pattern DAY = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}.{0,80}");
    private static final Pattern OFFSET = Pattern.compile("(:[0-9.]+[-+][0-9]{2})([0-9]{2})?$");

    private TextValues() {}

    /**
     * The value that a text shows: a number, a boolean, a date or time in ISO 8601, JSON, or else
     * itself. A number that a float would round stays a text.
     */
    public static Object guessed(String text) {
        // Most texts begin with a letter, and need no pattern.
        if (text.isEmpty()
                || (Character.isLetter(text.charAt(0)) && text.length() > "false".length())) {
            return text;
        }
        try {
            if (isInteger(text)) {
                return Long.valueOf(text);
            }
            if (FLOAT.matcher(text).matches() && !text.matches("-?[0-9]+")) {
                Double number = Double.valueOf(text);
                boolean isShort =
                        text.length() <= SameValue.FLOAT_DIGITS
                                && text.indexOf('e') < 0
                                && text.indexOf('E') < 0;
                return isShort
                                || number.toString().equals(text)
                                || SameValue.isPrintedFloat(new BigDecimal(text))
                        ? number
                        : text;
            }
            if (DAY.matcher(text).matches()) {
                return temporal(text);
            }
        } catch (NumberFormatException | DateTimeException _) {
            return text;
        }
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        return text.startsWith("[") || text.startsWith("{\"crs\"")
                ? JsonTree.parse(text).map(JsonTree::root).orElse(text)
                : text;
    }

    /** Whether the text is {@code 0|-?[1-9][0-9]{0,18}}. */
    private static boolean isInteger(String text) {
        int first = text.startsWith("-") ? 1 : 0;
        if (text.length() == first
                || text.length() - first > DIGITS_MAX
                || text.charAt(first) == '0') {
            return text.equals("0");
        }
        for (int i = first; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    /** Also with a space before the time, and with an offset that has no colon or minutes. */
    public static Temporal temporal(String text) {
        if (text.length() <= "0000-00-00".length()) {
            return LocalDate.parse(text);
        }
        String iso =
                OFFSET.matcher(text.replace(' ', 'T'))
                        .replaceFirst(found ->
                                found.group(1) + ":" + Objects.toString(found.group(2), "00"));
        return (Temporal)
                DateTimeFormatter.ISO_DATE_TIME.parseBest(
                        iso, ZonedDateTime::from, LocalDateTime::from);
    }

    /**
     * The type of a column: what all of its values show, or else a string. Integers and floats can
     * mix.
     */
    public static final class Column {
        private final boolean isKey;
        private @Nullable Class<?> type;

        /**
         * @param isKey whether floats stay strings, because 1.1 and 1.10 are different keys
         */
        public Column(boolean isKey) {
            this.isKey = isKey;
        }

        public void observe(String text) {
            if (type != String.class) {
                Object value = guessed(text);
                Class<?> own =
                        value instanceof List
                                ? List.class
                                : value instanceof Number ? Number.class : value.getClass();
                boolean fits = (type == null || type == own) && !(isKey && value instanceof Double);
                type = fits ? own : String.class;
            }
        }

        /** The value of an observed text, as {@link #guessed} has it. */
        public Object value(String text) {
            return type == String.class ? text : guessed(text);
        }
    }
}
