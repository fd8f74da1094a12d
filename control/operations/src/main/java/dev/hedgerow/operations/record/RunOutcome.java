package dev.hedgerow.operations.record;

import dev.hedgerow.operations.OperationError;
import java.time.Duration;
import java.util.Optional;

/** The result of one attempt to run an operation. */
public sealed interface RunOutcome {
    /**
     * @param output JSON
     */
    record Done(Optional<String> output) implements RunOutcome {}

    /**
     * @param again the delay before the next attempt; absent if there is none
     * @param output JSON, which is kept if there is no further attempt
     */
    record AttemptFailed(OperationError fault, Optional<Duration> again, Optional<String> output)
            implements RunOutcome {}

    record Cancelled() implements RunOutcome {}

    record Expired() implements RunOutcome {}

    /** The worker stops. Another one continues. */
    record Released() implements RunOutcome {}

    /** The worker stopped renewing its lease. Another one continues. */
    record Lost() implements RunOutcome {}
}
