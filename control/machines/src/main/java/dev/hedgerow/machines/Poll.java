package dev.hedgerow.machines;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Steps;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for changes of a provider, within the steps of an operation. */
record Poll(Provider provider, Clock clock, Steps steps) {
    private static final int POLLS_PER_GRACE = 20;
    private static final int GRACES = 10;
    private static final Duration START_MAX = Duration.ofMinutes(10);

    static Duration interval(Provider provider) {
        return provider.grace().dividedBy(POLLS_PER_GRACE);
    }

    /**
     * @param problem the sentence of the failure
     */
    void until(String problem, BooleanSupplier isDone) {
        until(problem, provider.grace().multipliedBy(GRACES), isDone);
    }

    private void until(String problem, Duration max, BooleanSupplier isDone) {
        Deadline deadline = clock.deadline(max);
        String reason = "no change within %d s".formatted(max.toSeconds());
        while (!deadline.passed(clock)) {
            steps.progress().check();
            try {
                if (isDone.getAsBoolean()) {
                    return;
                }
            } catch (HedgerowException e) {
                reason = String.valueOf(e.getMessage());
                if (e.failure() == Failure.LOCKED) {
                    throw failure(Failure.LOCKED, problem, reason);
                }
                if (e.failure().kind() != Failure.Kind.UNAVAILABLE) {
                    throw e;
                }
            }
            clock.sleep(interval(provider));
        }
        throw failure(Failure.WRONG_STATE, problem, reason);
    }

    /** For a server that starts, which can have a log to replay. */
    void untilStarted(String problem, BooleanSupplier isDone) {
        until(problem, START_MAX, isDone);
    }

    private HedgerowException failure(Failure code, String problem, String reason) {
        return HedgerowException.of(
                code,
                "%s (%s). Remove the cause, and continue with 'hedgerow operation retry %s'"
                        .formatted(problem, reason, steps.id()));
    }
}
