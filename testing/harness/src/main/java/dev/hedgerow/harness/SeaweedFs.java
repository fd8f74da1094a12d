package dev.hedgerow.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * An S3 server on loopback with one bucket: SeaweedFS, whose {@code weed} must be on the PATH. The
 * caller's test needs a timeout.
 */
public final class SeaweedFs implements AutoCloseable {
    public static final String BUCKET = "lake";
    public static final String ACCESS_KEY = "test-access-key";
    public static final String SECRET_KEY = "test-secret-key";

    private static final List<String> PORTS =
            List.of(
                    "s3.port",
                    "s3.port.grpc",
                    "master.port",
                    "master.port.grpc",
                    "volume.port",
                    "volume.port.grpc",
                    "filer.port",
                    "filer.port.grpc");
    private static final int ATTEMPTS = 3;

    private final Process process;
    private final String endpoint;

    private SeaweedFs(Path folder) throws IOException {
        Path identities =
                Files.writeString(
                        folder.resolve("s3.json"),
                        """
                        {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
                          "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                        """
                                .formatted(ACCESS_KEY, SECRET_KEY));
        var command =
                new ArrayList<>(
                        List.of(
                                "weed",
                                "-logtostderr",
                                "server",
                                "-dir=" + folder,
                                "-ip=127.0.0.1",
                                "-ip.bind=127.0.0.1",
                                "-master.peers=none",
                                "-master.telemetry=false",
                                "-master.volumeSizeLimitMB=64",
                                "-volume.max=64",
                                "-volume.minFreeSpace=0",
                                "-filer.localSocket=filer.sock",
                                "-s3",
                                "-s3.localSocket=s3.sock",
                                "-s3.port.iceberg=0",
                                "-s3.config=" + identities));
        List<Integer> ports = freePorts();
        for (int i = 0; i < PORTS.size(); i++) {
            command.add("-%s=%d".formatted(PORTS.get(i), ports.get(i)));
        }
        endpoint = "http://127.0.0.1:" + ports.getFirst();
        process =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("weed.log").toFile())
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    /** Returns when the bucket accepts writes. Skips the test if SeaweedFS is not installed. */
    public static SeaweedFs start(Path folder) throws IOException, InterruptedException {
        Assumptions.assumeTrue(
                Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                        .anyMatch(each -> Files.isExecutable(Path.of(each, "weed"))),
                "needs SeaweedFS: put 'weed' on the PATH");
        for (int attempt = 1; ; attempt++) {
            Path own = Files.createDirectories(folder.resolve("seaweed-" + attempt));
            var server = new SeaweedFs(own);
            // it ends if another process has taken one of its ports meanwhile
            while (!server.process.waitFor(200, TimeUnit.MILLISECONDS)) {
                var _ = server.request("PUT", "", "");
                if (server.request("PUT", "/ready", "x").isPresent()
                        && server.request("DELETE", "/ready", "").isPresent()) {
                    return server;
                }
            }
            if (attempt == ATTEMPTS) {
                throw new IOException(
                        "SeaweedFS has ended:\n" + Files.readString(own.resolve("weed.log")));
            }
        }
    }

    /**
     * They are below the ephemeral range, because the server binds some of them only after seconds.
     */
    private static List<Integer> freePorts() {
        return new Random()
                .ints(12_000, 20_000)
                .distinct()
                .filter(SeaweedFs::isFree)
                .limit(PORTS.size())
                .boxed()
                .toList();
    }

    private static boolean isFree(int port) {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    public String endpoint() {
        return endpoint;
    }

    /** The flags with which a server uses this S3 endpoint. */
    public List<String> flags() {
        return List.of(
                "--s3-endpoint",
                endpoint,
                "--s3-access-key",
                ACCESS_KEY,
                "--s3-secret-key",
                SECRET_KEY);
    }

    /** Writes an object of {@link #BUCKET}. */
    public void put(String key, String content) throws IOException, InterruptedException {
        var _ = request("PUT", "/" + key, content).orElseThrow();
    }

    /** Reads an object of {@link #BUCKET}. */
    public byte[] get(String key) throws IOException, InterruptedException {
        return request("GET", "/" + key, "").orElseThrow();
    }

    /** Signed by curl, a client that shares nothing with the server's. Empty after a failure. */
    private Optional<byte[]> request(String method, String path, String body)
            throws IOException, InterruptedException {
        Process curl =
                new ProcessBuilder(
                                "curl",
                                "-sf",
                                "--noproxy",
                                "*",
                                "--max-time",
                                "60",
                                "-X",
                                method,
                                "--aws-sigv4",
                                "aws:amz:us-east-1:s3",
                                "--user",
                                ACCESS_KEY + ":" + SECRET_KEY,
                                "-H",
                                "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                                "-H",
                                "Content-Type: application/octet-stream",
                                "--data-binary",
                                "@-",
                                endpoint + "/" + BUCKET + path)
                        .start();
        try (var input = curl.getOutputStream()) {
            input.write(body.getBytes(StandardCharsets.UTF_8));
        }
        byte[] answer = curl.getInputStream().readAllBytes();
        return curl.waitFor() == 0 ? Optional.of(answer) : Optional.empty();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
