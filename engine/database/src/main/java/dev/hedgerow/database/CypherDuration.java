package dev.hedgerow.database;

import dev.hedgerow.kernel.DurationValue;

/**
 * A Cypher {@code DURATION}. Months, days and seconds are independent, because months and days vary
 * in length.
 *
 * @param months the number of months, with 12 for a year
 * @param days the number of days
 * @param seconds the number of seconds, rounded down
 * @param nanoseconds added to the seconds; in results between 0 and 999,999,999
 */
public record CypherDuration(long months, long days, long seconds, int nanoseconds) {
    /** Returns the ISO 8601 form, such as {@code P1Y2M3DT4.5S}. */
    @Override
    public String toString() {
        return DurationValue.of(months, days, seconds, nanoseconds).toString();
    }
}
