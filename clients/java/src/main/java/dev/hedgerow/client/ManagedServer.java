package dev.hedgerow.client;

import dev.hedgerow.client.http.Hold;
import dev.hedgerow.client.http.Json;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FolderLock;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.PrivateFolders;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Starts the server of a directory, or joins the one that runs, and holds it until {@link #close}
 * (docs/internals/clients.md). After a crash, the next request starts it again. Thread-safe.
 */
public final class ManagedServer implements AutoCloseable {
    private static final Duration START_MAX = Duration.ofMinutes(4);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int RESTARTS_A_MINUTE = 3;
    private static final int OUTPUT_MAX = 1 << 20;

    /** A start unpacks the library of the store. */
    private static final int FREE_MIN = 32 << 20;

    private final Path launcher;
    private final Path directory;
    private final Path output;
    private final String version;
    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<Deadline> restarts = new ArrayList<>();
    private long outputFrom;
    private Hold hold;

    /**
     * @param launcher {@code bin/hedgerow} of a distribution
     * @param version of that distribution
     * @param settings of the server, and {@code heap}; a server that runs must have them
     * @throws ClientException INVALID_REQUEST for a file or a directory of something else;
     *     FORBIDDEN; WRONG_STATE if its server differs; UNAVAILABLE with the reason of a failed
     *     start
     */
    public ManagedServer(
            Path launcher,
            String version,
            Path directory,
            Map<String, String> settings,
            Environment environment) {
        this.launcher = launcher;
        this.version = version;
        this.directory = directory.toAbsolutePath();
        this.output = this.directory.resolve("logs/server.out");
        this.environment = environment;
        this.hold = take(settings);
    }

    /** A client with this token, or else with that of the administrator. */
    public HedgerowClient client(Optional<String> token) {
        Hold held = held();
        var address = new Address(held.url(), token.or(() -> Optional.of(held.token())));
        return new HedgerowClient(
                new Transport(address, _ -> url(), environment, HedgerowClient.PATIENCE),
                environment);
    }

    public Path directory() {
        return directory;
    }

    /** The address of the server, which is started again if it has ended. */
    public URI url() {
        return held().url();
    }

    private Hold held() {
        lock.lock();
        try {
            if (!hold.isAlive()) {
                hold.close();
                if (!Address.tokenIn(directory).equals(Optional.of(hold.token()))) {
                    throw ended("has lost its directory, which was deleted or moved");
                }
                restarts.removeIf(each -> each.passed(environment.clock()));
                if (restarts.size() == RESTARTS_A_MINUTE) {
                    throw ended("exited repeatedly and will not be restarted for a minute");
                }
                if (printed().contains("OutOfMemoryError")) {
                    outputFrom = output.toFile().length();
                    throw ended(
                            "ran out of memory: raise the setting heap above "
                                    + hold.settings()
                                            .getOrDefault(
                                                    "heap",
                                                    "its default, a quarter of the memory"));
                }
                restarts.add(environment.clock().deadline(Duration.ofMinutes(1)));
                hold = take(hold.settings());
            }
            return hold;
        } finally {
            lock.unlock();
        }
    }

    private Hold take(Map<String, String> settings) {
        Hold taken;
        try {
            prepare();
            taken = joinOrStart(settings);
        } catch (AccessDeniedException e) {
            throw ClientException.local(
                    Failure.FORBIDDEN,
                    "Cannot access %s: permission denied. Choose a directory that you own"
                            .formatted(e.getFile()),
                    e);
        } catch (IOException e) {
            throw ClientException.local(
                    Failure.INPUT_OUTPUT,
                    "Cannot use the data directory %s: %s".formatted(directory, e.getMessage()),
                    e);
        }
        outputFrom = output.toFile().length();
        var differing = new ArrayList<>(settings.keySet());
        differing.removeIf(key -> Objects.equals(settings.get(key), taken.settings().get(key)));
        if (!taken.version().equals(version)) {
            differing.add("version (%s, not %s)".formatted(taken.version(), version));
        }
        if (!differing.isEmpty()) {
            taken.close();
            throw ClientException.local(
                    Failure.WRONG_STATE,
                    "The server for %s is already running with a different %s: use the same value, or close the database in all other processes first"
                            .formatted(directory, String.join(", ", differing)));
        }
        return taken;
    }

    /**
     * Whether a directory is missing, or has nothing but what a new file system or a failed start
     * leaves.
     */
    public static boolean isNew(Path directory) {
        String[] names = directory.toFile().list();
        return names == null
                ? !Files.exists(directory)
                : Stream.of(names)
                        .allMatch(name ->
                                PrivateFolders.PLACEHOLDERS.contains(name)
                                        || Set.of("logs", "lost+found").contains(name));
    }

    private void prepare() throws IOException {
        if (Files.isDirectory(directory) && !Files.isReadable(directory)) {
            throw new AccessDeniedException(directory.toString());
        }
        boolean isOurs =
                isNew(directory)
                        || Files.isRegularFile(directory.resolve("store/FORMAT"))
                        || Files.isRegularFile(directory.resolve("restored"))
                        || Files.isRegularFile(output);
        if (!isOurs) {
            throw ClientException.local(
                    Failure.INVALID_REQUEST,
                    "Cannot open %s: it is a file, or a directory with other files and no database. Use a new or empty directory"
                            .formatted(directory));
        }
        // The server would warn that others could read a directory with the usual permissions.
        if (!Files.exists(directory)) {
            var _ = PrivateFolders.make(directory);
        }
        Files.createDirectories(directory.resolve("logs"));
    }

    /** Of several servers that start at once, one gets the lock of the directory. */
    private Hold joinOrStart(Map<String, String> settings) throws IOException {
        Deadline deadline = environment.clock().deadline(START_MAX);
        Deadline locked = environment.clock().deadline(Duration.ofMinutes(1));
        boolean wasUnregistered = false;
        for (Process started = null; ; environment.clock().sleep(POLL)) {
            Optional<Hold> taken = Hold.take(directory, environment);
            if (taken.isPresent()) {
                return taken.get();
            }
            if (deadline.passed(environment.clock())) {
                throw ended("did not start in time");
            }
            if (started != null && started.isAlive()) {
                continue;
            }
            if (started != null && started.exitValue() != 0) {
                boolean isInUse = started.exitValue() == FolderLock.EXIT_LOCKED;
                if (!isInUse || Hold.isServer(directory) || locked.passed(environment.clock())) {
                    throw ended("did not start");
                }
                // A server that starts or stops is unregistered only for a moment.
                boolean isUnregistered = Hold.isUnregistered(directory);
                if (wasUnregistered && isUnregistered) {
                    throw ClientException.local(
                            Failure.LOCKED,
                            "%s is in use by a server that was started with another HOME: use the same HOME, or stop that server"
                                    .formatted(directory));
                }
                wasUnregistered = isUnregistered;
            }
            started = start(settings);
        }
    }

    private Process start(Map<String, String> settings) throws IOException {
        var command = new ArrayList<>(List.of(launcher.toString(), "up", "--managed"));
        command.addAll(List.of("--data", directory.toString()));
        // With 0, the server takes its former ports if they are free.
        command.addAll(List.of("--port", "0", "--bolt-port", "0"));
        if (output.toFile().length() > OUTPUT_MAX) {
            Files.writeString(output, "");
        }
        outputFrom = output.toFile().length();
        ProcessBuilder builder =
                Platform.detached(command)
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(output.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("HEDGEROW_"));
        builder.environment().put("HEDGEROW_MANAGED", Json.MAPPER.writeValueAsString(settings));
        builder.environment().put("HEDGEROW_HEAP", settings.getOrDefault("heap", ""));
        return builder.start();
    }

    private String printed() {
        try {
            byte[] all = Files.readAllBytes(output);
            int from = Math.clamp(outputFrom, Math.max(0, all.length - 2_000), all.length);
            return new String(all, from, all.length - from, StandardCharsets.UTF_8)
                    .replaceAll("WARNING: Using incubator.*", "")
                    .strip();
        } catch (IOException _) {
            return "";
        }
    }

    private ClientException ended(String how) {
        if (Files.exists(directory) && directory.toFile().getUsableSpace() < FREE_MIN) {
            return ClientException.local(
                    Failure.DISK_FULL,
                    "The server for %s %s, and its disk is full: free some space"
                            .formatted(directory, how));
        }
        return ClientException.withLog(
                "The server for %s %s. See %s. %s".formatted(directory, how, output, cause()));
    }

    /** The server's own last word, without the log before it and the shell's report after it. */
    private String cause() {
        String all = printed().replaceAll("(?m)^\\[\\d+]\\+ +Exit .*", "").strip();
        int own = all.lastIndexOf("\nhedgerow: ");
        return own < 0 ? all : all.substring(own + "\nhedgerow: ".length());
    }

    /** Whether the server runs, so that a request would not have to start it. */
    public boolean isRunning() {
        lock.lock();
        try {
            return hold.isAlive();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the hold. The last holder returns when the server has exited. */
    @Override
    public void close() {
        lock.lock();
        try {
            hold.close();
        } finally {
            lock.unlock();
        }
    }
}
