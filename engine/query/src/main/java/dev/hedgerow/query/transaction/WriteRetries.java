package dev.hedgerow.query.transaction;

import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries.WriteAttempt;
import dev.hedgerow.query.admission.WriteTurns;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Commits changes, and computes them again after a conflict that no lock prevents: first
 * optimistically, then in {@linkplain WriteTurns turns}.
 */
public final class WriteRetries {
    /** Attempts before a write takes a turn. */
    private static final int OPTIMISTIC = 2;

    /**
     * Only writes that bypass the turns can use these up: loads, merges, and those of other
     * servers.
     */
    private static final int ATTEMPTS = 100;

    /** The maximum wait between two attempts. */
    private static final Duration BACKOFF_MAX = Duration.ofMillis(50);

    private final WriteTurns turns;
    private final Environment environment;

    /** Computes the changes of a write from the newest commit. */
    @FunctionalInterface
    public interface Attempts<T> {
        /**
         * @param isInTurn if so, it must not wait for a lock: the commit of its holder can wait for
         *     the turn
         */
        WriteAttempt<T> next(boolean isInTurn);

        /** Waits for the locks that the last attempt did not get. */
        default void beforeTurn() {}
    }

    public WriteRetries(Environment environment) {

        this.turns = new WriteTurns(environment.clock());
        this.environment = environment;
    }

    /**
     * Commits the first attempt, or one of the next ones.
     *
     * @throws HedgerowException TRANSACTION_CONFLICT after the last attempt; those of {@link
     *     WriteTurns#inTurn}
     */
    public <T> T run(WriteTurns.Branch branch, WriteTurns.WaitLimit limit, Attempts<T> attempts) {
        Set<String> used = new HashSet<>();
        Optional<T> result = optimistic(branch, limit, attempts.next(false), used);
        for (int attempt = 1; result.isEmpty() && attempt < ATTEMPTS; attempt++) {
            if (attempt != OPTIMISTIC) {
                backOff(attempt, limit.deadline());
            }
            if (attempt < OPTIMISTIC) {
                result = optimistic(branch, limit, attempts.next(false), used);
            } else {
                attempts.beforeTurn();
                result = turns.inTurn(branch, used, limit, () -> commit(attempts.next(true), used));
            }
        }
        return result.orElseThrow(() ->
                HedgerowException.of(
                        Failure.TRANSACTION_CONFLICT,
                        "The request conflicted with concurrent commits %d times. Try again."
                                .formatted(ATTEMPTS)));
    }

    private <T> Optional<T> optimistic(
            WriteTurns.Branch branch,
            WriteTurns.WaitLimit limit,
            WriteAttempt<T> attempt,
            Set<String> used) {
        return turns.betweenTurns(branch, attempt.written(), limit, () -> commit(attempt, used));
    }

    /**
     * @param used receives the types of an attempt that conflicts
     */
    private static <T> Optional<T> commit(WriteAttempt<T> attempt, Set<String> used) {
        Optional<T> result = attempt.commit().get();
        if (result.isEmpty()) {
            used.addAll(attempt.read().get());
            used.addAll(attempt.written());
        }
        return result;
    }

    /** The writes that have a turn or wait for one. */
    public int queued() {
        return turns.size();
    }

    /** Waits for a random time. Otherwise writers of the same row meet again and again. */
    private void backOff(int attempt, Deadline deadline) {
        long max = Math.min(BACKOFF_MAX.toNanos(), 1_000_000L << Math.min(attempt, 10));
        long left = Math.max(0, deadline.left(environment.clock()).toNanos());
        environment
                .clock()
                .sleep(Duration.ofNanos(Math.min(left, environment.random().nextLong(max + 1))));
    }
}
