package dev.hedgerow.database;

import java.util.Map;

/**
 * A directed relationship between two nodes.
 *
 * @param elementId the value of {@code elementId()}
 * @param type the relationship type
 * @param startId the element id of the start node
 * @param endId the element id of the end node
 * @param properties the non-null properties by name
 */
public record Relationship(
        String elementId, String type, String startId, String endId, Map<String, Object> properties)
        implements Entity {}
