/**
 * Temporal values (openCypher CIP2015-08-06, ISO 8601): parsing from strings and maps, components,
 * truncation and arithmetic. Values are LocalDate, LocalTime, OffsetTime, LocalDateTime,
 * ZonedDateTime and {@link dev.hedgerow.kernel.DurationValue}.
 */
@NullMarked
package dev.hedgerow.cypher.temporal;

import org.jspecify.annotations.NullMarked;
