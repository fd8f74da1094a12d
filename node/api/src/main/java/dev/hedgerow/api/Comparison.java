package dev.hedgerow.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The results of one query on two versions of a graph: a line of the response.
 *
 * @param query the name of the graph's query; absent for another text
 * @param kind of the graph's query
 * @param fromCommit the newest commit of the first version
 * @param toCommit the newest commit of the second version; that of the target branch for a merge
 * @param mergedCommit for a merge, the head of the merged branch
 * @param counts the numbers of added, changed and removed rows
 * @param added the first of these rows
 * @param removed the first of these rows
 * @param changed the first of these rows
 * @param truncated whether a list does not have all rows, or a result has too many rows to be
 *     compared
 * @param ms for both results
 * @param problem why the query has no result
 */
public record Comparison(
        Optional<String> query,
        Optional<String> kind,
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
        Optional<Map<String, Object>> problem) {
    /** A row with the same key and other values in both results. */
    public record ChangedRow(List<@Nullable Object> from, List<@Nullable Object> to) {}
}
