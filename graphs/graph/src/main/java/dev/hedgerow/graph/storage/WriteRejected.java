package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.WriteOutcome;

/** Ends a transaction without a write, with an expected outcome. */
public final class WriteRejected extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient WriteOutcome outcome;

    public WriteRejected(WriteOutcome outcome) {
        super("refused", null, false, false);
        this.outcome = outcome;
    }

    /** Refuses a write that has violations. */
    public static void throwIfAny(Violations violations) {
        if (!violations.isEmpty()) {
            throw new WriteRejected(violations.rejected());
        }
    }

    public WriteOutcome outcome() {
        return outcome;
    }
}
