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

    public WriteOutcome outcome() {
        return outcome;
    }
}
