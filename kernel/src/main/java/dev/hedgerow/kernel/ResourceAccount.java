package dev.hedgerow.kernel;

import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The memory and CPU that a query or import takes from what all callers share. One thread uses it.
 * Scheduling is cooperative: long loops call {@link #checkpoint}.
 */
public interface ResourceAccount {
    /** For work that competes with nothing. */
    ResourceAccount UNLIMITED =
            new ResourceAccount() {
                @Override
                public void reserve(long bytes) {}

                @Override
                public void release(long bytes) {}
            };

    /**
     * Called before bytes are allocated.
     *
     * @throws HedgerowException LIMIT_EXCEEDED if they can never fit; OVERLOADED if other work
     *     holds the memory
     */
    void reserve(long bytes);

    void release(long bytes);

    /**
     * Lets waiting work run, if this one has had its time slice.
     *
     * @throws HedgerowException DEADLINE_EXCEEDED while it waits for its next turn
     */
    default void checkpoint() {}

    /**
     * Called before the thread waits: returns a borrowed CPU slot until a later {@link
     * #checkpoint}. It never blocks, so the caller can hold locks. The {@link Clock} calls it for
     * all timed waits.
     */
    default void pause() {}

    /**
     * Gives up the CPU slot for good, but keeps the memory: the work has only to send its result.
     */
    default void releaseCpu() {}

    /** The token that the work counts against; empty if there is none. */
    default String owner() {
        return "";
    }

    /** The end of a memory error: the setting and the value that would raise a limit enough. */
    default String advice(long needed, long limit) {
        return HeapBudget.advice(needed, limit);
    }

    /** Gives up the CPU for something that waits, or that cannot call {@link #checkpoint}. */
    default <T extends @Nullable Object> T offCpu(Supplier<T> work) {
        return work.get();
    }

    /**
     * Starts a part of long work on another thread, if a CPU is idle.
     *
     * @param helper gets an account of its own, of the same owner, until it returns
     * @return whether it was started
     */
    default boolean fork(Consumer<ResourceAccount> helper) {
        return false;
    }

    /** Whether other work waits for a CPU, so that a {@linkplain #fork helper} should return. */
    default boolean isCpuWanted() {
        return false;
    }

    /** Runs work with this account as the {@linkplain #current current} one. */
    default <T> T bind(Supplier<T> work) {
        var scope = new Scope(this);
        try {
            return ScopedValue.where(Scope.CURRENT, scope).call(work::get);
        } finally {
            if (scope.scanBytes > 0) {
                release(scope.scanBytes);
            }
        }
    }

    /**
     * The account of the running request, or {@link #UNLIMITED}. It is a scoped value, like
     * PostgreSQL's current memory context, for code that collects rows far below the handler.
     */
    static ResourceAccount current() {
        return Scope.CURRENT.orElse(Scope.NONE).account;
    }

    /**
     * Charges the buffers of a scan to the current account. Iterators are abandoned without notice,
     * so the account pays for its largest scan until {@link #bind} returns.
     *
     * @param bytes all that the scan holds now
     * @throws HedgerowException like {@link #reserve}
     */
    static void reserveForScan(long bytes) {
        if (Scope.CURRENT.isBound()) {
            Scope scope = Scope.CURRENT.get();
            if (bytes > scope.scanBytes) {
                scope.account.reserve(bytes - scope.scanBytes);
                scope.scanBytes = bytes;
            }
        }
    }

    /** One call of {@link #bind}. It also hides the scoped value, which an interface cannot. */
    final class Scope {
        private static final ScopedValue<Scope> CURRENT = ScopedValue.newInstance();
        private static final Scope NONE = new Scope(UNLIMITED);

        private final ResourceAccount account;
        private long scanBytes;

        private Scope(ResourceAccount account) {
            this.account = account;
        }
    }

    /** An account with a fixed limit of bytes, and no scheduling. */
    static ResourceAccount upTo(long max) {
        return new ResourceAccount() {
            private long held;

            @Override
            public void reserve(long bytes) {
                if (bytes > max - held) {
                    throw exceeded(held + bytes, max);
                }
                held += bytes;
            }

            @Override
            public void release(long bytes) {
                held -= bytes;
            }
        };
    }

    /** The failure of work that needs more bytes than it can ever get. */
    default HedgerowException exceeded(long needed, long max) {
        return HedgerowException.of(
                Failure.LIMIT_EXCEEDED,
                "The request needs more than %,d MiB of memory: process less data at a time (a change with CALL … IN TRANSACTIONS), or %s"
                        .formatted(max >> 20, advice(needed, max)),
                Map.of("bytes", max));
    }
}
