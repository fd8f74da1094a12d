package dev.hedgerow.machines;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.operations.Steps;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Waits for changes of a provider, within the steps of an operation. A refusal can come from a
 * stale answer, so it is final only when it has lasted for the provider's lag.
 */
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

    void until(String problem, Duration max, BooleanSupplier isDone) {
        Deadline deadline = clock.deadline(max);
        String reason = "no change within %d s".formatted(max.toSeconds());
        Optional<Deadline> doubt = Optional.empty();
        while (!deadline.passed(clock)) {
            steps.progress().check();
            try {
                if (isDone.getAsBoolean()) {
                    return;
                }
                doubt = Optional.empty();
            } catch (HedgerowException e) {
                reason = String.valueOf(e.getMessage());
                if (e.failure() == Failure.LOCKED
                        || e.failure().kind() != Failure.Kind.UNAVAILABLE) {
                    doubt = doubt.or(() -> Optional.of(clock.deadline(provider.lag())));
                    if (doubt.orElseThrow().passed(clock)) {
                        throw e.failure() == Failure.LOCKED
                                ? failure(Failure.LOCKED, problem, reason)
                                : e;
                    }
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
                "%s (%s). Remove the cause, and continue with %s"
                        .formatted(
                                problem,
                                reason,
                                ShellWords.cited("hedgerow operation retry", steps.id())));
    }
}
