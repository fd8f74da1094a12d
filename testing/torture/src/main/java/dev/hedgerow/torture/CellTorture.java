package dev.hedgerow.torture;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.torture.workload.BoltAccounts;
import dev.hedgerow.torture.workload.GraphAccounts;
import dev.hedgerow.torture.workload.GraphLists;
import dev.hedgerow.torture.workload.GraphRegisters;
import dev.hedgerow.torture.workload.GraphSets;
import dev.hedgerow.torture.workload.ListWorkload;
import dev.hedgerow.torture.workload.RegisterWorkload;
import dev.hedgerow.torture.workload.SetWorkload;
import dev.hedgerow.torture.workload.TransferWorkload;
import dev.hedgerow.torture.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Graphs move between the cells of a {@link PackagedFleet}, hibernate and are backed up, while
 * processes are killed and paused, and two instances are replaced automatically. Every server has
 * clients, and serves a graph itself if it owns it. So two owners would show as an anomaly.
 */
record CellTorture(
        Path distribution, Path folder, Environment environment, Consumer<String> progress) {
    private static final List<String> CELLS = PackagedFleet.CELLS;
    private static final List<String> GRAPHS =
            List.of(
                    GraphRegisters.GRAPH,
                    GraphAccounts.GRAPH,
                    GraphSets.GRAPH,
                    GraphLists.GRAPH,
                    BoltAccounts.GRAPH);

    /**
     * Returns the sizes of the histories, and the number of each event.
     *
     * @throws InvariantViolation if no order of the operations explains what the clients saw
     */
    String run(Duration time, long seed) throws IOException {
        try (var fleet = new PackagedFleet(distribution, folder, environment)) {
            fleet.start();
            try (var endpoints = new Endpoints(fleet.servers(), false)) {
                return run(fleet, endpoints, time, new SplittableRandom(seed));
            }
        }
    }

    private String run(
            PackagedFleet fleet, Endpoints endpoints, Duration time, RandomGenerator random)
            throws IOException {
        List<Workload> workloads =
                List.of(
                        new RegisterWorkload("registers, REST and Cypher", new GraphRegisters()),
                        new ListWorkload("lists, Cypher", new GraphLists()),
                        new TransferWorkload("transfers, Cypher", new GraphAccounts()),
                        new TransferWorkload("transfers, Bolt", new BoltAccounts()),
                        new SetWorkload("sets and write skew, Cypher", new GraphSets()));
        var clients = new Clients(environment, endpoints, 3_000);
        workloads.forEach(workload -> workload.prepare(endpoints.get(0)));
        workloads.forEach(workload -> clients.start(workload, 6, 6));
        var events = new TreeMap<String, Integer>();
        int lost = 0;
        try {
            for (Deadline end = environment.clock().deadline(time);
                    !end.passed(environment.clock()); ) {
                // after each third of the time; a cell is replaced once an hour
                if (lost < 2
                        && end.left(environment.clock())
                                        .compareTo(time.dividedBy(3).multipliedBy(2L - lost))
                                < 0) {
                    lose(fleet, endpoints, ++lost);
                }
                String graph = GRAPHS.get(random.nextInt(GRAPHS.size()));
                String event = round(fleet, endpoints, clients, graph, random);
                progress.accept(graph + ": " + event);
                events.merge(event, 1, Integer::sum);
                clients.readEverywhere(server -> workloads.getFirst().read(server, random));
            }
        } finally {
            clients.stop();
        }
        workloads.forEach(workload -> clients.readEverywhere(workload::readAll));
        for (String kind : List.of("move-graph", "hibernate-graph", "back-up-graph")) {
            InvariantViolation.unless(
                    events.containsKey(kind + " succeeded"),
                    "no %s has succeeded: %s",
                    kind,
                    events);
        }
        return workloads.stream()
                        .map(workload -> check(workload) + "\n")
                        .collect(Collectors.joining())
                + events;
    }

    private void lose(PackagedFleet fleet, Endpoints endpoints, int server) throws IOException {
        Duration took =
                fleet.lose(server, server == 1 ? PackagedServer::kill : PackagedServer::pause);
        endpoints.connect(server, fleet.servers().get(server));
        progress.accept(
                "%s: replaced %d s after %s"
                        .formatted(
                                CELLS.get(server),
                                took.toSeconds(),
                                server == 1 ? "SIGKILL" : "SIGSTOP"));
    }

    private String round(
            PackagedFleet fleet,
            Endpoints endpoints,
            Clients clients,
            String graph,
            RandomGenerator random) {
        List<PackagedServer> servers = fleet.servers();
        HedgerowClient control = fleet.control();
        Clock clock = environment.clock();
        boolean hibernates = random.nextInt(5) == 0;
        if (hibernates) {
            // a write makes the attempt fail, so the writers return before, during or after it
            clients.suspendWrites(Duration.ofMillis(random.nextInt(500, 2_000)));
        }
        clock.sleep(Duration.ofMillis(500));
        try {
            Operation started =
                    hibernates ? control.graphs().hibernate(graph) : start(control, graph, random);
            clock.sleep(Duration.ofMillis(random.nextInt(300)));
            int victim = random.nextInt(servers.size());
            PackagedServer server = servers.get(victim);
            String fault =
                    switch (random.nextInt(10)) {
                        case 0 -> {
                            server.kill();
                            server.start();
                            endpoints.connect(victim, server);
                            yield " with a kill";
                        }
                        case 1 -> {
                            server.pause();
                            clock.sleep(Duration.ofMillis(random.nextInt(8_000)));
                            server.resume();
                            yield " with a pause";
                        }
                        default -> "";
                    };
            Operation ended = control.operations().watch(started.id(), _ -> {});
            return ended.kind()
                    + " "
                    + ended.state()
                    + ended.failure()
                            .filter(_ -> !ended.succeeded())
                            .map(error -> " (" + error.code() + ")")
                            .orElse("")
                    + fault;
        } catch (ClientException e) {
            return "rejected with " + e.code();
        }
    }

    /** An empty history has no anomaly either. */
    private static Workload.Size check(Workload workload) {
        Workload.Size size = workload.check();
        InvariantViolation.unless(
                size.writes() > 0 && size.reads() > 0, "nothing to check in %s", size);
        return size;
    }

    private static Operation start(HedgerowClient control, String graph, RandomGenerator random) {
        if (random.nextInt(5) == 0) {
            return control.call(ArchiveEndpoints.BACK_UP_GRAPH, new OfGraph(graph));
        }
        int from =
                CELLS.indexOf(
                        control.call(FleetEndpoints.SHOW_PLACEMENT, new OfGraph(graph)).cell());
        return control.graphs()
                .move(graph, CELLS.get((from + random.nextInt(1, CELLS.size())) % CELLS.size()));
    }
}
