package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EdgeType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A relationship in a view.
 *
 * @param from the key of its source node
 * @param to the key of its target node
 * @param key the key among parallel relationships; empty if the type has none
 * @param values by property number, without nulls; must not be modified
 * @param version the commit that wrote it
 */
public record Edge(
        EdgeType type,
        List<Object> from,
        List<Object> to,
        List<Object> key,
        Map<Integer, Object> values,
        CommitTimestamp version) {
    public EntityKey.EdgeKey entity() {
        return new EntityKey.EdgeKey(type.name(), from, to, key);
    }

    /** The values by the names of their properties, in the order of the schema. */
    public Map<String, @Nullable Object> properties() {
        return Node.named(type.properties(), values);
    }

    public EntityKey.NodeKey source() {
        return new EntityKey.NodeKey(type.from().name(), from);
    }

    public EntityKey.NodeKey target() {
        return new EntityKey.NodeKey(type.to().name(), to);
    }
}
