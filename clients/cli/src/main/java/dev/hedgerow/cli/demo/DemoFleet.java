package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Volume;
import dev.hedgerow.cli.admin.CellCommands;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Three cells on this machine. One is on a volume of the local provider, with a spare instance. */
final class DemoFleet implements DemoServers {
    private static final String ON_VOLUME = "west";
    private static final int CUSTOMERS = 24;
    private static final int VOLUME_GIB = 4_096;
    private static final Duration LOAD = Duration.ofSeconds(1);

    private final DemoOutput out;
    private final Path launcher;
    private final Path folder;
    private final Environment environment;
    private final Map<String, ServerProcess> servers = new LinkedHashMap<>();
    private final ServerProcess control;

    DemoFleet(DemoOutput out, Path launcher, Path folder, int port, Environment environment) {
        this.out = out;
        this.launcher = launcher;
        this.folder = folder;
        this.environment = environment;
        this.control = server("control", port, "--replace-after", "2m");
    }

    private ServerProcess server(String name, int port, String... flags) {
        var server = new ServerProcess(launcher, folder.resolve(name), port, environment);
        server.set("HEDGEROW_PROVIDER", "local:" + folder.resolve("provider").toAbsolutePath());
        server.addFlags(List.of(flags));
        servers.put(name, server);
        return server;
    }

    private ServerProcess cell(HedgerowClient client, String name, String... flags) {
        ServerProcess server = server(name, 0, flags);
        server.set(
                "HEDGEROW_CELL_TOKEN",
                client.call(FleetEndpoints.CREATE_CELL, new Cell.CreateCell(name, Optional.empty()))
                        .token()
                        .orElseThrow());
        var _ = server.begin();
        return server;
    }

    @Override
    public HedgerowClient start() {
        long begun = out.now();
        HedgerowClient client = control.startReady(PATIENCE);
        List<ServerProcess> cells =
                List.of(cell(client, "east"), cell(client, ON_VOLUME, "--on-volume"));
        var _ = server("spare", 0, "--on-volume").begin();
        // a local volume reserves nothing; this one has the same free space as the other cells
        await(
                client,
                client.call(
                        FleetEndpoints.START_PROVIDER_TASK,
                        Volume.ProviderTask.sized(
                                "create-volume", instance(client, "new"), VOLUME_GIB)));
        cells.forEach(ServerProcess::awaitStart);
        out.line(
                "Three cells form a fleet after %s; all requests go to %s"
                        .formatted(out.since(begun), control.url()));
        return client;
    }

    void play(Flights flights) {
        out.step(
                "%d clients each create a graph at the same moment, in two cells"
                        .formatted(CUSTOMERS),
                this::allocate);
        flights.load(out, control.client(PATIENCE));
        out.step("Move it to another cell while a client writes", () -> move(Flights.GRAPH));
        out.step(
                "Kill the server of %s with -9 and wait: after 30 s a spare takes over its volume"
                        .formatted(ON_VOLUME),
                this::replace);
    }

    private static List<String> customers() {
        return IntStream.rangeClosed(1, CUSTOMERS).mapToObj(number -> "cust/" + number).toList();
    }

    private void allocate() {
        HedgerowClient client = control.client(PATIENCE);
        List<Task<?>> creations =
                customers().stream()
                        .<Task<?>>map(name ->
                                Task.start(
                                        environment.threads(),
                                        "demo-customer",
                                        () -> {
                                            // Creations at the same moment see the same loads, and
                                            // could all choose one cell.
                                            String cell =
                                                    customers().indexOf(name) % 2 == 0
                                                            ? "east"
                                                            : ON_VOLUME;
                                            var _ =
                                                    client.graphs()
                                                            .create(
                                                                    new Graph.CreateGraph(
                                                                            name,
                                                                            Optional.empty(),
                                                                            Optional.empty(),
                                                                            Optional.of(
                                                                                    new Cell
                                                                                            .Requirements(
                                                                                            Optional
                                                                                                    .empty(),
                                                                                            Optional
                                                                                                    .empty(),
                                                                                            Optional
                                                                                                    .of(
                                                                                                            cell),
                                                                                            Optional
                                                                                                    .empty()))));
                                            var _ =
                                                    client.graph(name)
                                                            .query(
                                                                    Query.builder(
                                                                                    "CREATE (:Owner {name: $name})")
                                                                            .parameters(
                                                                                    Map.of(
                                                                                            "name",
                                                                                            name))
                                                                            .build());
                                        }))
                        .toList();
        creations.forEach(Task::await);
        List<Cell> cells = client.call(FleetEndpoints.LIST_CELLS).cells();
        out.table(CellCommands.table(cells));
        DemoOutput.require(
                cells.stream().mapToLong(Cell::graphs).sum() == CUSTOMERS,
                "the registry must count each graph once");
        out.line("the registry has all %d graphs".formatted(CUSTOMERS));
        verifyRoutes(client);
    }

    /** Each graph knows its name, so a query that reaches another one shows. */
    private void verifyRoutes(HedgerowClient client) {
        long onVolume = 0;
        for (String name : customers()) {
            DemoOutput.require(
                    client.graph(name)
                            .query(Query.of("MATCH (o:Owner) RETURN o.name"))
                            .rows()
                            .equals(List.of(List.of(name))),
                    "a query must reach " + name);
            onVolume +=
                    client.call(FleetEndpoints.SHOW_PLACEMENT, new OfGraph(name))
                                    .cell()
                                    .equals(ON_VOLUME)
                            ? 1
                            : 0;
        }
        out.line(
                "%d queries through one address each reached their graph, %d of them in %s at %s"
                        .formatted(
                                CUSTOMERS,
                                onVolume,
                                ON_VOLUME,
                                servers.getOrDefault(
                                                ON_VOLUME,
                                                Objects.requireNonNull(servers.get("spare")))
                                        .url()));
    }

    /** Waits for an instance of the provider in a state. */
    private String instance(HedgerowClient client, String state) {
        return awaitProvider(client, each -> each.state().equals(state), "is " + state).id();
    }

    private Volume.Machine awaitProvider(
            HedgerowClient client, Predicate<Volume.Machine> wanted, String what) {
        return out.await(
                "an instance " + what,
                () ->
                        client.call(FleetEndpoints.SHOW_PROVIDER).instances().stream()
                                .filter(wanted)
                                .findFirst());
    }

    private static void await(HedgerowClient client, Operation started) {
        Operation ended = client.operations().watch(started.id(), _ -> {});
        if (!ended.succeeded()) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    ended.kind()
                            + ": "
                            + ended.failure()
                                    .map(Operation.OperationError::detail)
                                    .orElse(ended.state()));
        }
    }

    private void move(String name) {
        HedgerowClient client = control.client(PATIENCE);
        String from = client.call(FleetEndpoints.SHOW_PLACEMENT, new OfGraph(name)).cell();
        String to = from.equals(ON_VOLUME) ? "east" : ON_VOLUME;
        // this client repeats nothing, so any failed request ends the demo
        var writer = new DemoWriter(out, control.client(Duration.ZERO).graph(name), environment);
        Duration pause =
                writer.around(LOAD, () -> await(client, client.graphs().move(name, to)), LOAD);
        out.line(
                "moved from %s to %s with its history; no request failed, and the slowest took %d ms"
                        .formatted(from, to, pause.toMillis()));
        writer.verify();
    }

    private void replace() {
        HedgerowClient client = control.client(PATIENCE);
        List<String> before = heads(client);
        String spare = instance(client, "spare");
        Objects.requireNonNull(servers.remove(ON_VOLUME)).kill();
        long begun = out.now();
        await(
                client,
                awaitProvider(
                                client,
                                each -> each.id().equals(spare) && each.lastOperation().isPresent(),
                                "takes over the volume")
                        .lastOperation()
                        .orElseThrow());
        DemoOutput.require(heads(client).equals(before), "the graphs must survive the replacement");
        Objects.requireNonNull(servers.get("spare")).awaitStart();
        out.line(
                "replaced in %s; all %d graphs have their last commits"
                        .formatted(out.since(begun), before.size()));
        verifyRoutes(client);
        out.table(CellCommands.table(client.call(FleetEndpoints.LIST_CELLS).cells()));
    }

    private static List<String> heads(HedgerowClient client) {
        return client.graphs().all().stream()
                .map(graph -> graph.name() + "@" + graph.commit())
                .toList();
    }

    @Override
    public void printSummary() {
        DemoServers.printSummary(out, folder, "fleet cell list", List.copyOf(servers.values()));
    }

    @Override
    public void stop() {
        servers.values().forEach(ServerProcess::terminate);
        servers.values().forEach(ServerProcess::close);
    }
}
