package dev.hedgerow.torture;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Volume;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.simulation.InvariantViolation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The processes of a fleet: the control cell, two cells on volumes, and one of three members. All
 * write an encrypted backup each minute. Not thread-safe.
 */
final class PackagedFleet implements AutoCloseable {
    static final List<String> CELLS = List.of("control", "east", "west", "ring");
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final List<String> PEER = List.of("--cluster-address", "127.0.0.1:0");
    private static final int VOLUME_GIB = 4_096;

    private final Path distribution;
    private final Path folder;
    private final Environment environment;
    private final List<PackagedServer> started = new ArrayList<>();
    private final List<PackagedServer> nodes = new ArrayList<>();

    PackagedFleet(Path distribution, Path folder, Environment environment) {
        this.distribution = distribution;
        this.folder = folder;
        this.environment = environment;
    }

    /** Those that serve, in the order of {@link #CELLS}. */
    List<PackagedServer> nodes() {
        return nodes;
    }

    HedgerowClient control() {
        return nodes.getFirst().client(PATIENCE);
    }

    void start() throws IOException {
        Files.createDirectories(folder.resolve("archive"));
        Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        PackagedServer control = node("control", "--replace-after", "30s");
        control.start();
        control.keepPort();
        nodes.add(control);
        for (String cell : CELLS.subList(1, 3)) {
            PackagedServer node = node(cell, "--on-volume", "--cell-token", invite(cell));
            var _ =
                    control()
                            .call(
                                    FleetEndpoints.START_PROVIDER_TASK,
                                    Volume.ProviderTask.sized(
                                            "create-volume", begin(node, "new"), VOLUME_GIB));
            nodes.add(awaited(node));
        }
        PackagedServer first = node("ring", "--cell-token", invite("ring"));
        first.foundCluster(PEER);
        joined(first);
        for (String member : List.of("ring2", "ring3")) {
            String token = first.client(PATIENCE).call(ClusterEndpoints.CREATE_JOIN_TOKEN).token();
            joined(node(member, "--join", first.url(), "--join-token", token));
        }
    }

    private void joined(PackagedServer member) throws IOException {
        member.addFlags(PEER);
        var _ = member.begin();
        nodes.add(awaited(member));
    }

    private String invite(String cell) {
        return control()
                .call(FleetEndpoints.CREATE_CELL, new Cell.CreateCell(cell, Optional.empty()))
                .token()
                .orElseThrow();
    }

    private PackagedServer node(String name, String... flags) {
        var node =
                new PackagedServer(distribution, folder.resolve(name), environment, List.of(flags));
        node.addFlags(
                List.of(
                        "--dynamodb-port",
                        "0",
                        "--bolt-port",
                        "0",
                        "--backup-interval",
                        "1m",
                        "--archive-key-file",
                        folder.resolve("key").toString(),
                        "--archive-location",
                        folder.resolve("archive").toString(),
                        "--provider",
                        "local:" + folder.resolve("pool")));
        started.add(node);
        return node;
    }

    /** Starts an instance, and returns its id once the provider has it in this state. */
    private String begin(PackagedServer node, String state) {
        var _ = node.begin();
        while (true) {
            InvariantViolation.unless(
                    node.isRunning(), "an instance has ended: %s", node.logTail());
            for (Volume.Machine each : control().call(FleetEndpoints.SHOW_PROVIDER).instances()) {
                if (each.state().equals(state)) {
                    return each.id();
                }
            }
            environment.clock().sleep(Duration.ofMillis(200));
        }
    }

    private PackagedServer awaited(PackagedServer node) throws IOException {
        node.awaitStart();
        node.keepPort();
        Files.writeString(node.data().resolve("token"), nodes.getFirst().token().orElseThrow());
        return node;
    }

    /**
     * Starts a spare, causes a fault of the server on a volume, and only waits. Returns the time
     * until the spare listens.
     */
    Duration lose(int node, Consumer<PackagedServer> fault) throws IOException {
        PackagedServer spare = node("spare" + node, "--on-volume");
        var _ = begin(spare, "spare");
        long begun = environment.clock().nanos();
        fault.accept(nodes.get(node));
        PackagedServer lost = nodes.set(node, awaited(spare));
        InvariantViolation.unless(
                !lost.isRunning(), "the replaced instance of %s still runs", CELLS.get(node));
        return Duration.ofNanos(environment.clock().nanos() - begun);
    }

    @Override
    public void close() {
        started.forEach(PackagedServer::terminate);
        started.forEach(PackagedServer::close);
    }
}
