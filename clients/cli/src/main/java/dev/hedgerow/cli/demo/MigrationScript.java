package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Schema;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphClient;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The steps of {@code hedgerow demo --migration}: a schema change rewrites all rows. A later
 * operation ends before it, and then its server is killed.
 */
record MigrationScript(DemoOutput out, SingleServer server) {
    private static final String GRAPH = "meters";

    /** Enough for a conversion of some seconds. */
    private static final long ROWS = 1_000_000;

    private static final String BEFORE = "node Meter { id: I64 @key  reading: I64 }";
    private static final String AFTER =
            "node Meter { id: I64 @key  reading: I64 @convert(\"reading * 1000\") }";

    /** The sum shows any row that is converted twice, or not at all. */
    private static final String SUM =
            "MATCH (m:Meter) RETURN count(*) AS meters, sum(m.reading) AS total";

    void run() {
        out.step("Create a million meters that each read 1 kWh", this::create);
        out.step(
                "Start a schema change that converts the readings to Wh",
                () -> {
                    out.line(AFTER);
                    String change =
                            graph().applySchema(
                                            new Schema.ChangeSchema(
                                                    AFTER,
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    Optional.empty()))
                                    .operation()
                                    .orElseThrow()
                                    .id();
                    var _ =
                            out.await(
                                    "rows are converted",
                                    () ->
                                            server.client()
                                                    .operations()
                                                    .show(change)
                                                    .progress()
                                                    .filter(progress -> progress.done() > 0));
                    out.step(
                            "Proof 1: a later operation ends first, and the earlier one stays in flight",
                            () -> overtake(change));
                    out.step(
                            "Proof 2: kill the server with -9 in the middle of the conversion",
                            () -> crash(change));
                });
    }

    private GraphClient graph() {
        return server.client().graph(GRAPH);
    }

    private void create() {
        var _ = server.client().graphs().create(GRAPH, BEFORE);
        var csv = new StringBuilder("id,reading\n");
        for (long id = 0; id < ROWS; id++) {
            csv.append(id).append(",1\n");
        }
        server.shell().write("meters.csv", csv.toString());
        var _ = server.shell().run("load", GRAPH, "--node", "Meter=meters.csv");
        out.line(BEFORE);
    }

    private void overtake(String change) {
        var operations = server.client().operations();
        var task =
                new Automation.Task(
                        Optional.empty(),
                        "expire-branches",
                        GRAPH,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        Operation later =
                operations.watch(operations.start(List.of(task)).getFirst().id(), _ -> {});
        List<Operation> inFlight =
                operations
                        .list(
                                Optional.of(GRAPH),
                                Optional.of("in-flight"),
                                Optional.empty(),
                                Optional.empty())
                        .operations();
        out.line("started a short operation that deletes expired branches; the newest is first:");
        var _ = server.shell().run("operation", "list", "--graph", GRAPH);
        var _ = server.shell().run("operation", "list", "--graph", GRAPH, "--in-flight");
        DemoOutput.require(
                later.succeeded() && inFlight.stream().anyMatch(each -> each.id().equals(change)),
                "the earlier operation must be in flight");
    }

    private void crash(String change) {
        Operation.Progress progress =
                server.client().operations().show(change).progress().orElseThrow();
        server.kill();
        out.line(
                "killed after %s of %s rows"
                        .formatted(TextFormat.count(progress.done()), TextFormat.count(ROWS)));
        server.restart();
        DemoOutput.require(
                server.client().operations().show(change).endedAt().isEmpty(),
                "the kill must interrupt the change");
        out.line("Nobody repairs anything. A reader sees all old readings or all new ones:");
        var _ = server.shell().run("query", GRAPH, SUM);
        DemoOutput.require(
                List.of(ROWS, 1_000 * ROWS).contains(total()),
                "a reader must see no half-converted graph");
        Operation ended = server.client().operations().watch(change, _ -> {});
        out.line("%s has resumed by itself, and %s".formatted(ended.kind(), ended.state()));
        var _ = server.shell().run("query", GRAPH, SUM);
        DemoOutput.require(
                ended.succeeded() && total() == 1_000 * ROWS,
                "the interrupted change must convert each row once");
    }

    private long total() {
        return ((Number)
                        Objects.requireNonNull(
                                graph().query(Query.of(SUM)).rows().getFirst().getLast()))
                .longValue();
    }
}
