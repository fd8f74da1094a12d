package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Migration;
import dev.hedgerow.graph.merge.UpdateLog.Update;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.MigrationRecords;
import dev.hedgerow.kernel.AppliedMigration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the migrations that the logs of a merge {@linkplain ConcurrentUpdates share} with the
 * records of its sides. The records decide: a push or a pull can join a migration or its revert
 * with other commits. Not thread-safe.
 */
final class SharedMigrations {
    private final MergeSides sides;
    private final Map<BranchOverlay, Map<Long, AppliedMigration>> records = new HashMap<>();
    private @Nullable Boolean hasUnmatchedRuns;

    SharedMigrations(MergeSides sides) {
        this.sides = sides;
    }

    /** Whether neither side has undone a shared run or revert of a migration since. */
    boolean holds(Update shared) {
        long identity = shared.derivation().identity();
        return Stream.of(sides.ours(), sides.theirs())
                .allMatch(side -> records(side).containsKey(Math.abs(identity)) == identity > 0);
    }

    /** Whether both sides have run a migration, and their logs do not show what it has changed. */
    boolean hasUnmatchedRuns() {
        if (hasUnmatchedRuns == null) {
            hasUnmatchedRuns =
                    records(sides.ours()).keySet().stream()
                            .anyMatch(each ->
                                    ranTwice(each) && !sides.updates().sharesMigration(each));
        }
        return hasUnmatchedRuns;
    }

    private boolean ranTwice(long identity) {
        AppliedMigration ours = records(sides.ours()).get(identity);
        AppliedMigration theirs = records(sides.theirs()).get(identity);
        return isNewRun(identity, ours)
                && isNewRun(identity, theirs)
                && !Objects.equals(ours, theirs);
    }

    private boolean isNewRun(long identity, @Nullable AppliedMigration record) {
        return record != null
                && record.execution().isPresent()
                && sides.base().states().stream()
                        .noneMatch(base -> record.equals(records(base).get(identity)));
    }

    /** By their identity. */
    private Map<Long, AppliedMigration> records(BranchOverlay state) {
        return records.computeIfAbsent(
                state,
                _ ->
                        MigrationRecords.applied(state).stream()
                                .collect(
                                        Collectors.toMap(
                                                each -> Migration.of(each).identity(),
                                                each -> each)));
    }
}
