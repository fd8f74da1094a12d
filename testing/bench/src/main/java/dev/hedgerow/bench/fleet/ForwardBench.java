package dev.hedgerow.bench.fleet;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.Report;
import java.nio.file.Path;

/** Requests through another cell, against the same at the owner. */
public final class ForwardBench implements Benchmark {
    @Override
    public String name() {
        return "forward";
    }

    @Override
    public void run(Path folder, Report report) throws InterruptedException {
        try (var fleet = new MeasuredFleet(folder)) {
            Side owner = fleet.through(0);
            Requests.prepare(owner.address());
            fleet.add("east");
            report.line("%s", fleet.through(1).against(owner, Requests.QUERY, 450));
            report.line("%s", fleet.through(1).against(owner, Requests.COMMIT, 60));
        }
    }
}
