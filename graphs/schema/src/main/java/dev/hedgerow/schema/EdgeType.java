package dev.hedgerow.schema;

import java.util.List;

/**
 * A type of edges. An edge is identified by its type, its ends and its {@linkplain #key() key}. If
 * {@code @multi} allows parallel edges without a key, a generated id identifies them.
 *
 * @param from the type of the source nodes
 * @param to the type of the target nodes
 */
public record EdgeType(
        int number,
        String name,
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
     * The allowed number of edges.
     *
     * @param multi whether parallel edges have generated ids
     * @param outgoing edges of one source node
     * @param incoming edges of one target node
     */
    public record Rules(boolean multi, Cardinality outgoing, Cardinality incoming) {
        public static final Rules NONE = new Rules(false, Cardinality.ANY, Cardinality.ANY);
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
