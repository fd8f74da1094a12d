package dev.hedgerow.bench.fleet;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.MeasuredNode;
import dev.hedgerow.bench.Report;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** One node of this build against one of another distribution. */
public record BuildsBench(Optional<Path> before) implements Benchmark {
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
        try (var own = MeasuredNode.start(folder.resolve("own"));
                var other = MeasuredNode.start(before.get(), folder.resolve("before"), Map.of())) {
            Side now = prepare(own);
            Side baseline = prepare(other);
            report.line("%s", now.against(baseline, Requests.QUERY, 500));
            report.line("%s", now.against(baseline, Requests.COMMIT, 100));
            report.line("%s", now.against(baseline, Requests.CREATE, 10));
        }
    }

    private static Side prepare(MeasuredNode node) {
        Requests.prepare(node.address());
        return new Side(node.address(), node::processorNanos);
    }
}
