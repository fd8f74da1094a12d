package dev.hedgerow.simulationruntime;

import java.time.Duration;
import java.time.Instant;

/**
 * Computes the two clocks of a server from the simulated time: the rate of both, and the offset of
 * the wall clock.
 */
final class ServerTime {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private double rate = 1;
    private long sinceGlobal;
    private long sinceLocal;
    private Duration offset = Duration.ZERO;

    /** The monotonic clock. */
    long local(long global) {
        return sinceLocal + (long) ((global - sinceGlobal) * rate);
    }

    Instant wall(long global) {
        return START.plusNanos(local(global)).plus(offset);
    }

    /** The time in the simulation during which this much time passes on the server; never less. */
    long global(long local) {
        return (long) Math.ceil(local / rate);
    }

    void rate(long global, double rate) {
        sinceLocal = local(global);
        sinceGlobal = global;
        this.rate = rate;
    }

    /** Advances both clocks. */
    void pass(Duration time) {
        sinceLocal += time.toNanos();
    }

    void jump(Duration by) {
        offset = offset.plus(by);
    }
}
