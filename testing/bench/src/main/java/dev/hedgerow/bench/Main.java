package dev.hedgerow.bench;

import dev.hedgerow.bench.cluster.ClusterBench;
import dev.hedgerow.bench.cluster.FailoverBench;
import dev.hedgerow.bench.cluster.GroupBench;
import dev.hedgerow.bench.ldbc.LdbcBench;
import dev.hedgerow.bench.tables.ScanBench;
import dev.hedgerow.bench.tables.TableTarget;
import dev.hedgerow.bench.tables.TablesBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Runs all benchmarks, or those whose names are given. {@code --peer=NAME=http://HOST:PORT@PID}
 * adds another server of the DynamoDB API to the comparison.
 */
public final class Main {
    private static final String PEER = "--peer=";

    private Main() {}

    public static void main(String[] args) throws Exception {
        var requested = Arrays.stream(args).filter(arg -> !arg.startsWith(PEER)).toList();
        List<TableTarget> peers =
                Arrays.stream(args)
                        .filter(arg -> arg.startsWith(PEER))
                        .map(arg -> TableTarget.peer(arg.substring(PEER.length())))
                        .toList();
        List<Benchmark> all =
                List.of(
                        new StoreBench(),
                        new GroupBench(),
                        new ClusterBench(),
                        new FailoverBench(),
                        new GraphBench(),
                        new CypherBench(),
                        new LargeGraphBench(),
                        new LdbcBench(),
                        new HttpBench(),
                        new ReviewBench(),
                        new TablesBench(peers),
                        new ScanBench());
        var report = new Report(System.out);
        for (Benchmark benchmark : all) {
            if (requested.isEmpty() || requested.contains(benchmark.name())) {
                System.out.println(benchmark.name());
                Path folder = Files.createTempDirectory("hedgerow-bench");
                try {
                    benchmark.run(folder, report);
                } finally {
                    delete(folder);
                }
            }
        }
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
