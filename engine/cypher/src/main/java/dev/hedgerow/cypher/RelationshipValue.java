package dev.hedgerow.cypher;

import dev.hedgerow.kernel.TableHash;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A relationship in a result or list. It reads the graph when it is asked. */
public final class RelationshipValue implements TableHash.Hashable {
    private final EntityReader graph;
    private final long number;

    public RelationshipValue(EntityReader graph, long number) {
        this.graph = graph;
        this.number = number;
    }

    /** The number of the relationship in its version of the graph. */
    public long number() {
        return number;
    }

    /** What its number refers to. */
    public EntityReader graph() {
        return graph;
    }

    /** The text that identifies the relationship in every version of the graph. */
    public String id() {
        return graph.relationshipId(number);
    }

    /** Whether the graph does not have it, because a procedure made it up or it was deleted. */
    public boolean isVirtual() {
        return number < 0;
    }

    /** The value of {@code id()}. */
    public long numericId() {
        return graph.numericRelationshipId(number);
    }

    public String type() {
        return graph.type(number);
    }

    public NodeValue source() {
        return graph.sourceNode(number);
    }

    public NodeValue target() {
        return graph.targetNode(number);
    }

    public Map<String, Object> properties() {
        return graph.relationshipProperties(number);
    }

    public @Nullable Object property(String name) {
        return graph.relationshipProperty(name).get(number);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RelationshipValue relationship
                && relationship.number == number
                && (relationship.graph.equals(graph)
                        || (!isVirtual() && relationship.id().equals(id())));
    }

    @Override
    public int hashCode() {
        return ~Long.hashCode(number);
    }

    @Override
    public String toString() {
        return "[" + id() + "]";
    }

    @Override
    public Object hashedContent() {
        return number;
    }
}
