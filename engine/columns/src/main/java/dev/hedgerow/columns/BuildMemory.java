package dev.hedgerow.columns;

import dev.hedgerow.columns.build.TableBuilder;
import dev.hedgerow.graph.GraphView;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory of all versions that are being built. They share half of the budget, and cached
 * versions make room for them. A builder that is refused continues in a file. Thread-safe.
 */
final class BuildMemory {
    private static final int SCANS_MAX = 2;
    private static final int SMALL_SHARE = 64;

    /** The cache makes room once for each MiB. */
    private static final int STEP_SHIFT = 20;

    private final Semaphore smallScans = new Semaphore(SCANS_MAX);
    private final Semaphore largeScans = new Semaphore(SCANS_MAX);
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong lent = new AtomicLong();
    private final long budget;
    private final Runnable makeRoom;

    /**
     * @param budget bytes for all versions, finished or not
     */
    BuildMemory(long budget, Runnable makeRoom) {
        this.budget = budget;
        this.makeRoom = makeRoom;
    }

    /** Takes bytes if they are free, or returns them if the number is negative. */
    boolean take(long bytes) {
        long after = used.addAndGet(bytes);
        if (bytes > 0 && after > budget / 2) {
            used.addAndGet(-bytes);
            return false;
        }
        if (after >> STEP_SHIFT > (after - bytes) >> STEP_SHIFT) {
            makeRoom.run();
        }
        return true;
    }

    /** The same for first loads, which together leave a third of this memory to the builders. */
    boolean lend(long bytes) {
        if ((lent.addAndGet(bytes) > budget / 3 && bytes > 0) || !take(bytes)) {
            lent.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    long bytes() {
        return used.get();
    }

    /**
     * The permits for a scan of a view. Few scans run at a time, because their key indexes and sort
     * buffers are not counted. Those of few rows have their own queue.
     */
    Semaphore scans(GraphView view) {
        return TableBuilder.estimate(view) > budget / SMALL_SHARE ? largeScans : smallScans;
    }
}
