package dev.hedgerow.cypher;

import dev.hedgerow.cypher.GraphData.PropertyReader;
import java.util.Map;
import java.util.Set;

/** Reads single nodes and relationships by their numbers, of a graph or of a procedure's result. */
public interface EntityReader {
    PropertyReader nodeProperty(String name);

    PropertyReader relationshipProperty(String name);

    /** The labels of a node in a stable order. */
    Set<String> labels(long node);

    /** All properties of a node that are not null. */
    Map<String, Object> nodeProperties(long node);

    String type(long relationship);

    /** The node where a relationship begins. */
    long source(long relationship);

    /** The node where a relationship ends. */
    long target(long relationship);

    Map<String, Object> relationshipProperties(long relationship);

    /** The text that identifies a node in every version of the graph. */
    String nodeId(long node);

    /** The text that identifies a relationship in every version of the graph. */
    String relationshipId(long relationship);

    /** The value of {@code id()}: below 2^53, and unique among the nodes of this version. */
    default long numericNodeId(long node) {
        return node;
    }

    /**
     * Whether the id of another node has the same hash. Then the {@code id()} of either can have
     * meant the other one in an earlier version.
     */
    default boolean hasAmbiguousId(long node) {
        return false;
    }

    /** The value of {@code id()} for a relationship; see {@link #numericNodeId}. */
    default long numericRelationshipId(long relationship) {
        return relationship;
    }

    default NodeValue sourceNode(long relationship) {
        return new NodeValue(this, source(relationship));
    }

    default NodeValue targetNode(long relationship) {
        return new NodeValue(this, target(relationship));
    }
}
