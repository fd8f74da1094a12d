package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.sources.SourceStore.Checkpoint;
import dev.hedgerow.sources.SourceStore.Heartbeat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Applies the log of one feed to its graphs. A batch has the transactions that arrived while the
 * last one was committed (group commit).
 *
 * <p>A graph that cannot take its batch leaves, so the others continue. To take it back, the log is
 * read again from its checkpoint, and the others ignore what they have.
 */
final class Follower implements Runnable {
    /** A shorter lag is normal, and not reported. */
    static final Duration LAG_MAX = Duration.ofSeconds(5);

    static final Duration HEARTBEAT = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(Follower.class.getName());
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration BATCH_MAX = Duration.ofMillis(100);
    private static final Duration MAINTENANCE = Duration.ofSeconds(1);
    private static final Duration CATALOG_CHECK = Duration.ofSeconds(5);
    private static final Duration IDLE_CHECKPOINT = Duration.ofMinutes(5);
    private static final Duration IDLE_CHECKPOINT_MIN = Duration.ofSeconds(10);
    private static final long RETAINED_BYTES_MAX = 64 << 20;
    private static final long BATCH_BYTES = 2 << 20;
    private static final int COMMITTERS = 8;
    private static final int RETRY_SECONDS_MAX = 30;
    private static final int DROP_ATTEMPTS_MAX = 2_880;

    private record Delay(Failure cause, SourceStore.Backoff backoff) {}

    /** The head of the log at a time. */
    private record Probe(long head, Instant time) {}

    private final SourceContext context;
    private final Clock clock;
    private final String slot;
    private final BooleanSupplier isWanted;
    private final Map<String, Subscriber> subscribers = new ConcurrentHashMap<>();
    private final Map<String, Delay> delayed = new ConcurrentHashMap<>();
    private ChangeRouter router = new ChangeRouter(List.of());
    private Heartbeat heartbeat =
            new Heartbeat(Instant.EPOCH, 0, Optional.empty(), Optional.empty(), Map.of());
    private Probe probe = new Probe(0, Instant.EPOCH);
    private Instant catalogChecked = Instant.EPOCH;
    private Instant idleCheckpointed = Instant.EPOCH;
    private int failures;

    Follower(SourceContext context, String slot, BooleanSupplier isWanted) {
        this.context = context;
        this.clock = context.clock();
        this.slot = slot;
        this.isWanted = isWanted;
    }

    @Override
    public void run() {
        while (isWanted.getAsBoolean()) {
            try {
                if (context.read(now -> SourceStore.members(now, slot)).isEmpty()) {
                    drop();
                    return;
                }
                try (ChangeLog log = context.feed(slot).log(slot)) {
                    follow(log);
                }
            } catch (RuntimeException | AssertionError e) {
                if (isWanted.getAsBoolean()) {
                    backOff(SourceContext.classified(e));
                }
            }
        }
    }

    private void drop() {
        if (context.read(now -> SourceStore.FEED.find(now, slot)).isEmpty()) {
            return;
        }
        if (failures < DROP_ATTEMPTS_MAX) {
            context.feed(slot).drop(slot);
        } else {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The unused replication slot {0} cannot be dropped: drop it in its database",
                    slot);
        }
        context.write(tx -> {
            SourceStore.FEED.delete(tx, slot);
            SourceStore.HEARTBEAT.delete(tx, slot);
        });
    }

    private void backOff(HedgerowException cause) {
        try {
            if (heartbeat.problem().isEmpty()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The log of {0} cannot be followed: {1}",
                        slot,
                        cause.getMessage());
                // a follower heals by itself, so no failure of its own pauses a source
                var unread =
                        HedgerowException.of(
                                Failure.UNAVAILABLE, String.valueOf(cause.getMessage()));
                subscribers
                        .keySet()
                        .forEach(graph -> context.write(tx -> context.fail(tx, graph, unread)));
            }
            beat(
                    heartbeat.retainedBytes(),
                    heartbeat.behindSince().or(() -> Optional.of(context.now())),
                    Optional.ofNullable(cause.getMessage()));
        } catch (HedgerowException e) {
            LOG.log(System.Logger.Level.DEBUG, "The failure of a follower was not recorded", e);
        }
        Deadline retry =
                clock.deadline(Duration.ofSeconds(Math.min(++failures, RETRY_SECONDS_MAX)));
        while (isWanted.getAsBoolean() && !retry.passed(clock)) {
            clock.sleep(POLL);
        }
    }

    private void follow(ChangeLog log) {
        subscribers.clear();
        probe = new Probe(0, Instant.EPOCH);
        boolean isStreaming = false;
        while (isWanted.getAsBoolean() && maintain(log)) {
            // a server waits for a reader that has stopped reading
            if (isStreaming && subscribers.isEmpty()) {
                return;
            }
            isStreaming = !subscribers.isEmpty();
            for (Deadline next = clock.deadline(MAINTENANCE);
                    isWanted.getAsBoolean() && !next.passed(clock); ) {
                if (subscribers.isEmpty()) {
                    clock.sleep(POLL);
                } else {
                    batch(log);
                }
            }
            failures = 0;
        }
    }

    private void batch(ChangeLog log) {
        long bytes = 0;
        Optional<ChangeLog.Entry> next = log.poll(POLL);
        for (Deadline full = clock.deadline(BATCH_MAX); next.isPresent(); ) {
            router.route(next.get());
            bytes += next.get().bytes();
            next =
                    bytes > BATCH_BYTES || full.passed(clock)
                            ? Optional.empty()
                            : log.poll(Duration.ZERO);
        }
        long position = log.position();
        inParallel(
                subscribers.values().stream().filter(Subscriber::hasWork).toList(),
                each -> {
                    if (each.commit(position, log::value)) {
                        delayed.remove(each.id());
                    } else {
                        subscribers.remove(each.id());
                    }
                });
    }

    /** The store commits concurrent transactions with one sync. */
    private void inParallel(List<Subscriber> some, Consumer<Subscriber> work) {
        int before = subscribers.size();
        var queue = new ConcurrentLinkedQueue<>(some);
        Runnable drain =
                () -> {
                    for (Subscriber each = queue.poll(); each != null; each = queue.poll()) {
                        try {
                            work.accept(each);
                        } catch (RuntimeException | AssertionError e) {
                            evict(each, SourceContext.classified(e));
                        }
                    }
                };
        var helpers = new ArrayList<CompletableFuture<?>>();
        for (int i = 1; i < Math.min(COMMITTERS, some.size()); i++) {
            helpers.add(
                    CompletableFuture.runAsync(
                            drain,
                            body ->
                                    context.core()
                                            .environment()
                                            .threads()
                                            .startPooled("source-commit", body)));
        }
        try {
            drain.run();
        } finally {
            CompletableFuture.allOf(helpers.toArray(CompletableFuture<?>[]::new)).join();
        }
        if (subscribers.size() != before) {
            router = new ChangeRouter(subscribers.values());
        }
    }

    private void evict(Subscriber subscriber, HedgerowException cause) {
        String graph = subscriber.id();
        subscribers.remove(graph);
        if (cause.failure() == Failure.PRECONDITION_FAILED) {
            return;
        }
        int attempts =
                Optional.ofNullable(delayed.get(graph))
                        .map(each -> each.backoff().attempts() + 1)
                        .orElse(0);
        delayed.put(
                graph,
                new Delay(
                        cause.failure(),
                        SourceStore.Backoff.after(Math.min(attempts, 5), context.now())));
        try {
            // the first ones are mostly a load or an election
            if (SourceContext.needsUser(cause) || attempts == 2) {
                context.write(tx -> {
                    if (subscriber.isCurrent(tx)) {
                        context.fail(tx, graph, cause);
                    }
                });
            }
        } catch (HedgerowException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "The failure of a source was not recorded; it will recur",
                    e);
        }
    }

    /**
     * Compares the subscribers with the store and the log, and releases the log. False if the feed
     * has no member left.
     */
    private boolean maintain(ChangeLog log) {
        var checkpoints = new HashMap<String, Checkpoint>();
        var joining = new ArrayList<Subscriber>();
        try (var now = context.core().store().snapshot()) {
            SourceStore.members(now, slot)
                    .forEach(graph ->
                            checkpoints.put(
                                    graph,
                                    SourceStore.require(SourceStore.CHECKPOINT, now, graph)));
            subscribers.values().removeIf(each -> !each.isCurrent(now));
            delayed.keySet()
                    .removeIf(graph ->
                            !checkpoints.containsKey(graph) || !SourceStore.follows(now, graph));
            checkpoints.keySet().stream()
                    .filter(graph ->
                            !subscribers.containsKey(graph)
                                    && isDue(graph)
                                    && SourceStore.follows(now, graph))
                    .forEach(graph -> joining.add(new Subscriber(context, now, graph)));
        }
        if (checkpoints.isEmpty()) {
            return false;
        }
        Optional<ChangeLog.Extent> extent = log.extent();
        joining.forEach(each -> subscribers.put(each.id(), each));
        checkpoints.forEach((graph, checkpoint) -> {
            if (checkpoint.position() > 0
                    && extent.filter(each -> each.oldest() <= checkpoint.position()).isEmpty()) {
                lose(graph, checkpoint);
            }
        });
        router = new ChangeRouter(subscribers.values());
        if (!subscribers.isEmpty()) {
            if (!joining.isEmpty()) {
                log.seek(
                        subscribers.values().stream()
                                .mapToLong(each -> each.checkpoint().position())
                                .min()
                                .orElseThrow());
            }
            // the position 0 of a graph that waits for its snapshot keeps everything
            log.release(
                    checkpoints.values().stream()
                            .mapToLong(Checkpoint::position)
                            .min()
                            .orElseThrow());
            advanceIdle(log, extent.orElseThrow());
            checkCatalog(log, !joining.isEmpty());
        }
        beat(
                extent.map(ChangeLog.Extent::retainedBytes).orElse(0L),
                extent.flatMap(each -> behindSince(log, each)),
                Optional.empty());
        return true;
    }

    private boolean isDue(String graph) {
        return Optional.ofNullable(delayed.get(graph))
                .filter(each -> each.backoff().until().isAfter(context.now()))
                .isEmpty();
    }

    private void lose(String graph, Checkpoint checkpoint) {
        subscribers.remove(graph);
        context.write(tx -> {
            if (SourceStore.CHECKPOINT.find(tx, graph).equals(Optional.of(checkpoint))) {
                SourceStore.loseLog(tx, graph, Rebuild.LOG_LOST, context.now());
            }
        });
    }

    /**
     * A graph without changes would keep the log for ever. Each checkpoint is a version in the
     * store, so they are rare.
     */
    private void advanceIdle(ChangeLog log, ChangeLog.Extent extent) {
        if (hasPassed(
                extent.retainedBytes() > RETAINED_BYTES_MAX ? IDLE_CHECKPOINT_MIN : IDLE_CHECKPOINT,
                idleCheckpointed)) {
            long position = log.position();
            inParallel(
                    subscribers.values().stream().filter(each -> !each.hasWork()).toList(),
                    each -> each.idle(position));
            idleCheckpointed = context.now();
        }
    }

    /** The log has no DDL. It shows another layout only with the next change of a row. */
    private void checkCatalog(ChangeLog log, boolean atOnce) {
        if (atOnce || hasPassed(CATALOG_CHECK, catalogChecked)) {
            try {
                Map<String, ChangeLog.Layout> catalog = log.layouts();
                subscribers.values().forEach(each -> each.compare(catalog));
            } catch (HedgerowException e) {
                if (e.failure() != Failure.LOCKED) {
                    throw e;
                }
            }
            catalogChecked = context.now();
        }
    }

    /**
     * Once it is behind, it stays so until a probe is reached in time. No clock of the database is
     * involved.
     */
    private Optional<Instant> behindSince(ChangeLog log, ChangeLog.Extent extent) {
        Optional<Instant> since =
                probe.head() == 0
                        ? heartbeat.behindSince()
                        : Optional.of(probe.time()).filter(time -> hasPassed(LAG_MAX, time));
        if (subscribers.isEmpty() || log.position() >= probe.head()) {
            probe = new Probe(extent.head(), context.now());
            return since;
        }
        return since.or(heartbeat::behindSince);
    }

    private void beat(long retainedBytes, Optional<Instant> behindSince, Optional<String> problem) {
        var causes = new TreeMap<String, String>();
        delayed.forEach((graph, delay) -> causes.put(graph, delay.cause().code()));
        if (hasPassed(HEARTBEAT, heartbeat.time())
                || !heartbeat.equals(
                        new Heartbeat(
                                heartbeat.time(),
                                heartbeat.retainedBytes(),
                                behindSince,
                                problem,
                                causes))) {
            var next = new Heartbeat(context.now(), retainedBytes, behindSince, problem, causes);
            context.write(tx ->
                    SourceStore.FEED
                            .find(tx, slot)
                            .ifPresent(_ -> SourceStore.HEARTBEAT.put(tx, slot, next)));
            heartbeat = next;
        }
    }

    private boolean hasPassed(Duration duration, Instant since) {
        return since.plus(duration).isBefore(context.now());
    }
}
