package dev.hedgerow.torture;

import dev.hedgerow.api.Operation;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagednode.MemoryFileSystem;
import dev.hedgerow.packagednode.NetworkNamespaces;
import dev.hedgerow.packagednode.PackagedCluster;
import dev.hedgerow.packagednode.PackagedNode;
import dev.hedgerow.packagednode.SyncStall;
import dev.hedgerow.simulation.InvariantViolation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** One run: a cluster, its clients and faults, and the check of what the clients saw. */
public final class Torture {
    private static final Duration CALM = Duration.ofSeconds(2);

    /** A shorter run shares the machine with other tests, and must not take their processors. */
    private static final Duration LONG_RUN = Duration.ofMinutes(1);

    private final Path distribution;
    private final Path folder;
    private final Environment environment;
    private final Consumer<String> progress;

    /**
     * @param distribution the folder that holds {@code bin/hedgerow}
     * @param folder for the data of the nodes, which must exist. After a violation, it also has the
     *     operations of all clients.
     * @param progress gets a line about each fault
     */
    public Torture(
            Path distribution, Path folder, Environment environment, Consumer<String> progress) {
        this.distribution = distribution;
        this.folder = folder;
        this.environment = environment;
        this.progress = progress;
    }

    /** What was checked, by kind of request, and how often each fault happened. */
    public record Result(
            List<String> histories, long writes, long reads, Map<Fault, Integer> faults) {
        @Override
        public String toString() {
            return "%s%nfaults: %s".formatted(String.join("\n", histories), faults);
        }
    }

    /** Runs for this time, with all faults that are possible on this machine. */
    public Result run(Duration time, long seed) {
        return run(time, seed, EnumSet.allOf(Fault.class));
    }

    /**
     * Runs for this time, and until a fault has ended. Leaves out faults that need root if this
     * process has not enough permissions, and says so.
     *
     * @throws InvariantViolation if no order of the operations explains what the clients saw
     */
    public Result run(Duration time, long seed, Set<Fault> faults) {
        Optional<String> obstacle = NetworkNamespaces.obstacle();
        Set<Fault> possible = EnumSet.copyOf(faults);
        possible.removeIf(fault -> fault.needsRoot() && obstacle.isPresent());
        leaveOutWithoutTools(possible);
        progress.accept(
                obstacle.map(cause ->
                                "The nodes share this machine's network, so these faults are left out: %s. %s"
                                        .formatted(missing(faults), cause))
                        .orElse("Each node has its own network"));
        var flags = new ArrayList<>(List.of("--dynamodb-port", "0", "--bolt-port", "0"));
        if (possible.contains(Fault.FALL_BEHIND)) {
            flags.addAll(Faults.SMALL_LOG);
        }
        try (NetworkNamespaces network =
                        obstacle.isPresent()
                                ? null
                                : NetworkNamespaces.create(PackagedCluster.size());
                MemoryFileSystem disk =
                        network == null
                                ? null
                                : MemoryFileSystem.mount(
                                        PackagedCluster.data(folder, Faults.SMALL));
                var cluster =
                        new PackagedCluster(
                                distribution,
                                folder,
                                environment,
                                Optional.ofNullable(network),
                                flags)) {
            if (time.compareTo(LONG_RUN) >= 0) {
                cluster.useSessions();
            }
            cluster.start();
            var endpoints = new Endpoints(cluster.nodes(), true);
            var registers =
                    List.of(
                            new RegisterWorkload(
                                    "registers, REST and Cypher", new GraphRegisters()),
                            new RegisterWorkload(
                                    "registers, DynamoDB", new TableRegisters(environment)));
            var random = new SplittableRandom(seed);
            var causes =
                    new Faults(cluster, network, disk, endpoints, registers, random, environment);
            if (time.compareTo(LONG_RUN) < 0) {
                causes.allowFailedMoves();
            }
            try (endpoints) {
                return run(time, registers, endpoints, new Deck(possible, seed), causes);
            }
        }
    }

    private void leaveOutWithoutTools(Set<Fault> faults) {
        for (Fault fault : List.of(Fault.JUMP_CLOCK, Fault.WRONG_CLOCK_AT_START)) {
            if (WallClock.library().isEmpty() && faults.remove(fault)) {
                progress.accept(fault + " is left out. It needs 'apt-get install libfaketime'");
            }
        }
        if (!SyncStall.isPossible() && faults.remove(Fault.HANG_DISK)) {
            progress.accept("HANG_DISK is left out. It needs Linux and 'apt-get install gcc'");
        }
    }

    private static String missing(Set<Fault> faults) {
        return faults.stream()
                .filter(Fault::needsRoot)
                .map(Fault::name)
                .collect(Collectors.joining(", "));
    }

    private Result run(
            Duration time,
            List<RegisterWorkload> registers,
            Endpoints endpoints,
            Deck deck,
            Faults causes) {
        var workloads = new ArrayList<Workload>(registers);
        workloads.add(new ListWorkload(environment));
        workloads.add(new TransferWorkload("transfers, Cypher", new GraphAccounts()));
        workloads.add(new TransferWorkload("transfers, DynamoDB", new TableAccounts(environment)));
        workloads.add(new TransferWorkload("transfers, Bolt", new BoltAccounts()));
        workloads.add(new SetWorkload("sets and write skew, Cypher", new GraphSets()));
        workloads.add(new SetWorkload("sets and write skew, DynamoDB", new TableSets(environment)));
        var clients = new Clients(environment, endpoints);
        workloads.forEach(workload -> workload.prepare(endpoints.get(0)));
        registers.forEach(workload -> clients.start(workload, 16, 8));
        workloads
                .subList(registers.size(), workloads.size())
                .forEach(workload -> clients.start(workload, 4, 2));
        var counts = new EnumMap<Fault, Integer>(Fault.class);
        Deadline end = environment.clock().deadline(time);
        long start = environment.clock().nanos();
        environment.clock().sleep(CALM);
        try {
            while (!end.passed(environment.clock())) {

                Fault fault = deck.next();
                String what = causes.cause(fault);
                long seconds = Duration.ofNanos(environment.clock().nanos() - start).toSeconds();
                progress.accept("%4d s  %s".formatted(seconds, what));
                counts.merge(fault, 1, Integer::sum);
                environment.clock().sleep(CALM);

                // otherwise the next restart would hide a node that does not recover
                clients.readEverywhere(node -> {
                    causes.startEnded(progress);
                    return registers.getLast().read(node, environment.random());
                });
            }
            clients.stop();
            workloads.forEach(workload -> clients.readEverywhere(workload::readAll));
            causes.checkReplicas();
            List<Workload.Size> sizes = workloads.stream().map(Workload::check).toList();
            return new Result(
                    sizes.stream().map(Workload.Size::toString).toList(),
                    sizes.stream().mapToLong(Workload.Size::writes).sum(),
                    sizes.stream().mapToLong(Workload.Size::reads).sum(),
                    Map.copyOf(counts));
        } catch (InvariantViolation e) {
            workloads.forEach(this::save);
            throw e;
        }
    }

    private void save(Workload workload) {
        try {
            var lines = new ArrayList<String>();
            workload.operations().forEach(operation -> lines.add(operation.toString()));
            var _ = Files.write(folder.resolve(workload.name() + ".txt"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Gives each fault once in random order, and then again. The first one is a stopped leader: a
     * short run has only a few faults, and this one finds most. A move follows, so that the other
     * faults meet several groups.
     */
    private static final class Deck {
        private final Set<Fault> faults;
        private final Random random;
        private final Queue<Fault> left = new ArrayDeque<>();

        Deck(Set<Fault> faults, long seed) {
            this.faults = faults;
            random = new Random(seed);
            if (faults.contains(Fault.STOP_LEADER)) {
                left.add(Fault.STOP_LEADER);
            }
            if (faults.contains(Fault.MOVE)) {
                left.add(Fault.MOVE);
            }
        }

        Fault next() {
            if (left.isEmpty()) {
                var all = new ArrayList<>(faults);
                Collections.shuffle(all, random);
                left.addAll(all);
            }
            return left.remove();
        }
    }

    /**
     * Graphs move between three cells of one node each and hibernate, while processes are killed
     * and paused. Every node has clients, and serves a graph itself if it owns it. So two owners
     * would show as an anomaly.
     */
    public record OfCells(
            Path distribution, Path folder, Environment environment, Consumer<String> progress) {
        private static final List<String> CELLS = List.of("control", "east", "west");
        private static final List<String> GRAPHS =
                List.of(
                        GraphRegisters.GRAPH,
                        GraphAccounts.GRAPH,
                        GraphSets.GRAPH,
                        BoltAccounts.GRAPH);
        private static final Duration PATIENCE = Duration.ofMinutes(1);

        /**
         * Returns the sizes of the histories, and the number of each event.
         *
         * @throws InvariantViolation if no order of the operations explains what the clients saw
         */
        public String run(Duration time, long seed) throws IOException {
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
                                                .fleet()
                                                .createCell(cell, Optional.empty())
                                                .token()
                                                .orElseThrow()));
                    }
                    var node =
                            new PackagedNode(
                                    distribution, folder.resolve(cell), environment, flags);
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
                List<PackagedNode> nodes,
                Endpoints endpoints,
                Duration time,
                RandomGenerator random) {
            List<Workload> workloads =
                    List.of(
                            new RegisterWorkload(
                                    "registers, REST and Cypher", new GraphRegisters()),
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
                    String event = round(nodes, endpoints, graph, random);
                    progress.accept(graph + ": " + event);
                    events.merge(event, 1, Integer::sum);
                    clients.readEverywhere(node -> workloads.getFirst().read(node, random));
                }
            } finally {
                clients.stop();
            }
            workloads.forEach(workload -> clients.readEverywhere(workload::readAll));
            InvariantViolation.unless(
                    events.containsKey("move-graph succeeded"), "no graph has moved: %s", events);
            return workloads.stream()
                            .map(workload -> workload.check() + "\n")
                            .collect(Collectors.joining())
                    + events;
        }

        private String round(
                List<PackagedNode> nodes,
                Endpoints endpoints,
                String graph,
                RandomGenerator random) {
            HedgerowClient control = nodes.getFirst().client(PATIENCE);
            Clock clock = environment.clock();
            clock.sleep(Duration.ofMillis(500));
            try {
                int to =
                        (CELLS.indexOf(control.fleet().placement(graph).cell())
                                        + 1
                                        + random.nextInt(2))
                                % CELLS.size();
                Operation started =
                        random.nextInt(5) == 0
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
    }
}
