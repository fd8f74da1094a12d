package dev.hedgerow.bench;

import dev.hedgerow.bench.cluster.ClusterBench;
import dev.hedgerow.bench.cluster.FailoverBench;
import dev.hedgerow.bench.cluster.GroupBench;
import dev.hedgerow.bench.fleet.BuildsBench;
import dev.hedgerow.bench.fleet.ForwardBench;
import dev.hedgerow.bench.fleet.ManyGraphsBench;
import dev.hedgerow.bench.ladybug.LadybugBench;
import dev.hedgerow.bench.ladybug.LibraryBench;
import dev.hedgerow.bench.ldbc.LdbcBench;
import dev.hedgerow.bench.served.ServedBench;
import dev.hedgerow.bench.tables.ScanBench;
import dev.hedgerow.bench.tables.TableTarget;
import dev.hedgerow.bench.tables.TablesBench;
import dev.hedgerow.bench.trees.TreesBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Runs all benchmarks, or those whose names are given. {@code --peer=NAME=http://HOST:PORT@PID}
 * adds another server of the DynamoDB API to the comparison. {@code --ldbc=DIRECTORY} and {@code
 * --lsqb=DIRECTORY} name the official query texts of these benchmarks, {@code --python=PROGRAM} a
 * Python that has LadybugDB or DoltLite, and {@code --only=PATTERN} the queries or workloads.
 * {@code --before=DIRECTORY} is the distribution of another build (for {@code features}, a Python
 * with its wheels), {@code --neo4j=DIRECTORY} that of Neo4j, and {@code --falkordb=DIRECTORY} that
 * of FalkorDB. {@code --scale}, {@code --effort} and {@code --rounds} shorten or lengthen a run:
 * {@code bolt} takes all three, {@code trees} and {@code sources} take scale and effort, and {@code
 * peers}, {@code features} and {@code served} take scale and rounds.
 */
public final class Main {
    private static final String PEER = "--peer=";

    private static final List<String> OPTIONS =
            List.of(
                    PEER,
                    "--ldbc=",
                    "--lsqb=",
                    "--python=",
                    "--only=",
                    "--before=",
                    "--neo4j=",
                    "--falkordb=",
                    "--typescript=",
                    "--scale=",
                    "--effort=",
                    "--rounds=");

    private Main() {}

    private static Optional<String> option(String[] args, String prefix) {
        return Arrays.stream(args)
                .filter(arg -> arg.startsWith(prefix))
                .map(arg -> arg.substring(prefix.length()))
                .findFirst();
    }

    private static double factor(String[] args, String prefix) {
        return option(args, prefix).map(Double::parseDouble).orElse(1.0);
    }

    public static void main(String[] args) throws Exception {
        var requested =
                Arrays.stream(args)
                        .filter(arg -> OPTIONS.stream().noneMatch(arg::startsWith))
                        .toList();
        List<Benchmark> all = all(args);
        List<String> names = all.stream().map(Benchmark::name).toList();
        for (String name : requested) {
            if (!names.contains(name)) {
                System.err.printf(
                        "hedgerow: an argument must be one of the benchmarks %s or one of the options %s, got '%s'%n",
                        names, OPTIONS, name);
                System.exit(2);
            }
        }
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

    private static List<Benchmark> all(String[] args) {
        List<TableTarget> peers =
                Arrays.stream(args)
                        .filter(arg -> arg.startsWith(PEER))
                        .map(arg -> TableTarget.peer(arg.substring(PEER.length())))
                        .toList();
        return List.of(
                new StoreBench(),
                new GroupBench(),
                new ClusterBench(),
                new FailoverBench(),
                new GraphBench(),
                new CypherBench(),
                new FloorBench(),
                new LargeGraphBench(),
                new LdbcBench(option(args, "--ldbc=").map(Path::of)),
                new LadybugBench(
                        option(args, "--python=").orElse("python3"),
                        option(args, "--lsqb=").map(Path::of),
                        option(args, "--only=").orElse("")),
                new BoltBench(
                        option(args, "--python=").orElse("python3"),
                        option(args, "--neo4j=").map(Path::of),
                        option(args, "--before=").map(Path::of),
                        Arrays.stream(args)
                                .filter(arg -> arg.matches("--(only|scale|effort|rounds)=.*"))
                                .toList()),
                served(args),
                new LibraryBench(option(args, "--python=")),
                PeersBench.costs(
                        option(args, "--python="),
                        factor(args, "--scale="),
                        option(args, "--rounds=")),
                PeersBench.features(
                        option(args, "--python="),
                        factor(args, "--scale="),
                        Arrays.stream(args)
                                .filter(arg -> arg.matches("--(only|rounds|before|typescript)=.*"))
                                .toList()),
                new PeersBench("peers", "anomalies", option(args, "--python="), List.of()),
                new HttpBench(),
                new BuildsBench(option(args, "--before=").map(Path::of)),
                new ForwardBench(),
                new ManyGraphsBench(option(args, "--only=").orElse("")),
                new ReviewBench(),
                new SourcesBench(
                        option(args, "--before=").map(Path::of),
                        option(args, "--only=").orElse(""),
                        factor(args, "--scale="),
                        factor(args, "--effort=")),
                new RemotesBench(option(args, "--only=").orElse("")),
                new TreesBench(
                        option(args, "--python=").orElse("python3"),
                        option(args, "--only=").orElse(""),
                        factor(args, "--scale="),
                        factor(args, "--effort=")),
                new TablesBench(peers),
                new ScanBench());
    }

    private static Benchmark served(String[] args) {
        return new ServedBench(
                option(args, "--before=").map(Path::of),
                option(args, "--falkordb=").map(Path::of),
                option(args, "--only=").orElse(""),
                factor(args, "--scale="),
                option(args, "--rounds=").map(Integer::parseInt).orElse(3));
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
