package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.ast.Position;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The syntax tree of a {@code .gq} text. */
final class Syntax {
    private Syntax() {}

    /**
     * A named query.
     *
     * @param description its {@code @description} and {@code @instruction}
     * @param text from the word {@code query}, which is at {@code start}, to the closing brace
     */
    record Declaration(
            Token name,
            List<Parameter> parameters,
            List<String> description,
            Body body,
            String text,
            Position start) {}

    /** A parameter with its type in the schema language, such as {@code [I32]?}. */
    record Parameter(Token variable, String type) {}

    sealed interface Body {}

    record Read(
            Block match,
            boolean distinct,
            List<Item> items,
            List<SortKey> order,
            @Nullable Long limit)
            implements Body {}

    record Write(List<Statement> statements) implements Body {}

    record Item(Value value, @Nullable Token alias) {}

    /** An order key; the direction is null if the text gives none. */
    record SortKey(Value value, @Nullable Token direction) {}

    /**
     * An {@code insert} without a condition, an {@code update}, or a {@code delete} without
     * assignments.
     */
    record Statement(Token verb, Token type, List<Assignment> assignments, @Nullable Value where) {}

    record Assignment(Token name, Value value) {}

    /** The clauses between a pair of braces. */
    record Block(Token start, List<Element> elements) {}

    /** A clause of a block. */
    sealed interface Element {}

    /** {@code $p: Person { name: $name }}. */
    record Node(Token variable, Token type, List<Assignment> properties) implements Element {}

    /**
     * {@code $a $e:knows{1,3} $b}.
     *
     * @param types empty for {@code *}
     */
    record Triple(
            Token from,
            @Nullable Token edge,
            List<Token> types,
            boolean undirected,
            Hops hops,
            Token to)
            implements Element {}

    /** The inclusive bounds of a shortest distance. */
    record Hops(int min, int max) {}

    record Filter(Value condition) implements Element {}

    record Exists(boolean negated, Block block) implements Element {}

    /** {@code sum($x.n) { … } > 2}; only {@code count} needs no argument. */
    record Aggregate(
            Token function, @Nullable Value argument, Block block, Token operator, Value bound)
            implements Element {}

    /** An expression. */
    sealed interface Value {
        /** The token that errors point at. */
        Token at();
    }

    record Variable(Token at) implements Value {}

    /** {@code $p.name} or {@code $p.@id}. */
    record Property(Token variable, Token at) implements Value {}

    /** An alias in a read, or a property in the condition of a write. */
    record Name(Token at) implements Value {}

    /** A literal, with a value as queries see it. */
    record Constant(Token at, Object value) implements Value {}

    record ListOf(Token at, List<Constant> items) implements Value {}

    record Call(Token at, boolean distinct, List<Value> arguments) implements Value {}

    /** A chain of {@code and}, or of {@code or}. */
    record Logical(Token at, List<Value> operands) implements Value {}

    /** A comparison, {@code in}, {@code contains} or {@code starts_with}. */
    record Test(Token at, Value left, Value right) implements Value {}

    record Not(Token at, Value operand) implements Value {}

    record IsNull(Token at, Value operand, boolean negated) implements Value {}
}
