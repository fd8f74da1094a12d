package dev.hedgerow.schema;

import java.util.List;

/**
 * The relationships of one type between one pair of node types. A declaration with several ends has
 * one {@code EdgeType} for each pair, like a relationship table group of Kùzu. They have the same
 * {@linkplain #declaredName() declared name}, and are stored independently.
 *
 * <p>A relationship is identified by its type, its ends and its {@linkplain #key() key}. If
 * {@code @multi} allows parallel relationships without a key, a generated id identifies them.
 *
 * @param name the declared name if no other type or interface of the schema has it, else the
 *     {@linkplain #qualifiedName() qualified name}. {@link Schema} assigns it.
 * @param from the type of the source nodes
 * @param to the type of the target nodes
 */
public record EdgeType(
        int number,
        String name,
        Declaration declaration,
        NodeType from,
        NodeType to,
        Rules rules,
        RowDefinition shape,
        List<Annotation> annotations)
        implements EntityType {
    public EdgeType {
        annotations = List.copyOf(annotations);
    }

    /**
     * The {@code edge} declaration that a pair of ends belongs to.
     *
     * @param name the relationship type in Cypher
     * @param id the same for all pairs of the declaration. {@link Schema} makes it the lowest of
     *     their numbers.
     * @param sourceInterfaces the interfaces that it names as sources
     * @param targetInterfaces the interfaces that it names as targets
     */
    public record Declaration(
            String name, int id, List<String> sourceInterfaces, List<String> targetInterfaces) {
        public Declaration {
            sourceInterfaces = List.copyOf(sourceInterfaces);
            targetInterfaces = List.copyOf(targetInterfaces);
        }

        /** The same declaration with another id. */
        public Declaration withId(int other) {
            return new Declaration(name, other, sourceInterfaces, targetInterfaces);
        }
    }

    /**
     * The allowed number of relationships, counted over all pairs of a declaration.
     *
     * @param multi whether parallel relationships have generated ids
     * @param outgoing relationships of one source node
     * @param incoming relationships of one target node
     */
    public record Rules(boolean multi, Cardinality outgoing, Cardinality incoming) {
        public static final Rules NONE = new Rules(false, Cardinality.ANY, Cardinality.ANY);
    }

    @Override
    public String declaredName() {
        return declaration.name();
    }

    /**
     * The name with both ends, in the form of DGL's canonical edge types: {@code
     * Person:LIKES:Post}.
     */
    public String qualifiedName() {
        return from.name() + ":" + declaredName() + ":" + to.name();
    }

    /** The node type that the relationships leave ({@code outgoing}) or enter. */
    public NodeType end(boolean outgoing) {
        return outgoing ? from : to;
    }

    /** The number of relationships that may leave ({@code outgoing}) or enter one node. */
    public Cardinality cardinality(boolean outgoing) {
        return outgoing ? outgoing() : incoming();
    }

    /** The same type with another name and declaration. */
    public EdgeType with(String otherName, Declaration other) {
        return new EdgeType(number, otherName, other, from, to, rules, shape, annotations);
    }

    /** The same type with other rules. */
    public EdgeType with(Rules other) {
        return new EdgeType(number, name, declaration, from, to, other, shape, annotations);
    }

    public boolean isMulti() {
        return rules.multi();
    }

    public Cardinality outgoing() {
        return rules.outgoing();
    }

    public Cardinality incoming() {
        return rules.incoming();
    }

    @Override
    public String toString() {
        return "edge " + name;
    }
}
