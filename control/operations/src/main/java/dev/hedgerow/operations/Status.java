package dev.hedgerow.operations;

import java.time.Instant;
import java.util.Optional;

/** The state of an operation with the data of this state. */
public sealed interface Status {
    State state();

    /**
     * @param until the end of a back-off, or the next check of the prerequisites; absent if the
     *     operation waits only for earlier operations
     */
    record Waiting(Optional<Instant> until) implements Status {
        @Override
        public State state() {
            return State.WAITING;
        }
    }

    record Ready(Instant since) implements Status {
        @Override
        public State state() {
            return State.READY;
        }
    }

    /**
     * @param since the time of the claim
     * @param step the current or latest step
     */
    record Running(Lease lease, Instant since, Optional<String> step) implements Status {
        @Override
        public State state() {
            return State.RUNNING;
        }
    }

    /** The final state. */
    sealed interface Ended extends Status {
        Instant at();
    }

    /**
     * @param output JSON, if the operation has a result
     */
    record Succeeded(Instant at, Optional<String> output) implements Ended {
        @Override
        public State state() {
            return State.SUCCEEDED;
        }
    }

    /**
     * @param output JSON, if the last attempt had set a result before it failed
     */
    record Failed(Instant at, OperationError fault, Optional<String> output) implements Ended {
        public Failed(Instant at, OperationError fault) {
            this(at, fault, Optional.empty());
        }

        @Override
        public State state() {
            return State.FAILED;
        }
    }

    record Cancelled(Instant at) implements Ended {
        @Override
        public State state() {
            return State.CANCELLED;
        }
    }

    record Expired(Instant at) implements Ended {
        @Override
        public State state() {
            return State.EXPIRED;
        }
    }
}
