package dev.hedgerow.server.live.bolt;

import static dev.hedgerow.server.live.BoltSocket.BEGIN;
import static dev.hedgerow.server.live.BoltSocket.COMMIT;
import static dev.hedgerow.server.live.BoltSocket.HELLO;
import static dev.hedgerow.server.live.BoltSocket.LOGON;
import static dev.hedgerow.server.live.BoltSocket.PULL;
import static dev.hedgerow.server.live.BoltSocket.RESET;
import static dev.hedgerow.server.live.BoltSocket.RUN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.bolt.packstream.PackStreamWriter;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.http.Limits;
import dev.hedgerow.server.live.BoltSocket;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that break the protocol or its limits get an error or lose their connection. They leave
 * no lock and no memory, and others continue.
 */
@Timeout(120)
@SystemTier
final class BoltHostileClientsTest {
    private static final int REQUESTS = 4;
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofSeconds(4);
    private static final String LOCK = "MATCH (a:A) SET a.x = 1 REMOVE a.x";

    @TempDir Path folder;
    private LiveServer server;
    private int port;

    @BeforeEach
    void startServer() throws IOException {
        Limits.Bodies bodies = new Limits.Bodies(1 << 20, 1 << 20, 64, 1_000, 16 << 20);
        server =
                new LiveServer(
                        folder,
                        new Limits(bodies, 16 << 10, 100, 100, Limits.Timeouts.DEFAULT),
                        new Quotas(
                                Quotas.DEFAULT.tenant(),
                                new Quotas.Quota(10, 10, REQUESTS, 60),
                                0));
        server.post("/v1/graphs", Map.of("name", "neo4j", "schema", "open"));
        server.post("/v1/graphs/neo4j/query", Map.of("cypher", "CREATE (:A)"));
    }

    private void openPort(int connections, Duration timeouts) {
        port =
                server.openBolt(
                        new BoltLimits(connections, 1 << 20, timeouts, timeouts, timeouts, LONG));
    }

    /** Only the timeout under test is short, so that no other one ends a slow step. */
    private void openPort(Duration logon, Duration idle, Duration transfer) {
        port = server.openBolt(new BoltLimits(10, 1 << 20, logon, idle, transfer, LONG));
    }

    private BoltSocket client() throws IOException {
        return BoltSocket.loggedOn(port, server.token());
    }

    private BoltSocket holder() throws IOException {
        BoltSocket holder = client();
        holder.send(BEGIN, Map.of());
        holder.run(LOCK, -1);
        assertThat(holder.answers(3)).isEqualTo("SUCCESS SUCCESS SUCCESS");
        return holder;
    }

    @AfterEach
    void nothingIsLeft() {
        try (LiveServer _ = server) {
            for (String gauge :
                    List.of(
                            "bolt.connections",
                            "bolt.buffered.bytes",
                            "transactions.open",
                            "locks.held")) {
                server.awaitGauge("hedgerow." + gauge, 0);
            }
            assertThat(server.post("/v1/graphs/neo4j/query", Map.of("cypher", LOCK)).status())
                    .isEqualTo(200);
        }
    }

    @Test
    void handshakeChoosesTheNewestCommonVersion() throws IOException {
        openPort(10, LONG);
        for (Map.Entry<Integer, Integer> versions :
                Map.of(0x080805, 0x0405, 0x0005, 0x0005, 0x010805, 0, 0x020404, 0x0404, 0x0304, 0)
                        .entrySet()) {
            try (var client = new BoltSocket(port)) {
                assertThat(client.handshake(versions.getKey())).isEqualTo(versions.getValue());
            }
        }
        try (var old = new BoltSocket(port);
                var browser = new BoltSocket(port)) {
            var _ = old.handshake(0x0005);
            old.send(
                    HELLO,
                    Map.of("scheme", "basic", "principal", "neo4j", "credentials", server.token()));
            old.run("RETURN 1", -1);
            browser.raw("POST / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            assertThat(old.answers(4)).isEqualTo("SUCCESS SUCCESS RECORD SUCCESS");
            assertThat(browser.answer()).isEqualTo("CLOSED");
        }
    }

    @Test
    void clientThatHasNotLoggedOnGetsLittle() throws IOException {
        openPort(SHORT, LONG, LONG);
        Map<String, Consumer<BoltSocket>> attempts =
                Map.of(
                        "Unauthorized", client -> client.send(LOGON, Map.of("scheme", "none")),
                        "Invalid", client -> client.run("RETURN 1", -1),
                        "CLOSED", client -> client.raw(new byte[] {0, 9, 1}));
        for (var attempt : attempts.entrySet()) {
            try (var client = new BoltSocket(port)) {
                var _ = client.handshake(0x0405);
                client.send(HELLO, Map.of());
                attempt.getValue().accept(client);

                assertThat(client.answers(3)).isEqualTo("SUCCESS %s CLOSED", attempt.getKey());
            }
        }
        try (var large = new BoltSocket(port)) {
            var _ = large.handshake(0x0405);
            large.send(HELLO, Map.of("user_agent", "x".repeat(70_000)));

            assertThat(large.answers(2)).isIn("Invalid CLOSED", "CLOSED CLOSED");
        }
    }

    @Test
    void oversizedMessageEndsItsConnection() throws IOException {
        openPort(10, LONG);
        try (BoltSocket client = holder()) {
            client.send(RUN, "RETURN $x", Map.of("x", "x".repeat(2 << 20)), Map.of());

            assertThat(client.answers(2)).isIn("Invalid CLOSED", "CLOSED CLOSED");
        }
    }

    @Test
    void memoryOfDecodedValuesAndOfBufferedRowsCountsAgainstTheToken() throws IOException {
        openPort(10, LONG);
        try (BoltSocket client = client()) {
            client.send(
                    RUN, "RETURN 1", Map.of("x", Collections.nCopies(900_000, Map.of())), Map.of());
            assertThat(client.answer()).isEqualTo("TransactionOutOfMemoryError");

            client.send(RESET);
            client.send(BEGIN, Map.of());
            client.run("UNWIND range(1, 1000000) AS i UNWIND range(1, 1000000) AS j RETURN i", 1);
            client.run("RETURN 1", -1);
            assertThat(client.answers(8))
                    .isEqualTo("SUCCESS SUCCESS SUCCESS RECORD SUCCESS SUCCESS RECORD SUCCESS");

            client.send(PULL, Map.of("n", -1, "qid", 0));
            assertThat(client.answer()).isEqualTo("TransactionOutOfMemoryError");
        }
    }

    @Test
    void openTransactionsCountAsRequestsOfTheirToken() throws IOException {
        openPort(10, LONG);
        var clients = new ArrayList<BoltSocket>();
        var answers = new ArrayList<String>();
        for (int i = 0; i <= REQUESTS; i++) {
            clients.add(client());
            clients.getLast().send(BEGIN, Map.of());
            answers.add(clients.getLast().answer());
        }

        assertThat(answers)
                .containsExactly("SUCCESS", "SUCCESS", "SUCCESS", "SUCCESS", "DatabaseUnavailable");
        assertThat(server.get("/v1/graphs").code()).isEqualTo("overloaded");
        for (BoltSocket each : clients) {
            each.close();
        }
    }

    @Test
    void idleTransactionLosesItsLocksAndItsNextRequestFails() throws IOException {
        openPort(LONG, SHORT, LONG);
        try (BoltSocket idle = holder();
                BoltSocket other = client()) {
            other.run(LOCK, -1);
            assertThat(other.answers(2)).isEqualTo("SUCCESS SUCCESS");

            idle.send(COMMIT);
            assertThat(idle.answer()).isEqualTo("TransactionTimedOut");
        }
    }

    /** An overloaded client can be late with its {@code PULL}. */
    @Test
    void committedStatementIsNeverReportedAsRolledBack() throws IOException {
        openPort(LONG, SHORT, LONG);
        try (BoltSocket late = client()) {
            late.send(BoltSocket.RUN, "MATCH (a:A) SET a.count = 1 RETURN a", Map.of(), Map.of());
            assertThat(late.answer()).isEqualTo("SUCCESS");
            server.awaitGauge("hedgerow.transactions.open", 0);

            late.send(BoltSocket.PULL, Map.of("n", -1L));

            assertThat(late.answer()).isEqualTo("TransactionCommitFailed");
        }
    }

    @Test
    void driverGetsAReceiveTimeoutAndKeepAliveChunksWhileItWaits() throws IOException {
        port =
                server.openBolt(
                        new BoltLimits(10, 1 << 20, LONG, LONG, LONG, Duration.ofSeconds(1)));
        try (var fresh = new BoltSocket(port);
                BoltSocket holder = holder();
                BoltSocket waiter = client()) {
            var _ = fresh.handshake(0x0405);
            fresh.send(HELLO, Map.of());
            assertThat(fresh.metadata()).asString().contains("{connection.recv_timeout_seconds=1}");

            waiter.run(LOCK, -1);
            assertThat(List.of(waiter.isKeptAlive(), waiter.isKeptAlive())).containsOnly(true);

            holder.send(COMMIT);
            assertThat(waiter.answers(2)).isEqualTo("SUCCESS SUCCESS");
        }
    }

    @Test
    void disconnectFreesLocksAndResetEndsAWait() throws IOException {
        openPort(10, LONG);
        try (BoltSocket impatient = client();
                BoltSocket patient = client()) {
            try (BoltSocket _ = holder()) {
                impatient.run(LOCK, -1);
                patient.run(LOCK, -1);
                server.awaitGauge("hedgerow.locks.waiting", 2);

                impatient.send(RESET);
                assertThat(impatient.answers(3)).isEqualTo("Terminated IGNORED SUCCESS");
            }
            assertThat(patient.answers(2)).isEqualTo("SUCCESS SUCCESS");
        }
    }

    @Test
    void clientThatDoesNotReadLosesItsConnectionAndItsLocks() throws IOException {
        openPort(LONG, LONG, SHORT);
        try (BoltSocket deaf = holder();
                BoltSocket other = client()) {
            deaf.run(
                    "UNWIND range(1, 1000000) AS i UNWIND range(1, 1000000) AS j RETURN '%s'"
                            .formatted("x".repeat(1_000)),
                    -1);
            other.run(LOCK, -1);

            assertThat(other.answers(2)).isEqualTo("SUCCESS SUCCESS");
            server.awaitGauge("hedgerow.bolt.connections", 1);
        }
    }

    @Test
    void requestsBehindAWaitingStatementStayInTheSocket() throws Exception {
        openPort(10, LONG);
        var sent = new AtomicInteger();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                BoltSocket _ = holder();
                BoltSocket flood = client()) {
            flood.run(LOCK, -1);
            server.awaitGauge("hedgerow.locks.waiting", 1);
            var sender =
                    threads.submit(() -> {
                        while (sent.incrementAndGet() < 1_000) {
                            flood.run("//" + "x".repeat(100_000), -1);
                        }
                    });

            assertThat(sender).failsWithin(Duration.ofSeconds(1));
            assertThat(sent).hasValueLessThan(300);
        }
    }

    @Test
    void fullPortClosesAnonymousConnectionsFirstAndNoTransaction() throws IOException {
        openPort(3, LONG);
        try (BoltSocket holder = holder();
                BoltSocket idle = client();
                var anonymous = new BoltSocket(port)) {
            var _ = anonymous.handshake(0x0405);
            try (BoltSocket _ = client()) {
                assertThat(anonymous.answer()).isEqualTo("CLOSED");
                try (BoltSocket _ = client()) {
                    assertThat(idle.answer()).isEqualTo("CLOSED");
                }
            }
            holder.send(COMMIT);
            assertThat(holder.answer()).isEqualTo("SUCCESS");
        }
    }

    @Test
    void mutatedRequestsCauseNoInternalError() throws IOException {
        openPort(100, Duration.ofSeconds(5));
        var random = new SplittableRandom(Seeds.next());
        var valid = new ArrayList<byte[]>();
        var writer = new PackStreamWriter(valid::add);
        Map<String, Object> options =
                Map.of(
                        "db",
                        "neo4j",
                        "mode",
                        "w",
                        "tx_timeout",
                        5000,
                        "bookmarks",
                        List.of(),
                        "tx_metadata",
                        Map.of("message", "m"));
        for (Runnable request :
                List.<Runnable>of(
                        () -> writer.message(BEGIN, options),
                        () ->
                                writer.message(
                                        RUN,
                                        "MERGE (b:B {k: $k}) RETURN b",
                                        Map.of("k", LocalDate.EPOCH),
                                        options),
                        () -> writer.message(PULL, Map.of("n", 1, "qid", -1)),
                        () -> writer.message(COMMIT),
                        () -> writer.message(0x66, Map.of("address", "a:1"), List.of(), options))) {
            request.run();
            writer.flush();
        }
        var answers = new TreeSet<String>();
        for (int i = 0; i < Scale.of(3_000); i++) {
            try (BoltSocket client = client()) {
                for (byte[] request : valid) {
                    byte[] mutated = request.clone();
                    // the lengths of the chunks stay, or the server would only wait
                    random.ints(random.nextInt(3) == 0 ? 1 : 0, 2, mutated.length - 2)
                            .forEach(at -> mutated[at] = (byte) random.nextInt());
                    client.raw(mutated);
                }
                client.send(0x02);
                Stream.generate(client::answer)
                        .takeWhile(answer -> !answer.equals("CLOSED"))
                        .forEach(answers::add);
            }
        }

        assertThat(answers)
                .contains("RECORD", "IGNORED", "Invalid", "InvalidFormat")
                .doesNotContain("UnknownError");
    }

    @Test
    void shutdownAnswersTheRequestsThatHaveArrived() throws IOException {
        openPort(10, LONG);
        try (BoltSocket _ = holder();
                BoltSocket writer = client()) {
            writer.run("MATCH (a:A) SET a.n = 1", -1);
            server.awaitGauge("hedgerow.locks.waiting", 1);

            server.closeBolt();

            assertThat(writer.answers(3)).isEqualTo("SUCCESS SUCCESS CLOSED");
        }
    }
}
