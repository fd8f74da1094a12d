package dev.hedgerow.kernel.system;

import dev.hedgerow.kernel.Heap;
import dev.hedgerow.kernel.HeapBudget;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The heap of this JVM. A weak reference to a new object signals the next collection, which costs
 * less than the notifications of JMX, both at the start and for each collection.
 */
public final class SystemHeap implements Heap {
    private volatile long capacity;
    private volatile @Nullable WeakReference<Object> canary;

    @Override
    public void awaitCollection(Duration max) {
        var cleared = new ReferenceQueue<Object>();
        canary = new WeakReference<>(new Object(), cleared);
        try {
            var _ = cleared.remove(max.toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean hasCollected() {
        WeakReference<Object> last = canary;
        return last != null && last.refersTo(null);
    }

    @Override
    public boolean exceeds(int percent) {
        long used = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        // Loading JMX is slow: an idle server need not do it, and a full one has no time for it.
        if (capacity == 0 && used > HeapBudget.heap() / 4) {
            capacity = oldGeneration();
        }
        return capacity > 0 && used > capacity / 100 * percent;
    }

    /** The maximum size of the old generation, which with G1 is the whole heap. */
    private static long oldGeneration() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getUsage().getMax())
                .filter(max -> max > 0)
                .max()
                .orElseGet(HeapBudget::heap);
    }

    @Override
    public void collect() {
        System.gc();
    }
}
