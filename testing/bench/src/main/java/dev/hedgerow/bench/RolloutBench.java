package dev.hedgerow.bench;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.harness.Postgres;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Customers on one database with one {@code source.json}: what a renamed column and a change for
 * one tenant cost the server and PostgreSQL. It fails if a source pauses or fails, or if that
 * change refreshes another graph. Needs Linux, for the CPU time of ended processes.
 *
 * <p>The figures include the polling, which is five requests a second and one for each graph. The
 * step "idle" is the baseline for a step of the same duration.
 */
record RolloutBench(Postgres postgres, MeasuredServer server, int customers, Report report) {
    private static final Clock CLOCK = Environment.system().clock();
    private static final String DATABASE = "customers";
    private static final Duration QUIET = Duration.ofSeconds(1);

    /** Longer than the quiet period, and than the 5 seconds in which a source notices DDL. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    private interface Step {
        void run() throws IOException;
    }

    /** Totals since the start. */
    private record Usage(
            long nanos,
            long serverNanos,
            double postgresSeconds,
            long transactions,
            long sessions) {}

    void run(Path folder) throws IOException, SQLException {
        check(customers > 1, "--scale must give at least 2 customers, got " + customers);
        postgres.sql("postgres", "CREATE DATABASE " + DATABASE);
        postgres.sql(DATABASE, tables());
        measure("add %,d customers".formatted(customers), () -> tenants().forEach(this::add));
        CLOCK.sleep(SETTLING);
        measure("idle", () -> CLOCK.sleep(SETTLING));

        Path directory = Files.createDirectory(folder.resolve("db"));
        Files.writeString(
                directory.resolve("source.json"),
                source(", \"renamedColumns\": {\"memo\": \"note\"}"));
        measure("declare the rename with one apply", () -> apply(directory));
        List<Source> declared = sources();
        measure(
                "rename the column, until all graphs are fresh",
                () -> {
                    postgres.sql(DATABASE, "ALTER TABLE orders RENAME memo TO note");
                    tenants().forEach(tenant -> awaitRefresh(tenant, declared.get(tenant - 1)));
                });
        changeOneTenant();
        report.line("no source has paused, and the change has refreshed no other graph");
    }

    /**
     * The line is inserted in a transaction without its order, so the log does not show its tenant.
     */
    private void changeOneTenant() throws IOException, SQLException {
        CLOCK.sleep(SETTLING);
        List<Source> before = sources();
        measure(
                "change an order and a line of one tenant, until its query has run",
                () -> {
                    postgres.sql(DATABASE, "UPDATE orders SET note = 'renamed' WHERE id = 1");
                    postgres.sql(DATABASE, "INSERT INTO lines (order_id, amount) VALUES (1, 12)");
                    var changed =
                            Query.builder(
                                            "MATCH (o:Order {memo: 'renamed', total: 42}) RETURN o.id")
                                    .build();
                    await(() -> !server.client().graph(graph(1)).query(changed).rows().isEmpty());
                });
        CLOCK.sleep(SETTLING);
        List<Source> after = sources();
        List<Integer> refreshed =
                tenants()
                        .filter(tenant ->
                                !after.get(tenant - 1).state().equals("fresh")
                                        || isRefreshed(
                                                before.get(tenant - 1), after.get(tenant - 1)))
                        .boxed()
                        .toList();
        check(refreshed.equals(List.of(1)), "Only tenant 1 must be refreshed, got " + refreshed);
    }

    private IntStream tenants() {
        return IntStream.rangeClosed(1, customers);
    }

    private static String graph(int tenant) {
        return "cust/" + tenant;
    }

    /** Each tenant has 20 orders of 3 lines. The orders 1 to 20 are those of tenant 1. */
    private String tables() {
        return """
        CREATE TABLE orders (id int PRIMARY KEY, tenant_id int NOT NULL, memo text);
        CREATE TABLE lines (id serial PRIMARY KEY, order_id int NOT NULL REFERENCES orders, amount int);
        ALTER TABLE orders REPLICA IDENTITY FULL;
        INSERT INTO orders SELECT i, (i + 19) / 20, 'order ' || i FROM generate_series(1, 20 * %d) i;
        INSERT INTO lines (order_id, amount) SELECT id, 10 FROM orders, generate_series(1, 3);
        CREATE INDEX ON orders (tenant_id); CREATE INDEX ON lines (order_id); ANALYZE
        """
                .formatted(customers);
    }

    private String source(String renames) {
        return """
        {"address": "%s", "tenantColumn": "tenant_id", "quietPeriod": "%ds", "mapping": [
          {"table": "public.orders", "type": "Order"%s},
          {"table": "public.lines", "type": "Line",
           "references": [{"edge": "PartOf", "columns": ["order_id"], "target": "public.orders"}]},
          {"table": "totals", "type": "Order",
           "query": "SELECT o.tenant_id, o.id, sum(l.amount) AS total FROM orders o JOIN lines l ON l.order_id = o.id GROUP BY 1, 2"}]}
        """
                .formatted(postgres.address(DATABASE), QUIET.toSeconds(), renames);
    }

    /** The request of {@code apply --where}, without a process for each customer. */
    private void add(int tenant) {
        var parameters =
                new Schema.SourceParameters(
                        Optional.empty(),
                        Optional.of(Postgres.PASSWORD),
                        Optional.of(new Source.Filter("tenant_id", Integer.toString(tenant))),
                        Optional.empty(),
                        Optional.empty());
        var request =
                new Schema.ChangeGraphs(
                        graph(tenant),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Map.of("source.json", source(""))),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(parameters));
        Operation added =
                server.client()
                        .operations()
                        .watch(server.client().graphs().applySchema(request).id(), _ -> {});
        check(added.succeeded(), "Cannot add %s: %s".formatted(graph(tenant), added.failure()));
    }

    private void apply(Path directory) throws IOException {
        Path output = directory.resolveSibling("apply.log");
        var command =
                new ProcessBuilder(
                                DistributionFolder.folder().resolve("bin/hedgerow").toString(),
                                "apply",
                                "cust/*",
                                directory.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        command.environment().put("HOME", directory.resolveSibling("home").toString());
        command.environment().put("HEDGEROW_URL", server.address().url().toString());
        command.environment().put("HEDGEROW_TOKEN", server.address().token().orElseThrow());
        int code = command.start().onExit().join().exitValue();
        String printed = Files.readString(output);
        check(
                code == 0 && printed.contains("changed, 0 already up to date, 0 failed"),
                "apply must change all graphs, got: " + printed);
    }

    private List<Source> sources() {
        return tenants().mapToObj(this::show).toList();
    }

    /** A source keeps its last failure, so this also finds a pause that is over. */
    private Source show(int tenant) {
        Source source =
                server.client().call(SourceEndpoints.SHOW_SOURCE, new OfGraph(graph(tenant)));
        check(
                !source.state().equals("paused") && source.failure().isEmpty(),
                "The source of %s is %s after %s"
                        .formatted(source.graph(), source.state(), source.failure()));
        return source;
    }

    private static boolean isRefreshed(Source before, Source after) {
        return !after.operation().equals(before.operation());
    }

    private void awaitRefresh(int tenant, Source before) {
        await(() -> {
            Source now = show(tenant);
            return isRefreshed(before, now) && now.state().equals("fresh");
        });
    }

    private static void await(BooleanSupplier condition) {
        for (Deadline deadline = CLOCK.deadline(Duration.ofMinutes(30));
                !condition.getAsBoolean();
                CLOCK.sleep(Duration.ofMillis(200))) {
            check(!deadline.passed(CLOCK), "A graph has not followed within 30 minutes");
        }
    }

    private static void check(boolean holds, String message) {
        if (!holds) {
            throw new AssertionError(message);
        }
    }

    private void measure(String name, Step step) throws IOException, SQLException {
        Usage before = usage();
        step.run();
        Usage after = usage();
        report.line(
                "%s: %.1f s; the server %.1f s of CPU; PostgreSQL %.1f s of CPU, %,d transactions, %,d connections",
                name,
                (after.nanos() - before.nanos()) / 1e9,
                (after.serverNanos() - before.serverNanos()) / 1e9,
                after.postgresSeconds() - before.postgresSeconds(),
                after.transactions() - before.transactions(),
                after.sessions() - before.sessions());
    }

    /** A connection that stays open reports its transactions a few seconds late. */
    private Usage usage() throws IOException, SQLException {
        try (var connection = postgres.connect("postgres");
                var statement = connection.createStatement();
                var row =
                        statement.executeQuery(
                                "SELECT pg_backend_pid(), xact_commit + xact_rollback, sessions FROM pg_stat_database WHERE datname = '%s'"
                                        .formatted(DATABASE))) {
            check(row.next(), "The database has no statistics");
            ProcessHandle postmaster =
                    ProcessHandle.of(row.getLong(1)).flatMap(ProcessHandle::parent).orElseThrow();
            return new Usage(
                    System.nanoTime(),
                    server.processorNanos(),
                    processorSeconds(postmaster),
                    row.getLong(2),
                    row.getLong(3));
        }
    }

    /** Of a process and its children, running or ended: the fields 14 to 17 in proc_pid_stat(5). */
    private static double processorSeconds(ProcessHandle parent) throws IOException {
        String stat = Files.readString(Path.of("/proc/%d/stat".formatted(parent.pid())));
        long ticks =
                Arrays.stream(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1), 11, 15)
                        .mapToLong(Long::parseLong)
                        .sum();
        long millis =
                parent.children()
                        .flatMap(child -> child.info().totalCpuDuration().stream())
                        .mapToLong(Duration::toMillis)
                        .sum();
        return ticks / 100.0 + millis / 1e3;
    }
}
