package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of a search for rows by property values. */
public final class FindResult {
    private FindResult() {}

    /**
     * A search by property values.
     *
     * @param type a node type, an edge type or an interface
     * @param where values by property, as in a row; null finds rows without a value
     * @param at a branch, a commit or a time; main when absent
     * @param limit 1 to 1,000; 100 when absent
     * @param after the {@link Page#next} of the previous page
     */
    public record FindRequest(
            String type,
            Map<String, @Nullable Object> where,
            Optional<String> at,
            Optional<Integer> limit,
            Optional<Map<String, @Nullable Object>> after) {}

    /**
     * A page, in the order of the keys.
     *
     * @param rows either nodes or edges
     * @param next the position of the next page; empty on the last one
     */
    public record Page(
            String graph,
            String branch,
            String commit,
            List<Row> rows,
            Optional<Map<String, @Nullable Object>> next) {}

    /** A node at a commit. */
    public record NodeAt(String graph, String branch, String commit, Row node) {}

    /**
     * A node, which has a type, a key and an id, or an edge, which has its type as {@code edge} and
     * the keys of its ends.
     *
     * @param version the commit that wrote it
     */
    public record Row(
            Optional<String> type,
            Optional<String> edge,
            @Nullable Object from,
            @Nullable Object to,
            @JsonInclude @Nullable Object key,
            Optional<String> id,
            String version,
            Map<String, @Nullable Object> properties) {}
}
