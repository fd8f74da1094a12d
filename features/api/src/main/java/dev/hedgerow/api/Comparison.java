package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.hedgerow.api.schema.Constraint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The results of one query on two versions of a graph: a line of the response.
 *
 * @param query the name of the graph's query
 * @param kind {@code saved}: people run it. {@code watched}: reviews show how its result changes.
 *     {@code check}: it must have no rows, and a merge that gives it rows needs a reason.
 * @param fromCommit the newest commit of the first version
 * @param toCommit for a merge, the head of {@code into}
 * @param mergedCommit for a merge, the head of {@code from}
 * @param counts the numbers of added ({@code inserted}), changed ({@code updated}) and removed
 *     ({@code deleted}) rows
 * @param added the first added rows
 * @param removed the first removed rows
 * @param changed rows that have the same first columns in both results, and other values
 * @param truncated whether a list does not have all rows, or a result has more than 100,000 rows,
 *     which are not compared
 * @param ms the time to compute both results, in milliseconds
 * @param problem why the query has no result, as in the response of a failed request
 */
public record Comparison(
        Optional<String> query,
        @Constraint(oneOf = {"saved", "watched", "check"}) Optional<String> kind,
        String fromCommit,
        String toCommit,
        Optional<String> mergedCommit,
        List<String> columns,
        long fromRows,
        long toRows,
        Counts counts,
        List<List<@Nullable Object>> added,
        List<List<@Nullable Object>> removed,
        List<ChangedRow> changed,
        boolean truncated,
        double ms,
        Optional<Problem> problem) {
    /** A row with the same key and other values in both results. */
    public record ChangedRow(List<@Nullable Object> from, List<@Nullable Object> to) {}

    /**
     * A request to compare the results of queries on two versions.
     *
     * @param queries names of queries of the graph. Default: its checks and watched queries, as
     *     {@code into} has them.
     * @param cypher a query, instead of {@code queries}
     * @param parameters the parameters for {@code cypher}
     * @param from the first version, a view. Default: {@code into} of the merge, else {@code main}.
     * @param to the second version: a view, or an object with {@code merge} or {@code review}
     * @param limit the maximum number of rows in each list
     */
    public record Compare(
            Optional<List<String>> queries,
            Optional<String> cypher,
            Optional<Map<String, @Nullable Object>> parameters,
            Optional<String> from,
            CompareTarget to,
            @Constraint(min = 0, max = 1000, byDefault = "100") Optional<Integer> limit) {}

    /**
     * A view as text, or an object with the result of a merge or review.
     *
     * @param review the merge that a review asks for, with its resolutions
     */
    public record CompareTarget(
            Optional<String> view, Optional<CompareMerge> merge, Optional<String> review) {
        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public CompareTarget {}

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public static CompareTarget of(String view) {
            return new CompareTarget(Optional.of(view), Optional.empty(), Optional.empty());
        }
    }

    /**
     * A hypothetical merge, which is not committed.
     *
     * @param into the target branch; default: {@code main}
     */
    public record CompareMerge(
            String from, Optional<String> into, Optional<List<ConflictChoice>> resolutions) {}

    /** The choice for a conflict. */
    public record ConflictChoice(
            String conflict,
            @Constraint(oneOf = {"ours", "theirs", "base"}) Optional<String> take,
            Optional<Object> value) {}
}
