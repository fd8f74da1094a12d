package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Row;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.NodeProcess;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The steps of the demo that only a cluster has. */
final class FailoverSteps {
    private static final String MAIN = "main";
    private static final String BRANCH = "writes";
    private static final Duration BEFORE = Duration.ofSeconds(1);
    private static final Duration AFTER = Duration.ofSeconds(4);

    private final DemoOutput demoOutput;
    private final DemoCluster cluster;
    private final Environment environment;
    private final String graph;
    private @Nullable NodeProcess killed;

    FailoverSteps(
            DemoOutput demoOutput, DemoCluster cluster, Environment environment, String graph) {
        this.demoOutput = demoOutput;
        this.cluster = cluster;
        this.environment = environment;
        this.graph = graph;
    }

    /** Kills the leader while a client writes to all nodes. */
    void killLeader() {
        GraphClient writes = cluster.client().graph(graph);
        var _ = writes.createBranch(BRANCH, MAIN);
        var stopped = new AtomicBoolean();
        var acknowledged = new AtomicLong();
        var gap = new AtomicLong();
        Task<?> writer =
                Task.start(
                        environment.threads(),
                        "demo-writer",
                        () -> {
                            long last = demoOutput.now();
                            while (!stopped.get()) {
                                write(writes, acknowledged.get() + 1);
                                acknowledged.incrementAndGet();
                                long now = demoOutput.now();
                                gap.accumulateAndGet(now - last, Math::max);
                                last = now;
                            }
                        });
        environment.clock().sleep(BEFORE);
        NodeProcess leader = cluster.leader();
        killed = leader;
        gap.set(0);
        leader.kill();
        demoOutput.line("killed the leader, process %d".formatted(leader.pid()));
        environment.clock().sleep(AFTER);
        stopped.set(true);
        writer.join();
        demoOutput.line(
                "the next write was acknowledged after %d ms, by another leader"
                        .formatted(Duration.ofNanos(gap.get()).toMillis()));
        long found = written(writes);
        demoOutput.line(
                "%s writes were acknowledged, and the last one is there"
                        .formatted(TextFormat.count(acknowledged.get())));
        if (found != acknowledged.get()) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "%d writes were acknowledged, and the graph has number %d"
                            .formatted(acknowledged.get(), found));
        }
    }

    private static void write(GraphClient graph, long number) {
        graph.mutate(
                BRANCH,
                List.of(Row.upsertEdge("Route", "ABE", "SFO", Map.of("flights", number))),
                Optional.empty());
    }

    private static long written(GraphClient graph) {
        Object value =
                graph.query(
                                Query.builder(
                                                "MATCH (:Airport {iata: 'ABE'})-[r:Route]->(:Airport {iata: 'SFO'}) RETURN r.flights")
                                        .at(BRANCH)
                                        .build())
                        .rows()
                        .getFirst()
                        .getFirst();
        return ((Number) value).longValue();
    }

    /** Starts the killed node again, and compares its graph with that of the others. */
    void restart() {
        NodeProcess node = killed;
        if (node == null) {
            throw new IllegalStateException("no node was killed");
        }
        long begun = demoOutput.now();
        Graph own = node.startReady(DemoNodes.PATIENCE).graph(graph).show();
        demoOutput.line("up again in %s, at %s".formatted(demoOutput.since(begun), node.url()));
        Table table = Table.of("", "HEAD", "HOLDS");
        Graph others = cluster.client().graph(graph).show();
        table.row("the killed node", own.commit(), CellFormat.totals(own.counts()));
        table.row("the cluster", others.commit(), CellFormat.totals(others.counts()));
        demoOutput.table(table);
        if (!own.commit().equals(others.commit())) {
            throw HedgerowException.of(
                    Failure.CORRUPT, "The killed node does not have the newest commit");
        }
    }
}
