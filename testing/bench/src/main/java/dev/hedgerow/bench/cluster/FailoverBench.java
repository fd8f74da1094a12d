package dev.hedgerow.bench.cluster;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.Row;
import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.DistributionFolder;
import dev.hedgerow.bench.LatencySamples;
import dev.hedgerow.bench.Report;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how long a cluster acknowledges no write after its leader was killed, stopped, or
 * replaced as planned. Clients write all the time, and each asks the next server if one does not
 * answer.
 */
public final class FailoverBench implements Benchmark {
    private static final Environment ENVIRONMENT = Environment.system();
    private static final String GRAPH = "towns";
    private static final String SCHEMA = "node Town { code: I64 @key }";
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration CALM = Duration.ofSeconds(3);

    /** Longer than a full garbage collection of a server. */
    private static final Duration PAUSE = Duration.ofMillis(400);

    /** Of each round. The compilers of three new processes take most of two processors. */
    private static final Duration WARMING = Duration.ofSeconds(12);

    private static final int ROUNDS = 10;
    private static final int WRITERS = 3;

    private final Clock clock = ENVIRONMENT.clock();
    private final AtomicLong towns = new AtomicLong();

    /** The newest acknowledgement, and the longest time without one since it was set to 0. */
    private final AtomicLong last = new AtomicLong();

    private final AtomicLong longest = new AtomicLong();
    private volatile boolean stopped;

    private interface Fault {
        /** Takes the leadership from a server, and returns when the server runs again. */
        void cause(PackagedCluster cluster, int leader) throws IOException, InterruptedException;
    }

    @Override
    public String name() {
        return "failover";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        try (var cluster = new PackagedCluster(DistributionFolder.folder(), folder, ENVIRONMENT)) {
            cluster.start();
            var _ = cluster.client(0, PATIENCE).graphs().create(GRAPH, SCHEMA);
            report.line(
                    "without a write after a planned transfer, in new processes: %s",
                    rounds(cluster, this::transfer));
            report.doing("writing until the servers have compiled their code");
            var _ =
                    rounds(
                            cluster,
                            (servers, leader) -> {
                                transfer(servers, leader);
                                clock.sleep(WARMING);
                            });
            report.line(
                    "without a write and without a fault: %s",
                    rounds(cluster, (_, _) -> clock.sleep(CALM)));
            report.line(
                    "without a write after a planned transfer: %s",
                    rounds(cluster, this::transfer));
            long term = term(cluster);
            String paused = rounds(cluster, this::pause);
            report.line(
                    "without a write during a full garbage collection and a pause of %d ms: %s; %d elections",
                    PAUSE.toMillis(), paused, term(cluster) - term);
            report.line("without a write after kill -9: %s", rounds(cluster, this::kill));
            report.line("without a write after SIGSTOP: %s", rounds(cluster, this::stop));
        }
    }

    private String rounds(PackagedCluster cluster, Fault fault)
            throws IOException, InterruptedException {
        var gaps = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            stopped = false;
            last.set(clock.nanos());
            var writers = new ArrayList<Task<?>>();
            for (int i = 0; i < WRITERS; i++) {
                GraphClient client = cluster.client(i, PATIENCE).graph(GRAPH);
                writers.add(Task.start(ENVIRONMENT.threads(), "writer", () -> write(client)));
            }
            clock.sleep(CALM);
            int leader = cluster.leader(0);
            longest.set(0);
            fault.cause(cluster, leader);
            gaps[round] = longest.get();
            stopped = true;
            for (Task<?> writer : writers) {
                writer.join();
            }
        }
        var samples = new LatencySamples(gaps);
        return "p50 %.0f ms, worst %.0f ms".formatted(samples.median(), samples.millis(1));
    }

    private void write(GraphClient graph) {
        while (!stopped) {
            Row town = Row.upsert("Town", Map.of("code", towns.incrementAndGet()));
            try {
                graph.mutate("main", List.of(town), Optional.empty());
            } catch (ClientException e) {
                throw new IllegalStateException("A write failed in spite of its patience", e);
            }
            long now = clock.nanos();
            longest.accumulateAndGet(now - last.getAndSet(now), Math::max);
        }
    }

    private static long term(PackagedCluster cluster) {
        return cluster.client(0, PATIENCE)
                .call(ClusterEndpoints.LIST_RANGES)
                .groups()
                .getFirst()
                .term();
    }

    /** The leader must keep its term. */
    private void pause(PackagedCluster cluster, int leader)
            throws IOException, InterruptedException {
        PackagedServer server = cluster.servers().get(leader);
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        if (new ProcessBuilder(jcmd, Long.toString(server.pid()), "GC.run").start().waitFor()
                != 0) {
            throw new IOException("jcmd could not start a garbage collection");
        }
        clock.sleep(PAUSE);
        server.pause();
        clock.sleep(PAUSE);
        server.resume();
        clock.sleep(PAUSE);
    }

    private void kill(PackagedCluster cluster, int leader) {
        PackagedServer server = cluster.servers().get(leader);
        server.kill();
        clock.sleep(CALM.multipliedBy(2));
        server.start();
    }

    private void stop(PackagedCluster cluster, int leader) {
        PackagedServer server = cluster.servers().get(leader);
        server.pause();
        clock.sleep(CALM.multipliedBy(2));
        server.resume();
        clock.sleep(CALM);
    }

    private void transfer(PackagedCluster cluster, int leader) {
        int next = (leader + 1) % cluster.servers().size();
        var _ =
                cluster.client(next, PATIENCE)
                        .call(
                                ClusterEndpoints.CHANGE_LEADER,
                                new Cluster.ChangeLeader(cluster.id(next), Optional.empty()));
        clock.sleep(CALM);
    }
}
