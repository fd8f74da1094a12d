package dev.hedgerow.columns.tck;

/** A scenario needs a graph that no schema describes. The message is the reason. */
final class UnsupportedScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnsupportedScenarioException(String reason) {
        super(reason);
    }
}
