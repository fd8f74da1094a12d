package dev.hedgerow.query.slow;

import java.util.regex.Pattern;

/**
 * Texts of queries without their values. Queries that differ only in values are the same for
 * statistics, and values can be private.
 */
public final class QueryText {
    /** A greedy quantifier would recurse for each element, and a vector has thousands. */
    private static final Pattern LIST = Pattern.compile("\\?(?:, ?\\?)++");

    private final String text;
    private final StringBuilder result = new StringBuilder();
    private int at;

    private QueryText(String text) {
        this.text = text;
    }

    /** The text with {@code ?} for each number and string, on one line and without comments. */
    public static String withoutValues(String text) {
        var query = new QueryText(text);
        while (query.at < text.length()) {
            query.next();
        }
        return LIST.matcher(query.result.toString().strip()).replaceAll("?, …");
    }

    private void next() {
        char c = text.charAt(at);
        if (c == '\'' || c == '"') {
            at = end(c);
            result.append('?');
        } else if (c == '`') {
            int end = end(c);
            result.append(text, at, end);
            at = end;
        } else if (text.startsWith("//", at)) {
            while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
                at++;
            }
        } else if (text.startsWith("/*", at)) {
            int end = text.indexOf("*/", at + 2);
            at = end < 0 ? text.length() : end + 2;
        } else if (Character.isDigit(c)) {
            number();
        } else if (isName(c)) {
            int begin = at;
            while (at < text.length() && isName(text.charAt(at))) {
                at++;
            }
            result.append(text, begin, at);
        } else {
            if (!Character.isWhitespace(c)) {
                result.append(c);
            } else if (!result.isEmpty() && result.charAt(result.length() - 1) != ' ') {
                result.append(' ');
            }
            at++;
        }
    }

    /** Two dots after a number are a range. */
    private void number() {
        while (at < text.length()
                && (isName(text.charAt(at))
                        || (text.charAt(at) == '.' && !text.startsWith("..", at)))) {
            at++;
        }
        result.append('?');
    }

    private static boolean isName(char c) {
        return Character.isLetterOrDigit(c) || c == '_' || c == '$';
    }

    /** The position after a quoted text. */
    private int end(char quote) {
        for (int i = at + 1; i < text.length(); i++) {
            if (text.charAt(i) == '\\' && quote != '`') {
                i++;
            } else if (text.charAt(i) == quote) {
                return i + 1;
            }
        }
        return text.length();
    }
}
