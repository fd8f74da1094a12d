package dev.hedgerow.store.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.log.EntryLog.Versioned;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Registry of watches on key ranges, and of callers that cache what they read there. */
public final class WatchRegistry {
    private final CopyOnWriteArrayList<RangeWatch> watches = new CopyOnWriteArrayList<>();
    private final CopyOnWriteArrayList<RangeChange> changes = new CopyOnWriteArrayList<>();
    private final List<ChangedKeys> recorders = new CopyOnWriteArrayList<>();

    /** Held while a new watch reads the newest commit. */
    private final ReentrantLock announcing = new ReentrantLock();

    @GuardedBy("announcing")
    private CommitTimestamp announced = CommitTimestamp.ZERO;

    private final Clock clock;

    public WatchRegistry(Clock clock) {
        this.clock = clock;
    }

    public Store.Watch watch(List<KeyRange> ranges) {
        var watch = new RangeWatch(ranges);
        watches.add(watch);
        return watch;
    }

    public void add(ChangedKeys recorder) {
        announcing.lock();
        try {
            recorders.add(recorder);
            recorder.onUnknownCommit(announced);
        } finally {
            announcing.unlock();
        }
    }

    public void remove(ChangedKeys recorder) {
        recorders.remove(recorder);
    }

    Store.LastModified lastChange(KeyRange range) {
        var change = new RangeChange(range);
        announcing.lock();
        try {
            changes.add(change);
            change.commitTimestamp = announced;
        } finally {
            announcing.unlock();
        }
        return change;
    }

    /**
     * Called before the writes become visible. The newest of them has this timestamp.
     *
     * @param sorted their keys
     */
    void onCommit(
            List<Versioned> writes,
            List<Key> sorted,
            List<KeyRange> ranges,
            CommitTimestamp commitTimestamp) {
        announcing.lock();
        try {
            announced = announced.max(commitTimestamp);
            recorders.forEach(each -> each.onCommit(writes, ranges, commitTimestamp));
            for (RangeChange change : changes) {
                if (isChanged(change.range, sorted, ranges)) {
                    change.commitTimestamp = change.commitTimestamp.max(commitTimestamp);
                }
            }
        } finally {
            announcing.unlock();
        }
    }

    /** Called before unknown writes become visible. */
    void committingAnything(CommitTimestamp commitTimestamp) {
        announcing.lock();
        try {
            announced = commitTimestamp;
            recorders.forEach(each -> each.onUnknownCommit(commitTimestamp));
            for (RangeChange change : changes) {
                change.commitTimestamp = commitTimestamp;
            }
        } finally {
            announcing.unlock();
        }
    }

    /** Called after the writes of these keys have become visible. */
    void committed(List<Key> sorted, List<KeyRange> ranges) {
        for (RangeWatch watch : watches) {
            for (KeyRange range : watch.ranges) {
                if (isChanged(range, sorted, ranges)) {
                    watch.fire();
                    break;
                }
            }
        }
    }

    private static boolean isChanged(KeyRange range, List<Key> sorted, List<KeyRange> ranges) {
        int found = Collections.binarySearch(sorted, range.from());
        int first = found < 0 ? -found - 1 : found;
        return (first < sorted.size() && range.contains(sorted.get(first)))
                || (!ranges.isEmpty() && ranges.stream().anyMatch(range::intersects));
    }

    /** Called if the changed keys are unknown. */
    void signalAll() {
        watches.forEach(RangeWatch::fire);
    }

    private static final class RangeChange implements Store.LastModified {
        private final KeyRange range;
        private volatile CommitTimestamp commitTimestamp = CommitTimestamp.ZERO;

        RangeChange(KeyRange range) {
            this.range = range;
        }

        @Override
        public CommitTimestamp stamp() {
            return commitTimestamp;
        }
    }

    private final class RangeWatch implements Store.Watch {
        private final List<KeyRange> ranges;
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition fired = lock.newCondition();

        @GuardedBy("lock")
        private boolean changed;

        RangeWatch(List<KeyRange> ranges) {
            this.ranges = List.copyOf(ranges);
        }

        private void fire() {
            lock.lock();
            try {
                changed = true;
                fired.signalAll();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public boolean await(Duration max) {
            var deadline = clock.deadline(max);
            lock.lock();
            try {
                while (!changed && !deadline.passed(clock)) {
                    clock.await(lock, fired, deadline.left(clock));
                }
                boolean seen = changed;
                changed = false;
                return seen;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {
            watches.remove(this);
            fire();
        }
    }
}
