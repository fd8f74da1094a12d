package dev.hedgerow.schema;

import java.util.List;

/**
 * A type of nodes. Without a {@linkplain #key() key}, its nodes have generated ids and inserts are
 * strict.
 *
 * @param interfaces names of the implemented interfaces, in order
 */
public record NodeType(
        int number,
        String name,
        List<String> interfaces,
        RowDefinition shape,
        List<Annotation> annotations)
        implements EntityType {
    public NodeType {
        interfaces = List.copyOf(interfaces);
        annotations = List.copyOf(annotations);
    }

    /** Whether generated ids identify its nodes. */
    public boolean hasGeneratedId() {
        return key().isEmpty();
    }

    @Override
    public String toString() {
        return "node " + name;
    }
}
