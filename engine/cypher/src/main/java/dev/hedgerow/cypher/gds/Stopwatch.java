package dev.hedgerow.cypher.gds;

import dev.hedgerow.kernel.Clock;
import java.time.Duration;

/** Measures the phases that results report. */
final class Stopwatch {
    private final Clock clock;
    private long last;

    Stopwatch(Clock clock) {
        this.clock = clock;
        last = clock.nanos();
    }

    /** The milliseconds since the last call. */
    long lap() {
        long before = last;
        last = clock.nanos();
        return Duration.ofNanos(last - before).toMillis();
    }
}
