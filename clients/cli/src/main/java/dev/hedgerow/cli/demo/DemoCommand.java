package dev.hedgerow.cli.demo;

import dev.hedgerow.cli.session.Options;
import dev.hedgerow.cli.session.Versions;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code demo}, which starts a server and shows its features. */
@Command
public final class DemoCommand {
    private static final int CLUSTER = 3;

    private enum Kind {
        REVIEW,
        AGENT,
        SOURCE,
        MIGRATION,
        CLUSTER,
        FLEET
    }

    private final Terminal terminal;
    private final Environment environment;
    private final Options options;

    public DemoCommand(Terminal terminal, Environment environment, Options options) {
        this.terminal = terminal;
        this.environment = environment;
        this.options = options;
    }

    @Command(name = "demo")
    int demo(
            @Option(names = "--exit") boolean exit,
            @Option(names = "--port", paramLabel = "PORT", defaultValue = "0") int port,
            @Option(names = "--servers", paramLabel = "N", defaultValue = "1") int count,
            @Option(names = "--agent") boolean agent,
            @Option(names = "--source") boolean source,
            @Option(names = "--migration") boolean migration,
            @Option(names = "--fleet") boolean fleet)
            throws IOException {
        List<Kind> kinds =
                Stream.of(
                                agent ? Kind.AGENT : null,
                                source ? Kind.SOURCE : null,
                                migration ? Kind.MIGRATION : null,
                                fleet ? Kind.FLEET : null,
                                count != 1 ? Kind.CLUSTER : null)
                        .filter(Objects::nonNull)
                        .toList();
        if (kinds.size() > 1) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot run several demos at once: pass one of --agent, --source, --migration, --fleet and --servers");
        }
        if (count != 1 && count != CLUSTER) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "--servers must be 1 or %d, got %d".formatted(CLUSTER, count));
        }
        if (fleet || count != 1) {
            Platform.requireClusters("This demo");
        }
        play(kinds.isEmpty() ? Kind.REVIEW : kinds.getFirst(), port, exit);
        return 0;
    }

    private void play(Kind kind, int port, boolean exit) throws IOException {
        Path folder = folder();
        DemoOutput demoOutput = new DemoOutput(terminal, environment.clock());
        Path launcher = Versions.launcher();
        var flights = new Flights(Versions.home().resolve("examples/flights"));
        var single = new SingleServer(demoOutput, launcher, folder, port, environment);
        DemoServers servers =
                switch (kind) {
                    case FLEET -> new DemoFleet(demoOutput, launcher, folder, port, environment);
                    case CLUSTER ->
                            new DemoCluster(demoOutput, launcher, folder, port, environment);
                    default -> single;
                };
        var isPlaying = new AtomicBoolean(true);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            if (isPlaying.getAndSet(false)) {
                                abandon(folder);
                            }
                        }));
        boolean keepRunning = false;
        try {
            HedgerowClient client = servers.start();
            switch (kind) {
                case REVIEW -> new ReviewScript(demoOutput, single, flights).run();
                case AGENT -> new AgentScript(demoOutput, environment, client).run();
                case SOURCE -> new SourceScript(demoOutput, single, flights, environment).run();
                case MIGRATION -> new MigrationScript(demoOutput, single).run();
                case CLUSTER -> ((DemoCluster) servers).play(flights);
                case FLEET -> ((DemoFleet) servers).play(flights);
            }
            demoOutput.end();
            keepRunning = !exit && terminal.live();
        } finally {
            if (!keepRunning) {
                servers.stop();
            }
            if (!isPlaying.getAndSet(false)) {
                // The JVM is about to halt, and the loss of its servers is no failure to report.
                var _ = new CompletableFuture<>().join();
            }
        }
        terminal.out().println();
        if (keepRunning) {
            servers.printSummary();
            return;
        }
        if (options.data.isEmpty()) {
            DurableFiles.delete(folder);
        }
        demoOutput.line(
                "The demo has stopped its servers. In a terminal, 'hedgerow demo' ends at its console.");
    }

    /** Cleans up after a signal. Only SIGKILL also ends a server that the demo has frozen. */
    private void abandon(Path folder) {
        List<ProcessHandle> started = ProcessHandle.current().descendants().toList();
        started.forEach(ProcessHandle::destroyForcibly);
        started.forEach(each -> {
            var _ = each.onExit().join();
        });
        if (options.data.isEmpty()) {
            DurableFiles.delete(folder);
        }
    }

    private Path folder() throws IOException {
        Optional<Path> named = options.data;
        if (named.isEmpty()) {
            return Files.createTempDirectory("hedgerow-demo-");
        }
        Path folder = Files.createDirectories(named.orElseThrow());
        try (Stream<Path> content = Files.list(folder)) {
            if (content.findAny().isPresent()) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "%s is not empty: the demo needs a new or empty directory"
                                .formatted(folder));
            }
        }
        return folder;
    }
}
