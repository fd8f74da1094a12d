package dev.hedgerow.server.rest;

import dev.hedgerow.core.route.RunningRequest;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Heap;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.Threads;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Protects the heap from what the estimates of memory accounting miss. Like the real-memory circuit
 * breaker of Elasticsearch, it looks at the heap itself, after each collection.
 *
 * <p>If the heap is nearly full, new requests wait. If a full collection confirms it, it empties a
 * cache. If that is not enough, it cancels the uncommitted work of the caller with the most running
 * work, and then that of the next one, until there is room. If nothing is left to cancel, admission
 * resumes: waiting would free nothing.
 */
public final class HeapWatchdog implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(HeapWatchdog.class.getName());
    private static final int FULL_PERCENT = 90;

    /** The longest time between two checks, because a collection can go unnoticed. */
    private static final Duration CHECK = Duration.ofSeconds(1);

    /** How long cancelled work gets to release its memory. */
    private static final Duration UNWINDING_MAX = Duration.ofSeconds(3);

    private static final Duration ADMISSION_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(20);

    private final Heap heap;
    private final Clock clock;
    private final Threads threads;
    private final LongAdder cancellations = new LongAdder();
    private volatile boolean isFull;
    private volatile boolean isDeciding;
    private volatile boolean isClosed;

    /**
     * Running work of one kind.
     *
     * @param owners the account of each piece
     * @param cancel ends the work of an account, without waiting
     */
    public record Work(
            Supplier<List<String>> owners, BiConsumer<String, HedgerowException> cancel) {}

    public HeapWatchdog(Heap heap, Environment environment) {
        this.heap = heap;
        this.clock = environment.clock();
        this.threads = environment.threads();
    }

    /**
     * It has a platform thread, because requests can occupy all carriers.
     *
     * @param clearCache drops what is cheap to read again. Soft references do not suffice, because
     *     a collection keeps those that were used lately until an allocation fails.
     */
    public void start(List<Work> running, Runnable clearCache) {
        var _ =
                threads.startDedicated(
                        "heap-watchdog",
                        () -> {
                            while (!isClosed) {
                                check(running, clearCache);
                                heap.awaitCollection(CHECK);
                            }
                        });
    }

    void check(List<Work> running, Runnable clearCache) {
        var cancelled = new HashSet<String>();
        try {
            while (heap.exceeds(FULL_PERCENT) && busiest(running, cancelled).isPresent()) {
                isFull = true;
                isDeciding = true;
                heap.collect();
                if (heap.exceeds(FULL_PERCENT)) {
                    clearCache.run();
                    heap.collect();
                }
                if (heap.exceeds(FULL_PERCENT)) {
                    busiest(running, cancelled)
                            .ifPresent(owner -> {
                                cancelled.add(owner);
                                cancel(owner, running);
                            });
                }
            }
        } finally {
            isFull = false;
            isDeciding = false;
        }
    }

    private static Stream<String> owners(List<Work> running) {
        return running.stream().flatMap(work -> work.owners().get().stream());
    }

    private static Optional<String> busiest(List<Work> running, Set<String> except) {
        var counts = new TreeMap<String, Integer>();
        owners(running)
                .filter(owner -> !except.contains(owner))
                .forEach(owner -> counts.merge(owner, 1, Integer::sum));
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Waits for the work to end, so that the next caller does not pay for this one's memory. */
    private void cancel(String owner, List<Work> running) {
        var reason =
                HedgerowException.of(
                        Failure.OVERLOADED,
                        "The request was cancelled, because the server's heap is nearly full and this caller has the most requests: run fewer at once, or raise HEDGEROW_HEAP");
        running.forEach(work -> work.cancel().accept(owner, reason));
        isDeciding = false;
        cancellations.increment();
        LOG.log(
                Level.WARNING,
                "The heap is nearly full, so the requests of {0} were cancelled. Raise HEDGEROW_HEAP if this recurs.",
                owner);
        Deadline deadline = clock.deadline(UNWINDING_MAX);
        while (owners(running).anyMatch(owner::equals) && !deadline.passed(clock)) {
            clock.sleep(POLL);
            // A request can have begun a statement or a write to its client since.
            running.forEach(work -> work.cancel().accept(owner, reason));
        }
    }

    /**
     * A point at which a request can end. It waits for a pending verdict, because a few wide rows
     * would fill the rest of the heap meanwhile. On a busy machine, the watchdog's thread can be
     * late, so the wait begins with the collection.
     *
     * @throws HedgerowException OVERLOADED if the request is cancelled
     */
    void checkpoint(RunningRequest request) {
        while (isDeciding || (heap.hasCollected() && !isClosed && heap.exceeds(FULL_PERCENT))) {
            request.checkNotShed();
            clock.sleep(POLL);
        }
        request.checkNotShed();
    }

    /**
     * Waits while the heap is nearly full.
     *
     * @throws HedgerowException OVERLOADED after ten seconds
     */
    void admit() {
        if (!isFull) {
            return;
        }
        Deadline deadline = clock.deadline(ADMISSION_MAX);
        while (isFull) {
            if (deadline.passed(clock)) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "The server's heap is nearly full: try again, or raise HEDGEROW_HEAP",
                        Reason.NOT_BEGUN.with(true));
            }
            clock.sleep(POLL);
        }
    }

    /** How often it has cancelled the work of a caller. */
    public long cancellations() {
        return cancellations.sum();
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
