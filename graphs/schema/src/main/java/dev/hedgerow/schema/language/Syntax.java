package dev.hedgerow.schema.language;

import dev.hedgerow.schema.ValueType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The syntax tree of a schema, with positions. */
final class Syntax {
    private Syntax() {}

    /** A declaration with a name and a body. */
    sealed interface Declaration {
        Token name();

        /** The annotations before the body. */
        List<Mark> marks();

        Body body();

        default Declaration with(List<Mark> marks, Body body) {
            return switch (this) {
                case InterfaceSyntax _ -> new InterfaceSyntax(name(), marks, body);
                case NodeSyntax node -> new NodeSyntax(name(), node.interfaces(), marks, body);
                case EdgeSyntax edge -> new EdgeSyntax(name(), edge.from(), edge.to(), marks, body);
            };
        }
    }

    record InterfaceSyntax(Token name, List<Mark> marks, Body body) implements Declaration {}

    record NodeSyntax(Token name, List<Token> interfaces, List<Mark> marks, Body body)
            implements Declaration {}

    /**
     * A relationship type. Each end lists node types and interfaces, and is empty if it is invalid.
     */
    record EdgeSyntax(Token name, List<Token> from, List<Token> to, List<Mark> marks, Body body)
            implements Declaration {}

    /** The content of a pair of braces. */
    record Body(List<PropertySyntax> properties, List<Mark> rules) {
        static final Body EMPTY = new Body(List.of(), List.of());
    }

    /** A property. The type is null if it is invalid. */
    record PropertySyntax(
            Token name, @Nullable ValueType type, boolean nullable, List<Mark> marks) {}

    /** An annotation or a rule. */
    record Mark(Token name, List<Argument> arguments) {
        /** Whether the arguments are names of properties. */
        boolean namesProperties() {
            return !arguments.isEmpty()
                    && switch (arguments.getFirst()) {
                        case Argument.Word _, Argument.End _ -> true;
                        case Argument.Literal _, Argument.Bounds _, Argument.Named _ -> false;
                    };
        }
    }

    sealed interface Argument {
        Token at();

        record Word(Token at) implements Argument {}

        /** A String, Boolean or BigDecimal. */
        record Literal(Token at, Object value) implements Argument {}

        record Bounds(Token at, Optional<BigDecimal> min, Optional<BigDecimal> max)
                implements Argument {}

        /** One end of a relationship. */
        record End(Token at, boolean source) implements Argument {}

        record Named(Token at, Argument value) implements Argument {}
    }
}
