package dev.hedgerow.cli.query;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits text into statements, which end with a semicolon outside of strings and comments. A
 * command of the shell begins with a colon, and also ends with its line.
 */
final class StatementReader {
    /**
     * @param text without its semicolon and the comments before it
     * @param line where it begins, from 1
     * @param isEnded false for what follows the last semicolon
     */
    record Statement(String text, int line, boolean isEnded) {
        boolean isCommand() {
            return text.startsWith(":");
        }
    }

    private StatementReader() {}

    static List<Statement> read(String text) {
        var statements = new ArrayList<Statement>();
        var current = new StringBuilder();
        int line = 1;
        int begin = 1;
        for (int at = text.startsWith("\ufeff") ? 1 : 0; at < text.length(); ) {
            String part = text.substring(at, end(text, at));
            boolean isComment =
                    part.startsWith("//") || (part.startsWith("/*") && part.endsWith("*/"));
            if (current.isEmpty()) {
                begin = line;
                current.append(part.equals(";") || part.isBlank() || isComment ? "" : part);
            } else if (part.equals(";") || (current.charAt(0) == ':' && part.equals("\n"))) {
                statements.add(new Statement(current.toString().strip(), begin, true));
                current.setLength(0);
            } else {
                current.append(part);
            }
            line += (int) part.chars().filter(each -> each == '\n').count();
            at += part.length();
        }
        if (!current.isEmpty()) {
            statements.add(
                    new Statement(current.toString().strip(), begin, current.charAt(0) == ':'));
        }
        return statements;
    }

    /** The end of the character, text or comment that begins here. */
    private static int end(String text, int from) {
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
