package dev.hedgerow.bench;

import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A node of the distribution as a process. */
public final class NodeProcess implements AutoCloseable {
    private static final String LISTENING = "hedgerow: listening on ";
    private static final String DYNAMODB = "hedgerow: DynamoDB at ";
    private static final long STOP_SECONDS = 20;

    private final Process process;
    private final Address address;
    private final String dynamodb;
    private final HedgerowClient client;
    private final double startMillis;

    private NodeProcess(Process process, Address address, String dynamodb, double startMillis) {
        this.process = process;
        this.address = address;
        this.dynamodb = dynamodb;
        this.client = HedgerowClient.connect(address);
        this.startMillis = startMillis;
    }

    /** Starts a node on the data folder, with more flags, and waits until it takes requests. */
    public static NodeProcess start(Path data, String... flags) throws IOException {
        return start(data, Map.of(), flags);
    }

    /** The same with additional environment variables. */
    public static NodeProcess start(Path data, Map<String, String> environment, String... flags)
            throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                DistributionFolder.folder().resolve("bin/hedgerow").toString(),
                                "up",
                                "--data",
                                data.toString(),
                                "--port",
                                "0"));
        command.addAll(List.of(flags));
        var builder = new ProcessBuilder(command);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // nodes announce themselves in this folder: no other node uses it
        builder.environment().put("HOME", data.resolveSibling("home").toString());
        builder.environment().putAll(environment);
        builder.redirectErrorStream(true);
        long begin = System.nanoTime();
        Process process = builder.start();
        try {
            var lines = process.inputReader(StandardCharsets.UTF_8);
            var dynamodb = new AtomicReference<String>("");
            String url = url(lines, dynamodb);
            double millis = (System.nanoTime() - begin) / 1e6;
            Thread.ofVirtual().start(() -> lines.lines().forEach(_ -> {}));
            var address = new Address(Address.url(url), Address.tokenIn(data));
            return new NodeProcess(process, address, dynamodb.get(), millis);
        } catch (IOException | RuntimeException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private static String url(BufferedReader lines, AtomicReference<String> dynamodb)
            throws IOException {
        var output = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(LISTENING)) {
                return line.substring(LISTENING.length()).strip();
            }
            if (line.startsWith(DYNAMODB)) {
                dynamodb.set(line.substring(DYNAMODB.length(), line.indexOf(',')));
            }
            output.append(line).append('\n');
        }
        throw new IOException("The node did not start: " + output);
    }

    public Address address() {
        return address;
    }

    public HedgerowClient client() {
        return client;
    }

    /** The address of the DynamoDB API, if it is on. */
    public URI dynamodb() {
        return URI.create(dynamodb);
    }

    public long pid() {
        return process.pid();
    }

    /** The time from the start of the process until it accepted requests. */
    double startMillis() {
        return startMillis;
    }

    public long residentMebibytes() throws IOException {
        return Memory.residentMebibytes(process.pid());
    }

    /** Resets {@link #peakMebibytes}. */
    public void forgetPeak() throws IOException {
        Memory.forgetPeak(process.pid());
    }

    /** The peak memory since the last reset. */
    public long peakMebibytes() throws IOException {
        return Memory.peakMebibytes(process.pid());
    }

    /** The processor time that the process has used in all its threads. */
    public long processorNanos() {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    @Override
    public void close() throws IOException {
        process.destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException("The node did not stop in %d s".formatted(STOP_SECONDS));
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
