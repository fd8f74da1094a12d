package dev.hedgerow.operations;

/** Selects operations by whether they have ended. */
public enum Selection {
    ALL,
    IN_FLIGHT,
    ENDED;

    public boolean includes(Operation operation) {
        return switch (this) {
            case ALL -> true;
            case IN_FLIGHT -> !operation.state().ended();
            case ENDED -> operation.state().ended();
        };
    }
}
