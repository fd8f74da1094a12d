package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.gq.Token.Kind;
import dev.hedgerow.cypher.parser.CypherParser;
import dev.hedgerow.kernel.HedgerowException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The tokens of a text, with a cursor. The grammar needs a bounded lookahead and no backtracking.
 */
final class Tokens {
    private static final int TOKENS_MAX = 200_000;
    private static final int DEPTH_MAX = 100;
    private static final int DIGITS_MAX = 400;
    private static final List<String> PAIRS = List.of("!=", "<=", ">=", "<>", "||");
    private static final String SYMBOLS = "(){}[]<>=,:.?|*+-/%;";

    private final String text;
    private final List<Token> tokens = new ArrayList<>();
    private final List<Integer> offsets = new ArrayList<>();
    private int offset;
    private int line = 1;
    private int column = 1;
    private int cursor;
    private int depth;

    Tokens(String text) {
        if (text.length() > CypherParser.TEXT_MAX) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    Position.START, "The .gq source is longer than 1 MiB. Split the file.");
        }
        this.text = text;
        this.offset = text.startsWith("\uFEFF") ? 1 : 0;
        do {
            skipSpace();
            if (tokens.size() == TOKENS_MAX) {
                throw invalid(
                        here(),
                        "The .gq source has more than %,d tokens. Split the file."
                                .formatted(TOKENS_MAX));
            }
            offsets.add(offset);
            tokens.add(scan());
        } while (tokens.getLast().kind() != Kind.END);
    }

    private Position here() {
        return new Position(line, column);
    }

    private static HedgerowException invalid(Position position, String sentence) {
        return CypherError.UNEXPECTED_SYNTAX.at(position, sentence);
    }

    private char charAt(int index) {
        return index < text.length() ? text.charAt(index) : '\0';
    }

    /** Moves to an offset, and returns the text before it. Columns count code points. */
    private String advance(int end) {
        String passed = text.substring(offset, end);
        for (; offset < end; offset++) {
            char c = text.charAt(offset);
            line += c == '\n' ? 1 : 0;
            column = c == '\n' ? 1 : column + (Character.isLowSurrogate(c) ? 0 : 1);
        }
        return passed;
    }

    private void skipSpace() {
        while (true) {
            if (" \t\r\n".indexOf(charAt(offset)) >= 0) {
                advance(offset + 1);
            } else if (text.startsWith("//", offset)) {
                int end = text.indexOf('\n', offset);
                advance(end < 0 ? text.length() : end);
            } else if (text.startsWith("/*", offset)) {
                int end = text.indexOf("*/", offset + 2);
                if (end < 0) {
                    throw invalid(here(), "Unterminated comment: the closing */ is missing.");
                }
                advance(end + 2);
            } else {
                return;
            }
        }
    }

    private Token scan() {
        Position position = here();
        char first = charAt(offset);
        if (offset == text.length()) {
            return new Token(Kind.END, "", position);
        }
        if (first == '"') {
            return new Token(Kind.STRING, string(), position);
        }
        if (isDigit(first)) {
            return number();
        }
        if (isLetter(first)) {
            Kind kind = Character.isUpperCase(first) ? Kind.TYPE : Kind.NAME;
            return new Token(kind, advance(endOfWord(offset)), position);
        }
        if ((first == '$' || first == '@') && isLetter(charAt(offset + 1))) {
            String word = advance(endOfWord(offset + 1));
            if (first == '@') {
                return new Token(Kind.META, word, position);
            }
            // each $_ is a new variable
            return new Token(
                    Kind.VARIABLE,
                    word.equals("$_") ? "#" + tokens.size() : word.substring(1),
                    position);
        }
        if (SYMBOLS.indexOf(first) < 0 && !text.startsWith("!=", offset)) {
            var other =
                    new Token(Kind.SYMBOL, Character.toString(text.codePointAt(offset)), position);
            throw first == '\''
                    ? other.ofEdition3("single quotes", "Use double quotes.")
                    : invalid(position, "The character %s is not valid here.".formatted(other));
        }
        boolean isPair = PAIRS.stream().anyMatch(pair -> text.startsWith(pair, offset));
        return new Token(Kind.SYMBOL, advance(offset + (isPair ? 2 : 1)), position);
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isLetter(char c) {
        return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private int endOfWord(int from) {
        int end = from;
        while (isLetter(charAt(end)) || isDigit(charAt(end))) {
            end++;
        }
        return end;
    }

    private int endOfDigits(int from) {
        int end = from;
        while (isDigit(charAt(end))) {
            end++;
        }
        return end;
    }

    private Token number() {
        Position position = here();
        int end = endOfDigits(offset);
        boolean isFloat = charAt(end) == '.' && isDigit(charAt(end + 1));
        end = isFloat ? endOfDigits(end + 1) : end;
        if (isLetter(charAt(end)) || end - offset > DIGITS_MAX) {
            throw invalid(
                    position,
                    "A number must have at most %d digits, an optional decimal point, and no exponent."
                            .formatted(DIGITS_MAX));
        }
        return new Token(isFloat ? Kind.FLOAT : Kind.INTEGER, advance(end), position);
    }

    private String string() {
        Position position = here();
        var value = new StringBuilder();
        int end = offset + 1;
        for (; end < text.length() && text.charAt(end) != '"'; end++) {
            char c = text.charAt(end);
            if (c == '\\') {
                int escape = "\"\\nrt".indexOf(charAt(end + 1));
                if (escape < 0) {
                    advance(end);
                    throw invalid(
                            here(),
                            "Invalid escape sequence: a backslash must be followed by \", \\, n, r or t.");
                }
                c = "\"\\\n\r\t".charAt(escape);
                end++;
            }
            value.append(c);
        }
        if (end == text.length()) {
            throw invalid(position, "Unterminated string: the closing \" is missing.");
        }
        advance(end + 1);
        return value.toString();
    }

    Token peek() {
        return peek(0);
    }

    Token peek(int ahead) {
        return tokens.get(Math.min(cursor + ahead, tokens.size() - 1));
    }

    Token next() {
        Token token = peek();
        cursor = Math.min(cursor + 1, tokens.size() - 1);
        return token;
    }

    /** The offset of the next token in the text. */
    int offset() {
        return offsets.get(cursor);
    }

    boolean accept(String word) {
        boolean isNext = peek().is(word);
        if (isNext) {
            next();
        }
        return isNext;
    }

    Token expect(String word) {
        if (!peek().is(word)) {
            throw expected("'" + word + "'");
        }
        return next();
    }

    Token expect(Kind kind, String what) {
        if (peek().kind() != kind) {
            throw expected(what);
        }
        return next();
    }

    /** An integer from 0 to a maximum. */
    long integer(String what, long max) {
        Token number = expect(Kind.INTEGER, what);
        if (new BigInteger(number.text()).compareTo(BigInteger.valueOf(max)) > 0) {
            throw number.error(
                    CypherError.NUMBER_OUT_OF_RANGE, "Expected %s of at most %,d.", what, max);
        }
        return Long.parseLong(number.text());
    }

    HedgerowException expected(String what) {
        return invalid(peek().position(), "Expected %s, found %s.".formatted(what, peek()));
    }

    /** Parses a nested construct. The limit protects the stack of all later phases. */
    <T> T nested(Supplier<T> parser) {
        if (++depth > DEPTH_MAX) {
            throw invalid(
                    peek().position(),
                    "The query is nested more than %d levels deep.".formatted(DEPTH_MAX));
        }
        T result = parser.get();
        depth--;
        return result;
    }
}
