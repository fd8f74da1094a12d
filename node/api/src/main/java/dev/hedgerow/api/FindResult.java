package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of a search for rows by property values. */
public final class FindResult {
    private FindResult() {}

    /**
     * A page, in the order of the keys.
     *
     * @param rows either nodes or edges
     * @param next the position of the next page. Absent on the last page.
     */
    @SchemaName("Found")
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
     * @param labels of a node of an open graph, whose {@code type} is the first of them
     * @param caption of a node of an open graph: the node for people
     */
    @SchemaName("FoundRow")
    public record Row(
            Optional<String> type,
            Optional<String> edge,
            @Nullable Object from,
            @Nullable Object to,
            @JsonInclude @Nullable Object key,
            Optional<String> id,
            String version,
            Map<String, @Nullable Object> properties,
            Optional<List<String>> labels,
            Optional<String> caption) {}

    /**
     * A search by property values.
     *
     * @param type a node type, an edge type or an interface
     * @param where the values of properties, as in a row. {@code null} finds rows without a value.
     * @param at a view. Default: {@code main}.
     * @param after {@code next} of the previous page
     */
    public record FindRequest(
            String type,
            Optional<Map<String, @Nullable Object>> where,
            Optional<String> at,
            @Constraint(min = 1, max = 1000, byDefault = "100") Optional<Integer> limit,
            Optional<Map<String, @Nullable Object>> after) {}
}
