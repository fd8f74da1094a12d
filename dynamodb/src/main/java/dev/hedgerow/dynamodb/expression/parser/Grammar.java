package dev.hedgerow.dynamodb.expression.parser;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Operand;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.expression.parser.Token.Form;
import dev.hedgerow.dynamodb.value.Utf8;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The common part of the grammars of conditions, updates and projections: paths, operands and
 * functions. A syntax error is reported at once. Other errors are collected until the end of the
 * text, and the one with the lowest rank is reported.
 */
abstract class Grammar {
    /** The maximum size of an expression in bytes. */
    static final int LENGTH_MAX = 4 * 1024;

    /** The maximum number of operators and functions in an expression. */
    static final int OPERATORS_MAX = 300;

    /** The maximum number of steps in a path. */
    private static final int STEPS_MAX = 32;

    private final ExpressionKind expressionKind;
    private final String source;
    private final List<Token> tokens;
    private final Set<String> keywords;
    private int at;
    private int operators;
    private int groups;
    private final Map<Rank, String> faults = new EnumMap<>(Rank.class);

    /** Errors that need no placeholders, ordered by their precedence. */
    enum Rank {
        PARENTHESES,
        RESERVED_IN_UPDATE,
        UNKNOWN_FUNCTION,
        MISUSED_FUNCTION,
        RESERVED,
        SECTION
    }

    Grammar(ExpressionKind expressionKind, String source, Set<String> keywords) {
        this.expressionKind = expressionKind;
        this.source = source;
        this.keywords = keywords;
        if (source.isEmpty()) {
            throw expressionKind.refusal(ErrorMessage.EXPRESSION_EMPTY.text());
        }
        int length = Utf8.length(source);
        if (length > LENGTH_MAX) {
            throw expressionKind.refusal(ErrorMessage.EXPRESSION_SIZE.text());
        }
        tokens = Lexer.tokens(source);
    }

    /** Records an error of the rank, unless there is one. */
    final void fault(Rank rank, String fault) {
        faults.putIfAbsent(rank, fault);
    }

    /** Fails with the first error, if there is one. */
    final void checkFaults() {
        if (operators > OPERATORS_MAX) {
            throw expressionKind.refusal(ErrorMessage.EXPRESSION_OPERATORS.text(operators));
        }
        if (!faults.isEmpty()) {
            throw expressionKind.refusal(faults.values().iterator().next());
        }
    }

    final void countOperator() {
        // far above the limit, parsing stops: the rest has no influence, and the stack is
        // limited
        if (++operators > 2 * OPERATORS_MAX) {
            throw expressionKind.refusal(ErrorMessage.EXPRESSION_OPERATORS.text(operators));
        }
    }

    /** Enters parentheses. They are no operators, but the stack is limited. */
    final void openGroup() {
        if (++groups > OPERATORS_MAX) {
            throw expressionKind.refusal(ErrorMessage.EXPRESSION_OPERATORS.text(groups));
        }
    }

    final void closeGroup() {
        groups--;
    }

    final Token peek() {
        return tokens.get(at);
    }

    final Token peekAfter() {
        return tokens.get(Math.min(at + 1, tokens.size() - 1));
    }

    final Token next() {
        Token token = tokens.get(at);
        if (token.form() != Form.END) {
            at++;
        }
        return token;
    }

    final boolean take(String symbol) {
        boolean found = peek().is(symbol);
        if (found) {
            at++;
        }
        return found;
    }

    final boolean takeWord(String word) {
        boolean found = peek().isWord(word);
        if (found) {
            at++;
        }
        return found;
    }

    final void expect(String symbol) {
        if (!take(symbol)) {
            throw syntax();
        }
    }

    final void expectEnd() {
        if (peek().form() != Form.END) {
            throw syntax();
        }
    }

    /** The error for a token that no rule allows here. */
    final ApiException syntax() {
        Token token = peek();
        int from = at > 0 ? tokens.get(at - 1).from() : token.from();
        int to = token.form() == Form.END ? token.to() : nearEnd();
        String shown = token.form() == Form.END ? "<EOF>" : token.text();
        return expressionKind.refusal(
                ErrorMessage.EXPRESSION_SYNTAX.text(shown, source.substring(from, to)));
    }

    private int nearEnd() {
        Token after = tokens.get(at + 1);
        return after.form() == Form.END ? tokens.get(at).to() : after.to();
    }

    final boolean isKeyword(Token token) {
        return token.form() == Form.WORD
                && keywords.contains(token.text().toUpperCase(Locale.ROOT));
    }

    final Path path() {
        var steps = new ArrayList<Path.Step>();
        steps.add(name());
        while (true) {
            if (take(".")) {
                steps.add(name());
            } else if (take("[")) {
                steps.add(index());
                expect("]");
            } else {
                break;
            }
        }
        if (steps.size() > STEPS_MAX) {
            throw expressionKind.refusal(ErrorMessage.PATH_STEPS.text(steps.size()));
        }
        return new Path(List.copyOf(steps));
    }

    private Path.Step name() {
        Token token = peek();
        if (token.form() == Form.NAME_PLACEHOLDER) {
            at++;
            return new Path.Step.Placeholder(token.text());
        }
        if (token.form() != Form.WORD || isKeyword(token)) {
            throw syntax();
        }
        at++;
        if (ReservedWords.contains(token.text())) {
            Rank rank =
                    expressionKind == ExpressionKind.UPDATE
                            ? Rank.RESERVED_IN_UPDATE
                            : Rank.RESERVED;
            fault(rank, ErrorMessage.RESERVED_WORD.text(token.text()));
        }
        return new Path.Step.Name(token.text());
    }

    private Path.Step index() {
        Token token = peek();
        if (token.form() != Form.NUMBER) {
            throw syntax();
        }
        at++;
        try {
            return new Path.Step.Index(Integer.parseInt(token.text()));
        } catch (NumberFormatException _) {
            throw expressionKind.refusal(ErrorMessage.LIST_INDEX.text(token.text()));
        }
    }

    /** A placeholder, a function or a path. */
    final Operand operand() {
        Token token = peek();
        if (token.form() == Form.VALUE_PLACEHOLDER) {
            at++;
            return new Operand.Placeholder(token.text());
        }
        if (token.form() == Form.WORD && !isKeyword(token) && peekAfter().is("(")) {
            return call();
        }
        return new Operand.At(path());
    }

    private Operand.Call call() {
        countOperator();
        String name = next().text();
        expect("(");
        var arguments = new ArrayList<Operand>();
        do {
            arguments.add(operandInParentheses());
        } while (take(","));
        expect(")");
        checkFunction(name, arguments);
        return new Operand.Call(name, List.copyOf(arguments));
    }

    /** Checks a parsed function. */
    abstract void checkFunction(String name, List<Operand> arguments);

    /** Parses an operand with or without parentheses. */
    final Operand operandInParentheses() {
        int opened = 0;
        while (take("(")) {
            countOperator();
            opened++;
        }
        Operand operand = operand();
        for (int i = 0; i < opened; i++) {
            expect(")");
        }
        if (opened > 1) {
            fault(Rank.PARENTHESES, ErrorMessage.REDUNDANT_PARENTHESES.text());
        }
        return operand;
    }
}
