package dev.hedgerow.bench;

import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A running {@link PackagedServer} with its start-up time, memory and CPU time. */
public final class MeasuredServer implements AutoCloseable {
    private final PackagedServer server;
    private final HedgerowClient client;
    private final double startMillis;

    private MeasuredServer(PackagedServer server, double startMillis) {
        this.server = server;
        this.client = HedgerowClient.connect(address());
        this.startMillis = startMillis;
    }

    /** Starts a server on the data folder, with more flags, and waits until it takes requests. */
    public static MeasuredServer start(Path data, String... flags) {
        return start(data, Map.of(), flags);
    }

    /** The same with additional environment variables. */
    public static MeasuredServer start(
            Path data, Map<String, String> environment, String... flags) {
        return start(DistributionFolder.folder(), data, environment, flags);
    }

    /** The same with another distribution. */
    public static MeasuredServer start(
            Path distribution, Path data, Map<String, String> environment, String... flags) {
        var server = new PackagedServer(distribution, data, Environment.system(), List.of(flags));
        return start(server, environment);
    }

    /** Starts a server that can have at most so many file descriptors. */
    public static MeasuredServer withOpenFiles(int limit, Path data, String... flags) {
        var server =
                new PackagedServer(
                        DistributionFolder.folder(), data, Environment.system(), List.of(flags));
        server.startWith(List.of("sh", "-c", "ulimit -n %d && exec \"$@\"".formatted(limit), "sh"));
        return start(server, Map.of());
    }

    private static MeasuredServer start(PackagedServer server, Map<String, String> environment) {
        server.set("JAVA_HOME", System.getProperty("java.home"));
        // servers announce themselves in this folder: no other server uses it
        server.set("HOME", server.data().resolveSibling("home").toString());
        environment.forEach(server::set);
        long begin = System.nanoTime();
        try {
            server.start();
        } catch (RuntimeException e) {
            server.kill();
            throw e;
        }
        return new MeasuredServer(server, (System.nanoTime() - begin) / 1e6);
    }

    public Address address() {
        return new Address(Address.url(server.url()), server.token());
    }

    /** The address of the DynamoDB API, which must be on. */
    public URI dynamodb() {
        return URI.create(server.dynamodb().orElseThrow());
    }

    public long pid() {
        return server.pid();
    }

    public HedgerowClient client() {
        return client;
    }

    /** The time from the start of the process until it accepted requests. */
    public double startMillis() {
        return startMillis;
    }

    public long residentMebibytes() throws IOException {
        return Memory.residentMebibytes(server.pid());
    }

    /** Resets {@link #peakMebibytes}. */
    public void forgetPeak() throws IOException {
        Memory.forgetPeak(server.pid());
    }

    /** The peak memory since the last reset. */
    public long peakMebibytes() throws IOException {
        return Memory.peakMebibytes(server.pid());
    }

    /** The CPU time of all threads of the process. */
    public long processorNanos() {
        return ProcessHandle.of(pid())
                .orElseThrow()
                .info()
                .totalCpuDuration()
                .orElseThrow()
                .toNanos();
    }

    @Override
    public void close() {
        server.close();
    }
}
