/**
 * Dates, times and durations: reading texts and maps, components, truncation and arithmetic. Values
 * are LocalDate, LocalTime, OffsetTime, LocalDateTime, ZonedDateTime and {@link
 * dev.hedgerow.cypher.DurationValue}.
 */
@NullMarked
package dev.hedgerow.cypher.temporal;

import org.jspecify.annotations.NullMarked;
