package dev.hedgerow.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The options of a transaction.
 *
 * @param timeout for all attempts together, at most {@link #TIMEOUT_MAX}
 * @param attempts the maximum number of runs of the function, at least 1
 * @param areReadsChecked see {@link #withCheckedReads}
 * @param submitter see {@link #withSubmitter}
 */
public record TransactionOptions(
        Duration timeout,
        int attempts,
        Optional<Token> token,
        boolean areReadsChecked,
        Executor submitter) {
    public static final Duration TIMEOUT_MAX = Duration.ofSeconds(30);
    public static final TransactionOptions DEFAULT =
            new TransactionOptions(
                    Duration.ofSeconds(5), 50, Optional.empty(), false, Runnable::run);

    public TransactionOptions {
        if (timeout.compareTo(TIMEOUT_MAX) > 0 || attempts < 1) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: invalid transaction options: timeout %s, attempts %d"
                            .formatted(timeout, attempts));
        }
    }

    public TransactionOptions withToken(Token token) {
        return new TransactionOptions(
                timeout, attempts, Optional.of(token), areReadsChecked, submitter);
    }

    public TransactionOptions withTimeout(Duration timeout) {
        return new TransactionOptions(timeout, attempts, token, areReadsChecked, submitter);
    }

    public TransactionOptions withAttempts(int attempts) {
        return new TransactionOptions(timeout, attempts, token, areReadsChecked, submitter);
    }

    /**
     * Declares that the function's outcome depends only on reads that the commit checks: {@code
     * get}, {@code scan} and {@code addReadConflict}, but not {@code snapshot}, {@code asOf} and
     * {@code stamp}.
     *
     * <p>In a cluster the first attempt saves a request to the leader: the attempt reads what this
     * server has applied, which can be some milliseconds old. The attempt counts only if it is
     * committed.
     */
    public TransactionOptions withCheckedReads() {
        return new TransactionOptions(timeout, attempts, token, true, submitter);
    }

    /**
     * Lets the caller submit several transactions together, so that they share a log entry and its
     * sync.
     *
     * @param other gets the submission of each attempt, which does not throw, and must soon run it
     *     on any thread
     */
    public TransactionOptions withSubmitter(Executor other) {
        return new TransactionOptions(timeout, attempts, token, areReadsChecked, other);
    }

    /**
     * An idempotency token: the transaction is executed at most once.
     *
     * @param home a key of the caller, such as its graph or table, under which the token is stored
     * @param text 1 to 255 characters
     * @param born the creation time; refused if it is over 24 h old or 10 s in the future
     */
    public record Token(Key home, String text, Instant born) {
        public static final int LENGTH_MAX = 255;
        public static final Duration VALID = Duration.ofHours(24);
        public static final Duration AHEAD_MAX = Duration.ofSeconds(10);

        public Token {
            if (text.isEmpty() || text.length() > LENGTH_MAX) {
                throw dev.hedgerow.kernel.HedgerowException.of(
                        dev.hedgerow.kernel.Failure.INVALID_REQUEST,
                        "An idempotency key must have 1 to %d characters, got %d"
                                .formatted(LENGTH_MAX, text.length()));
            }
        }
    }
}
