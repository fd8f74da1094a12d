package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.language.Syntax.Argument;
import dev.hedgerow.schema.language.Syntax.Mark;
import dev.hedgerow.schema.language.Token.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses annotations and rules. */
final class AnnotationParser {
    private static final Set<String> RULES = Set.of("key", "unique", "index", "range", "check");
    private static final int NUMBER_LENGTH_MAX = 100;

    private final TokenStream tokenStream;

    AnnotationParser(TokenStream tokenStream) {
        this.tokenStream = tokenStream;
    }

    /** Whether the annotation is a rule of the type, even if it follows a property. */
    static boolean isRule(Mark mark) {
        String name = mark.name().text();
        return name.equals("card") || (RULES.contains(name) && mark.namesProperties());
    }

    /** Parses all annotations that follow. */
    List<Mark> marks() {
        var marks = new ArrayList<Mark>();
        while (tokenStream.peek().is("@")) {
            boolean continuesLine = tokenStream.previous().line() == tokenStream.peek().line();
            Mark mark = mark();
            marks.add(continuesLine ? expanded(mark) : mark);
        }
        return marks;
    }

    /**
     * In the line of a property, {@code @index(text)} is short for {@code @index(kind: fulltext)}.
     */
    private static Mark expanded(Mark mark) {
        List<Argument> arguments = new ArrayList<>(mark.arguments());
        if (!mark.name().text().equals("index")
                || arguments.isEmpty()
                || !(arguments.getFirst() instanceof Argument.Word(Token word))
                || word.kind() != Kind.NAME
                || !List.of("text", Constraint.Index.FULLTEXT).contains(word.text())
                || !arguments.stream().skip(1).allMatch(Argument.Named.class::isInstance)) {
            return mark;
        }
        var kind = new Token(Kind.NAME, Constraint.Index.KIND, word.line(), word.column());
        arguments.set(
                0, new Argument.Named(kind, new Argument.Literal(word, Constraint.Index.FULLTEXT)));
        return new Mark(mark.name(), arguments);
    }

    Mark mark() {
        tokenStream.expect("@", "here");
        if (tokenStream.peek().kind() != Kind.NAME) {
            throw tokenStream.fail("expected a name after `@`, found " + tokenStream.peek(), "");
        }
        Token name = tokenStream.next();
        var arguments = new ArrayList<Argument>();
        if (tokenStream.accept("(")) {
            do {
                arguments.add(argument());
            } while (tokenStream.accept(","));
            tokenStream.expect(")", "or `,` after an argument of @" + name.text());
        }
        return new Mark(name, arguments);
    }

    private Argument argument() {
        boolean named =
                tokenStream.peek().kind() == Kind.NAME
                        && (tokenStream.peek(1).is(":") || tokenStream.peek(1).is("="));
        if (!named) {
            return value();
        }
        Token name = tokenStream.next();
        tokenStream.next();
        return new Argument.Named(name, value());
    }

    private Argument value() {
        Token at = tokenStream.peek();
        return switch (at.kind()) {
            case TEXT -> new Argument.Literal(tokenStream.next(), at.text());
            case NAME -> {
                tokenStream.next();
                yield switch (at.text()) {
                    case "true" -> new Argument.Literal(at, true);
                    case "false" -> new Argument.Literal(at, false);
                    default -> new Argument.Word(at);
                };
            }
            case TYPE, QUOTED, WORD -> new Argument.Word(tokenStream.next());
            case NUMBER -> number(at);
            case SYMBOL -> symbol(at);
            case END -> throw tokenStream.fail("expected an argument, found " + at, "");
        };
    }

    private Argument number(Token at) {
        BigDecimal number = decimal();
        if (!tokenStream.accept("..")) {
            return new Argument.Literal(at, number);
        }
        Optional<BigDecimal> max =
                tokenStream.peek().kind() == Kind.NUMBER
                        ? Optional.of(decimal())
                        : Optional.empty();
        return new Argument.Bounds(at, Optional.of(number), max);
    }

    private Argument symbol(Token at) {
        if (tokenStream.accept("..")) {
            if (tokenStream.peek().kind() != Kind.NUMBER) {
                throw tokenStream.fail(
                        "expected a number after `..`, found " + tokenStream.peek(), "");
            }
            return new Argument.Bounds(at, Optional.empty(), Optional.of(decimal()));
        }
        if (at.is("@")) {
            Token end = tokenStream.peek(1);
            boolean source = end.text().equals("src");
            if (end.kind() == Kind.NAME && (source || end.text().equals("dst"))) {
                tokenStream.next();
                return new Argument.End(tokenStream.next(), source);
            }
        }
        throw tokenStream.fail(
                "expected an argument, found " + at,
                at.is("@") ? "the ends of a relationship are @src and @dst" : "");
    }

    private BigDecimal decimal() {
        if (tokenStream.peek().text().length() > NUMBER_LENGTH_MAX) {
            throw tokenStream.fail(
                    "a number must have at most %d characters".formatted(NUMBER_LENGTH_MAX), "");
        }
        return new BigDecimal(tokenStream.next().text());
    }
}
