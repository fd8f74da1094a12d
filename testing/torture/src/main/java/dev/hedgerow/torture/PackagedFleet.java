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
    private final List<PackagedServer> servers = new ArrayList<>();

    PackagedFleet(Path distribution, Path folder, Environment environment) {
        this.distribution = distribution;
        this.folder = folder;
        this.environment = environment;
    }

    /** Those that serve, in the order of {@link #CELLS}. */
    List<PackagedServer> servers() {
        return servers;
    }

    HedgerowClient control() {
        return servers.getFirst().client(PATIENCE);
    }

    void start() throws IOException {
        Files.createDirectories(folder.resolve("archive"));
        Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        PackagedServer control = server("control", "--replace-after", "30s");
        control.start();
        control.keepPort();
        servers.add(control);
        for (String cell : CELLS.subList(1, 3)) {
            PackagedServer server = server(cell, "--on-volume", "--cell-token", invite(cell));
            var _ =
                    control()
                            .call(
                                    FleetEndpoints.START_PROVIDER_TASK,
                                    Volume.ProviderTask.sized(
                                            "create-volume", begin(server, "new"), VOLUME_GIB));
            servers.add(awaited(server));
        }
        PackagedServer first = server("ring", "--cell-token", invite("ring"));
        first.foundCluster(PEER);
        joined(first);
        for (String member : List.of("ring2", "ring3")) {
            String token = first.client(PATIENCE).call(ClusterEndpoints.CREATE_JOIN_TOKEN).token();
            joined(server(member, "--join", first.url(), "--join-token", token));
        }
    }

    private void joined(PackagedServer member) throws IOException {
        member.addFlags(PEER);
        var _ = member.begin();
        servers.add(awaited(member));
    }

    private String invite(String cell) {
        return control()
                .call(FleetEndpoints.CREATE_CELL, new Cell.CreateCell(cell, Optional.empty()))
                .token()
                .orElseThrow();
    }

    private PackagedServer server(String name, String... flags) {
        var server =
                new PackagedServer(distribution, folder.resolve(name), environment, List.of(flags));
        server.addFlags(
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
        started.add(server);
        return server;
    }

    /** Starts an instance, and returns its id once the provider has it in this state. */
    private String begin(PackagedServer server, String state) {
        var _ = server.begin();
        while (true) {
            InvariantViolation.unless(
                    server.isRunning(), "an instance has ended: %s", server.logTail());
            for (Volume.Machine each : control().call(FleetEndpoints.SHOW_PROVIDER).instances()) {
                if (each.state().equals(state)) {
                    return each.id();
                }
            }
            environment.clock().sleep(Duration.ofMillis(200));
        }
    }

    private PackagedServer awaited(PackagedServer server) throws IOException {
        server.awaitStart();
        server.keepPort();
        Files.writeString(server.data().resolve("token"), servers.getFirst().token().orElseThrow());
        return server;
    }

    /**
     * Starts a spare, causes a fault of the server on a volume, and only waits. Returns the time
     * until the spare listens.
     */
    Duration lose(int server, Consumer<PackagedServer> fault) throws IOException {
        PackagedServer spare = server("spare" + server, "--on-volume");
        var _ = begin(spare, "spare");
        long begun = environment.clock().nanos();
        fault.accept(servers.get(server));
        PackagedServer lost = servers.set(server, awaited(spare));
        InvariantViolation.unless(
                !lost.isRunning(), "the replaced instance of %s still runs", CELLS.get(server));
        return Duration.ofNanos(environment.clock().nanos() - begun);
    }

    @Override
    public void close() {
        started.forEach(PackagedServer::terminate);
        started.forEach(PackagedServer::close);
    }
}
