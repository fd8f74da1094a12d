package dev.hedgerow.bench.fleet;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.MeasuredServer;
import dev.hedgerow.bench.Report;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** One server of this build against one of another distribution. */
public record BuildsBench(Optional<Path> before) implements Benchmark {
    private static final int STARTS = 20;
    private static final int WARM_UP_STARTS = 2;

    @Override
    public String name() {
        return "builds";
    }

    @Override
    public void run(Path folder, Report report) throws InterruptedException {
        if (before.isEmpty()) {
            report.line("left out: name another distribution with --before=DIRECTORY");
            return;
        }
        try (var own = MeasuredServer.start(folder.resolve("own"));
                var other =
                        MeasuredServer.start(before.get(), folder.resolve("before"), Map.of())) {
            Side now = prepare(own);
            Side baseline = prepare(other);
            report.line("%s", now.against(baseline, Requests.QUERY, 500));
            // After only 10,000 commits, the JIT compiler still takes half of the CPU time.
            report.line("%s", now.against(baseline, Requests.COMMIT, 500));
            report.line("%s", now.against(baseline, Requests.CREATE, 10));
        }
        report.line("%s", starts(folder, before.get()));
    }

    /** Restarts both servers in turns. The first rounds write their class archives. */
    private static String starts(Path folder, Path baseline) {
        double[] own = new double[STARTS];
        double[] other = new double[STARTS];
        for (int round = -WARM_UP_STARTS; round < STARTS; round++) {
            int place = Math.max(round, 0);
            for (boolean isOwn : round % 2 == 0 ? List.of(true, false) : List.of(false, true)) {
                try (var server =
                        isOwn
                                ? MeasuredServer.start(folder.resolve("own"))
                                : MeasuredServer.start(
                                        baseline, folder.resolve("before"), Map.of())) {
                    (isOwn ? own : other)[place] = server.startMillis();
                }
            }
        }
        return String.format(
                Locale.ROOT,
                "START: %.0f ms against %.0f ms; %.2fx the time",
                median(Arrays.stream(own)),
                median(Arrays.stream(other)),
                median(IntStream.range(0, STARTS).mapToDouble(round -> own[round] / other[round])));
    }

    private static double median(DoubleStream values) {
        return values.sorted().toArray()[STARTS / 2];
    }

    private static Side prepare(MeasuredServer server) {
        Requests.prepare(server.address());
        return new Side(server.address(), server::processorNanos);
    }
}
