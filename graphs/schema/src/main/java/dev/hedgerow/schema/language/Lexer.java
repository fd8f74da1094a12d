package dev.hedgerow.schema.language;

import dev.hedgerow.schema.language.Token.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Splits the text of a schema into tokens. It reports invalid characters and continues after them.
 */
final class Lexer {
    private static final String SYMBOLS = "{}()[],:=?@|";
    private static final int HEX = 16;
    private static final int ASCII_MAX = 127;

    /** A token with its text and its part of the syntax tree. */
    private static final int TOKEN_BYTES = 80;

    private final String text;
    private final Problems problems;
    private final LongConsumer memory;
    private final Map<String, String> interned = new HashMap<>();
    private final List<Token> tokens = new ArrayList<>();
    private int at;
    private int line = 1;
    private int lineStart;
    private int counted;
    private int characters;

    private Lexer(String text, Problems problems, LongConsumer memory) {
        this.memory = memory;
        this.text = text;
        this.problems = problems;
    }

    /** The tokens. The last one is always an END. */
    static List<Token> tokens(String text, Problems problems, LongConsumer memory) {
        var lexer = new Lexer(text, problems, memory);
        lexer.run();
        return lexer.tokens;
    }

    private void run() {
        if (text.startsWith("\ufeff")) {
            at = 1;
            lineStart = 1;
        }
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == '\n') {
                at++;
                line++;
                lineStart = at;
            } else if (c == ' ' || c == '\t' || c == '\r') {
                at++;
            } else if (text.startsWith("//", at)) {
                lineComment();
            } else if (text.startsWith("/*", at)) {
                blockComment();
            } else {
                token(c);
            }
        }
        add(Kind.END, "", at);
    }

    private void token(char c) {
        int start = at;
        if (c == '"') {
            text();
        } else if (c == '`') {
            quoted();
        } else if (text.startsWith("->", at) || text.startsWith("..", at)) {
            at += 2;
            add(Kind.SYMBOL, text.substring(start, at), start);
        } else if (isDigit(c) || (c == '-' && isDigit(peek(1)))) {
            number();
        } else if (isWord(c)) {
            word();
            add(isUpper(c) ? Kind.TYPE : Kind.NAME, text.substring(start, at), start);
        } else if (SYMBOLS.indexOf(c) >= 0) {
            at++;
            add(Kind.SYMBOL, String.valueOf(c), start);
        } else {
            stray(c);
        }
    }

    private void stray(char c) {
        int start = at;
        int character = text.codePointAt(at);
        at += Character.charCount(character);
        String fix =
                switch (c) {
                    case ';' -> "separate properties by a new line or a comma";
                    case '\'' -> "write strings in double quotes";
                    case '#' -> "begin comments with //";
                    default -> "";
                };
        problems.report(
                line,
                column(start),
                Character.isISOControl(character)
                        ? "unexpected control character %d".formatted(character)
                        : "`" + Character.toString(character) + "` is not a valid character here",
                fix);
    }

    private void lineComment() {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
    }

    private void blockComment() {
        int end = text.indexOf("*/", at + 2);
        if (end < 0) {
            problems.report(line, column(at), "the comment is not closed", "add */");
            at = text.length();
            return;
        }
        for (int i = at; i < end; i++) {
            if (text.charAt(i) == '\n') {
                line++;
                lineStart = i + 1;
            }
        }
        at = end + 2;
    }

    private void number() {
        int start = at;
        at++;
        while (isDigit(peek(0))) {
            at++;
        }
        if (peek(0) == '.' && isDigit(peek(1))) {
            at++;
            while (isDigit(peek(0))) {
                at++;
            }
        }
        boolean word = isWord(peek(0)) || (peek(0) == '-' && isWord(peek(1)));
        if (word) {
            word();
        }
        add(word ? Kind.WORD : Kind.NUMBER, text.substring(start, at), start);
    }

    /**
     * Reads a word. It can contain hyphens, as in the words of an enum, but does not end with the
     * one of {@code a->b}.
     */
    private void word() {
        while (isWord(peek(0)) || (peek(0) == '-' && isWord(peek(1)))) {
            at++;
        }
    }

    private void text() {
        int start = at;
        var meaning = new StringBuilder();
        at++;
        while (peek(0) != '"') {
            if (at >= text.length() || peek(0) == '\n') {
                problems.report(
                        line,
                        column(start),
                        "unterminated string",
                        "add \" and write \\n for a line break");
                add(Kind.TEXT, meaning.toString(), start);
                return;
            }
            if (peek(0) == '\\') {
                escape(meaning);
            } else {
                meaning.append(text.charAt(at++));
            }
        }
        at++;
        if (meaning.codePoints().anyMatch(Lexer::isHalf)) {
            problems.report(line, column(start), "the string contains an unpaired surrogate", "");
        }
        add(Kind.TEXT, meaning.toString(), start);
    }

    /** Reads a name in backticks. As in Cypher, two backticks in it stand for one. */
    private void quoted() {
        int start = at++;
        var name = new StringBuilder();
        while (peek(0) != '`' || peek(1) == '`') {
            if (at >= text.length() || peek(0) == '\n') {
                problems.report(line, column(start), "unterminated name", "add a backtick");
                add(Kind.QUOTED, name.toString(), start);
                return;
            }
            name.append(peek(0));
            at += peek(0) == '`' ? 2 : 1;
        }
        at++;
        add(Kind.QUOTED, name.toString(), start);
    }

    /** Whether the text is read as one name without hyphens, here and in Cypher. */
    static boolean isPlainName(String name) {
        return !name.isEmpty()
                && !Character.isDigit(name.charAt(0))
                && name.chars().allMatch(c -> isWord((char) c));
    }

    static boolean isHalf(int codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }

    private void escape(StringBuilder meaning) {
        char escaped = peek(1);
        switch (escaped) {
            case '"', '\\', '/' -> meaning.append(escaped);
            case 'n' -> meaning.append('\n');
            case 't' -> meaning.append('\t');
            case 'r' -> meaning.append('\r');
            case 'u' -> {
                unicode(meaning);
                return;
            }
            default -> {
                boolean end = escaped == '\n' || at + 1 >= text.length();
                problems.report(
                        line,
                        column(at),
                        end
                                ? "the string ends in a backslash"
                                : "`\\" + escaped + "` is not a valid escape sequence",
                        end ? "" : "write `\\\\" + escaped + "` for a backslash");
                at += end ? 1 : 2;
                return;
            }
        }
        at += 2;
    }

    private void unicode(StringBuilder meaning) {
        int code = 0;
        for (int i = 2; i < 6; i++) {
            int digit = Character.digit(peek(i), HEX);
            if (digit < 0) {
                problems.report(
                        line, column(at), "`\\u` is not followed by four hexadecimal digits", "");
                at += 2;
                return;
            }
            code = code * HEX + digit;
        }
        meaning.append((char) code);
        at += 6;
    }

    private void add(Kind kind, String meaning, int start) {
        memory.accept(TOKEN_BYTES);
        tokens.add(
                new Token(
                        kind,
                        interned.computeIfAbsent(meaning, each -> each),
                        line,
                        column(start)));
    }

    /** Continues from the last requested position, so that a long line takes linear time. */
    private int column(int offset) {
        if (offset < counted || counted < lineStart) {
            counted = Math.min(lineStart, offset);
            characters = 0;
        }
        characters += text.codePointCount(counted, offset);
        counted = offset;
        return characters + 1;
    }

    private char peek(int ahead) {
        return at + ahead < text.length() ? text.charAt(at + ahead) : '\0';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isUpper(char c) {
        return c >= 'A' && c <= 'Z';
    }

    private static boolean isWord(char c) {
        return isDigit(c)
                || isUpper(c)
                || (c >= 'a' && c <= 'z')
                || c == '_'
                || (c > ASCII_MAX && Character.isLetterOrDigit(c));
    }
}
