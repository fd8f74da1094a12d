package dev.hedgerow.sources;

import java.time.Duration;

/** Figures of all sources; the lag and the bytes are maxima. */
public record Totals(int sources, int behind, Duration lag, long retainedBytes) {
    public static final Totals NONE = new Totals(0, 0, Duration.ZERO, 0);
}
