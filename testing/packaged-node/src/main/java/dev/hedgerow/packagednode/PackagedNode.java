package dev.hedgerow.packagednode;

import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.TrustedCertificates;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The packaged node as a process, with a data folder and a free port. It can be started again after
 * it was stopped or killed; each start uses another port. Not thread-safe.
 */
public final class PackagedNode implements AutoCloseable {
    private static final String LISTENING = "hedgerow: listening on ";
    private static final String DYNAMODB = "hedgerow: DynamoDB at ";
    private static final Duration START_MAX = Duration.ofMinutes(4);
    private static final Duration STOP_MAX = Duration.ofSeconds(45);
    private static final int TAIL = 30;

    private final Path launcher;
    private final Path data;
    private final Path log;
    private final Environment world;
    private final List<String> flags;
    private final Map<String, String> environment = new TreeMap<>();
    private List<String> prefix = List.of();
    private @Nullable Process process;
    private String url = "";
    private int port;

    /**
     * @param distribution the folder that holds {@code bin/hedgerow}
     * @param data folder, created at the first start
     */
    public PackagedNode(Path distribution, Path data, Environment world) {
        this(distribution, data, world, List.of());
    }

    /**
     * @param distribution the folder that holds {@code bin/hedgerow}
     * @param data folder, created at the first start
     * @param flags of {@code hedgerow up}, in addition to port and data folder
     */
    public PackagedNode(Path distribution, Path data, Environment world, List<String> flags) {
        this.launcher = distribution.resolve("bin/hedgerow");
        this.data = data;
        this.log = data.resolveSibling(data.getFileName() + ".log");
        this.world = world;
        this.flags = List.copyOf(flags);
    }

    /** The folder of the packaged node from the build. */
    public static Path distribution() {
        return Repository.file("dist/target/hedgerow");
    }

    /** Sets an environment variable for the next starts. */
    public void set(String name, String value) {
        environment.put(name, value);
    }

    /** Lets the next starts listen on the port of this one. */
    public void keepPort() {
        port = URI.create(url).getPort();
    }

    /** Sets words that come before the command of the next starts. They must keep the process. */
    void startWith(List<String> words) {
        prefix = List.copyOf(words);
    }

    /**
     * Starts the node and waits until it listens. If it does not, the error contains its output.
     */
    public void start() {
        begin();
        awaitStart();
    }

    /** Waits until the process of {@link #begin} listens. */
    public void awaitStart() {
        Process started = Objects.requireNonNull(process);
        Deadline deadline = world.clock().deadline(START_MAX);
        while (!deadline.passed(world.clock())) {
            Optional<String> line =
                    printed().stream().filter(text -> text.startsWith(LISTENING)).findFirst();
            if (line.isPresent()) {
                url = line.orElseThrow().substring(LISTENING.length()).strip();
                return;
            }
            if (!started.isAlive()) {
                break;
            }
            world.clock().sleep(Duration.ofMillis(10));
        }
        throw HedgerowException.of(
                Failure.UNAVAILABLE, "The packaged node did not start; it printed:\n" + logTail());
    }

    /**
     * Starts the process and does not wait until it listens, so that a test can kill it during the
     * start.
     */
    public Process begin() {
        try {
            Files.writeString(log, "");
            var command = new ArrayList<>(prefix);
            command.addAll(
                    List.of(
                            launcher.toString(),
                            "up",
                            "--port",
                            Integer.toString(port),
                            "--data",
                            data.toString()));
            command.addAll(flags);
            ProcessBuilder builder =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().putAll(environment);
            Process started = builder.start();
            process = started;
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process with {@code kill -9} and waits until it has ended. */
    public void kill() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
            awaitEnd(running);
        }
    }

    /** Stops the process with SIGSTOP. It does not know that time passes. */
    public void pause() {
        var _ = SystemCommand.run("kill", "-STOP", Long.toString(pid()));
    }

    /** Lets the process continue after {@link #pause}. */
    public void resume() {
        var _ = SystemCommand.run("kill", "-CONT", Long.toString(pid()));
    }

    /** Whether the process runs. */
    public boolean isRunning() {
        Process running = process;
        return running != null && running.isAlive();
    }

    /** Sends SIGTERM and does not wait. */
    public void terminate() {
        Process running = process;
        if (running != null) {
            running.destroy();
        }
    }

    /** Waits until the process has ended. Returns the exit code, or empty after the time limit. */
    public OptionalInt ended() {
        Process running = process;
        return running != null && awaitEnd(running)
                ? OptionalInt.of(running.exitValue())
                : OptionalInt.empty();
    }

    private static boolean awaitEnd(Process running) {
        try {
            return running.waitFor(STOP_MAX.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Stops the process. Kills it if it does not stop in time. */
    @Override
    public void close() {
        terminate();
        if (ended().isEmpty()) {
            kill();
        }
    }

    /**
     * A client with the administrator's token.
     *
     * @param patience how long a call that was lost is repeated; zero does not repeat
     */
    public HedgerowClient client(Duration patience) {
        var address = new Address(List.of(Address.url(url)), token(), trust());
        return HedgerowClient.connect(address, world, patience);
    }

    /** The authority of the node's cluster, if it has one. */
    TrustedCertificates trust() {
        Path authority = data.resolve("cluster/authority.pem");
        return new TrustedCertificates(Optional.of(authority).filter(Files::exists), List.of());
    }

    /** The administrator's token, which the node creates at its first start. */
    public Optional<String> token() {
        return Address.tokenIn(data);
    }

    /** The address of the DynamoDB API since the last start; empty if it is off. */
    public Optional<String> dynamodb() {
        return printed().stream()
                .filter(text -> text.startsWith(DYNAMODB))
                .map(text -> text.substring(DYNAMODB.length(), text.indexOf(',')))
                .findFirst();
    }

    /** The URL of the node since its last start. */
    public String url() {
        return url;
    }

    /** The process, 0 before the first start. */
    public long pid() {
        Process running = process;
        return running == null ? 0 : running.pid();
    }

    public Path data() {
        return data;
    }

    /** The last lines the process printed. */
    public String logTail() {
        List<String> lines = printed();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL), lines.size()));
    }

    private List<String> printed() {
        try {
            return Files.readAllLines(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
