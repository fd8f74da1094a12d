package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hedgerow.api.schema.Constraint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One row of a mutation. A node row has a {@code type}. A relationship row has an {@code edge}, and
 * the keys of its ends in {@code from} and {@code to}.
 *
 * @param op the operation; default: {@code merge} for types with a key, else {@code insert}. {@code
 *     upsert} replaces the whole row.
 * @param edge the relationship type; {@code Source:TYPE:Target} if it connects several pairs of
 *     node types
 * @param from the key of the source node. A composite key is an array.
 * @param to the key of the target node. A composite key is an array.
 * @param ifVersion the write is rejected if another commit changed the row since
 * @param data the properties. To delete a node, those of its key.
 * @param where only in a mutation, with {@code update} or {@code delete}: changes all rows of the
 *     type that have these values
 */
public record Row(
        @Constraint(oneOf = {"insert", "upsert", "merge", "update", "delete"}) @Nullable String op,
        @Nullable String type,
        @Nullable String edge,
        @Nullable String id,
        @Nullable Object from,
        @Nullable Object to,
        @Nullable String ifVersion,
        @Nullable Map<String, @Nullable Object> data,
        @Nullable Map<String, @Nullable Object> where) {

    /** A row that is identified by its key and has no precondition. */
    public Row(
            String op,
            @Nullable String type,
            @Nullable String edge,
            @Nullable Object from,
            @Nullable Object to,
            @Nullable Map<String, @Nullable Object> data) {
        this(op, type, edge, null, from, to, null, data, null);
    }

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

    /** Creates or replaces a relationship with exactly these properties. */
    public static Row upsertEdge(
            String edge, Object from, Object to, Map<String, @Nullable Object> data) {
        return new Row("upsert", null, edge, from, to, data);
    }

    /** Deletes the relationship between two nodes. */
    public static Row deleteEdge(String edge, Object from, Object to) {
        return new Row("delete", null, edge, from, to, null);
    }

    /**
     * A mutation, which is one commit.
     *
     * @param on a branch. Default: {@code main}.
     * @param ifHead the write is rejected if the branch has another head
     */
    public record Mutate(
            Optional<String> on,
            @Constraint(min = 1, max = 10_000, elements = Row.class)
                    List<Map<String, @Nullable Object>> ops,
            Optional<String> ifHead,
            @Constraint(max = 4096) Optional<String> message,
            @Constraint(oneOf = {"diff"}) @JsonProperty("return") Optional<String> wanted) {}
}
