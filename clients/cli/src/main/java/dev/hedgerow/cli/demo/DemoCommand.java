package dev.hedgerow.cli.demo;

import dev.hedgerow.cli.session.Options;
import dev.hedgerow.cli.session.Versions;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code demo}, which starts a server and shows its features. */
@Command
public final class DemoCommand {
    private static final int CLUSTER = 3;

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
            @Option(names = "--fleet") boolean fleet)
            throws IOException {
        if (fleet && count != 1) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot combine --fleet with --servers: each demo cell runs one server");
        }
        if (agent && (fleet || count != 1)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot combine --agent with --servers or --fleet: it runs on one server");
        }
        if (count != 1 && count != CLUSTER) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "--servers must be 1 or %d, got %d".formatted(CLUSTER, count));
        }
        if (fleet || count != 1) {
            Platform.requireClusters("This demo");
        }
        play(count, fleet, port, agent, exit);
        return 0;
    }

    private void play(int count, boolean fleet, int port, boolean agent, boolean exit)
            throws IOException {
        Path home = Versions.home();
        Path folder = folder();
        DemoOutput demoOutput = new DemoOutput(terminal, environment.clock());
        Path launcher = Versions.launcher();
        // the log is written next to the data directory
        Path data =
                options.data.isPresent() ? folder : Files.createDirectory(folder.resolve("data"));
        DemoServers servers =
                fleet
                        ? new DemoFleet(demoOutput, launcher, data, port, environment)
                        : count == 1
                                ? new SingleServer(demoOutput, launcher, data, port, environment)
                                : new DemoCluster(demoOutput, launcher, data, environment);
        if (agent && servers instanceof SingleServer single) {
            single.forAgents();
        }
        boolean keepRunning = false;
        try {
            var script =
                    new DemoScript(
                            demoOutput, servers, environment, home.resolve("examples/flights"));
            if (agent) {
                script.runAgent();
            } else {
                script.run();
            }
            keepRunning = !exit && terminal.live();
        } finally {
            if (!keepRunning) {
                servers.stop();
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
                "The server was stopped. In a terminal, 'hedgerow demo' ends at its console.");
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
