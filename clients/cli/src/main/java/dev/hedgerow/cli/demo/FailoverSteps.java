package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Query;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Environment;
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
        Query head = Query.builder("RETURN 1").at(DemoWriter.BRANCH).build();
        String own = server.startReady(DemoServers.PATIENCE).graph(graph).query(head).commit();
        demoOutput.line("up again in %s, at %s".formatted(demoOutput.since(begun), server.url()));
        String others = cluster.client().graph(graph).query(head).commit();
        demoOutput.table(
                Table.of("", "LAST OF THOSE WRITES")
                        .row("the killed server", own)
                        .row("the cluster", others));
        DemoOutput.require(own.equals(others), "the restarted server must have the newest commit");
    }
}
