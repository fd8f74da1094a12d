package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.util.List;
import java.util.Map;

/** The outcome of a write: a commit, or the reason why nothing was written. */
public sealed interface WriteOutcome {
    /** The maximum number of listed violations. */
    int VIOLATIONS_MAX = 100;

    /**
     * The commit is durable, and every later read sees it. If no row changed, nothing was written,
     * and the commit is the branch's head.
     *
     * @param replayed whether this is the result of an earlier request with the same key
     */
    record Committed(CommitTimestamp commit, Counts counts, boolean replayed)
            implements WriteOutcome {}

    /**
     * The rows violate the schema, and nothing was written.
     *
     * @param violations the first {@link #VIOLATIONS_MAX} violations
     * @param total the number of violations
     */
    record Rejected(List<Violation> violations, long total) implements WriteOutcome {
        public Rejected {
            violations = List.copyOf(violations);
        }
    }

    /**
     * A precondition does not hold, and nothing was written.
     *
     * @param keys the keys that have changed, as far as they are known; at most 100
     * @param stale whether a {@link Statement} read what has changed since, so that it can run
     *     again; otherwise the precondition is one of the caller
     */
    record Conflict(CommitTimestamp head, List<String> keys, boolean stale)
            implements WriteOutcome {
        public Conflict {
            keys = List.copyOf(keys);
        }

        /** A precondition of the caller does not hold. */
        public Conflict(CommitTimestamp head, List<String> keys) {
            this(head, keys, false);
        }
    }

    /** Returns this outcome if it is committed, and throws otherwise. */
    default Committed orThrow() {
        return switch (this) {
            case Committed committed -> committed;
            case Rejected rejected ->
                    throw HedgerowException.refused(
                            Failure.ROWS_INVALID,
                            "%s in the rows, nothing was written: %s"
                                    .formatted(
                                            rejected.total() == 1
                                                    ? "1 problem"
                                                    : rejected.total() + " problems",
                                            rejected.violations().getFirst()),
                            Map.of("problems", rejected.total()),
                            rejected.violations());
            case Conflict conflict ->
                    throw HedgerowException.of(
                            Failure.PRECONDITION_FAILED,
                            "The head of the branch is now %s: read it again and repeat the write"
                                    .formatted(conflict.head()),
                            Map.of("keys", conflict.keys()));
        };
    }
}
