package dev.hedgerow.torture;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagednode.PackagedNode;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Graphs move between three cells of one node each and hibernate, while processes are killed and
 * paused. Every node has clients, and serves a graph itself if it owns it. So two owners would show
 * as an anomaly.
 */
record CellTorture(
        Path distribution, Path folder, Environment environment, Consumer<String> progress) {
    private static final List<String> CELLS = List.of("control", "east", "west");
    private static final List<String> GRAPHS =
            List.of(
                    GraphRegisters.GRAPH,
                    GraphAccounts.GRAPH,
                    GraphSets.GRAPH,
                    GraphLists.GRAPH,
                    BoltAccounts.GRAPH);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /**
     * Returns the sizes of the histories, and the number of each event.
     *
     * @throws InvariantViolation if no order of the operations explains what the clients saw
     */
    String run(Duration time, long seed) throws IOException {
        var nodes = new ArrayList<PackagedNode>();
        String archive = Files.createDirectories(folder.resolve("archive")).toString();
        try {
            for (String cell : CELLS) {
                var flags =
                        new ArrayList<>(
                                List.of(
                                        "--dynamodb-port",
                                        "0",
                                        "--bolt-port",
                                        "0",
                                        "--archive-location",
                                        archive));
                if (!nodes.isEmpty()) {
                    flags.addAll(
                            List.of(
                                    "--cell-token",
                                    nodes.getFirst()
                                            .client(PATIENCE)
                                            .call(
                                                    FleetEndpoints.CREATE_CELL,
                                                    new Cell.CreateCell(cell, Optional.empty()))
                                            .token()
                                            .orElseThrow()));
                }
                var node = new PackagedNode(distribution, folder.resolve(cell), environment, flags);
                nodes.add(node);
                node.start();
                node.keepPort();
                Files.writeString(
                        node.data().resolve("token"), nodes.getFirst().token().orElseThrow());
            }
            try (var endpoints = new Endpoints(nodes, false)) {
                return run(nodes, endpoints, time, new SplittableRandom(seed));
            }
        } finally {
            nodes.forEach(PackagedNode::close);
        }
    }

    private String run(
            List<PackagedNode> nodes, Endpoints endpoints, Duration time, RandomGenerator random) {
        List<Workload> workloads =
                List.of(
                        new RegisterWorkload("registers, REST and Cypher", new GraphRegisters()),
                        new ListWorkload("lists, Cypher", new GraphLists()),
                        new TransferWorkload("transfers, Cypher", new GraphAccounts()),
                        new TransferWorkload("transfers, Bolt", new BoltAccounts()),
                        new SetWorkload("sets and write skew, Cypher", new GraphSets()));
        var clients = new Clients(environment, endpoints);
        workloads.forEach(workload -> workload.prepare(endpoints.get(0)));
        workloads.forEach(workload -> clients.start(workload, 6, 3));
        var events = new TreeMap<String, Integer>();
        try {
            for (Deadline end = environment.clock().deadline(time);
                    !end.passed(environment.clock()); ) {
                String graph = GRAPHS.get(random.nextInt(GRAPHS.size()));
                String event = round(nodes, endpoints, clients, graph, random);
                progress.accept(graph + ": " + event);
                events.merge(event, 1, Integer::sum);
                clients.readEverywhere(node -> workloads.getFirst().read(node, random));
            }
        } finally {
            clients.stop();
        }
        workloads.forEach(workload -> clients.readEverywhere(workload::readAll));
        for (String kind : List.of("move-graph", "hibernate-graph")) {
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

    private String round(
            List<PackagedNode> nodes,
            Endpoints endpoints,
            Clients clients,
            String graph,
            RandomGenerator random) {
        HedgerowClient control = nodes.getFirst().client(PATIENCE);
        Clock clock = environment.clock();
        boolean hibernates = random.nextInt(5) == 0;
        if (hibernates) {
            // a write makes the attempt fail, so the writers return before, during or after it
            clients.suspendWrites(Duration.ofMillis(random.nextInt(500, 2_000)));
        }
        clock.sleep(Duration.ofMillis(500));
        try {
            int to =
                    (CELLS.indexOf(
                                            control.call(
                                                            FleetEndpoints.SHOW_PLACEMENT,
                                                            new OfGraph(graph))
                                                    .cell())
                                    + 1
                                    + random.nextInt(2))
                            % CELLS.size();
            Operation started =
                    hibernates
                            ? control.graphs().hibernate(graph)
                            : control.graphs().move(graph, CELLS.get(to));
            clock.sleep(Duration.ofMillis(random.nextInt(300)));
            int victim = random.nextInt(nodes.size());
            PackagedNode node = nodes.get(victim);
            String fault =
                    switch (random.nextInt(10)) {
                        case 0 -> {
                            node.kill();
                            node.start();
                            endpoints.connect(victim, node);
                            yield " with a kill";
                        }
                        case 1 -> {
                            node.pause();
                            clock.sleep(Duration.ofMillis(random.nextInt(8_000)));
                            node.resume();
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
}
