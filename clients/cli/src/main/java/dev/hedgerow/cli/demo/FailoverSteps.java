package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Graph;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The steps of the demo that only a cluster has. */
final class FailoverSteps {

    private static final Duration BEFORE = Duration.ofSeconds(1);
    private static final Duration AFTER = Duration.ofSeconds(4);

    private final DemoOutput demoOutput;
    private final DemoCluster cluster;
    private final Environment environment;
    private final String graph;
    private @Nullable ServerProcess killed;

    FailoverSteps(
            DemoOutput demoOutput, DemoCluster cluster, Environment environment, String graph) {
        this.demoOutput = demoOutput;
        this.cluster = cluster;
        this.environment = environment;
        this.graph = graph;
    }

    /** Kills the leader while a client writes to all servers. */
    void killLeader() {
        var writer = new DemoWriter(demoOutput, cluster.client().graph(graph), environment);
        Duration gap =
                writer.around(
                        BEFORE,
                        () -> {
                            ServerProcess leader = cluster.leader();
                            killed = leader;
                            leader.kill();
                            demoOutput.line(
                                    "killed the leader, process %d".formatted(leader.pid()));
                        },
                        AFTER);
        demoOutput.line(
                "the next write was acknowledged after %d ms, by another leader"
                        .formatted(gap.toMillis()));
        writer.verify();
    }

    /** Starts the killed server again, and compares its graph with that of the others. */
    void restart() {
        ServerProcess server = killed;
        if (server == null) {
            throw new IllegalStateException("no server was killed");
        }
        long begun = demoOutput.now();
        Graph own = server.startReady(DemoServers.PATIENCE).graph(graph).show();
        demoOutput.line("up again in %s, at %s".formatted(demoOutput.since(begun), server.url()));
        Table table = Table.of("", "HEAD", "HOLDS");
        Graph others = cluster.client().graph(graph).show();
        table.row("the killed server", own.commit(), CellFormat.totals(own.counts()));
        table.row("the cluster", others.commit(), CellFormat.totals(others.counts()));
        demoOutput.table(table);
        if (!own.commit().equals(others.commit())) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The demo failed: the restarted server has not caught up with the cluster's newest commit");
        }
    }
}
