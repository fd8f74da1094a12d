package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.query.compare.CountedRows;
import dev.hedgerow.query.compare.ResultComparison;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The results of one query on two versions of a graph. Rows of the first result belong to the first
 * version, and rows of the second result to the second version.
 *
 * @param fromRows the number of rows of the first result
 * @param toRows the number of rows of the second result
 * @param truncated whether a list omits rows, or a result has more rows than can be compared
 * @param milliseconds the time for both executions and the comparison
 */
public record Comparison(
        List<String> columns,
        long fromRows,
        long toRows,
        Difference difference,
        boolean truncated,
        double milliseconds) {
    /**
     * Two immutable versions of a graph, on which the same queries run.
     *
     * @param merge present if the second version is the result of a previewed merge
     * @param request that of the previewed merge
     */
    public record Versions(
            GraphVersion from,
            GraphVersion to,
            Optional<MergePreview> merge,
            Optional<MergeRequest> request) {
        /** The first version twice, so that nothing changes. */
        Versions unchanged() {
            return new Versions(from, from, Optional.empty(), Optional.empty());
        }

        /** The older of the two erasure epochs. */
        public long epoch() {
            return Math.min(from.epoch(), to.epoch());
        }

        public CommitTimestamp fromCommit() {
            return from.commit();
        }

        /** The newest commit of the second version; that of the target branch for a merge. */
        public CommitTimestamp toCommit() {
            return to.commit();
        }
    }

    /**
     * The rows that differ, regardless of their order.
     *
     * @param counts the numbers of all differing rows, also of those that are not listed
     * @param added the first rows that only the second result has
     * @param removed the first rows that only the first result has
     * @param changed the first rows that have the same key in both results, but different values
     */
    public record Difference(
            Counts counts,
            List<List<@Nullable Object>> added,
            List<List<@Nullable Object>> removed,
            List<ChangedRow> changed) {}

    /** The numbers of rows that differ. */
    public record Counts(long added, long removed, long changed) {}

    /** A row that both results have, with different values. */
    public record ChangedRow(List<@Nullable Object> from, List<@Nullable Object> to) {}

    /**
     * @param limit the maximum number of listed rows of each kind of difference
     */
    static Comparison of(
            List<String> columns,
            CountedRows from,
            CountedRows to,
            int limit,
            double milliseconds) {
        Difference difference = ResultComparison.of(from, to, limit);
        Counts counts = difference.counts();
        boolean truncated =
                !ResultComparison.isPossible(from, to)
                        || Math.max(counts.changed(), Math.max(counts.added(), counts.removed()))
                                > limit;
        return new Comparison(
                columns, from.count(), to.count(), difference, truncated, milliseconds);
    }
}
