package dev.hedgerow.bench.cluster;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.DistributionFolder;
import dev.hedgerow.bench.HttpLoad;
import dev.hedgerow.bench.Memory;
import dev.hedgerow.bench.Report;
import dev.hedgerow.bench.tables.PutLoad;
import dev.hedgerow.client.Address;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Measures three packaged servers that form a cluster. */
public final class ClusterBench implements Benchmark {
    private static final Environment ENVIRONMENT = Environment.system();
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final List<String> DYNAMODB = List.of("--dynamodb-port", "0");
    private static final String GRAPH = "towns";
    private static final String SCHEMA = "node Town { code: I64 @key }";

    private static final Duration SETTLING = Duration.ofSeconds(20);
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** A request is many times slower until three processes have compiled what it needs. */
    private static final Duration WARMING = Duration.ofSeconds(150);

    private static final Duration WARMING_MAX = Duration.ofMinutes(6);

    /** The compilers of warm servers together use less of a core. */
    private static final double COMPILER_SHARE_MAX = 0.04;

    private static final Duration MEASURED = Duration.ofSeconds(8);
    private static final int ROUNDS = 9;
    private static final int CONNECTIONS = 32;
    private static final List<Integer> WRITERS = List.of(1, 8, 64);

    private final AtomicLong towns = new AtomicLong();

    @Override
    public String name() {
        return "cluster";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        Path alone = Files.createDirectories(folder.resolve("alone"));
        Path together = Files.createDirectories(folder.resolve("together"));
        try (var server =
                        new PackagedServer(
                                DistributionFolder.folder(),
                                alone.resolve("data"),
                                ENVIRONMENT,
                                DYNAMODB);
                var cluster =
                        new PackagedCluster(
                                DistributionFolder.folder(),
                                together,
                                ENVIRONMENT,
                                Optional.empty(),
                                DYNAMODB)) {
            report.doing("starting a cluster and a single server");
            server.start();
            cluster.start();
            idle("in the first minute of the processes", cluster, report);
            PutLoad load = putLoad(cluster.servers());
            puts(load, cluster.servers(), report);
            idle("after these writes", cluster, report);
            commits(List.of(server), cluster.servers(), report);
            withTwoGroups(cluster, load, report);
        }
    }

    private void withTwoGroups(PackagedCluster cluster, PutLoad load, Report report)
            throws IOException, InterruptedException {
        var client = cluster.client(0, PATIENCE);
        var _ =
                client.call(
                        ClusterEndpoints.MOVE_RANGE,
                        Cluster.Move.ofTable(PutLoad.TABLE, Optional.empty(), 1));

        report.line("with the table in group 1:");
        puts(load, cluster.servers(), report);
        HttpLoad _ = commits(cluster.servers(), CONNECTIONS, IDLE);
        for (int writers : WRITERS) {
            report.line(
                    "graph commits, %d writers: cluster %s",
                    writers, commits(cluster.servers(), writers, MEASURED));
        }
        idle("after these writes", cluster, report);
    }

    private static long entries(PackagedCluster cluster) {
        return cluster.client(0, PATIENCE).call(ClusterEndpoints.LIST_RANGES).groups().stream()
                .mapToLong(Cluster.Group::committed)
                .sum();
    }

    private static long processorNanos(List<PackagedServer> servers) {
        return servers.stream()
                .map(server -> ProcessHandle.of(server.pid()).orElseThrow().info())
                .mapToLong(info -> info.totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }

    private static void idle(String when, PackagedCluster cluster, Report report)
            throws IOException {
        report.doing("an idle cluster");
        long entries = entries(cluster);
        ENVIRONMENT.clock().sleep(SETTLING);
        List<PackagedServer> servers = cluster.servers();
        long[] before =
                servers.stream().mapToLong(server -> processorNanos(List.of(server))).toArray();
        ENVIRONMENT.clock().sleep(IDLE);
        DoubleSummaryStatistics shares =
                IntStream.range(0, servers.size())
                        .mapToDouble(i ->
                                100.0
                                        * (processorNanos(List.of(servers.get(i))) - before[i])
                                        / IDLE.toNanos())
                        .summaryStatistics();
        entries = entries(cluster) - entries;
        long most = 0;
        for (PackagedServer server : servers) {
            most = Math.max(most, Memory.residentMebibytes(server.pid()));
        }
        report.line(
                "idle %s: %.2f %% of a core a server, at most %.2f %%; at most %d MiB resident, %.0f log entries a minute",
                when,
                shares.getAverage(),
                shares.getMax(),
                most,
                60.0 * entries / SETTLING.plus(IDLE).toSeconds());
    }

    private static PutLoad putLoad(List<PackagedServer> servers) throws InterruptedException {
        var requested =
                new AccessKey.CreateKey(
                        "bench", Optional.empty(), Optional.of(List.of("admin")), Optional.empty());
        var key = servers.getFirst().client(PATIENCE).call(TableEndpoints.CREATE_KEY, requested);
        List<URI> urls =
                servers.stream()
                        .map(server -> URI.create(server.dynamodb().orElseThrow()))
                        .toList();
        return new PutLoad(urls, key);
    }

    private static void puts(PutLoad load, List<PackagedServer> servers, Report report)
            throws InterruptedException {
        report.doing("PutItem at all servers");
        int warming = warmUp(load, servers, report);
        var rates = new double[ROUNDS];
        var micros = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long before = processorNanos(servers);
            rates[round] = load.run(CONNECTIONS, MEASURED);
            micros[round] =
                    (processorNanos(servers) - before)
                            / 1e3
                            / (rates[round] * MEASURED.toSeconds());
        }
        Arrays.sort(rates);
        Arrays.sort(micros);
        report.line(
                "PutItem, %d clients at %d servers: %.0f/s, %.0f µs of processors of all servers (%.0f to %.0f), after %d s of load",
                CONNECTIONS,
                servers.size(),
                rates[ROUNDS / 2],
                micros[ROUNDS / 2],
                micros[0],
                micros[ROUNDS - 1],
                warming);
    }

    /** Sends requests until the servers have compiled what these need. Returns the seconds. */
    private static int warmUp(PutLoad load, List<PackagedServer> servers, Report report)
            throws InterruptedException {
        int seconds = 0;
        for (int calm = 0; calm < 2 && seconds < WARMING_MAX.toSeconds(); ) {
            var before = CompilerTime.of(servers);
            double rate = load.run(CONNECTIONS, MEASURED);
            double share =
                    (double) CompilerTime.of(servers).nanosSince(before) / MEASURED.toNanos();
            seconds += (int) MEASURED.toSeconds();
            report.doing("PutItem: %.0f/s, compilers use %.0f %% of a core", rate, 100 * share);
            calm = share < COMPILER_SHARE_MAX ? calm + 1 : 0;
        }
        return seconds;
    }

    private void commits(List<PackagedServer> alone, List<PackagedServer> together, Report report)
            throws InterruptedException {
        report.doing("commits to a graph");
        for (List<PackagedServer> servers : List.of(alone, together)) {
            var _ = servers.getFirst().client(PATIENCE).graphs().create(GRAPH, SCHEMA);
            HttpLoad _ = commits(servers, CONNECTIONS, WARMING);
        }
        for (int writers : WRITERS) {
            HttpLoad one = commits(alone, writers, MEASURED);
            HttpLoad three = commits(together, writers, MEASURED);
            report.line(
                    "graph commits, %d writers: cluster %s; one server %s; %.2fx",
                    writers, three, one, three.perSecond() / one.perSecond());
        }
    }

    private HttpLoad commits(List<PackagedServer> servers, int writers, Duration time)
            throws InterruptedException {
        List<Address> addresses =
                servers.stream()
                        .map(server ->
                                new Address(Address.url(server.url()), servers.getFirst().token()))
                        .toList();
        return HttpLoad.of(
                addresses,
                () -> processorNanos(servers),
                writers,
                time.toNanos(),
                Long.MAX_VALUE,
                (connection, _) -> {
                    long town = towns.incrementAndGet();
                    String body =
                            "{\"on\":\"main\",\"ops\":[{\"op\":\"insert\",\"type\":\"Town\",\"data\":{\"code\":%d}}]}"
                                    .formatted(town);
                    var _ =
                            connection.post(
                                    "/v1/graphs/%s/mutate".formatted(GRAPH), body, "town-" + town);
                });
    }
}
