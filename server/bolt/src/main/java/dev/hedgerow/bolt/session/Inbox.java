package dev.hedgerow.bolt.session;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The chunks that have arrived for a session. A chunk without bytes ends a message. Thread-safe.
 */
public final class Inbox {
    private static final int BYTES_MAX = 64 << 10;
    private static final int CHUNK_OVERHEAD = 32;
    private static final byte[] RESET = {(byte) 0xB0, 0x0F};

    private final Clock clock;
    private final Consumer<Boolean> reads;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<byte[]> chunks = new ArrayDeque<>();
    private int bytes;
    private boolean isInMessage;
    private boolean isAtReset;
    private boolean hasEnded;
    private boolean isStopping;
    private boolean isAborted;
    private boolean isWaiting = true;
    private int resets;
    private Cancellation cancellation = new Cancellation();

    /**
     * @param reads is told false when the inbox is full, and true when it has room again
     */
    public Inbox(Clock clock, Consumer<Boolean> reads) {
        this.clock = clock;
        this.reads = reads;
    }

    /** Adds chunks. A {@code RESET} takes effect at once, before the requests that precede it. */
    public void put(List<byte[]> more) {
        locked(() -> more.forEach(this::add));
    }

    private void add(byte[] chunk) {
        // between messages, an empty chunk only keeps the connection alive
        if (hasEnded || (chunk.length == 0 && !isInMessage)) {
            return;
        }
        if (chunk.length == 0 && isAtReset) {
            resets++;
            cancellation.request();
        }
        isAtReset = !isInMessage && Arrays.equals(chunk, RESET);
        isInMessage = chunk.length > 0;
        chunks.add(chunk);
        count(chunk.length + CHUNK_OVERHEAD);
        changed.signal();
    }

    private void count(int more) {
        boolean wasFull = bytes > BYTES_MAX;
        bytes += more;
        if (wasFull != bytes > BYTES_MAX) {
            reads.accept(wasFull);
        }
    }

    /** Takes no more chunks. The session ends when it has answered those that are here. */
    public void end() {
        locked(() -> {
            hasEnded = true;
            changed.signal();
        });
    }

    /** Ends the session when it next waits for a request outside a transaction. */
    public void endWhenIdle() {
        locked(() -> {
            isStopping = true;
            changed.signal();
        });
    }

    /** The client is gone: drops its requests, and cancels its statement. */
    public void abort() {
        locked(() -> {
            chunks.clear();
            isAborted = true;
            cancellation.request();
            end();
        });
    }

    /**
     * Waits for a chunk.
     *
     * @param deadline null for none
     * @param isIdle whether the session has neither a transaction nor a part of a message
     * @return null at the deadline
     * @throws Disconnected after the last one
     */
    byte @Nullable [] take(@Nullable Deadline deadline, boolean isIdle) {
        lock.lock();
        try {
            isWaiting = true; // until a chunk comes, also across deadlines
            while (chunks.isEmpty()) {
                if (hasEnded || (isStopping && isIdle)) {
                    throw new Disconnected();
                }
                if (deadline == null) {
                    changed.awaitUninterruptibly();
                } else if (deadline.passed(clock)) {
                    return null;
                } else {
                    var _ = clock.await(lock, changed, deadline.left(clock));
                }
            }
            byte[] chunk = chunks.remove();
            count(-chunk.length - CHUNK_OVERHEAD);
            isWaiting = false;
            return chunk;
        } finally {
            lock.unlock();
        }
    }

    /** Whether the session works on a request, and does not wait for its client. */
    public boolean isBusy() {
        return read(() -> !isWaiting);
    }

    boolean isEmpty() {
        return read(chunks::isEmpty);
    }

    /** Whether a {@code RESET} has arrived that the session has not reached. */
    boolean isInterrupted() {
        return read(() -> resets > 0);
    }

    /**
     * What the next {@code RESET}, or the end of the connection, requests. It belongs to one
     * transaction.
     */
    Cancellation cancellation() {
        return read(() -> {
            if (resets == 0 && !isAborted) {
                cancellation = new Cancellation();
            }
            return cancellation;
        });
    }

    /** The session has reached a {@code RESET}. */
    void reset() {
        locked(() -> resets = Math.max(0, resets - 1));
    }

    private <T> T read(Supplier<T> value) {
        lock.lock();
        try {
            return value.get();
        } finally {
            lock.unlock();
        }
    }

    private void locked(Runnable work) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }
}
