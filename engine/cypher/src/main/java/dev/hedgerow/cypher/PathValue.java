package dev.hedgerow.cypher;

import dev.hedgerow.kernel.TableHash;
import java.util.List;

/**
 * A path in a result or list: nodes and the relationships between them.
 *
 * @param nodes at least one, in the order of the path
 * @param relationships one fewer than nodes
 */
public record PathValue(List<NodeValue> nodes, List<RelationshipValue> relationships)
        implements TableHash.Hashable {
    public PathValue {
        nodes = List.copyOf(nodes);
        relationships = List.copyOf(relationships);
    }

    @Override
    public Object hashedContent() {
        return List.of(nodes, relationships);
    }
}
