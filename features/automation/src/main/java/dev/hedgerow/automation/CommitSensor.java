package dev.hedgerow.automation;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Announces commits without costing them anything: once a second it compares the head of each
 * subscribed branch with the last announced one. One event covers all commits since, and none is
 * queued while the webhook has a delivery in flight (backpressure). Every server runs a sensor; the
 * cursor moves in the transaction that queues the event.
 */
final class CommitSensor implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(CommitSensor.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Core core;
    private final Store.Watch watch;
    private volatile boolean closed;

    CommitSensor(Core core) {
        this.core = core;
        this.watch = core.store().watch(Webhook.CURSORS);
    }

    public void start() {
        var _ = core.environment().threads().start("commit-sensor", this::run);
    }

    private void run() {
        while (!closed) {
            try {
                if (!compareAll()) {
                    var _ = watch.await(IDLE);
                }
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "Commits were not announced; trying again", e);
            }
            core.environment().clock().sleep(INTERVAL);
        }
    }

    /** Returns whether any webhook subscribes to commits. */
    private boolean compareAll() {
        boolean any = false;
        try (var now = core.store().snapshot()) {
            for (Reader.Entry cursor : now.stream(Webhook.CURSORS)) {
                any = true;
                Tuple key = cursor.key().tuple();
                Webhook webhook = Webhook.find(now, key.string(1), key.string(2)).orElseThrow();
                try {
                    compare(webhook, cursor);
                } catch (HedgerowException e) {
                    // a deleted graph or branch can return
                    if (e.failure().kind() != Failure.Kind.NOT_FOUND) {
                        throw e;
                    }
                }
            }
        }
        return any;
    }

    private void compare(Webhook webhook, Reader.Entry cursor) {
        Graph graph = core.graphs().open(new GraphId(webhook.graph().orElseThrow()));
        String branch = webhook.branch().orElseThrow();
        CommitTimestamp head = graph.head(branch);
        CommitTimestamp previous = cursor.tuple().stamp(0);
        if (!head.isAfter(previous)) {
            return;
        }
        var entry = Optional.of(graph.entry());
        var data =
                Map.of(
                        "branch",
                        branch,
                        "commit",
                        head.toString(),
                        "previous",
                        previous.toString());
        var _ =
                core.store()
                        .transact(tx -> {
                            boolean isDue =
                                    tx.get(cursor.key())
                                                    .filter(row ->
                                                            row.stamp().equals(cursor.stamp()))
                                                    .isPresent()
                                            && !core.operations().inFlight(tx, webhook.target());
                            if (isDue) {
                                tx.put(cursor.key(), Tuple.of(head));
                                var _ =
                                        new Outbox(core)
                                                .send(
                                                        tx,
                                                        webhook,
                                                        entry,
                                                        EventType.BRANCH_COMMITTED.word(),
                                                        data);
                            }
                            return isDue;
                        });
    }

    @Override
    public void close() {
        closed = true;
        watch.close();
    }
}
