package dev.hedgerow.torture;

import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.MemoryFileSystem;
import dev.hedgerow.packagedserver.NetworkNamespaces;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.SyncStall;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.torture.workload.BoltAccounts;
import dev.hedgerow.torture.workload.GraphAccounts;
import dev.hedgerow.torture.workload.GraphRegisters;
import dev.hedgerow.torture.workload.GraphSets;
import dev.hedgerow.torture.workload.ListWorkload;
import dev.hedgerow.torture.workload.RegisterWorkload;
import dev.hedgerow.torture.workload.SetWorkload;
import dev.hedgerow.torture.workload.TableAccounts;
import dev.hedgerow.torture.workload.TableLists;
import dev.hedgerow.torture.workload.TableRegisters;
import dev.hedgerow.torture.workload.TableSets;
import dev.hedgerow.torture.workload.TransferWorkload;
import dev.hedgerow.torture.workload.Workload;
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
import java.util.function.Consumer;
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
     * @param folder for the data of the servers, which must exist. After a violation, it also has
     *     the operations of all clients.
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
                                "The servers share this machine's network, so these faults are left out: %s. %s"
                                        .formatted(missing(faults), cause))
                        .orElse("Each server has its own network"));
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
            var endpoints = new Endpoints(cluster.servers(), true);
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
        workloads.add(
                new ListWorkload("lists, DynamoDB transactions", new TableLists(environment)));
        workloads.add(new TransferWorkload("transfers, Cypher", new GraphAccounts()));
        workloads.add(new TransferWorkload("transfers, DynamoDB", new TableAccounts(environment)));
        workloads.add(new TransferWorkload("transfers, Bolt", new BoltAccounts()));
        workloads.add(new SetWorkload("sets and write skew, Cypher", new GraphSets()));
        workloads.add(new SetWorkload("sets and write skew, DynamoDB", new TableSets(environment)));
        var clients = new Clients(environment, endpoints, 600);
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

                // otherwise the next restart would hide a server that does not recover
                clients.readEverywhere(server -> {
                    causes.startEnded(progress);
                    return registers.getLast().read(server, environment.random());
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
}
