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
 * Metrics of this server's part in a cluster: elections, lease, log, sessions, connections and
 * members.
 */
record ClusterMeters(Cluster cluster, MeterRegistry registry) {
    void register() {
        gauge("leads", "1 on the leader", status -> one(status.leadership().leads()));
        gauge(
                "lease",
                "1 on the leader while it can answer reads",
                status -> one(status.leadership().hasLease()));
        gauge(
                "sessions",
                "Servers that send transactions to this leader",
                status -> status.leadership().sessions());
        gauge("term", "The Raft term, which increases with every election", ClusterStatus::term);
        gauge("log.committed", "Index of the latest committed log entry", ClusterStatus::committed);
        gauge(
                "apply.lag",
                "Committed log entries that this server has not applied",
                ClusterStatus::lag);
        gauge(
                "read.lag.seconds",
                "How long a read on this server waits for the leaders and their commits",
                _ -> cluster.lag().toNanos() / 1e9);
        gauge(
                "intents",
                "Prepared but unresolved cross-group transactions in the groups that this server leads",
                status -> status.leadership().intents());
        gauge("groups", "Raft groups", ClusterStatus::groups);
        gauge("groups.led", "Raft groups that this server leads", ClusterStatus::groupsLed);
        gauge("voters", "Voting members", ClusterStatus::voters);
        gauge("learners", "Non-voting members", ClusterStatus::learners);
        gauge(
                "silent",
                "Members that have not answered the leader for 3 seconds; 0 on other servers",
                ClusterStatus::silent);
        registerActivity();
        registerUpkeep();
    }

    private void registerUpkeep() {
        gauge("format", "The format that the members write", _ -> cluster.format());
        gauge(
                "format.supported",
                "The newest format that this server's release supports",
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
                .description("Entries appended by this leader, and the time to apply them")
                .register(registry);
        counter(
                "log.appended.bytes",
                "Bytes appended by this leader",
                ClusterActivity::appendBytes);
        counter(
                "peer.unanswered",
                "Unanswered requests to other members",
                ClusterActivity::unanswered);
        gauge(
                "peer.connections",
                "Connections to and from other servers",
                _ -> cluster.activity().connections());
        gauge("log.bytes", "The size of the log files", _ -> cluster.activity().logBytes());
        gauge(
                "log.held",
                "1 while the logs retain extra entries for a member that is copying the store",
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
