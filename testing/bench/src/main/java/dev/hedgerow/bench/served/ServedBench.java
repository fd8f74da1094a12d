package dev.hedgerow.bench.served;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.DistributionFolder;
import dev.hedgerow.bench.Report;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/**
 * CPU time, calls per second and latency of warm servers. The run fails if a call fails, or if an
 * answer differs from the model.
 *
 * @param before the distribution of another build
 * @param falkordb a directory with {@code redis-server} and {@code falkordb.so}
 * @param only a pattern for {@link Workload#matches}, such as {@code read|fleet|mix/16}; empty for
 *     all workloads
 * @param scale a factor for the {@link Dataset}
 * @param rounds how many rounds of each workload count, at least 1
 */
public record ServedBench(
        Optional<Path> before, Optional<Path> falkordb, String only, double scale, int rounds)
        implements Benchmark {
    @Override
    public String name() {
        return "served";
    }

    @Override
    public void run(Path folder, Report report)
            throws IOException, InterruptedException, ExecutionException {
        if (rounds < 1) {
            throw new IllegalArgumentException("--rounds must be at least 1, got " + rounds);
        }
        if (!Files.exists(Path.of("/proc/self/task"))) {
            report.line("left out: it needs Linux");
            return;
        }
        Dataset data = Dataset.generate(scale);
        Pattern chosen = Pattern.compile(only.isEmpty() ? ".*" : only);
        List<Workload> workloads =
                new Workloads(data).all().stream().filter(each -> each.matches(chosen)).toList();
        if (workloads.isEmpty()) {
            report.line("left out: --only=%s matches no group, workload or WORKLOAD/CLIENTS", only);
            return;
        }
        var servers = new ArrayList<Server>();
        try {
            start(folder, servers, report);
            boolean hasFleet = workloads.stream().anyMatch(w -> w.group().equals(Workload.FLEET));
            load(servers, data, hasFleet, report);
            measure(workloads, servers, report);
        } finally {
            servers.forEach(Server::close);
        }
    }

    /** Adds each server as it starts, so that the caller stops it even if the next one fails. */
    private void start(Path folder, List<Server> servers, Report report)
            throws IOException, InterruptedException {
        servers.add(new HedgerowServer(DistributionFolder.folder(), folder.resolve("own"), ""));
        if (before.isPresent()) {
            servers.add(new HedgerowServer(before.get(), folder.resolve("before"), Results.BEFORE));
        }
        if (falkordb.isPresent()) {
            var peer = new FalkorServer(falkordb.get().toAbsolutePath(), folder.resolve("peer"));
            servers.add(peer);
            report.line("FalkorDB %s with appendfsync always", peer.version());
        }
        if (servers.size() == 1) {
            report.line("without a peer: name one with --falkordb=DIRECTORY or --before=DIRECTORY");
        }
    }

    private static void load(List<Server> servers, Dataset data, boolean hasFleet, Report report)
            throws InterruptedException, ExecutionException {
        var loads = new ArrayList<Callable<Server>>();
        for (Server server : servers) {
            loads.add(() -> {
                server.load(data, hasFleet, report);
                return server;
            });
        }
        try (var threads = Executors.newFixedThreadPool(servers.size())) {
            for (Future<Server> load : threads.invokeAll(loads)) {
                var _ = load.get();
            }
        }
    }

    private void measure(List<Workload> workloads, List<Server> servers, Report report)
            throws IOException, InterruptedException {
        var results = new Results(report);
        results.printHeader();
        for (Workload workload : workloads) {
            results.add(workload, new Contest(workload, servers).run(rounds));
        }
        results.printMeans();
        var system = ManagementFactory.getOperatingSystemMXBean();
        report.line(
                "the load average of the last minute was %.1f on %d CPUs",
                system.getSystemLoadAverage(), system.getAvailableProcessors());
        if (results.failures() > 0) {
            throw new IOException("A workload has failed, or its answers differ; see above");
        }
    }
}
