package dev.hedgerow.server.runtime;

import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ClusterActivity;
import dev.hedgerow.cluster.ClusterStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * Metrics of this node's part in a cluster: elections, lease, log, sessions, connections and
 * members.
 */
record ClusterMeters(Cluster cluster, MeterRegistry registry) {
    void register() {
        gauge("leads", "1 on the node that leads", status -> one(status.leadership().leads()));
        gauge(
                "lease",
                "1 on the leader while it can answer reads",
                status -> one(status.leadership().hasLease()));
        gauge(
                "sessions",
                "Nodes that send transactions to this leader",
                status -> status.leadership().sessions());
        gauge("term", "Grows with every election", ClusterStatus::term);
        gauge(
                "log.committed",
                "The number of the newest committed log entry",
                ClusterStatus::committed);
        gauge(
                "apply.lag",
                "Committed log entries that this node has not applied",
                ClusterStatus::lag);
        gauge(
                "read.lag.seconds",
                "How long a read on this node waits for the leaders and their commits",
                _ -> cluster.lag().toNanos() / 1e9);
        gauge(
                "intents",
                "Transactions across groups that are prepared in the groups that this node leads, and not resolved",
                status -> status.leadership().intents());
        gauge("groups", "Raft groups", ClusterStatus::groups);
        gauge("groups.led", "Raft groups that this node leads", ClusterStatus::groupsLed);
        gauge("voters", "Voting members", ClusterStatus::voters);
        gauge("learners", "Members with a copy, which do not vote", ClusterStatus::learners);
        gauge(
                "silent",
                "Members that have not answered the leader for 3 seconds; 0 on other nodes",
                ClusterStatus::silent);
        registerActivity();
        registerUpkeep();
    }

    private void registerUpkeep() {
        gauge("format", "The format that the members write", _ -> cluster.format());
        gauge(
                "format.supported",
                "The newest format of this node's release",
                _ -> Cluster.newestFormat());
        gauge(
                "key.age.seconds",
                "The age of this member's key",
                _ -> (double) cluster.keyAge().toSeconds());
    }

    private void registerActivity() {
        FunctionTimer.builder(
                        "hedgerow.cluster.log.appends",
                        cluster,
                        it -> it.activity().appends(),
                        it -> it.activity().appendNanos(),
                        TimeUnit.NANOSECONDS)
                .description("Entries of this leader, and their time until they are applied")
                .register(registry);
        counter(
                "log.appended.bytes",
                "The size of the entries of this leader",
                ClusterActivity::appendBytes);
        counter(
                "peer.unanswered",
                "Requests to other nodes without an answer",
                ClusterActivity::unanswered);
        gauge(
                "peer.connections",
                "Connections to and from other nodes",
                _ -> cluster.activity().connections());
        gauge("log.bytes", "The size of the log files", _ -> cluster.activity().logBytes());
        gauge(
                "log.held",
                "1 while the logs keep more entries for a node that copies the store",
                _ -> one(cluster.activity().isHeld()));
    }

    private void counter(String name, String description, ToDoubleFunction<ClusterActivity> value) {
        FunctionCounter.builder(
                        "hedgerow.cluster." + name,
                        cluster,
                        it -> value.applyAsDouble(it.activity()))
                .description(description)
                .register(registry);
    }

    private static double one(boolean value) {
        return value ? 1 : 0;
    }

    private void gauge(String name, String description, ToDoubleFunction<ClusterStatus> value) {
        Gauge.builder("hedgerow.cluster." + name, () -> value.applyAsDouble(cluster.status()))
                .description(description)
                .strongReference(true)
                .register(registry);
    }
}
