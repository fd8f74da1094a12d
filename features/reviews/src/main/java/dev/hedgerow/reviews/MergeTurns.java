package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.database.host.KeyedLock;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Lets the merges into a branch take turns. The merge of a review starts again whenever its target
 * moves, so quick merges would otherwise starve a slow one.
 *
 * <p>The merges of one server queue in memory. That does not hold back the other servers of a
 * cluster, so a merge that was overtaken takes a lease in the store, for which they wait. Turns
 * only give progress: a merge is safe without one, because it names the heads that were checked.
 */
final class MergeTurns {
    private static final Duration LEASE_MIN = Duration.ofSeconds(5);
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);
    private static final Duration EXPIRY_POLL = Duration.ofSeconds(1);

    /** A lease lasts for this many attempts like the last one. */
    private static final int ATTEMPTS_LEASED = 3;

    private final Core core;
    private final Clock clock;
    private final KeyedLock<List<Object>> queues = new KeyedLock<>();

    MergeTurns(Core core) {
        this.core = core;
        this.clock = core.environment().clock();
    }

    /**
     * @throws HedgerowException OVERLOADED after a long wait
     */
    <T> T take(GraphId graph, String branch, Function<Turn, T> merge) {
        return queues.withLock(
                List.of(graph, branch),
                () -> {
                    var turn = new Turn(ReviewNotes.turn(graph, branch), branch);
                    turn.await(Duration.ZERO);
                    try {
                        return merge.apply(turn);
                    } finally {
                        turn.release();
                    }
                });
    }

    /** The turn of one merge. */
    final class Turn {
        private final Key key;
        private final String branch;
        private String holder = "";
        private long begun;

        private Turn(Key key, String branch) {
            this.key = key;
            this.branch = branch;
        }

        /** Keeps the merges of other servers back during the next attempt. */
        void overtaken() {
            Duration lease = LEASE_MIN.plusNanos(ATTEMPTS_LEASED * (clock.nanos() - begun));
            holder = holder.isEmpty() ? new Ids(core.environment()).body() : holder;
            await(lease.compareTo(WAIT_MAX) < 0 ? lease : WAIT_MAX);
        }

        /** Waits until no other merge has the lease, and takes it unless the duration is zero. */
        private void await(Duration lease) {
            Deadline deadline = clock.deadline(WAIT_MAX);
            if (!enter(lease)) {
                try (var watch = core.store().watch(KeyRange.single(key))) {
                    while (!enter(lease)) {
                        if (deadline.passed(clock)) {
                            throw HedgerowException.of(
                                    Failure.OVERLOADED,
                                    "Timed out after a minute waiting for other merges into %s; nothing was merged, try again"
                                            .formatted(branch));
                        }
                        var _ = watch.await(EXPIRY_POLL);
                    }
                }
            }
            begun = clock.nanos();
        }

        private boolean enter(Duration lease) {
            return core.store()
                    .transact(tx -> {
                        long now = core.store().time().toEpochMilli();
                        boolean isFree =
                                isOwn(tx)
                                        || tx.get(key)
                                                .filter(row -> row.tuple().number(1) > now)
                                                .isEmpty();
                        if (isFree && !lease.isZero()) {
                            tx.put(key, Tuple.of(holder, now + lease.toMillis()));
                        }
                        return isFree;
                    });
        }

        private boolean isOwn(Reader reader) {
            return reader.get(key).filter(row -> row.tuple().string(0).equals(holder)).isPresent();
        }

        private void release() {
            if (holder.isEmpty()) {
                return;
            }
            try {
                var _ =
                        core.store()
                                .transact(tx -> {
                                    if (isOwn(tx)) {
                                        tx.delete(key);
                                    }
                                    return holder;
                                });
            } catch (HedgerowException _) {
                // the lease expires, and the caller must learn the outcome of the merge
            }
        }
    }
}
