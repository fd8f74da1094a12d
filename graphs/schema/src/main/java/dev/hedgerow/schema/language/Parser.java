package dev.hedgerow.schema.language;

import dev.hedgerow.schema.ValueType;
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
import java.util.List;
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
            to = alternatives("the node type its edges enter");
            header.addAll(marks.marks());
            if (tokenStream.peek().is("{")) {
                body = body(name);
            }
        } catch (SyntaxError _) {
            tokenStream.skipToDeclaration();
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
        return new Body(properties, rules);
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
            nullable = tokenStream.accept("?");
            for (Mark mark : marks.marks()) {
                (AnnotationParser.isRule(mark) ? rules : own).add(mark);
            }
        } finally {
            properties.add(new PropertySyntax(name, type, nullable, own));
        }
    }
}
