package dev.hedgerow.bench.fleet;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Operation;
import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.LatencySamples;
import dev.hedgerow.bench.Report;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What grows with the number of graphs.
 *
 * @param only {@code customers} for {@link CustomerGraphs}, {@code cells} for 100,000 empty graphs
 *     in three cells, or empty for both
 */
public record ManyGraphsBench(String only) implements Benchmark {
    private static final int STEP = 10_000;
    private static final int GRAPHS = 100_000;
    private static final int CONNECTIONS = 8;
    private static final Duration IDLE = Duration.ofSeconds(20);

    @Override
    public String name() {
        return "many-graphs";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        if (!only.equals("cells")) {
            new CustomerGraphs(folder.resolve("customers"), report).run();
        }
        if (!only.equals("customers")) {
            fillCells(folder, report);
        }
    }

    private static void fillCells(Path folder, Report report)
            throws IOException, InterruptedException {
        try (var fleet = new MeasuredFleet(folder)) {
            fleet.add("east", "west");
            List<Side> tenants =
                    IntStream.range(0, GRAPHS / MeasuredFleet.TENANT_GRAPHS)
                            .mapToObj(i -> fleet.tenant("t" + i))
                            .toList();
            for (int made = 0; made < GRAPHS; made += STEP) {
                report.line(
                        "creation after %,d graphs: %s",
                        made,
                        tenants.get(made / MeasuredFleet.TENANT_GRAPHS)
                                .send(Requests.CREATE, CONNECTIONS, STEP));
            }
            survey(fleet, HedgerowClient.connect(tenants.getFirst().address()), report);
        }
    }

    private static void survey(MeasuredFleet fleet, HedgerowClient tenant, Report report)
            throws IOException, InterruptedException {
        HedgerowClient operator = fleet.control().client();
        report.line(
                "a page of 100 graphs: %s",
                LatencySamples.during(
                        IDLE.toNanos(),
                        50,
                        _ -> tenant.graphs().list(Optional.of(100), Optional.empty())));
        long begin = System.nanoTime();
        Operation compared =
                operator.operations()
                        .watch(
                                operator.call(
                                                FleetEndpoints.RECONCILE_FLEET,
                                                new Cell.Reconcile(Optional.of(true)))
                                        .id(),
                                _ -> {});
        report.line("reconcile %s in %.1f s", compared.state(), (System.nanoTime() - begin) / 1e9);
        long used = fleet.cpuNanos();
        Environment.system().clock().sleep(IDLE);
        report.line(
                "idle: %.3f cores for all servers",
                (fleet.cpuNanos() - used) / (double) IDLE.toNanos());
        List<Cell> cells = operator.call(FleetEndpoints.LIST_CELLS).cells();
        for (int i = 0; i < cells.size(); i++) {
            Cell cell = cells.get(i);
            report.line(
                    "%s: %,d graphs, %d MiB stored, %d MiB resident",
                    cell.name(),
                    cell.graphs(),
                    cell.storedBytes() >> 20,
                    fleet.servers().get(i).residentMebibytes());
        }
    }
}
