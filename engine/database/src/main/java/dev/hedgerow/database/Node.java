package dev.hedgerow.database;

import java.util.Map;
import java.util.Set;

/**
 * A node of a graph.
 *
 * @param elementId the value of {@code elementId()}
 * @param labels the labels; in a typed graph, the node's type and its interfaces
 * @param properties the non-null properties by name
 */
public record Node(String elementId, Set<String> labels, Map<String, Object> properties)
        implements Entity {}
