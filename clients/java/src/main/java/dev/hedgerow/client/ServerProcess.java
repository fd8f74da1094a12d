package dev.hedgerow.client;

import dev.hedgerow.api.ServerEndpoints;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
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
 * A server as a child process, started with {@code hedgerow up}. It can be restarted after it was
 * stopped or killed, and it outlives this process unless it is closed. Its output goes to a log
 * file next to the data directory. Not thread-safe.
 */
public class ServerProcess implements AutoCloseable {
    private static final String LISTENING = "hedgerow: listening on ";
    private static final String BOLT = "hedgerow: Bolt at ";
    private static final String DYNAMODB = "hedgerow: DynamoDB at ";

    private static final Duration START_MAX = Duration.ofMinutes(4);
    private static final Duration STOP_MAX = Duration.ofSeconds(45);
    private static final int TAIL = 30;

    private final Path launcher;
    private final Path data;
    private final Path log;
    private final Environment world;
    private final List<String> flags = new ArrayList<>();
    private final Map<String, String> environment = new TreeMap<>();
    private List<String> prefix = List.of();
    private @Nullable Process process;
    private String url = "";
    private int port;

    /**
     * @param launcher {@code bin/hedgerow} of an installation
     * @param data the data directory, created at the first start
     * @param port 0 for a free port at each start
     */
    public ServerProcess(Path launcher, Path data, int port, Environment world) {
        this.launcher = launcher;
        this.data = data;
        this.log = data.resolveSibling(data.getFileName() + ".log");
        this.port = port;
        this.world = world;
    }

    /** Adds flags of {@code hedgerow up} for the next starts. */
    public final void addFlags(List<String> more) {
        flags.addAll(more);
    }

    /**
     * Makes the server the first member of a cluster, before its first start.
     *
     * @param options of {@code hedgerow cluster init}
     */
    public void foundCluster(List<String> options) {
        Process init = launch(List.of("cluster", "init"), options);
        if (!awaitEnd(init) || init.exitValue() != 0) {
            init.destroyForcibly();
            throw failure("could not create a cluster");
        }
    }

    /** Starts the server and waits until it is ready. Returns its {@link #client}. */
    public HedgerowClient startReady(Duration patience) {
        start();
        HedgerowClient client = client(patience);
        var _ = client.call(ServerEndpoints.READINESS);
        return client;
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
    public void startWith(List<String> words) {
        prefix = List.copyOf(words);
    }

    /**
     * Starts the server and waits until it listens. If it does not, the error contains its output.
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
            Optional<String> line = announced(LISTENING);
            if (line.isPresent()) {
                url = line.orElseThrow();
                return;
            }
            if (!started.isAlive()) {
                break;
            }
            world.clock().sleep(Duration.ofMillis(10));
        }
        throw failure("did not start");
    }

    /** Starts the process and does not wait until it listens. */
    public Process begin() {
        // several servers run on one machine; a later flag replaces this one
        Process started =
                launch(
                        List.of("up", "--port", Integer.toString(port), "--bolt-port", "off"),
                        flags);
        process = started;
        return started;
    }

    private Process launch(List<String> words, List<String> options) {
        var command = new ArrayList<>(prefix);
        command.add(launcher.toString());
        command.addAll(words);
        command.addAll(List.of("--data", data.toString()));
        command.addAll(options);
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // The user's settings are for another server: they can name its cluster or its archive.
        builder.environment()
                .keySet()
                .removeIf(name -> name.matches("HEDGEROW_(?!HEAP$|JAVA_OPTS$).*"));
        builder.environment().putAll(environment);
        try {
            Files.createDirectories(log.toAbsolutePath().resolveSibling(""));
            Files.writeString(log, "");
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HedgerowException failure(String what) {
        return HedgerowException.of(
                Failure.UNAVAILABLE,
                "The server %s; %s ends with:\n%s".formatted(what, log, logTail()),
                Reason.QUOTES_LOG.with(true));
    }

    /** Kills the process with {@code kill -9} and waits until it has ended. */
    public void kill() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
            awaitEnd(running);
        }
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

    /** The authority of the server's cluster, if it has one. */
    public TrustedCertificates trust() {
        Path authority = data.resolve("cluster/authority.pem");
        return new TrustedCertificates(Optional.of(authority).filter(Files::exists), List.of());
    }

    /** The administrator's token, which the server creates at its first start. */
    public Optional<String> token() {
        return Address.tokenIn(data);
    }

    /** The address of the DynamoDB API since the last start; empty if it is off. */
    public Optional<String> dynamodb() {
        return announced(DYNAMODB).map(text -> text.split(",", 2)[0]);
    }

    /** The URL of its Bolt port; empty if it has none. */
    public Optional<String> bolt() {
        return announced(BOLT).map(text -> text.split(",", 2)[0]);
    }

    /** Creates a link that signs a browser in to the console once. */
    public String consoleLink() {
        try (HedgerowClient client = client(STOP_MAX)) {
            return client.signInLink("/");
        }
    }

    /** The rest of the first line of output with this beginning. */
    private Optional<String> announced(String beginning) {
        return printed().stream()
                .filter(line -> line.startsWith(beginning))
                .map(line -> line.substring(beginning.length()).strip())
                .findFirst();
    }

    /** The URL of the server since its last start. */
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
