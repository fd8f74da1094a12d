package dev.hedgerow.server.live.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.http.Limits;
import dev.hedgerow.server.live.LiveServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hundreds of clients that send requests and never read the responses. */
@Timeout(300)
class UnreadResponsesTest {
    private static final String NOTES = "node Note { @key(number) number: I64  text: String }";
    private static final int WATCHERS = 240;
    private static final int EXPORTS = 40;

    @TempDir Path folder;
    private final List<Socket> sockets = new ArrayList<>();

    private void ask(LiveServer server, String token, String path) throws IOException {
        var socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4096);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        String head =
                "GET %s HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer %s\r\n\r\n"
                        .formatted(path, token);
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
    }

    private static Stream<String> lines(Socket socket) throws IOException {
        var reader = new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8);
        return new BufferedReader(reader).lines();
    }

    private static void fill(LiveServer server) {
        server.post("/v1/graphs", Map.of("name", "notes", "schema", NOTES));
        String text = "x".repeat(1_000);
        List<Map<String, Object>> ops =
                IntStream.range(0, 5_000).mapToObj(number -> note(number, text)).toList();
        var written = server.post("/v1/graphs/notes/mutate", Map.of("ops", ops));
        assertThat(written.status()).as(written.body()).isEqualTo(200);
    }

    private static Map<String, Object> note(int number, String text) {
        return Map.of("type", "Note", "data", Map.of("number", number, "text", text));
    }

    private static void untilRunning(LiveServer server, int calls) {
        var clock = server.environment().clock();
        var deadline = clock.deadline(Duration.ofMinutes(1));
        while (server.running() < calls && !deadline.passed(clock)) {
            clock.sleep(Duration.ofMillis(10));
        }
        assertThat(server.running()).isEqualTo(calls);
    }

    @Test
    @LongTier
    void otherClientsAreAnswered() throws IOException {
        // With this memory, one token may run all the exports.
        var bodies = new Limits.Bodies(16L << 20, 64L << 30, 64, 2_000_000, 256L << 20);
        var limits = new Limits(bodies, 16 << 10, 4096, 1024, Limits.Timeouts.DEFAULT);
        try (var server = new LiveServer(folder, limits)) {
            fill(server);
            String watcher = server.post("/v1/tokens", Map.of("name", "a")).text("token");
            var exporter = server.post("/v1/tokens", Map.of("name", "b"));
            for (int i = 0; i < WATCHERS; i++) {
                ask(server, watcher, "/v1/events");
            }
            for (int i = 0; i < EXPORTS; i++) {
                ask(server, exporter.text("token"), "/v1/graphs/notes/export");
            }
            untilRunning(server, WATCHERS + EXPORTS);

            assertThat(server.get("/healthz").status()).isEqualTo(200);
            assertThat(server.get("/readyz").status()).isEqualTo(200);
            assertThat(server.get("/v1/graphs/notes").status()).isEqualTo(200);
            var more = Map.of("ops", List.of(note(-1, "more")));
            assertThat(server.post("/v1/graphs/notes/mutate", more).status()).isEqualTo(200);

            assertThat(server.delete("/v1/tokens/" + exporter.text("id")).status()).isEqualTo(200);
            assertThat(lines(sockets.getLast()))
                    .as("an export ends with its token")
                    .anyMatch(line -> line.contains("unauthenticated"));

            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
