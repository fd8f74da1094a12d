package dev.hedgerow.bench.trees;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The CPU time of each {@link Workload} on a typed and an open graph, and on DoltLite if Python has
 * it. One client takes the steps in turn. The run fails if two contenders give different answers.
 *
 * @param only a pattern for the names of the workloads
 * @param scale a factor for the rows, of which there are 460,000 at 1
 * @param effort a factor for the steps, at most 1
 */
public record TreesBench(String python, String only, double scale, double effort)
        implements Benchmark {
    private static final int ORDERS = 30_000;

    @Override
    public String name() {
        return "trees";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        boolean hasPeer = DoltLite.isInstalled(python);
        if (!hasPeer) {
            report.line("without a peer: name a Python that has doltlite with --python=PROGRAM");
        }
        for (Workload workload : Workload.values()) {
            String name = workload.name().toLowerCase(Locale.ROOT);
            if (!Pattern.compile(only).matcher(name).find()) {
                continue;
            }
            Optional<TreeRun.Result> peer = Optional.empty();
            if (hasPeer) {
                peer = Optional.of(measure(new DoltLite(python, folder.resolve(name)), workload));
                print(report, name, "DoltLite", peer.get(), peer);
            }
            Optional<List<String>> expected = peer.map(TreeRun.Result::answers);
            for (String kind : List.of("typed", "open")) {
                var server =
                        new HedgerowServer(folder.resolve(name + "-" + kind), kind.equals("open"));
                TreeRun.Result result = measure(server, workload);
                if (!expected.orElse(result.answers()).equals(result.answers())) {
                    throw new IllegalStateException(
                            "The %s graph gives other answers in %s".formatted(kind, name));
                }
                expected = Optional.of(result.answers());
                print(report, name, kind, result, peer);
            }
        }
    }

    private TreeRun.Result measure(Contender contender, Workload workload) {
        try (contender) {
            int steps = Math.clamp(Math.round(workload.steps * effort), 1, workload.steps);
            return new TreeRun(contender, workload, (int) (ORDERS * scale)).run(steps);
        }
    }

    private static void print(
            Report report,
            String workload,
            String kind,
            TreeRun.Result result,
            Optional<TreeRun.Result> peer) {
        report.line(
                "%-8s %-8s %7.2f s of CPU%s: %s",
                workload,
                kind,
                result.seconds(),
                peer.map(each ->
                                String.format(
                                        Locale.ROOT,
                                        ", ratio %5.2f",
                                        result.seconds() / each.seconds()))
                        .orElse(""),
                result.cpuNanos().entrySet().stream()
                        .map(each ->
                                String.format(
                                        Locale.ROOT,
                                        "%s %.2f",
                                        each.getKey(),
                                        each.getValue() / 1e9))
                        .collect(Collectors.joining(", ")));
    }
}
