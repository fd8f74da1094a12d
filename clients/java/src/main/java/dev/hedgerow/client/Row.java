package dev.hedgerow.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One row of a mutation. A node row has a {@code type}. An edge row has an {@code edge}, and the
 * keys of its ends in {@code from} and {@code to}. Factory methods create rows.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Row(
        String op,
        @Nullable String type,
        @Nullable String edge,
        @Nullable Object from,
        @Nullable Object to,
        @Nullable Map<String, @Nullable Object> data) {

    /** Creates or replaces a node with exactly these properties. */
    public static Row upsert(String type, Map<String, @Nullable Object> data) {
        return new Row("upsert", type, null, null, null, data);
    }

    /**
     * @param key the properties of the node's key
     */
    public static Row delete(String type, Map<String, @Nullable Object> key) {
        return new Row("delete", type, null, null, null, key);
    }

    /** Creates or replaces an edge with exactly these properties. */
    public static Row upsertEdge(
            String edge, Object from, Object to, Map<String, @Nullable Object> data) {
        return new Row("upsert", null, edge, from, to, data);
    }

    /** Deletes the edge between two nodes. */
    public static Row deleteEdge(String edge, Object from, Object to) {
        return new Row("delete", null, edge, from, to, null);
    }
}
