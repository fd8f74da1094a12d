package dev.hedgerow.server.live.http;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.BoltSocket;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that close their connection while their statement runs, or waits for a lock. */
@Timeout(120)
@SystemTier
class AbandonedStatementsTest {
    private static final String SHOP = "/v1/graphs/shop";
    private static final String COUNT =
            "UNWIND range(1, 900000) AS a UNWIND range(1, 900000) AS b WITH a, b WHERE (a * b) % 7 = 3 WITH count(*) AS c ";
    private static final String ENDLESS = COUNT + "CREATE (:Town {code: 'LATE', people: c})";
    private static final String INCREMENT =
            "MATCH (t:Town {code: 'A'}) SET t.people = coalesce(t.people, 0) + 1";

    @TempDir Path folder;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
        server.towns("shop");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static Map<String, Object> query(String cypher) {
        return Map.of("cypher", cypher, "timeoutMs", 300_000);
    }

    private Socket send(String path, Object body, String... headers) throws IOException {
        return send(
                new Socket(InetAddress.getLoopbackAddress(), server.port()), path, body, headers);
    }

    private Socket send(Socket socket, String path, Object body, String... headers)
            throws IOException {
        String json = LiveServer.JSON.writeValueAsString(body);
        String request =
                "POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n%s\r\n%s"
                        .formatted(
                                path,
                                server.token(),
                                json.length(),
                                headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n",
                                json);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private void awaitListed(String text) {
        Eventually.holds(() -> assertThat(server.get("/v1/running-queries").body()).contains(text));
    }

    private void abandon(AutoCloseable client, String text) throws Exception {
        try (client) {
            awaitListed(text);
        }
        Eventually.holds(
                () -> assertThat(server.get("/v1/running-queries").body()).doesNotContain(text));
    }

    private void assertCancelled(AutoCloseable client) throws Exception {
        abandon(client, "UNWIND");
        assertThat(LiveFleet.towns(server, "shop")).isEqualTo("A B");
    }

    private String begin() {
        return SHOP
                + "/transactions/"
                + ok(server.post(SHOP + "/transactions", Map.of("leaseMs", 300_000))).text("id");
    }

    /** Returns a transaction that has the lock which {@link #INCREMENT} needs. */
    private String lock() {
        String transaction = begin();
        ok(
                server.post(
                        transaction + "/statements",
                        Map.of(
                                "number",
                                1,
                                "cypher",
                                "MATCH (t:Town {code: 'A'}) SET t.people = -1")));
        return transaction;
    }

    private long people() {
        return LiveFleet.query(server, "shop", "MATCH (t:Town {code: 'A'}) RETURN t.people")
                .json()
                .at("/rows/0/0")
                .asLong(0);
    }

    @Test
    void writeIsCancelled() throws Exception {
        assertCancelled(send(SHOP + "/query", query(ENDLESS)));
    }

    @Test
    void streamIsCancelledBeforeItsFirstRow() throws Exception {
        assertCancelled(
                send(SHOP + "/query", query(COUNT + "RETURN c"), "Accept: application/x-ndjson"));
    }

    @Test
    void statementOfATransactionEndsIt() throws Exception {
        String transaction = begin();
        assertCancelled(
                send(
                        transaction + "/statements",
                        Map.of("number", 1, "cypher", ENDLESS, "timeoutMs", 300_000)));
        assertThat(server.post(transaction + "/commit", null).body()).contains("rolled back");
    }

    @Test
    void forwardedWriteIsCancelledInItsCell() throws Exception {
        server.addCell("east");
        done(server, server.post("/v1/moves", Map.of("graph", "shop", "to", "east")));
        assertCancelled(send(SHOP + "/query", query(ENDLESS)));
    }

    @Test
    void toolOfMcpIsCancelled() throws Exception {
        long before = people();
        String holder = lock();
        var arguments = Map.of("graph", "shop", "branch", "main", "cypher", INCREMENT);
        var call =
                Map.of(
                        "jsonrpc",
                        "2.0",
                        "id",
                        1,
                        "method",
                        "tools/call",
                        "params",
                        Map.of("name", "write", "arguments", arguments));
        try (var client = send("/mcp", call)) {
            awaitListed("coalesce");
            // A tool has a short timeout, so only the answer tells it from a cancellation.
            client.shutdownOutput();
            assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("cancelled");
        }
        ok(server.delete(holder));
        assertThat(people()).isEqualTo(before);
    }

    @Test
    void boltStatementIsCancelledAlsoBehindAFullInbox() throws Exception {
        int port = server.openBolt(BoltLimits.DEFAULT);
        for (int waiting : List.of(0, 100)) {
            var client = BoltSocket.loggedOn(port, server.token());
            client.send(BoltSocket.RUN, ENDLESS, Map.of(), Map.of("db", "shop"));
            for (int i = 0; i < waiting; i++) {
                client.run("RETURN '%s'".formatted("x".repeat(1_000)), -1);
            }
            assertCancelled(client);
        }
    }

    @Test
    void retryWithTheKeyOfACancelledWriteRunsOnce() throws Exception {
        long before = people();
        String holder = lock();
        abandon(send(SHOP + "/query", query(INCREMENT), "Idempotency-Key: once"), "coalesce");
        ok(server.delete(holder));
        assertThat(people()).isEqualTo(before);

        ok(server.post(SHOP + "/query", query(INCREMENT), "Idempotency-Key", "once"));
        ok(server.post(SHOP + "/query", query(INCREMENT), "Idempotency-Key", "once"));
        assertThat(people()).isEqualTo(before + 1);
    }

    @Test
    void committedBatchesStay() throws Exception {
        String holder = lock();
        String batches =
                "UNWIND ['C', 'A', 'D'] AS code CALL (code) { MERGE (t:Town {code: code}) SET t.people = 7 } IN TRANSACTIONS OF 1 ROW";
        var client = send(SHOP + "/query", query(batches));
        Eventually.holds(() -> assertThat(LiveFleet.towns(server, "shop")).isEqualTo("A B C"));
        abandon(client, "UNWIND");
        ok(server.delete(holder));
        assertThat(LiveFleet.towns(server, "shop")).isEqualTo("A B C");
    }

    @Test
    void requestThatIsPipelinedBehindAStatementIsAnswered() throws Exception {
        String holder = lock();
        try (var client = send(SHOP + "/query", query(INCREMENT))) {
            awaitListed("coalesce");
            var _ = send(client, SHOP + "/query", query("RETURN 'second'"), "Connection: close");
            // The server looks for the clients of all statements at once.
            abandon(send(SHOP + "/query", query(ENDLESS)), "UNWIND");
            ok(server.delete(holder));

            assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .containsSubsequence("HTTP/1.1 200", "HTTP/1.1 200", "second");
        }
    }
}
