package dev.hedgerow.operations;

import java.time.Instant;

/**
 * A completed step. It does not run again.
 *
 * @param number the position among the operation's steps, from 1
 * @param epoch of the claim that executed it
 * @param result JSON; {@code null} as text for a step without one
 */
public record RecordedStep(
        String name,
        int number,
        int attempt,
        long epoch,
        Instant began,
        Instant ended,
        String result) {}
