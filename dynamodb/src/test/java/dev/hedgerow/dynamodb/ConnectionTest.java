package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.SystemTier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections: the order of responses, limits, slow, defective and many clients, and shutdown. */
@Timeout(300)
@SystemTier
final class ConnectionTest {
    private static final String PUT =
            "{'TableName':'items','Item':{'pk':{'S':'%s'},'t':{'S':'%s'}}}";

    private TestServer testServer = TestServer.open(PortLimits.DEFAULT);

    @AfterEach
    void close() {
        testServer.close();
    }

    private void small() {
        small(TestServer.SMALL);
    }

    private void small(PortLimits limits) {
        testServer.close();
        testServer = TestServer.open(limits);
    }

    private void awaitHeld(long bytes) {
        for (int i = 0; i < 12_000 && testServer.port.bufferedBytes() < bytes; i++) {
            testServer.environment.clock().sleep(Duration.ofMillis(5));
        }
        assertThat(testServer.port.bufferedBytes()).isGreaterThanOrEqualTo(bytes);
    }

    private void awaitNothingHeld() {
        for (int i = 0;
                i < 12_000 && testServer.port.running() + testServer.port.bufferedBytes() > 0;
                i++) {
            testServer.environment.clock().sleep(Duration.ofMillis(5));
        }
        assertThat(testServer.port.running()).isZero();
        assertThat(testServer.port.bufferedBytes()).isZero();
    }

    @Test
    void tenThousandRequestsSentAheadAreAnsweredInTheirOrder() throws Exception {
        int count = 10_000;
        try (RawConnection rawConnection = testServer.line()) {
            var failed = new AtomicReference<Throwable>();
            Thread writer =
                    testServer
                            .environment
                            .threads()
                            .start(
                                    "writer",
                                    () -> {
                                        try {
                                            var all = new ByteArrayOutputStream();
                                            for (int i = 0; i < count; i++) {
                                                all.writeBytes(testServer.request("Nr" + i, "{}"));
                                            }
                                            rawConnection.send(all.toByteArray());
                                        } catch (IOException e) {
                                            failed.set(e);
                                        }
                                    });
            var ids = new HashSet<String>();
            for (int i = 0; i < count; i++) {
                RawConnection.Got got = rawConnection.read();
                assertThat(got.status()).isEqualTo(400);
                assertThat(ids.add(got.header("x-amzn-requestid"))).isTrue();
            }
            writer.join();
            assertThat(failed.get()).isNull();
        }
        assertThat(testServer.asked).hasValue(count);
    }

    @Test
    void answersOfRequestsSentAheadAreThoseOfTheRequests() throws IOException {
        var requests = new ByteArrayOutputStream();
        var requested = new ArrayList<String>();
        for (int i = 0; i < 300; i++) {
            requests.writeBytes(testServer.request("PutItem", PUT.formatted("k" + i, "v" + i)));
            requested.add("{}");
            requests.writeBytes(
                    testServer.request(
                            "GetItem",
                            "{'TableName':'items','ConsistentRead':true,'Key':{'pk':{'S':'k"
                                    + i
                                    + "'}},'ProjectionExpression':'t'}"));
            requested.add("{\"Item\":{\"t\":{\"S\":\"v" + i + "\"}}}");
        }
        var got = new ArrayList<String>();
        try (RawConnection rawConnection = testServer.line()) {
            rawConnection.send(requests.toByteArray());
            for (int i = 0; i < requested.size(); i++) {
                got.add(rawConnection.read().text());
            }
        }
        assertThat(got).isEqualTo(requested);
    }

    @Test
    void requestMayComeByteByByteAndInChunks() throws IOException {
        try (RawConnection rawConnection = testServer.line()) {
            for (byte each : testServer.request("ListTables", "{}")) {
                rawConnection.send(new byte[] {each});
            }
            assertThat(rawConnection.read().text()).contains("items");
            rawConnection.send(
                    "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: "
                            + TestServer.TYPE
                            + "\r\nX-Amz-Target: DynamoDB_20120810.ListTables\r\n"
                            + "Transfer-Encoding: chunked\r\n\r\n1\r\n{\r\n1\r\n}\r\n0\r\n\r\n");
            assertThat(rawConnection.read().text()).contains("items");
        }
    }

    @Test
    void connectionIsClosedWhenTheClientWantsIt() throws IOException {
        var headers = new LinkedHashMap<>(testServer.headers("ListTables"));
        headers.put("Connection", "close");
        try (RawConnection rawConnection = testServer.line()) {
            RawConnection.Got got =
                    rawConnection.ask(TestServer.request(headers, TestServer.bytes("{}")));
            assertThat(got.header("connection")).isEqualTo("close");
            assertThat(rawConnection.tryRead()).isEmpty();
        }
        try (RawConnection rawConnection = testServer.line()) {
            rawConnection.send("GET / HTTP/1.0\r\n\r\n");
            assertThat(rawConnection.read().status()).isEqualTo(200);
            assertThat(rawConnection.tryRead()).isEmpty();
        }
    }

    @Test
    void expectContinueIsAnswered() throws IOException {
        var headers = new LinkedHashMap<>(testServer.headers("ListTables"));
        headers.put("Expect", "100-continue");
        byte[] request = TestServer.request(headers, TestServer.bytes("{}"));
        try (RawConnection rawConnection = testServer.line()) {
            rawConnection.send(Arrays.copyOf(request, request.length - 2));
            assertThat(rawConnection.read().status()).isEqualTo(100);
            rawConnection.send("{}");
            assertThat(rawConnection.read().text()).contains("items");
            headers.put("Expect", "the moon");
            rawConnection.send(TestServer.request(headers, TestServer.bytes("{}")));
            assertThat(rawConnection.read().status()).isEqualTo(417);
            assertThat(rawConnection.tryRead()).isEmpty();
        }
    }

    @Test
    void bodyThatIsTooLargeIsRefusedBeforeOrWhileItComes() throws IOException {
        small();
        var headers = new LinkedHashMap<>(testServer.headers("PutItem"));
        headers.put("Expect", "100-continue");
        headers.put("Content-Length", "100001");
        byte[] head = TestServer.request(headers, new byte[0]);
        try (RawConnection rawConnection = testServer.line()) {
            rawConnection.send(
                    new String(head, StandardCharsets.ISO_8859_1)
                            .replace("Content-Length: 0\r\n", ""));
            assertThat(rawConnection.read().status()).isEqualTo(413);
            assertThat(rawConnection.tryRead()).isEmpty();
        }
        try (RawConnection rawConnection = testServer.line()) {
            rawConnection.send(
                    "POST / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n");
            rawConnection.send("30d40\r\n" + "x".repeat(200_000));
            assertThat(rawConnection.read().status()).isEqualTo(413);
        }
        awaitNothingHeld();
        assertThat(testServer.asked).hasValue(0);
    }

    @Test
    void invalidHttpIsRefused() throws IOException {
        small();
        for (String bad :
                new String[] {
                    "\u0000\u0001\u0002\r\n\r\n",
                    "GARBAGE\r\n\r\n",
                    "POST / HTTP/9.9\r\n\r\n",
                    "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: x\r\n\r\n",
                    "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: -1\r\n\r\n",
                    "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n",
                    "POST / HTTP/1.1\r\nbad header\r\n\r\n",
                    "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n"
                }) {
            try (RawConnection rawConnection = testServer.line()) {
                rawConnection.send(bad);
                rawConnection.end();
                rawConnection
                        .tryRead()
                        .ifPresent(got -> assertThat(got.status()).as(bad).isEqualTo(400));
            }
        }
        try (RawConnection rawConnection = testServer.line()) {
            rawConnection.send("POST / HTTP/1.1\r\nX: " + "x".repeat(5000) + "\r\n\r\n");
            assertThat(rawConnection.read().status()).isEqualTo(431);
        }
        try (RawConnection rawConnection = testServer.line()) {
            rawConnection.send("POST /" + "x".repeat(5000) + " HTTP/1.1\r\n\r\n");
            assertThat(rawConnection.read().status()).isEqualTo(414);
        }
        assertThat(testServer.asked).hasValue(0);
        assertThat(testServer.ask("ListTables", "{}").status()).isEqualTo(200);
    }

    @Test
    void bodyThatEndsEarlyWritesNothing() throws IOException {
        byte[] request = testServer.request("PutItem", PUT.formatted("a", "b"));
        for (int cut : new int[] {1, 10, 40}) {
            try (RawConnection rawConnection = testServer.line()) {
                rawConnection.send(Arrays.copyOf(request, request.length - cut));
                rawConnection.end();
                assertThat(rawConnection.tryRead()).isEmpty();
            }
        }
        awaitNothingHeld();
        assertThat(testServer.asked).hasValue(0);
        assertThat(testServer.ok("Scan", "{'TableName':'items'}")).contains("\"Count\":0");
    }

    @Test
    void slowSenderIsDisconnected() throws IOException {
        small(TestServer.small(TestServer.HASTY));
        try (RawConnection silent = testServer.line();
                RawConnection headless = testServer.line();
                RawConnection bodiless = testServer.line()) {
            headless.send("POST / HTTP/1.1\r\nHost: x\r\n");
            bodiless.send("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n{");
            for (int i = 0; i < 10; i++) {
                testServer.environment.clock().sleep(Duration.ofMillis(100));
                trickle(headless, "X-" + i + ": y\r\n");
                trickle(bodiless, " ");
            }
            assertThat(disconnected(silent)).isTrue();
            assertThat(disconnected(headless)).isTrue();
            assertThat(disconnected(bodiless)).isTrue();
        }
        awaitNothingHeld();
        assertThat(testServer.ask("ListTables", "{}").status()).isEqualTo(200);
    }

    private static void trickle(RawConnection rawConnection, String text) {
        try {
            rawConnection.send(text);
        } catch (IOException _) {
            // the connection is closed already, as expected
        }
    }

    private static boolean disconnected(RawConnection rawConnection) {
        try {
            return rawConnection.tryRead().isEmpty();
        } catch (IOException _) {
            return true;
        }
    }

    @Test
    void clientThatDoesNotReadIsDisconnected() throws IOException {
        small(new PortLimits(1 << 20, 4096, 8, 3, 64L << 20, TestServer.HASTY));
        testServer.ok("PutItem", PUT.formatted("a", "x".repeat(390_000)));
        byte[] get = testServer.request("GetItem", "{'TableName':'items','Key':{'pk':{'S':'a'}}}");
        try (RawConnection rawConnection = testServer.narrowLine()) {
            var many = new ByteArrayOutputStream();
            for (int i = 0; i < 100; i++) {
                many.writeBytes(get);
            }
            testServer.asked.set(0);
            rawConnection.send(many.toByteArray());
            testServer.awaitAsked(1);
            // Nothing is held between two of the requests either, so only the disconnection marks
            // the end.
            for (int i = 0; i < 12_000 && testServer.port.connections() > 0; i++) {
                testServer.environment.clock().sleep(Duration.ofMillis(5));
            }
            assertThat(testServer.port.connections()).isZero();
            awaitNothingHeld();
            assertThat(testServer.asked.get()).isBetween(1, 60);
        }
        assertThat(testServer.ask("ListTables", "{}").status()).isEqualTo(200);
    }

    @Test
    void concurrentRequestsAreLimited() throws Exception {
        small();
        CountDownLatch latch = testServer.hold();
        var lines = new ArrayList<RawConnection>();
        try {
            for (int i = 0; i < 3; i++) {
                RawConnection rawConnection = testServer.line();
                lines.add(rawConnection);
                rawConnection.send(testServer.request("ListTables", "{}"));
            }
            testServer.awaitWaiting(3);
            RawConnection.Got refused = testServer.ask("ListTables", "{}");
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.text()).contains("ServiceUnavailableException");
            testServer.holdNoMore();
            latch.countDown();
            for (RawConnection rawConnection : lines) {
                assertThat(rawConnection.read().status()).isEqualTo(200);
            }
            assertThat(testServer.ask("ListTables", "{}").status()).isEqualTo(200);
        } finally {
            latch.countDown();
            for (RawConnection rawConnection : lines) {
                rawConnection.close();
            }
        }
    }

    @Test
    void memoryOfParsedBodiesIsLimited() throws IOException {
        small();
        String text = "{\"TableName\": \"" + "a".repeat(90_000) + "\"}";

        assertThat(testServer.ask("DescribeTable", text).status()).isEqualTo(400);
        assertThat(testServer.ask("PutItem", values(9_000)).status()).isEqualTo(413);
        assertThat(testServer.ask("PutItem", values(1_800)).status()).isEqualTo(400);
        try (RawConnection other = testServer.line()) {
            other.send("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\n");
            other.send("x".repeat(99_999));
            awaitHeld(90_000);
            var refused = testServer.ask("PutItem", values(1_800));
            assertThat(refused.status()).as(refused.text()).isEqualTo(503);
            assertThat(refused.text())
                    .contains("ServiceUnavailable", "try again")
                    .containsPattern("HEDGEROW_HEAP to [0-9]+[mg]");
        }
        awaitNothingHeld();
    }

    /**
     * A body with this many values. It is not parsed in the event loop, which limits the number of
     * concurrent ones.
     */
    private static String values(int count) {
        return "{\"TableName\": \"t\", \"Item\": {\"l\": {\"L\": ["
                + "{},".repeat(count)
                + "{}]}}}"
                + " ".repeat(64 << 10);
    }

    @Test
    void connectionsAndBytesAreLimited() throws IOException {
        // an accepted client is disconnected long after all others got their response
        var soon = Duration.ofSeconds(3);
        var grace = PortLimits.DEFAULT.timeouts().grace();
        small(TestServer.small(new PortLimits.Timeouts(soon, soon, soon, grace)));
        var lines = new ArrayList<RawConnection>();
        try {
            for (int i = 0; i < 8; i++) {
                lines.add(testServer.line());
            }
            List<Integer> statuses = new ArrayList<>();
            for (RawConnection rawConnection : lines) {
                rawConnection.send("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\n");
                rawConnection.send("x".repeat(99_999));
            }
            for (RawConnection rawConnection : lines) {
                rawConnection.tryRead().ifPresent(got -> statuses.add(got.status()));
            }
            assertThat(statuses).contains(503).hasSizeLessThan(8);
            try (RawConnection ninth = testServer.line()) {
                assertThat(disconnected(ninth) || testServer.port.connections() <= 8).isTrue();
            }
        } finally {
            for (RawConnection rawConnection : lines) {
                rawConnection.close();
            }
        }
        awaitNothingHeld();
        assertThat(testServer.ask("ListTables", "{}").status()).isEqualTo(200);
    }

    @Test
    void shutdownAnswersRunningRequestsAndRefusesNewOnes() throws Exception {
        CountDownLatch latch = testServer.hold();
        try (RawConnection running = testServer.line();
                RawConnection idle = testServer.line();
                RawConnection late = testServer.line()) {
            byte[] put = testServer.request("PutItem", PUT.formatted("a", "b"));
            running.send(put);
            running.send(testServer.request("ListTables", "{}"));
            // until the server has read its header, the connection is idle and would be closed
            var headers = new LinkedHashMap<>(testServer.headers("PutItem"));
            headers.put("Expect", "100-continue");
            byte[] begun = TestServer.request(headers, TestServer.bytes(PUT.formatted("c", "d")));
            assertThat(late.ask(Arrays.copyOf(begun, begun.length - 1)).status()).isEqualTo(100);
            assertThat(
                            idle.ask(
                                            "GET / HTTP/1.1\r\nHost: x\r\n\r\n"
                                                    .getBytes(StandardCharsets.US_ASCII))
                                    .status())
                    .isEqualTo(200);
            testServer.awaitWaiting(1);
            Thread closing =
                    testServer.environment.threads().start("closing", testServer.port::close);
            assertThat(idle.tryRead()).isEmpty();
            late.send("}");
            RawConnection.Got refused = late.read();
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.header("connection")).isEqualTo("close");
            latch.countDown();
            RawConnection.Got got = running.read();
            assertThat(got.text()).isEqualTo("{}");
            assertThat(got.header("connection")).isEqualTo("close");
            assertThat(running.tryRead()).isEmpty();
            closing.join();
        }
        assertThat(testServer.ok("Scan", "{'TableName':'items'}")).contains("\"Count\":1");
        assertThat(testServer.asked).hasValue(1);
    }

    @Test
    void disconnectedClientReleasesEverything() throws Exception {
        CountDownLatch latch = testServer.hold();
        try (RawConnection rawConnection = testServer.line()) {
            rawConnection.send(testServer.request("PutItem", PUT.formatted("a", "b")));
            testServer.awaitWaiting(1);
        }
        latch.countDown();
        awaitNothingHeld();
        Eventually.holds(() -> assertThat(testServer.port.connections()).isZero());
    }
}
