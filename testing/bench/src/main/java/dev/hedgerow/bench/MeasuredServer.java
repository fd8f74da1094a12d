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
    private final PackagedServer node;
    private final HedgerowClient client;
    private final double startMillis;

    private MeasuredServer(PackagedServer node, double startMillis) {
        this.node = node;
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
        var node = new PackagedServer(distribution, data, Environment.system(), List.of(flags));
        return start(node, environment);
    }

    /** Starts a server that can have at most so many file descriptors. */
    public static MeasuredServer withOpenFiles(int limit, Path data, String... flags) {
        var node =
                new PackagedServer(
                        DistributionFolder.folder(), data, Environment.system(), List.of(flags));
        node.startWith(List.of("sh", "-c", "ulimit -n %d && exec \"$@\"".formatted(limit), "sh"));
        return start(node, Map.of());
    }

    private static MeasuredServer start(PackagedServer node, Map<String, String> environment) {
        node.set("JAVA_HOME", System.getProperty("java.home"));
        // servers announce themselves in this folder: no other server uses it
        node.set("HOME", node.data().resolveSibling("home").toString());
        environment.forEach(node::set);
        long begin = System.nanoTime();
        try {
            node.start();
        } catch (RuntimeException e) {
            node.kill();
            throw e;
        }
        return new MeasuredServer(node, (System.nanoTime() - begin) / 1e6);
    }

    public Address address() {
        return new Address(Address.url(node.url()), node.token());
    }

    /** The address of the DynamoDB API, which must be on. */
    public URI dynamodb() {
        return URI.create(node.dynamodb().orElseThrow());
    }

    public long pid() {
        return node.pid();
    }

    public HedgerowClient client() {
        return client;
    }

    /** The time from the start of the process until it accepted requests. */
    public double startMillis() {
        return startMillis;
    }

    public long residentMebibytes() throws IOException {
        return Memory.residentMebibytes(node.pid());
    }

    /** Resets {@link #peakMebibytes}. */
    public void forgetPeak() throws IOException {
        Memory.forgetPeak(node.pid());
    }

    /** The peak memory since the last reset. */
    public long peakMebibytes() throws IOException {
        return Memory.peakMebibytes(node.pid());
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
        node.close();
    }
}
