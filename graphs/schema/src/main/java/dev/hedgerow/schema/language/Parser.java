package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.language.Syntax.Argument;
import dev.hedgerow.schema.language.Syntax.Body;
import dev.hedgerow.schema.language.Syntax.Declaration;
import dev.hedgerow.schema.language.Syntax.EdgeSyntax;
import dev.hedgerow.schema.language.Syntax.InterfaceSyntax;
import dev.hedgerow.schema.language.Syntax.Mark;
import dev.hedgerow.schema.language.Syntax.NodeSyntax;
import dev.hedgerow.schema.language.Syntax.PropertySyntax;
import dev.hedgerow.schema.language.Token.Kind;
import dev.hedgerow.schema.language.TokenStream.SyntaxError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses declarations. An error is reported once, and the parser continues at the next property or
 * declaration. The name of an invalid declaration stays known, so that references to it cause no
 * further errors.
 */
final class Parser {
    private final Problems problems;
    private final TokenStream tokenStream;
    private final TypeParser types;
    private final AnnotationParser marks;

    /**
     * Whether the text begins with {@code omnigraph}, and so has the defaults of that system. The
     * syntax tree spells them out.
     */
    private boolean isOmniGraph;

    /**
     * The {@code distance} of each vector of the current body that has one, by the name of its
     * property.
     */
    private final Map<String, Token> distances = new HashMap<>();

    private Parser(List<Token> tokens, Problems problems) {
        this.problems = problems;
        this.tokenStream = new TokenStream(tokens, problems);
        this.types = new TypeParser(tokenStream, problems);
        this.marks = new AnnotationParser(tokenStream);
    }

    static List<Declaration> parse(List<Token> tokens, Problems problems) {
        return new Parser(tokens, problems).file();
    }

    private List<Declaration> file() {
        isOmniGraph =
                tokenStream.peek().kind() == Kind.NAME
                        && tokenStream.peek().text().equals("omnigraph");
        if (isOmniGraph) {
            tokenStream.next();
        }
        var declarations = new ArrayList<Declaration>();
        while (!tokenStream.isEnd()) {
            if (tokenStream.isDeclaration()) {
                declarations.add(declaration());
            } else {
                tokenStream.reportNoDeclaration();
                tokenStream.skipToDeclaration();
            }
        }
        return declarations;
    }

    private Declaration declaration() {
        String word = tokenStream.next().text();
        Token name = tokenStream.next();
        return switch (word) {
            case "interface" -> interfaceType(name);
            case "node" -> node(name);
            default -> edge(name);
        };
    }

    private InterfaceSyntax interfaceType(Token name) {
        var header = new ArrayList<Mark>();
        Body body = Body.EMPTY;
        try {
            header.addAll(marks.marks());
            body = body(name);
        } catch (SyntaxError _) {
            tokenStream.skipToDeclaration();
        }
        return new InterfaceSyntax(name, header, body);
    }

    private NodeSyntax node(Token name) {
        var header = new ArrayList<Mark>();
        var interfaces = new ArrayList<Token>();
        Body body = Body.EMPTY;
        try {
            header.addAll(marks.marks());
            while (tokenStream.peek().kind() == Kind.NAME
                    && tokenStream.peek().text().equals("implements")) {
                tokenStream.next();
                do {
                    interfaces.add(tokenStream.type("an interface"));
                } while (tokenStream.accept(","));
                header.addAll(marks.marks());
            }
            body = body(name);
        } catch (SyntaxError _) {
            tokenStream.skipToDeclaration();
        }
        return new NodeSyntax(name, interfaces, header, body);
    }

    private EdgeSyntax edge(Token name) {
        var header = new ArrayList<Mark>();
        List<Token> from = List.of();
        List<Token> to = List.of();
        Body body = Body.EMPTY;
        try {
            tokenStream.expect(":", "and the source node type after " + name);
            from = alternatives("the source node type");
            tokenStream.expect("->", "after " + from.getLast());
            to = alternatives("the target node type");
            header.addAll(marks.marks());
            if (tokenStream.peek().is("{")) {
                body = body(name);
            }
        } catch (SyntaxError _) {
            tokenStream.skipToDeclaration();
        }
        Stream<Mark> own =
                body.properties().stream().flatMap(property -> property.marks().stream());
        if (isOmniGraph
                && Stream.of(header.stream(), body.rules().stream(), own)
                        .flatMap(each -> each)
                        .noneMatch(mark -> Set.of("key", "multi").contains(mark.name().text()))) {
            header.add(new Mark(word("multi", name), List.of()));
        }
        return new EdgeSyntax(name, from, to, header, body);
    }

    private List<Token> alternatives(String what) {
        var names = new ArrayList<Token>();
        do {
            names.add(tokenStream.type(what));
        } while (tokenStream.accept("|"));
        return names;
    }

    private Body body(Token owner) {
        Token open = tokenStream.expect("{", "to begin the properties of " + owner);
        var properties = new ArrayList<PropertySyntax>();
        var rules = new ArrayList<Mark>();
        distances.clear();
        while (!tokenStream.accept("}")) {
            if (tokenStream.isEnd() || tokenStream.isDeclaration()) {
                problems.report(open, "the body of %s is not closed".formatted(owner), "add `}`");
                break;
            }
            int start = tokenStream.position();
            try {
                if (tokenStream.peek().is("@")) {
                    rules.add(marks.mark());
                } else {
                    property(properties, rules);
                }
                tokenStream.accept(",");
            } catch (SyntaxError _) {
                tokenStream.skipInBody(start);
            }
        }
        properties.forEach(property -> completeIndexes(property, rules));
        return new Body(properties, rules);
    }

    /**
     * Gives the indexes on one property the options that its type or the dialect implies. A
     * distance implies an index.
     */
    private void completeIndexes(PropertySyntax property, List<Mark> rules) {
        Token distance = distances.get(property.name().text());
        if (distance == null && !isOmniGraph) {
            return;
        }
        Predicate<Mark> isOwn = mark -> mark.name().text().equals("index");
        Predicate<Mark> isRule =
                isOwn.and(mark ->
                        mark.arguments().stream()
                                .filter(each -> !(each instanceof Argument.Named))
                                .map(each -> each.at().text())
                                .toList()
                                .equals(List.of(property.name().text())));
        if (distance != null
                && property.marks().stream().noneMatch(isOwn)
                && rules.stream().noneMatch(isRule)) {
            property.marks().add(new Mark(word("index", distance), List.of()));
        }
        property.marks()
                .replaceAll(mark -> isOwn.test(mark) ? completed(mark, property, distance) : mark);
        rules.replaceAll(mark -> isRule.test(mark) ? completed(mark, property, distance) : mark);
    }

    private Mark completed(Mark index, PropertySyntax property, @Nullable Token distance) {
        if (distance != null) {
            option(index, "metric")
                    .filter(metric -> !metric.text().equals(distance.text()))
                    .ifPresent(metric ->
                            problems.report(
                                    metric,
                                    "the index metric conflicts with the vector's distance "
                                            + distance.text(),
                                    "remove one of them"));
            return withDefault(index, "metric", distance.text());
        }
        if (property.type() instanceof ValueType.VectorOf) {
            return withDefault(index, "metric", "l2");
        }
        return property.type() == ValueType.Scalar.STRING
                ? withDefault(
                        withDefault(index, Constraint.Index.KIND, Constraint.Index.FULLTEXT),
                        "analyzer",
                        "english_v1")
                : index;
    }

    private static Optional<Token> option(Mark mark, String name) {
        return mark.arguments().stream()
                .flatMap(each ->
                        each instanceof Argument.Named(Token at, Argument value)
                                        && at.text().equals(name)
                                ? Stream.of(value.at())
                                : Stream.empty())
                .findFirst();
    }

    private static Mark withDefault(Mark mark, String name, String value) {
        var arguments = new ArrayList<>(mark.arguments());
        if (option(mark, name).isEmpty()) {
            arguments.add(
                    new Argument.Named(
                            word(name, mark.name()), new Argument.Word(word(value, mark.name()))));
        }
        return new Mark(mark.name(), arguments);
    }

    /** A word that the text only implies, at the position of its cause. */
    private static Token word(String text, Token cause) {
        return new Token(Kind.NAME, text, cause.line(), cause.column());
    }

    private void property(List<PropertySyntax> properties, List<Mark> rules) {
        Token name = tokenStream.peek();
        if (name.kind() != Kind.NAME && !tokenStream.isProperty()) {
            throw tokenStream.fail("expected a property, a rule or `}`, found " + name, "");
        }
        tokenStream.next();
        @Nullable ValueType type = null;
        boolean nullable = false;
        var own = new ArrayList<Mark>();
        try {
            tokenStream.expect(":", "and a type after " + name);
            type = types.type();
            types.takeDistance().ifPresent(distance -> distances.put(name.text(), distance));
            nullable = tokenStream.accept("?");
            for (Mark mark : marks.marks()) {
                (AnnotationParser.isRule(mark) ? rules : own).add(mark);
                // OmniGraph's inserts can omit such a vector, and the node computes only nullable
                // ones
                nullable |= isOmniGraph && mark.name().text().equals(Annotation.EMBED);
            }
        } finally {
            properties.add(new PropertySyntax(name, type, nullable, own));
        }
    }
}
