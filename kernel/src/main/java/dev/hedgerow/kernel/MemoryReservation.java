package dev.hedgerow.kernel;

import java.util.function.LongConsumer;

/**
 * Working memory that grows with one step of a request, such as an attempt to commit or a
 * compilation, and is released when that step ends. Growing is also a checkpoint, and fails like
 * {@link ResourceAccount#reserve}.
 */
public final class MemoryReservation implements LongConsumer, AutoCloseable {
    /** Most requests need less, and never call their account. */
    private static final int STEP = 256 << 10;

    private final ResourceAccount account;
    private long reserved;
    private long unreserved;

    /** Charges the current account. */
    public MemoryReservation() {
        this(ResourceAccount.current());
    }

    public MemoryReservation(ResourceAccount account) {
        this.account = account;
    }

    /** Adds this many bytes. */
    @Override
    public void accept(long bytes) {
        unreserved += bytes;
        if (unreserved > STEP) {
            account.checkpoint();
            account.reserve(unreserved);
            reserved += unreserved;
            unreserved = 0;
        }
    }

    @Override
    public void close() {
        if (reserved > 0) {
            account.release(reserved);
        }
    }
}
