package dev.hedgerow.simulationruntime;

import java.time.Duration;

/** Faults of a simulated disk. Tests switch them on and off while threads use the disk. */
public abstract class DiskFaults {
    private volatile Duration latency = Duration.ZERO;
    private volatile boolean full;
    private volatile boolean syncLies;

    /** Sets the maximum duration of a write or sync. */
    public final void latency(Duration max) {
        latency = max;
    }

    protected final Duration latency() {
        return latency;
    }

    /** Sets whether writes fail because the disk is full. */
    public final void full(boolean isFull) {
        full = isFull;
    }

    public final boolean isFull() {
        return full;
    }

    /** Sets whether the disk reports syncs that did not happen. No store survives this fault. */
    public final void syncLies(boolean lies) {
        syncLies = lies;
    }

    protected final boolean syncLies() {
        return syncLies;
    }
}
