package dev.hedgerow.cypher;

import dev.hedgerow.kernel.TableHash;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node in a result or list. It reads the graph when it is asked. */
public final class NodeValue implements TableHash.Hashable {
    private final EntityReader graph;
    private final long number;

    public NodeValue(EntityReader graph, long number) {
        this.graph = graph;
        this.number = number;
    }

    /** The number of the node in its version of the graph. */
    public long number() {
        return number;
    }

    /** What its number refers to. */
    public EntityReader graph() {
        return graph;
    }

    /** The text that identifies the node in every version of the graph. */
    public String id() {
        return graph.nodeId(number);
    }

    /** Whether the graph does not have it, because a procedure made it up or it was deleted. */
    public boolean isVirtual() {
        return number < 0;
    }

    /** The value of {@code id()}. */
    public long numericId() {
        return graph.numericNodeId(number);
    }

    /** See {@link EntityReader#hasAmbiguousId}. */
    public boolean hasAmbiguousId() {
        return graph.hasAmbiguousId(number);
    }

    public Set<String> labels() {
        return graph.labels(number);
    }

    public Map<String, Object> properties() {
        return graph.nodeProperties(number);
    }

    public @Nullable Object property(String name) {
        return graph.nodeProperty(name).get(number);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeValue node
                && node.number == number
                && (node.graph.equals(graph) || (!isVirtual() && node.id().equals(id())));
    }

    @Override
    public int hashCode() {
        return Long.hashCode(number);
    }

    @Override
    public String toString() {
        return "(" + id() + ")";
    }

    @Override
    public Object hashedContent() {
        return number;
    }
}
