package dev.hedgerow.cli.query;

import java.util.ArrayList;
import java.util.List;

/** Splits text into statements, which end with a semicolon outside of texts and comments. */
final class StatementReader {
    private final List<String> statements = new ArrayList<>();
    private final StringBuilder rest = new StringBuilder();

    /**
     * Statements of a text.
     *
     * @param complete without their semicolons
     * @param rest after the last semicolon
     */
    record Result(List<String> complete, String rest) {}

    private StatementReader() {}

    static Result read(String text) {
        var reader = new StatementReader();
        int at = 0;
        while (at < text.length()) {
            int end = reader.end(text, at);
            String part = text.substring(at, end);
            if (part.equals(";")) {
                reader.statements.add(reader.rest.toString().strip());
                reader.rest.setLength(0);
            } else {
                reader.rest.append(part);
            }
            at = end;
        }
        reader.statements.removeIf(String::isEmpty);
        return new Result(List.copyOf(reader.statements), reader.rest.toString().strip());
    }

    /** The end of the character, text or comment that begins here. */
    private int end(String text, int from) {
        char first = text.charAt(from);
        if (first == '\'' || first == '"' || first == '`') {
            return quoted(text, from, first);
        }
        if (text.startsWith("//", from)) {
            int end = text.indexOf('\n', from);
            return end < 0 ? text.length() : end;
        }
        if (text.startsWith("/*", from)) {
            int end = text.indexOf("*/", from + 2);
            return end < 0 ? text.length() : end + 2;
        }
        return from + 1;
    }

    private static int quoted(String text, int from, char quote) {
        for (int at = from + 1; at < text.length(); at++) {
            if (text.charAt(at) == '\\' && quote != '`') {
                at++;
            } else if (text.charAt(at) == quote) {
                return at + 1;
            }
        }
        return text.length();
    }
}
