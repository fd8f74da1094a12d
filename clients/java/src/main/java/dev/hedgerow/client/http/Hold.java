package dev.hedgerow.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.Platform;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A connection to a managed server that has proved that it knows the token of its directory. The
 * server's {@code Holds} describes the protocol. Not thread-safe.
 */
public final class Hold implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int ANSWER_MILLIS = 10_000;
    private static final int EXIT_MILLIS = 60_000;

    private final SocketChannel channel;
    private final String token;
    private final JsonNode welcome;

    private Hold(SocketChannel channel, String token, JsonNode welcome) {
        this.channel = channel;
        this.token = token;
        this.welcome = welcome;
    }

    /** Empty unless such a server listens. */
    public static Optional<Hold> take(Path directory, Environment environment) throws IOException {
        Optional<Integer> holds = registered(directory).flatMap(RunningServer::holds);
        if (holds.isEmpty()) {
            return Optional.empty();
        }
        SocketChannel channel = SocketChannel.open();
        try {
            int port = holds.get();
            String token = Files.readString(directory.resolve("token")).strip();
            channel.socket().connect(new InetSocketAddress(LOOPBACK, port), ANSWER_MILLIS);
            channel.socket().setSoTimeout(ANSWER_MILLIS);
            var lines =
                    new BufferedReader(
                            new InputStreamReader(channel.socket().getInputStream(), UTF_8));
            String own = new Ids(environment).body();
            String greeting = own + " " + proof(token, "holder", port, lines.readLine()) + "\n";
            channel.socket().getOutputStream().write(greeting.getBytes(UTF_8));
            String[] answer = Objects.requireNonNullElse(lines.readLine(), "").split(" ", 2);
            byte[] expected = proof(token, "server", port, own).getBytes(UTF_8);
            if (answer.length == 2 && MessageDigest.isEqual(answer[0].getBytes(UTF_8), expected)) {
                return Optional.of(new Hold(channel, token, Json.MAPPER.readTree(answer[1])));
            }
        } catch (IOException | JacksonException | IllegalArgumentException _) {
            // it starts, stops, or has died
        }
        channel.close();
        return Optional.empty();
    }

    /** Whether the server that has announced itself in a directory takes no holds. */
    public static boolean isServer(Path directory) {
        return registered(directory).filter(server -> server.holds().isEmpty()).isPresent();
    }

    /** Whether a server has announced itself in a directory, but not in this user's registry. */
    public static boolean isUnregistered(Path directory) {
        return Files.exists(directory.resolve("server.json")) && registered(directory).isEmpty();
    }

    private static Optional<RunningServer> registered(Path directory) {
        return RunningServer.of(Platform.home(System.getenv()), directory);
    }

    private static String proof(String token, String role, int port, String nonce) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(token.getBytes(UTF_8), mac.getAlgorithm()));
            return HexFormat.of()
                    .formatHex(mac.doFinal((role + " " + port + " " + nonce).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has HMAC with SHA-256", e);
        }
    }

    /** Of the administrator. */
    public String token() {
        return token;
    }

    public URI url() {
        return URI.create(welcome.path("url").asString());
    }

    public String version() {
        return welcome.path("version").asString();
    }

    public Map<String, String> settings() {
        return Json.MAPPER.readerForMapOf(String.class).readValue(welcome.path("settings"));
    }

    /** Whether the process still has its end, and so its ports. */
    public boolean isAlive() {
        try {
            channel.configureBlocking(false);
            return channel.read(ByteBuffer.allocate(1)) >= 0;
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns when the server has counted it, and after the last hold when it has exited. */
    @Override
    public void close() {
        try (channel) {
            channel.configureBlocking(true);
            channel.shutdownOutput().socket().setSoTimeout(EXIT_MILLIS);
            var _ = channel.socket().getInputStream().read();
        } catch (IOException _) {
            // it is gone already
        }
    }
}
