package dev.hedgerow.dynamodb.partiql;

import dev.hedgerow.dynamodb.partiql.Token.Form;
import java.util.ArrayList;
import java.util.List;

/** Splits a statement into tokens. */
final class Lexer {
    private static final List<String> SYMBOLS = List.of("<<", ">>", "<=", ">=", "<>", "!=");

    private final String source;
    private final List<Token> tokens = new ArrayList<>();
    private int at;

    /** The start of the current token. */
    private int begin;

    private Lexer(String source) {
        this.source = source;
    }

    static List<Token> tokens(String source) {
        var lexer = new Lexer(source);
        while (lexer.at < source.length()) {
            lexer.token();
        }
        lexer.begin = source.length();
        lexer.add(Form.END, "");
        return lexer.tokens;
    }

    private void add(Form form, String text) {
        int line = 1;
        int lineBegin = 0;
        for (int i = source.indexOf('\n'); i >= 0 && i < begin; i = source.indexOf('\n', i + 1)) {
            line++;
            lineBegin = i + 1;
        }
        String place = "%d:%d:%d".formatted(line, begin - lineBegin + 1, at - begin);
        tokens.add(new Token(form, text, place));
    }

    private void token() {
        char c = source.charAt(at);
        begin = at;
        if (Character.isWhitespace(c)) {
            at++;
        } else if (source.startsWith("/*", at)) {
            int end = source.indexOf("*/", at + 2);
            if (end < 0) {
                throw StatementTokens.malformed("");
            }
            at = end + 2;
        } else if (source.startsWith("--", at)) {
            int end = source.indexOf('\n', at);
            at = end < 0 ? source.length() : end;
        } else if (c == '\'') {
            add(Form.TEXT, quoted(c));
        } else if (c == '"') {
            add(Form.NAME, quoted(c));
        } else if (isDigit(c) || (c == '.' && isDigit(charAfter()) && !isPath())) {
            number();
        } else if (isLetter(c)) {
            int from = at;
            while (at < source.length()
                    && (isLetter(source.charAt(at)) || isDigit(source.charAt(at)))) {
                at++;
            }
            add(Form.WORD, source.substring(from, at));
        } else {
            symbol();
        }
    }

    /** Whether a point at this position continues a path. */
    private boolean isPath() {
        if (tokens.isEmpty()) {
            return false;
        }
        Token before = tokens.getLast();
        return before.form() == Form.WORD || before.form() == Form.NAME || before.is("]");
    }

    private char charAfter() {
        return at + 1 < source.length() ? source.charAt(at + 1) : ' ';
    }

    /** The text between two quotes. Two quotes in the text stand for one. */
    private String quoted(char quote) {
        var text = new StringBuilder();
        at++;
        while (at < source.length()) {
            char c = source.charAt(at++);
            if (c != quote) {
                text.append(c);
            } else if (at < source.length() && source.charAt(at) == quote) {
                text.append(c);
                at++;
            } else {
                return text.toString();
            }
        }
        throw StatementTokens.malformed("");
    }

    private void number() {
        int from = at;
        digits();
        if (at < source.length() && source.charAt(at) == '.') {
            at++;
            digits();
        }
        if (at < source.length() && (source.charAt(at) == 'e' || source.charAt(at) == 'E')) {
            at++;
            if (at < source.length() && (source.charAt(at) == '+' || source.charAt(at) == '-')) {
                at++;
            }
            digits();
        }
        add(Form.NUMBER, source.substring(from, at));
    }

    private void digits() {
        while (at < source.length() && isDigit(source.charAt(at))) {
            at++;
        }
    }

    private void symbol() {
        for (String symbol : SYMBOLS) {
            if (source.startsWith(symbol, at)) {
                at += symbol.length();
                add(Form.SYMBOL, symbol);
                return;
            }
        }
        at++;
        add(Form.SYMBOL, source.substring(at - 1, at));
    }

    private static boolean isLetter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '$';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
