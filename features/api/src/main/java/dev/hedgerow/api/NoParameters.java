package dev.hedgerow.api;

/** The request of an endpoint without parameters and body. */
public record NoParameters() {

    public static final NoParameters NONE = new NoParameters();
}
