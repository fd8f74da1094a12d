package dev.hedgerow.dynamodb.partiql;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.partiql.Token.Form;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The tokens of a statement, and parsers for names, paths and parameters. */
final class StatementTokens {
    /** The maximum nesting of values and conditions. The stack is limited. */
    static final int DEPTH_MAX = 100;

    private static final Set<String> KEYWORDS =
            Set.of(
                    "SELECT",
                    "FROM",
                    "WHERE",
                    "ORDER",
                    "AS",
                    "BY",
                    "ASC",
                    "DESC",
                    "INSERT",
                    "INTO",
                    "VALUE",
                    "UPDATE",
                    "SET",
                    "REMOVE",
                    "DELETE",
                    "RETURNING",
                    "AND",
                    "OR",
                    "NOT",
                    "BETWEEN",
                    "IN",
                    "IS",
                    "MISSING",
                    "NULL",
                    "TRUE",
                    "FALSE",
                    "EXISTS");

    private static final Set<String> OPERATORS = Set.of("IS", "IN", "LIKE", "BETWEEN", "AND", "OR");

    private final List<Token> tokens;
    private final List<Value> parameters;
    private int at;
    private int used;
    private int depth;

    /** The first error that is only reported for a statement without syntax errors. */
    private @Nullable ApiException later;

    StatementTokens(String source, List<Value> parameters) {
        this.tokens = Lexer.tokens(source);
        this.parameters = parameters;
    }

    static ApiException malformed(String what) {
        return StatementMessage.MALFORMED.refusal(what);
    }

    Token peek() {
        return tokens.get(at);
    }

    Token peekAfter() {
        return tokens.get(Math.min(at + 1, tokens.size() - 1));
    }

    /** The last token. */
    Token before() {
        return tokens.get(Math.max(0, at - 1));
    }

    /** Records an error that a syntax error in the rest of the statement hides. */
    void refuseLater(ApiException apiException) {
        if (later == null) {
            later = apiException;
        }
    }

    /** Whether the word follows anywhere in the statement. */
    boolean hasWord(String word) {
        return tokens.subList(at, tokens.size()).stream().anyMatch(token -> token.isWord(word));
    }

    /** Whether the next token is a name: quoted, or a word that is not a keyword. */
    boolean isNameNext() {
        Token token = peek();
        return switch (token.form()) {
            case NAME -> !token.text().isEmpty();
            case WORD -> !KEYWORDS.contains(token.text().toUpperCase(Locale.ROOT));
            case TEXT, NUMBER, SYMBOL, END -> false;
        };
    }

    boolean isEmptyName() {
        return peek().form() == Form.NAME && peek().text().isEmpty();
    }

    Token next() {
        Token token = tokens.get(at);
        if (token.form() != Form.END) {
            at++;
        }
        return token;
    }

    boolean take(String symbol) {
        boolean found = peek().is(symbol);
        at += found ? 1 : 0;
        return found;
    }

    boolean takeWord(String word) {
        boolean found = peek().isWord(word);
        at += found ? 1 : 0;
        return found;
    }

    void expect(String symbol) {
        if (!take(symbol)) {
            throw malformed("Expected " + symbol);
        }
    }

    void expectWord(String word) {
        if (!takeWord(word)) {
            throw malformed("Expected " + word);
        }
    }

    /** Enters a nested element. {@link #leave} must follow. */
    void enter() {
        if (++depth > DEPTH_MAX) {
            throw malformed("Too deeply nested");
        }
    }

    void leave() {
        depth--;
    }

    /** Checks the end of the statement, and that all parameters were used. */
    void expectEnd() {
        boolean _ = take(";");
        if (peek().form() != Form.END) {
            throw malformed("Unexpected token after expression");
        }
        if (later != null) {
            throw later;
        }
        if (used != parameters.size()) {
            throw StatementMessage.PARAMETERS.refusal();
        }
    }

    /** The next parameter. */
    Value parameter() {
        if (used >= parameters.size()) {
            throw StatementMessage.PARAMETERS.refusal();
        }
        return parameters.get(used++);
    }

    /** A name, with or without quotes. */
    String name() {
        Token token = next();
        boolean word =
                token.form() == Form.WORD
                        && !KEYWORDS.contains(token.text().toUpperCase(Locale.ROOT));
        if ((!word && token.form() != Form.NAME) || token.text().isEmpty()) {
            throw malformed("Expected identifier");
        }
        return token.text();
    }

    /** A document path at the position of an expression. The error names the unexpected token. */
    Path operandPath() {
        Token token = peek();
        if (token.form() == Form.WORD) {
            String word = token.text().toUpperCase(Locale.ROOT);
            if (OPERATORS.contains(word)) {
                throw malformed("Unexpected operator");
            }
            if (KEYWORDS.contains(word)) {
                throw malformed("Unexpected keyword");
            }
        } else if (token.form() != Form.NAME) {
            throw malformed("Unexpected term");
        }
        return path();
    }

    /** A document path. */
    Path path() {
        var steps = new ArrayList<Path.Step>();
        steps.add(new Path.Step.Name(name()));
        while (true) {
            if (take(".")) {
                steps.add(new Path.Step.Name(name()));
            } else if (take("[")) {
                steps.add(step());
                expect("]");
            } else {
                break;
            }
        }
        if (steps.size() > Value.LEVELS_MAX) {
            throw malformed("Too many steps in a path");
        }
        return new Path(List.copyOf(steps));
    }

    private Path.Step step() {
        Token token = next();
        if (token.form() == Form.TEXT) {
            return new Path.Step.Name(token.text());
        }
        try {
            return new Path.Step.Index(Integer.parseInt(token.text()));
        } catch (NumberFormatException _) {
            throw malformed("Invalid path component");
        }
    }
}
