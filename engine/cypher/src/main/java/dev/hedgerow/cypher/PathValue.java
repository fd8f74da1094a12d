package dev.hedgerow.cypher;

import java.util.List;

/**
 * A path in a result or list: nodes and the relationships between them.
 *
 * @param nodes at least one, in the order of the path
 * @param relationships one fewer than nodes
 */
public record PathValue(List<NodeValue> nodes, List<RelationshipValue> relationships) {
    public PathValue {
        nodes = List.copyOf(nodes);
        relationships = List.copyOf(relationships);
    }
}
