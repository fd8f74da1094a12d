package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.sources.SourceStore.Backlog;
import dev.hedgerow.sources.SourceStore.Checkpoint;
import dev.hedgerow.sources.SourceStore.Witness;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * How much of its log a database must keep for the graphs of one feed, as of one snapshot of the
 * store. A graph needs it from its checkpoint, and a running rebuild from its snapshot. The limit
 * spares a rebuild and a graph that catches up, or a long snapshot would restart for ever.
 */
final class Retention {
    private static final int LOSSES_MAX = 3;

    private final SourceContext context;
    private final Map<String, Checkpoint> checkpoints = new HashMap<>();
    private long oldestPin = Long.MAX_VALUE;

    Retention(SourceContext context) {
        this.context = context;
    }

    void add(String graph, Checkpoint checkpoint) {
        if (checkpoint.position() > 0) {
            checkpoints.put(graph, checkpoint);
        }
    }

    /** A crash leaves a pin behind, so it counts only while its operation is in flight. */
    void addRebuild(Reader reader, String graph) {
        SourceStore.PIN
                .find(reader, graph)
                .filter(_ ->
                        context.core().operations().inFlight(reader, RefreshSource.target(graph)))
                .ifPresent(pin -> oldestPin = Math.min(oldestPin, pin.position()));
    }

    /** The position from which a graph needs the log until its {@link Continuity} is proven. */
    static long proofStart(Checkpoint checkpoint) {
        return checkpoint.witness().map(Witness::commit).orElse(checkpoint.position());
    }

    /**
     * Takes their positions from the graphs for which the log is gone, ends too early, or is too
     * long, and removes them from the subscribers.
     *
     * @param extent read after the store
     * @param isFailing whether the subscribers make no progress either
     */
    void enforce(
            Optional<ChangeLog.Extent> extent,
            Map<String, Subscriber> subscribers,
            boolean isFailing) {
        for (var each : checkpoints.entrySet()) {
            String graph = each.getKey();
            Checkpoint checkpoint = each.getValue();
            Consumer<Transaction> loss;
            if (extent.isEmpty() || extent.get().oldest() > checkpoint.position()) {
                loss = tx -> recordLostLog(context, tx, graph);
            } else if (extent.get().head() < checkpoint.position()) {
                loss = tx -> SourceStore.recordDivergence(tx, graph, context.now());
            } else if ((isFailing || !subscribers.containsKey(graph))
                    && isTooLong(extent.get(), checkpoint)) {
                loss =
                        tx ->
                                SourceStore.loseLog(
                                        tx,
                                        graph,
                                        "its log has exceeded the setting source-log-limit",
                                        context.now());
            } else {
                continue;
            }
            context.write(tx -> {
                if (SourceStore.CHECKPOINT.find(tx, graph).equals(Optional.of(checkpoint))) {
                    loss.accept(tx);
                }
            });
            subscribers.remove(graph);
        }
    }

    private boolean isTooLong(ChangeLog.Extent extent, Checkpoint checkpoint) {
        long needed = extent.head() - Math.max(extent.oldest(), proofStart(checkpoint));
        return Math.min(needed, extent.retainedBytes()) > context.logBytesMax();
    }

    /**
     * The database has discarded the log of a graph. If that happens after every snapshot, before
     * the graph has caught up, further snapshots would only load the database.
     */
    static void recordLostLog(SourceContext context, Transaction tx, String graph) {
        Checkpoint before = SourceStore.require(SourceStore.CHECKPOINT, tx, graph);
        if (before.position() == 0) {
            return;
        }
        Optional<Backlog> backlog =
                before.backlog().map(each -> new Backlog(each.since(), each.losses() + 1));
        SourceStore.CHECKPOINT.put(tx, graph, before.withBacklog(backlog));
        SourceStore.loseLog(tx, graph, "the database no longer has the log", context.now());
        if (backlog.filter(each -> each.losses() >= LOSSES_MAX).isPresent()) {
            context.fail(
                    tx,
                    graph,
                    HedgerowException.of(
                            Failure.LIMIT_EXCEEDED,
                            ("The database has discarded its log %d times before the graph caught up with a snapshot:"
                                            + " raise max_slot_wal_keep_size or wait for fewer writes, and resume the source")
                                    .formatted(LOSSES_MAX)));
            SourceStore.pause(tx, graph, context.now());
        }
    }

    /**
     * The position before which no graph needs the log.
     *
     * @param head read before the store, so that a rebuild that began later starts after it
     */
    long releasable(long head, Map<String, Subscriber> subscribers) {
        return LongStream.concat(
                        LongStream.of(head, oldestPin),
                        checkpoints.entrySet().stream()
                                .mapToLong(each -> {
                                    Subscriber subscriber = subscribers.get(each.getKey());
                                    return subscriber != null && subscriber.isProven()
                                            ? each.getValue().position()
                                            : proofStart(each.getValue());
                                }))
                .min()
                .orElseThrow();
    }
}
