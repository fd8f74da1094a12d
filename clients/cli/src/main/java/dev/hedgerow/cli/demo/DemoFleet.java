package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Volume;
import dev.hedgerow.cli.admin.CellCommands;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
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
    private static final int CUSTOMERS = 9;
    private static final int VOLUME_GIB = 4_096;
    private static final Duration LOAD = Duration.ofSeconds(1);
    private static final Duration START_MAX = Duration.ofMinutes(2);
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
        out.step(
                "Create a graph for each of %d customers".formatted(CUSTOMERS),
                () -> {
                    IntStream.rangeClosed(1, CUSTOMERS)
                            .forEach(number -> client.graphs().create("cust/" + number));
                    out.table(CellCommands.table(client.call(FleetEndpoints.LIST_CELLS).cells()));
                });
        return client;
    }

    /** Waits for an instance of the provider in a state. */
    private String instance(HedgerowClient client, String state) {
        return awaitProvider(client, each -> each.state().equals(state), "is " + state).id();
    }

    private Volume.Machine awaitProvider(
            HedgerowClient client, Predicate<Volume.Machine> wanted, String what) {
        Clock clock = environment.clock();
        for (Deadline end = clock.deadline(START_MAX);
                !end.passed(clock);
                clock.sleep(Duration.ofMillis(100))) {
            Optional<Volume.Machine> found =
                    client.call(FleetEndpoints.SHOW_PROVIDER).instances().stream()
                            .filter(wanted)
                            .findFirst();
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw HedgerowException.of(
                Failure.UNAVAILABLE,
                "Timed out waiting until an instance %s; see the logs in %s"
                        .formatted(what, folder));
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

    @Override
    public void playHalfway(String graph) {
        out.step("Move it to another cell while a client writes", () -> move(graph));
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

    @Override
    public void playLast(String graph) {
        out.step(
                "Kill the server of %s with -9 and wait: after 30 s a spare takes over its volume"
                        .formatted(ON_VOLUME),
                this::replace);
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
        if (!heads(client).equals(before)) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The demo failed: the graphs changed when the server was replaced. This is an internal error: please report it");
        }
        out.line(
                "replaced in %s; all %d graphs have their last commits"
                        .formatted(out.since(begun), before.size()));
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
