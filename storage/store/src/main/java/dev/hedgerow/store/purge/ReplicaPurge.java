package dev.hedgerow.store.purge;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.gc.GarbageCollector;
import dev.hedgerow.store.purge.StepRequest.Answer;
import dev.hedgerow.store.replica.Replica;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of purges on this server. A step can take longer than a request may, so it has its
 * own thread, and requests poll it. One step runs at a time.
 */
final class ReplicaPurge {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** A step that waits longer for open readers fails, so that other steps get a turn. */
    private static final Duration READERS_MAX = Duration.ofMinutes(10);

    /** The number of ended steps, and of rolled logs, that are kept for their callers. */
    private static final int KEPT_MAX = 64;

    private final Store store;
    private final Storage storage;
    private final Replica replica;
    private final GarbageCollector collector;
    private final Members members;
    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();

    @GuardedBy("lock")
    private final SequencedMap<StepRequest, Supplier<Answer>> outcomes = new LinkedHashMap<>();

    @GuardedBy("lock")
    private boolean isRunning;

    /** Only the running step uses it. */
    private final SequencedMap<Long, List<BooleanSupplier>> rolled = new LinkedHashMap<>();

    private volatile @Nullable Predicate<List<KeyRange>> derived;

    ReplicaPurge(
            Store store,
            GarbageCollector.Parts parts,
            GarbageCollector collector,
            Members members,
            Environment environment) {
        this.store = store;
        this.storage = parts.storage();
        this.replica = parts.replica();
        this.collector = collector;
        this.members = members;
        this.environment = environment;
        derived = members.self().isEmpty() ? _ -> true : null;
    }

    void onPurge(Predicate<List<KeyRange>> remove) {
        derived = remove;
    }

    /** Starts the step unless one runs, and waits up to a second. Throws the step's failure. */
    Answer poll(StepRequest request) {
        Clock clock = environment.clock();
        Deadline deadline = clock.deadline(POLL);
        lock.lock();
        try {
            while (!outcomes.containsKey(request) && !deadline.passed(clock)) {
                if (!isRunning) {
                    var _ = environment.threads().startDedicated("store-purge", () -> run(request));
                    isRunning = true;
                }
                var _ = clock.await(lock, ended, deadline.left(clock));
            }
            Supplier<Answer> outcome = outcomes.remove(request);
            return outcome == null ? Answer.RUNNING : outcome.get();
        } finally {
            lock.unlock();
        }
    }

    private void run(StepRequest request) {
        Supplier<Answer> outcome;
        try {
            Answer answer = step(request);
            outcome = () -> answer;
        } catch (RuntimeException | LinkageError e) {
            outcome =
                    () -> {
                        throw e;
                    };
        }
        lock.lock();
        try {
            keep(outcomes, request, outcome);
            isRunning = false;
            ended.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private static <K, V> void keep(SequencedMap<K, V> kept, K key, V value) {
        kept.put(key, value);
        if (kept.size() > KEPT_MAX) {
            kept.pollFirstEntry();
        }
    }

    private Answer step(StepRequest request) {
        store.catchUp();
        switch (request.step()) {
            case FLUSH -> storage.flush();
            case COMPACT -> {
                var _ = collector.collect(request.ranges());
                RangeCompactor.compact(storage, request.ranges());
            }
            case CLEAN -> clean(request.ranges());
            case ROLL -> {
                awaitReaders(() -> !members.hasCopies());
                keep(rolled, request.purge(), members.rollLogs());
            }
            case TRUNCATE -> {
                List<BooleanSupplier> logs = rolled.get(request.purge());
                storage.flush();
                boolean isDone =
                        logs != null && logs.stream().allMatch(BooleanSupplier::getAsBoolean);
                return isDone ? Answer.DONE : Answer.LOST;
            }
        }
        return Answer.DONE;
    }

    private void clean(List<KeyRange> ranges) {
        Predicate<List<KeyRange>> remove = derived;
        if (remove == null) {
            throw HedgerowException.of(
                    Failure.NOT_READY, "The server is starting; try again in a moment");
        }
        awaitReaders(() -> remove.test(ranges));
        for (KeyRange pinned : collector.collect(ranges)) {
            awaitReaders(() -> collector.collect(List.of(pinned)).isEmpty());
        }
        collector.forgetPosition();
        replica.tombstoneRanges().clear();
        RangeCompactor.compact(storage, ranges);
        // the rows of this replica itself: intents, tombstone ranges and positions
        storage.compact(new byte[] {0}, new byte[] {1});
        awaitReaders(storage.dropObsoleteFiles());
    }

    private void awaitReaders(BooleanSupplier isDone) {
        Clock clock = environment.clock();
        Deadline deadline = clock.deadline(READERS_MAX);
        for (long begun = clock.nanos(); !isDone.getAsBoolean(); begun = clock.nanos()) {
            storage.check();
            if (deadline.passed(clock)) {
                throw HedgerowException.of(
                        Failure.LOCKED,
                        "Cannot purge the old data yet: queries, exports or copies for new members are still reading it");
            }
            // at most half of the time goes into attempts
            clock.sleep(PAUSE.plusNanos(clock.nanos() - begun));
        }
    }
}
