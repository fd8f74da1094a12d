package dev.hedgerow.operations;

import java.time.Duration;
import java.util.List;

/**
 * A type of operations: their targets, their settings and their work.
 *
 * @param <Q> the request, a record that Jackson can write and read; it is stored as JSON
 */
public interface OperationType<Q> {
    /** The default of {@link #deadline}. */
    Duration DEADLINE = Duration.ofHours(24);

    /** The name under which operations of this type are stored, such as {@code warm}. */
    String kind();

    Class<Q> request();

    /** The targets of the operation: 1 to 64 different ones, which depend only on the request. */
    List<Target> targets(Q request);

    /**
     * Executes the operation. After a lost worker or a failed attempt it runs again from the
     * beginning, with the results of the recorded steps.
     */
    void run(Q request, Steps steps);

    /**
     * Whether this server can run the operation. One that needs a volume runs only where it is
     * attached; other servers leave it in the queue.
     */
    default boolean canRunHere(Q request) {
        return true;
    }

    /** The version of the request's form; stored with each request. */
    default int version() {
        return 1;
    }

    /** Converts the request of an older version to JSON of the current one. */
    default String upgrade(String request, int version) {
        throw new IllegalStateException(
                "%s requests of version %d cannot be read".formatted(kind(), version));
    }

    /**
     * Whether callers decide how much it computes. It then runs {@linkplain
     * OperationsRunner#chargeWith charged} to its tenant.
     */
    default boolean isCharged() {
        return false;
    }

    default Priority lane() {
        return Priority.NORMAL;
    }

    default RetryPolicy retry() {
        return RetryPolicy.STANDARD;
    }

    /** The maximum time from creation to the end. */
    default Duration deadline() {
        return DEADLINE;
    }

    /** How long an operation is kept after its end, whatever its result. */
    default Duration retention() {
        return Duration.ofDays(30);
    }
}
