package dev.hedgerow.cli.demo;

import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node as a process, which continues after this process unless it is stopped. */
final class NodeProcess {
    private static final String LISTENING = "hedgerow: listening on ";
    private static final String CONSOLE = "hedgerow: console at ";
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Path launcher;
    private final Path data;
    private final Path log;
    private final int port;
    private final Environment environment;
    private final List<String> flags = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    private @Nullable Process process;
    private String url = "";

    NodeProcess(Path launcher, Path data, int port, Environment environment) {
        this.launcher = launcher;
        this.data = data;
        this.log = data.resolveSibling(data.getFileName() + ".log");
        this.port = port;
        this.environment = environment;
    }

    /** Makes the node the first member of a cluster, before it starts. */
    void foundCluster(List<String> address) {
        var command =
                new ArrayList<>(
                        List.of(launcher.toString(), "cluster", "init", "--data", data.toString()));
        command.addAll(address);
        try {
            Process founding =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                            .start();
            if (!await(founding) || founding.exitValue() != 0) {
                throw HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "The cluster could not be created; the output is in %s".formatted(log));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets the node join a cluster when it starts. */
    void joinWith(List<String> address, Map<String, String> settings) {
        flags.addAll(address);
        variables.putAll(settings);
    }

    /** Starts the node, and waits until it prints its address and accepts requests. */
    HedgerowClient start() {
        try {
            Files.writeString(log, "");
            var command =
                    new ArrayList<>(
                            List.of(
                                    launcher.toString(),
                                    "up",
                                    "--port",
                                    Integer.toString(port),
                                    "--data",
                                    data.toString()));
            command.addAll(flags);
            var builder =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().putAll(variables);
            process = builder.start();
            url = awaitUrl(process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var anybody = new Address(Address.url(url), Optional.empty());
        var _ = HedgerowClient.connect(anybody, environment, PATIENCE).node().ready();
        return client();
    }

    /** The link that signs a browser in to the console once. */
    Optional<String> consoleLink() {
        try (var lines = Files.lines(log)) {
            return lines.filter(line -> line.startsWith(CONSOLE))
                    .map(line -> line.substring(CONSOLE.length()).split(" ", 2)[0])
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A client for the running node, with all permissions. */
    HedgerowClient client() {
        var address = new Address(Address.url(url), Address.tokenIn(data));
        return HedgerowClient.connect(address, environment, PATIENCE);
    }

    private String awaitUrl(Process started) throws IOException {
        Deadline deadline = environment.clock().deadline(START_MAX);
        while (!deadline.passed(environment.clock())) {
            Optional<String> line =
                    Files.readString(log)
                            .lines()
                            .filter(text -> text.startsWith(LISTENING))
                            .findFirst();
            if (line.isPresent()) {
                return line.orElseThrow().substring(LISTENING.length()).strip();
            }
            if (!started.isAlive()) {
                break;
            }
            environment.clock().sleep(Duration.ofMillis(20));
        }
        throw HedgerowException.of(
                Failure.UNAVAILABLE, "The node did not start; its output is in %s".formatted(log));
    }

    /** Kills the process with {@code kill -9} and waits until it has ended. */
    void kill() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
            await(running);
        }
    }

    /** Asks the process to stop, and does not wait. */
    void terminate() {
        Process running = process;
        if (running != null) {
            running.destroy();
        }
    }

    /** Stops the process. Kills it if it does not stop in time. */
    void stop() {
        Process running = process;
        if (running != null) {
            running.destroy();
            if (!await(running)) {
                kill();
            }
        }
    }

    private static boolean await(Process running) {
        try {
            return running.waitFor(30, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    String url() {
        return url;
    }

    long pid() {
        Process running = process;
        return running == null ? 0 : running.pid();
    }
}
