package dev.hedgerow.operations;

import java.time.Instant;
import java.util.OptionalLong;

/**
 * The progress of a step.
 *
 * @param done never negative
 * @param total 0 or absent if it is unknown
 * @param unit the counted objects, in plural, such as {@code rows}
 */
public record ProgressReport(String step, long done, OptionalLong total, String unit, Instant at) {}
