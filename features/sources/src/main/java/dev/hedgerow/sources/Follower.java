package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.sources.SourceStore.Checkpoint;
import dev.hedgerow.sources.SourceStore.Pause;
import dev.hedgerow.store.Reader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Applies the log of one feed to its graphs. A batch has the transactions that arrived while the
 * last one was committed (group commit).
 *
 * <p>A graph that cannot take its batch leaves, so the others continue. To take it back, the log is
 * read again from its checkpoint, and the others ignore what they have. {@link Continuity} checks
 * that it is still the same log, and {@link Retention} decides how much of it the database keeps.
 */
final class Follower implements Runnable {
    private static final System.Logger LOG = System.getLogger(Follower.class.getName());
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration WISH_CHECK = Duration.ofMillis(20);
    private static final Duration BATCH_MAX = Duration.ofMillis(100);
    private static final Duration MAINTENANCE = Duration.ofSeconds(1);
    private static final Duration CATALOG_CHECK = Duration.ofSeconds(5);

    /** While the database writes, reading its catalog takes at most 1/CATALOG_SHARE of the time. */
    private static final int CATALOG_SHARE = 50;

    private static final Duration IDLE_CHECKPOINT = Duration.ofMinutes(5);
    private static final Duration IDLE_CHECKPOINT_MIN = Duration.ofSeconds(10);
    private static final long RETAINED_BYTES_MAX = 64 << 20;
    private static final long BATCH_BYTES = 2 << 20;
    private static final int COMMITTERS = 8;
    private static final int RETRY_SECONDS_MAX = 30;
    private static final int DROP_ATTEMPTS_MAX = 2_880;

    private record Delay(Failure cause, SourceStore.Backoff backoff) {}

    private final SourceContext context;
    private final Clock clock;
    private final String slot;
    private final BooleanSupplier isWanted;
    private final FeedStatus status;
    private final Map<String, Subscriber> subscribers = new ConcurrentHashMap<>();
    private final Map<String, Delay> delayed = new ConcurrentHashMap<>();
    private ChangeRouter router = new ChangeRouter(List.of());
    private Optional<Continuity> stream = Optional.empty();

    /** The head of the log at the last maintenance of this connection. */
    private long head;

    /** How far this connection releases the log. */
    private long released;

    private long catalogHead;
    private Duration catalogPause = Duration.ZERO;
    private Instant catalogChecked = Instant.EPOCH;
    private Instant idleCheckpointed = Instant.EPOCH;
    private int failures;

    /** The positions that readers wait for, by graph, as of {@link #wishesRead}. */
    private final Map<String, Long> wishes = new HashMap<>();

    private Optional<CommitTimestamp> wishesRead = Optional.empty();

    Follower(SourceContext context, String slot, BooleanSupplier isWanted) {
        this.context = context;
        this.clock = context.clock();
        this.slot = slot;
        this.isWanted = isWanted;
        this.status = new FeedStatus(context, slot);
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
        Optional<SourceStore.Feed> feed = feed();
        try {
            if (!status.hasProblem()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The log of {0} cannot be followed: {1}",
                        slot,
                        cause.getMessage());
                // a follower heals by itself, so no failure of its own pauses a source
                var unread =
                        HedgerowException.of(
                                Failure.UNAVAILABLE, String.valueOf(cause.getMessage()));
                for (String graph : context.read(now -> SourceStore.members(now, slot))) {
                    context.write(tx -> {
                        if (SourceStore.CHECKPOINT
                                .find(tx, graph)
                                .filter(each -> SourceStore.followsUntil(tx, graph, each) > 0)
                                .isPresent()) {
                            context.fail(tx, graph, unread);
                        }
                    });
                }
            }
            status.unreadable(String.valueOf(cause.getMessage()), delays());
        } catch (HedgerowException e) {
            LOG.log(System.Logger.Level.DEBUG, "The failure of a follower was not recorded", e);
        }
        Deadline retry =
                clock.deadline(Duration.ofSeconds(Math.min(++failures, RETRY_SECONDS_MAX)));
        // a new password ends the wait
        while (isWanted.getAsBoolean() && !retry.passed(clock) && feed().equals(feed)) {
            clock.sleep(POLL);
        }
    }

    /** Empty while the store is unavailable too. */
    private Optional<SourceStore.Feed> feed() {
        try {
            return context.read(now -> SourceStore.FEED.find(now, slot));
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }

    private void follow(ChangeLog log) {
        subscribers.clear();
        stream = Optional.empty();
        head = 0;
        released = 0;
        while (isWanted.getAsBoolean() && maintain(log)) {

            for (Deadline next = clock.deadline(MAINTENANCE);
                    isWanted.getAsBoolean() && !next.passed(clock); ) {
                if (subscribers.isEmpty()) {
                    clock.sleep(POLL);
                } else if (!batch(log, stream.orElseThrow())) {
                    return;
                }
            }
            failures = 0;
        }
    }

    /**
     * Reads and commits one batch. False if a graph has another history than the log, which can be
     * that of a newer server at the address.
     */
    private boolean batch(ChangeLog log, Continuity continuity) {
        long bytes = 0;
        Optional<ChangeLog.Entry> next = poll(log, WISH_CHECK);
        for (Deadline idle = clock.deadline(POLL);
                next.isEmpty() && !idle.passed(clock) && awaited(log.position()).isEmpty(); ) {
            next = poll(log, WISH_CHECK);
        }
        for (Deadline full = clock.deadline(BATCH_MAX); next.isPresent(); ) {
            continuity.recordTransaction(next.get());
            router.route(next.get());
            bytes += next.get().bytes();
            next =
                    bytes > BATCH_BYTES || full.passed(clock)
                            ? Optional.empty()
                            : poll(log, Duration.ZERO);
        }
        long position = log.position();
        continuity.verifyUpTo(position);
        List<Subscriber> busy = subscribers.values().stream().filter(Subscriber::hasWork).toList();
        inParallel(
                busy,
                each -> {
                    if (each.commit(position, continuity, log::value)) {
                        delayed.remove(each.id());
                    } else {
                        subscribers.remove(each.id());
                    }
                });
        inParallel(awaited(position), each -> each.storeAwaitedCheckpoint(position, continuity));
        return busy.stream().noneMatch(Subscriber::hasDiverged);
    }

    /** The graphs whose readers wait for a position up to this one. */
    private List<Subscriber> awaited(long position) {
        CommitTimestamp changed = context.wishes().stamp();
        if (wishesRead.filter(each -> !changed.isAfter(each)).isEmpty()) {
            try (var now = context.core().store().snapshot()) {
                wishes.clear();
                SourceStore.WISHES
                        .all(now)
                        .forEach((graph, wish) -> wishes.put(graph, wish.position()));
                wishesRead = Optional.of(now.stamp());
            }
        }
        return wishes.entrySet().stream()
                .filter(each -> each.getValue() <= position)
                .flatMap(each -> Optional.ofNullable(subscribers.get(each.getKey())).stream())
                .filter(Subscriber::canGrant)
                .toList();
    }

    /** A transaction that cannot be decoded stays in the log, so only a snapshot gets past it. */
    private Optional<ChangeLog.Entry> poll(ChangeLog log, Duration wait) {
        try {
            return log.poll(wait);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.INVALID_REQUEST) {
                subscribers
                        .values()
                        .forEach(each ->
                                each.invalidate(
                                        Long.MAX_VALUE, "the database cannot decode its log"));
                dismissInvalid();
            }
            throw e;
        }
    }

    private void dismissInvalid() {
        inParallel(
                subscribers.values().stream().filter(Subscriber::isInvalid).toList(),
                each -> {
                    each.leave();
                    subscribers.remove(each.id());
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
     * Compares the subscribers with the store, the log and the catalog, and releases the log. False
     * if the connection has no use any more.
     */
    private boolean maintain(ChangeLog log) {
        var retention = new Retention(context);
        var joining = new ArrayList<Subscriber>();
        var waiting = new HashMap<String, Pause>();
        if (!context.read(now -> survey(now, retention, joining, waiting))) {
            return false;
        }
        // the database can still report log that is released already
        Optional<ChangeLog.Extent> extent =
                log.extent()
                        .map(each ->
                                new ChangeLog.Extent(
                                        Math.max(each.oldest(), released),
                                        each.head(),
                                        each.retainedBytes()));
        joining.forEach(each -> subscribers.put(each.id(), each));
        retention.enforce(extent, subscribers, failures > 0);
        long earlierHead = head;
        head = extent.map(ChangeLog.Extent::head).orElse(0L);
        checkCatalog(log, waiting, !joining.isEmpty() || earlierHead == 0);
        router = new ChangeRouter(subscribers.values());
        // a server waits for a reader that has stopped reading
        if (subscribers.isEmpty() && stream.isPresent()) {
            return false;
        }
        released = extent.map(ChangeLog.Extent::oldest).orElse(released);
        if (!subscribers.isEmpty()) {
            if (!joining.isEmpty()) {
                joining.forEach(each -> each.join(head));
                seek(log);
            }
            advanceIdle(log, extent.orElseThrow(), stream.orElseThrow());
        }
        long releasable = Math.max(released, retention.releasable(earlierHead, subscribers));
        if (status.report(extent, stream.map(_ -> log.position()), delays(), releasable)) {
            released = releasable;
            status.warn(log.warnings());
        }
        log.release(released);
        return true;
    }

    /**
     * Reads the graphs of the feed, and removes the subscribers that have changed. False if the
     * feed has no graph.
     *
     * @param waiting gets the sources that wait for a change of the catalog
     */
    private boolean survey(
            Reader now, Retention retention, List<Subscriber> joining, Map<String, Pause> waiting) {
        subscribers.values().removeIf(each -> !each.isCurrent(now));
        var following = new HashSet<>(subscribers.keySet());
        List<String> members = SourceStore.members(now, slot);
        for (String graph : members) {
            Subscriber subscriber = subscribers.get(graph);
            if (subscriber != null) {
                retention.add(graph, subscriber.checkpoint());
                continue;
            }
            Checkpoint checkpoint = SourceStore.require(SourceStore.CHECKPOINT, now, graph);
            retention.add(graph, checkpoint);
            if (SourceStore.followsUntil(now, graph, checkpoint) > 0) {
                following.add(graph);
                if (isDue(graph)) {
                    joining.add(new Subscriber(context, now, graph));
                }
            }
            retention.addRebuild(now, graph);
            SourceStore.PAUSE
                    .find(now, graph)
                    .filter(each -> each.awaited().isPresent())
                    .ifPresent(each -> waiting.put(graph, each));
        }
        delayed.keySet().retainAll(following);
        return !members.isEmpty();
    }

    private boolean isDue(String graph) {
        return Optional.ofNullable(delayed.get(graph))
                .filter(each -> each.backoff().until().isAfter(context.now()))
                .isEmpty();
    }

    private void seek(ChangeLog log) {
        long needed =
                subscribers.values().stream()
                        .mapToLong(each ->
                                each.isProven()
                                        ? each.position()
                                        : Retention.proofStart(each.checkpoint()))
                        .min()
                        .orElseThrow();
        long from = Math.max(released, needed);
        stream = Optional.of(new Continuity(log.seek(from), from, subscribers.values()));
    }

    /**
     * A graph without changes would keep the log for ever. Each checkpoint is a version in the
     * store, so they are rare.
     */
    private void advanceIdle(ChangeLog log, ChangeLog.Extent extent, Continuity continuity) {
        boolean isDue =
                context.hasPassed(
                        extent.retainedBytes() > Math.min(RETAINED_BYTES_MAX, context.logBytesMax())
                                ? IDLE_CHECKPOINT_MIN
                                : IDLE_CHECKPOINT,
                        idleCheckpointed);
        long position = log.position();
        inParallel(
                subscribers.values().stream()
                        .filter(each ->
                                isDue || each.needsCheckpoint(position, continuity.server()))
                        .toList(),
                each -> each.idle(position, continuity));
        if (isDue) {
            idleCheckpointed = context.now();
        }
    }

    /**
     * The log has no DDL. A graph with an altered table leaves before more of the log is read,
     * which the same DDL can have made unreadable.
     */
    private void checkCatalog(ChangeLog log, Map<String, Pause> waiting, boolean atOnce) {
        if (!atOnce
                && !context.hasPassed(CATALOG_CHECK, catalogChecked)
                && (head == catalogHead || !context.hasPassed(catalogPause, catalogChecked))) {
            return;
        }
        Instant begun = context.now();
        var tables = new HashSet<String>();
        subscribers.values().forEach(each -> tables.addAll(each.interests().keySet()));
        waiting.values().forEach(each -> tables.addAll(each.awaited().orElseThrow().keySet()));
        Map<String, ChangeLog.Layout> catalog = log.inspect(tables);
        subscribers.values().forEach(each -> each.compare(catalog));
        catalogHead = head;
        catalogChecked = context.now();
        catalogPause = Duration.between(begun, catalogChecked).multipliedBy(CATALOG_SHARE);
        dismissInvalid();
        withdrawUnused(
                log,
                catalog.keySet().stream()
                        .filter(each -> !tables.contains(each))
                        .collect(Collectors.toCollection(HashSet::new)));
        waiting.forEach((graph, pause) -> {
            Map<String, String> awaited = pause.awaited().orElseThrow();
            if (!awaited.equals(Rebuild.fingerprints(awaited.keySet(), catalog))) {
                context.write(tx -> {
                    if (SourceStore.PAUSE.find(tx, graph).equals(Optional.of(pause))) {
                        SourceStore.resume(tx, graph);
                    }
                });
            }
        });
    }

    /**
     * Removes the tables that no source uses from the publication, because a published table
     * rejects some DDL.
     *
     * @param unused by the subscribers, and published before the store is read here
     */
    private void withdrawUnused(ChangeLog log, Set<String> unused) {
        if (unused.isEmpty()) {
            return;
        }
        try (var now = context.core().store().snapshot()) {
            SourceStore.members(now, slot).stream()
                    .filter(graph ->
                            Optional.ofNullable(subscribers.get(graph))
                                    .filter(each -> each.isCurrent(now))
                                    .isEmpty())
                    .map(graph ->
                            new MappedTables(
                                    SourceStore.require(SourceStore.DEFINITION, now, graph)
                                            .tables()))
                    .forEach(mapping -> {
                        unused.removeAll(mapping.watched());
                        mapping.all().forEach(table -> table.renamedTo().ifPresent(unused::remove));
                    });
        }
        if (!unused.isEmpty()) {
            var _ = log.withdraw(unused);
        }
    }

    private Map<String, String> delays() {
        var causes = new TreeMap<String, String>();
        delayed.forEach((graph, delay) -> causes.put(graph, delay.cause().code()));
        return causes;
    }
}
