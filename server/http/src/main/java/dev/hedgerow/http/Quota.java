package dev.hedgerow.http;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Running calls, and memory for their bodies and responses, limited for each owner. An owner is a
 * token or a tenant; the server's own quota has one owner.
 *
 * <p>Only owners with running calls have an entry.
 */
public final class Quota {
    private final String kind;
    private final int callsMax;
    private final long bytesMax;
    private final boolean growsWithHeap;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Usage> usages = new HashMap<>();

    /** The current usage of an owner. */
    private record Usage(int calls, long bytes) {
        static final Usage NONE = new Usage(0, 0);
    }

    /**
     * @param kind of the owners, for messages: {@code the token}
     * @param bytesMax the memory for bodies and responses
     */
    public Quota(String kind, int callsMax, long bytesMax) {
        this(kind, callsMax, bytesMax, false);
    }

    /** A quota whose bytes are a share of the heap, which its errors then name. */
    public static Quota ofHeap(String kind, int callsMax, long bytesMax) {
        return new Quota(kind, callsMax, bytesMax, true);
    }

    private Quota(String kind, int callsMax, long bytesMax, boolean growsWithHeap) {
        this.growsWithHeap = growsWithHeap;
        this.kind = kind;
        this.callsMax = callsMax;
        this.bytesMax = bytesMax;
    }

    /**
     * Counts a call of the owner, with its present memory. {@link #end} must follow.
     *
     * @throws HedgerowException OVERLOADED if the owner has the maximum number of running calls
     */
    void begin(String owner, long bytes) {
        lock.lock();
        try {
            Usage usage = usages.getOrDefault(owner, Usage.NONE);
            if (usage.calls() >= callsMax) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "Reached the limit of %d concurrent requests for %s: try again when one has finished"
                                .formatted(usage.calls(), named(owner)),
                        Map.of("requestsMax", callsMax));
            }
            usages.put(owner, new Usage(usage.calls() + 1, usage.bytes() + bytes));
        } finally {
            lock.unlock();
        }
    }

    /**
     * Adds to the memory of a call.
     *
     * @param held the present memory of the call
     * @param leavesRoom whether it must leave a quarter free, unless it is the owner's only call
     * @throws HedgerowException OVERLOADED if other calls use too much; REQUEST_TOO_LARGE if it
     *     could never fit
     */
    void take(String owner, long held, long more, boolean leavesRoom) {
        lock.lock();
        try {
            Usage usage = usages.getOrDefault(owner, Usage.NONE);
            if (held + more > bytesMax) {
                throw HedgerowException.of(
                        Failure.REQUEST_TOO_LARGE,
                        "The request needs more than the %,d MiB of memory available to %s: send or request less data at a time%s"
                                .formatted(bytesMax >> 20, named(owner), advice(held + more)),
                        Reason.MEMORY_MAX.with(bytesMax));
            }
            long room = leavesRoom && usage.calls() > 1 ? bytesMax / 4 : 0;
            if (usage.bytes() + more > bytesMax - room) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "Other requests are using the %,d MiB of memory available to %s: try again%s"
                                .formatted(
                                        bytesMax >> 20,
                                        named(owner),
                                        advice(usage.bytes() + more + room)),
                        Reason.MEMORY_MAX.with(bytesMax));
            }
            usages.put(owner, new Usage(usage.calls(), usage.bytes() + more));
        } finally {
            lock.unlock();
        }
    }

    private String advice(long needed) {
        return growsWithHeap ? ", or " + HeapBudget.advice(needed, bytesMax) : "";
    }

    private String named(String owner) {
        return owner.isEmpty() ? kind : kind + " " + owner;
    }

    /** Releases memory of a call that continues. */
    void give(String owner, long bytes) {
        lock.lock();
        try {
            Usage usage = usages.getOrDefault(owner, Usage.NONE);
            usages.put(owner, new Usage(usage.calls(), usage.bytes() - bytes));
        } finally {
            lock.unlock();
        }
    }

    /** Ends a call and releases its memory. */
    void end(String owner, long bytes) {
        lock.lock();
        try {
            Usage usage = usages.getOrDefault(owner, Usage.NONE);
            if (usage.calls() <= 1) {
                usages.remove(owner);
            } else {
                usages.put(owner, new Usage(usage.calls() - 1, usage.bytes() - bytes));
            }
        } finally {
            lock.unlock();
        }
    }

    /** The used memory of all owners. */
    public long bytes() {
        lock.lock();
        try {
            return usages.values().stream().mapToLong(Usage::bytes).sum();
        } finally {
            lock.unlock();
        }
    }
}
