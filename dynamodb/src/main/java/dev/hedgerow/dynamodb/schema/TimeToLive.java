package dev.hedgerow.dynamodb.schema;

/**
 * The time to live setting of a table: items expire at the time in one of their attributes.
 *
 * @param number of the index of expiry times, like that of a secondary index
 * @param changedMillis the time of the request, since 1970
 */
public record TimeToLive(String attribute, int number, State state, long changedMillis) {
    /** The state of the setting. */
    public enum State {
        /** Existing items are still being scanned. New items are already tracked. */
        ENABLING,
        ENABLED,
        /** The index of expiry times is being deleted. */
        DISABLING
    }

    public TimeToLive with(State next) {
        return new TimeToLive(attribute, number, next, changedMillis);
    }
}
