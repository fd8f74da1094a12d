package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the merge of a review would do now, with its decisions.
 *
 * @param from the head of the merged branch
 * @param into the head of the target branch
 * @param recreated the part of the counts that was deleted and created again with equal values
 * @param conflicts without a decision that applies
 * @param violations why the merge would be refused otherwise
 * @param checks of the target branch, on the result
 * @param changedChecks the names of checks that the merge adds, alters or removes, or whose names
 *     or search indexes it changes
 * @param schema how the merge changes the schema
 * @param datasets how it changes what later imports or migrations do
 * @param brokenQueries the names of the graph's queries that run now and would fail afterwards
 * @param stale see {@link StaleChangeSearch}
 * @param changes the digest of the changed rows, their captions, the schema steps and {@code
 *     stale}; empty if it {@link #isRefused}
 */
record Effect(
        CommitTimestamp from,
        CommitTimestamp into,
        Counts counts,
        Counts recreated,
        long conflicts,
        List<Violation> violations,
        CheckResult checks,
        List<String> changedChecks,
        List<Review.SchemaChange> schema,
        List<Dataset.Consequence> datasets,
        List<String> brokenQueries,
        Optional<Review.StaleChanges> stale,
        String changes) {
    public Effect {
        violations = List.copyOf(violations);

        changedChecks = List.copyOf(changedChecks);
        schema = List.copyOf(schema);
        brokenQueries = List.copyOf(brokenQueries);
    }

    /** Its approximate bytes in the heap. */
    long heapBytes() {
        return 500
                + HeapSize.of(
                        List.of(
                                counts.byType(),
                                counts.byType().keySet(),
                                recreated.byType(),
                                violations,
                                checks.failed(),
                                checks.notRun(),
                                changedChecks,
                                datasets,
                                brokenQueries))
                + stale.stream()
                        .flatMap(all -> all.changes().stream())
                        .mapToLong(StaleChangeSearch::heapBytes)
                        .sum()
                + schema.stream()
                        .mapToLong(step -> HeapSize.of(List.of(step.change(), step.effect())))
                        .sum();
    }

    /** Whether not even a preview was possible. The only violation says why. */
    boolean isRefused() {
        return changes.isEmpty();
    }

    Effect with(CheckResult result) {
        return new Effect(
                from,
                into,
                counts,
                recreated,
                conflicts,
                violations,
                result,
                changedChecks,
                schema,
                datasets,
                brokenQueries,
                stale,
                changes);
    }

    /** The checks that have rows on the result, or cannot run on it. */
    public List<String> failedChecks() {
        return checks.failed();
    }

    /** Why checks cannot run, by name. */
    public Map<String, String> checksNotRun() {
        return checks.notRun();
    }
}
