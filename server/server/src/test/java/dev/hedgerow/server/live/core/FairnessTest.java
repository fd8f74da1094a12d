package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** One token cannot take the CPU or the memory that the queries of others need. */
@Timeout(120)
class FairnessTest {
    private static final String QUERY = "/v1/graphs/towns/query";

    @TempDir Path folder;
    private LiveServer server;
    private String greedy;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
        server.towns("towns");
        greedy = server.post("/v1/tokens", Map.of("name", "greedy", "right", "read")).text("token");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private JsonNode running() {
        return server.get("/v1/running-queries").json().get("queries");
    }

    @Test
    void shortQueryGetsATurnBetweenLongOnes() {
        String endless =
                "UNWIND range(1, 1000000) AS a UNWIND range(1, 1000000) AS b RETURN max(a + b)";
        int count = Runtime.getRuntime().availableProcessors() + 1;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < count; i++) {
                threads.execute(() ->
                        server.ask(
                                greedy,
                                "POST",
                                QUERY,
                                Map.of("cypher", endless, "timeoutMs", 60_000)));
            }
            while (running().size() < count) {
                Thread.onSpinWait();
            }

            Answer answer = server.post(QUERY, Map.of("cypher", "RETURN 1", "timeoutMs", 20_000));

            String other =
                    server.post("/v1/tokens", Map.of("name", "other", "right", "read"))
                            .text("token");
            Answer foreign =
                    server.ask(
                            other,
                            "DELETE",
                            "/v1/running-queries/" + running().get(0).get("id").asString(),
                            null);
            running()
                    .forEach(query ->
                            server.delete("/v1/running-queries/" + query.get("id").asString()));
            assertThat(answer.status()).as(answer.body()).isEqualTo(200);
            assertThat(foreign.code())
                    .as("only its owner or an administrator sees and cancels a query")
                    .isEqualTo("entity_not_found");
        }
    }

    @Test
    void unreadStreamsOfATokenShareOneLimit() throws IOException {
        // each keeps a string of at least 1/64 of the heap, and the share of a token is 1/8
        int doublings =
                Long.SIZE - Long.numberOfLeadingZeros(Runtime.getRuntime().maxMemory() / 64 - 1);
        String body =
                """
                {"cypher": "WITH reduce(s = 'a', i IN range(1, %d) | s + s) AS s UNWIND range(1, 100000000) AS i RETURN left(s, 1000 + i %% 2)"}\
                """
                        .formatted(doublings);
        List<Socket> unread = new ArrayList<>();
        try {
            String beginning = "";
            while (unread.size() < 12 && !beginning.contains("overloaded")) {
                var socket = new Socket("localhost", server.port());
                unread.add(socket);
                String request =
                        ("POST %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nAccept: application/x-ndjson\r\n"
                                        + "Connection: close\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s")
                                .formatted(QUERY, greedy, body.length(), body);
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                beginning =
                        new String(
                                socket.getInputStream().readNBytes(2_000), StandardCharsets.UTF_8);
            }

            assertThat(beginning).contains("working memory of this token");
            var other = Map.of("cypher", "UNWIND range(1, 100000) AS i RETURN size(collect(i))");
            assertThat(server.post(QUERY, other).status()).isEqualTo(200);
        } finally {
            for (Socket socket : unread) {
                socket.close();
            }
        }
    }
}
