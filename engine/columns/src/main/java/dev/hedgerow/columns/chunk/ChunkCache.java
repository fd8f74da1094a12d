package dev.hedgerow.columns.chunk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Bounds the memory of all chunks that were read from files. Chunks that were not used lately are
 * dropped first (CLOCK algorithm).
 */
public final class ChunkCache {
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Deque<Entry> entries = new ArrayDeque<>();

    @GuardedBy("lock")
    private long max;

    @GuardedBy("lock")
    private long bytes;

    /** A chunk in memory. Its version can disappear before it. */
    private record Entry(WeakReference<CachedChunk<?>> chunk, long bytes) {}

    /**
     * @param max bytes
     */
    public ChunkCache(long max) {
        this.max = max;
    }

    /** Changes the limit. */
    public void resize(long newMax) {
        lock.lock();
        try {
            max = newMax;
            shrinkTo(max);
        } finally {
            lock.unlock();
        }
    }

    /** Drops all chunks, except those that a reader uses meanwhile. The limit stays. */
    public void clear() {
        lock.lock();
        try {
            shrinkTo(0);
        } finally {
            lock.unlock();
        }
    }

    void add(CachedChunk<?> chunk, long size) {
        lock.lock();
        try {
            entries.add(new Entry(new WeakReference<>(chunk), size));
            bytes += size;
            shrinkTo(max);
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void shrinkTo(long limit) {
        // two rounds: the first one can find all chunks in use
        for (int left = 2 * entries.size(); bytes > limit && left > 0; left--) {
            Entry entry = entries.remove();
            CachedChunk<?> chunk = entry.chunk().get();
            if (chunk == null || chunk.drop()) {
                bytes -= entry.bytes();
            } else {
                entries.add(entry);
            }
        }
    }
}
