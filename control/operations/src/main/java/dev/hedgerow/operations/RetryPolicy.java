package dev.hedgerow.operations;

import dev.hedgerow.kernel.Failure;
import java.time.Duration;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The number of attempts of an operation and the delays between them.
 *
 * @param attempts the maximum number, 1 to 100
 * @param first the delay after the first failure, which doubles with each further one
 * @param max the longest delay
 * @param finals failures without a retry, in addition to those of invalid requests
 */
public record RetryPolicy(int attempts, Duration first, Duration max, Set<Failure> finals) {
    public static final int ATTEMPTS_MAX = 100;

    public static final RetryPolicy STANDARD =
            new RetryPolicy(5, Duration.ofSeconds(1), Duration.ofMinutes(1), Set.of());

    public static final RetryPolicy NONE =
            new RetryPolicy(1, Duration.ofSeconds(1), Duration.ofSeconds(1), Set.of());

    public RetryPolicy {
        if (attempts < 1 || attempts > ATTEMPTS_MAX || first.isNegative()) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: invalid retry policy: %d attempts, first wait %s"
                            .formatted(attempts, first));
        }
        finals = Set.copyOf(finals);
    }

    public boolean triesAgain(Failure failure, int attempt) {
        return attempt < attempts && !finals.contains(failure) && passes(failure);
    }

    private static boolean passes(Failure failure) {
        return switch (failure.kind()) {
            case FAILED, UNAVAILABLE -> true;
            case CONFLICT -> failure == Failure.TRANSACTION_CONFLICT || failure == Failure.LOCKED;
            case WRONG_USE, NOT_FOUND, REFUSED, NOT_ALLOWED -> false;
        };
    }

    /**
     * A random delay between half of the interval and all of it, so that operations that failed
     * together do not retry together.
     */
    public Duration delay(int attempt, RandomGenerator random) {
        long doublings = Math.min(attempt - 1, 30);
        long millis = Math.min(max.toMillis(), first.toMillis() << doublings);
        return Duration.ofMillis(millis - random.nextLong(millis / 2 + 1));
    }
}
