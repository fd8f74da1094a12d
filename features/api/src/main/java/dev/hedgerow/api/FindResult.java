package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Requests and results of searches: for rows by property values, and ranked by words and meaning.
 */
public final class FindResult {
    private FindResult() {}

    /**
     * A page, in the order of the keys.
     *
     * @param rows either nodes or relationships
     * @param next the position of the next page. Absent on the last page.
     */
    @SchemaName("Found")
    public record Page(
            String graph,
            String branch,
            String commit,
            List<Row> rows,
            Optional<Map<String, @Nullable Object>> next,
            Optional<Source.Freshness> source) {}

    /**
     * A node at a commit.
     *
     * @param name its caption as in a diff, unless only its key names it
     * @param elementId the value of {@code elementId()}
     */
    public record NodeAt(
            String graph,
            String branch,
            String commit,
            Row node,
            Optional<String> name,
            String elementId) {}

    /**
     * A node, which has a type, a key and an id, or a relationship, which has its type as {@code
     * edge} and the keys of its ends.
     *
     * @param version the commit that wrote it
     * @param labels the labels of a node of an open graph, whose {@code type} is the first of them
     * @param caption the display name of a node in an open graph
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
     * @param type a node type, a relationship type or an interface
     * @param where the values of properties, as in a row. {@code null} finds rows without a value.
     * @param at a branch, tag, commit or time. Default: {@code main}.
     * @param after {@code next} of the previous page
     */
    public record FindRequest(
            String type,
            Optional<Map<String, @Nullable Object>> where,
            Optional<String> at,
            @Constraint(min = 1, max = 1000, byDefault = "100") Optional<Integer> limit,
            Optional<Map<String, @Nullable Object>> after) {}

    /**
     * A search by words and by meaning, in all full-text and vector indexes.
     *
     * @param text plain words or a question; it has no syntax. Only a search with a vector can do
     *     without.
     * @param at a branch, tag, commit or time. Default: {@code main}.
     * @param types only nodes and relationships of these types, interfaces or labels
     * @param vector a vector to use instead of the embedding of the text
     * @param model embeds the text for vector indexes without {@code @embed}
     * @param textWeight the weight of the full-text ranking in the fusion; 0 disables it
     * @param vectorWeight the weight of the vector ranking in the fusion
     * @param waitForVectors whether the search first waits, at most for its timeout, until no
     *     vector is missing
     */
    public record SearchRequest(
            @Constraint(max = 16_000) Optional<String> text,
            Optional<String> at,
            Optional<List<String>> types,
            @Constraint(min = 1, max = 200, byDefault = "10") Optional<Integer> limit,
            Optional<List<Double>> vector,
            Optional<String> model,
            @Constraint(min = 0, max = 1000, byDefault = "1") Optional<Double> textWeight,
            @Constraint(min = 0, max = 1000, byDefault = "1") Optional<Double> vectorWeight,
            Optional<Boolean> waitForVectors,
            @Constraint(min = 1, max = 300_000, byDefault = "10000") Optional<Long> timeoutMs) {
        /** The best ten hits of a view. */
        public static SearchRequest of(String text, String at) {
            return new SearchRequest(
                    Optional.of(text),
                    Optional.of(at),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * The hits of a search, best first.
     *
     * @param missingVectors rows whose vector is not computed yet. Only their words can find them.
     * @param warnings name the indexes that are missing or could not be searched
     */
    public record SearchResult(
            String graph,
            String at,
            String commit,
            List<Hit> hits,
            long missingVectors,
            List<String> warnings,
            Optional<Source.Freshness> source) {}

    /**
     * A node or a relationship, without its vectors.
     *
     * @param score the sum of weight / (60 + rank) over the rankings
     * @param textRank the full-text rank, from 1; absent if the hit is not among the best matches
     * @param vectorRank the vector rank, from 1; absent if the hit is not among the nearest
     *     neighbors
     */
    @SchemaName("SearchHit")
    public record Hit(
            Optional<QueryResult.NodeCell> node,
            Optional<QueryResult.EdgeCell> edge,
            double score,
            Optional<Long> textRank,
            Optional<Long> vectorRank,
            Optional<Passage> passage) {}

    /**
     * The part of a property that matches best, or the beginning of an embedded text.
     *
     * @param matches the start and the end of each matching word in {@code text}, in UTF-16 units
     */
    public record Passage(String property, String text, List<List<Long>> matches) {}
}
