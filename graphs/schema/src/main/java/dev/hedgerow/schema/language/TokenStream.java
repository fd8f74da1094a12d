package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.language.Token.Kind;
import java.util.List;

/** A stream of tokens with a current position. */
final class TokenStream {
    static final List<String> DECLARATIONS = List.of("interface", "node", "edge");

    private final List<Token> tokens;
    private final Problems problems;
    private int at;

    TokenStream(List<Token> tokens, Problems problems) {
        this.tokens = tokens;
        this.problems = problems;
    }

    /** Unwinds to a point where parsing can continue. The error has been reported. */
    static final class SyntaxError extends RuntimeException {
        private static final long serialVersionUID = 1;

        SyntaxError() {
            super(null, null, false, false);
        }
    }

    Token peek() {
        return peek(0);
    }

    Token peek(int ahead) {
        return tokens.get(Math.min(at + ahead, tokens.size() - 1));
    }

    /** The token that was read last. */
    Token previous() {
        return tokens.get(Math.max(0, at - 1));
    }

    Token next() {
        Token token = peek();
        at = Math.min(at + 1, tokens.size() - 1);
        return token;
    }

    int position() {
        return at;
    }

    boolean accept(String symbol) {
        boolean there = peek().is(symbol);
        if (there) {
            next();
        }
        return there;
    }

    Token expect(String symbol, String after) {
        if (!peek().is(symbol)) {
            throw fail("expected `%s` %s, found %s".formatted(symbol, after, peek()), "");
        }
        return next();
    }

    Token type(String what) {
        if (peek().isName() && !isDeclaration()) {
            return next();
        }
        throw fail("expected the name of %s, found %s".formatted(what, peek()), "");
    }

    SyntaxError fail(String problem, String fix) {
        problems.report(peek(), problem, fix);
        return new SyntaxError();
    }

    boolean isEnd() {
        return peek().kind() == Kind.END;
    }

    /** Whether a declaration begins here. A property can have the name {@code node}. */
    boolean isDeclaration() {
        return peek().kind() == Kind.NAME
                && DECLARATIONS.contains(peek().text())
                && peek(1).isName();
    }

    boolean isProperty() {
        return peek().isName() && peek(1).is(":");
    }

    /** Skips at least one token, to the next property, rule or end of the body. */
    void skipInBody(int from) {
        if (at == from && !peek().is("}") && !isDeclaration()) {
            next();
        }
        while (!isEnd() && !isDeclaration() && !peek().is("}") && !isProperty()) {
            if (peek().is("@") && peek().line() > tokens.get(at - 1).line()) {
                return;
            }
            next();
        }
    }

    /** Skips to the next declaration. */
    void skipToDeclaration() {
        while (!isEnd() && !isDeclaration()) {
            next();
        }
    }

    /** Reports that no declaration begins here. */
    void reportNoDeclaration() {
        Token found = peek();
        boolean named = found.kind() == Kind.NAME && DECLARATIONS.contains(found.text());
        if (named) {
            next();
            problems.report(
                    peek(),
                    "expected a name after `%s`, found %s".formatted(found.text(), peek()),
                    peek().kind() == Kind.WORD ? "write it in backticks" : "");
        } else {
            problems.report(
                    found,
                    "expected `interface`, `node` or `edge`, found " + found,
                    found.kind() == Kind.NAME
                            ? SpellingSuggester.fix(found.text(), DECLARATIONS)
                            : "");
        }
    }
}
