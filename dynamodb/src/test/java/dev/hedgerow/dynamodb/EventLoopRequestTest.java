package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.testsupport.TestStores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The event loop answers requests for few items, unless they would block. */
@Timeout(300)
@AlsoReplicated
final class EventLoopRequestTest {
    private static final String KEY = "{'TableName':'items','Key':{'pk':{'S':'a'}}";
    private static final String PUT = "{'TableName':'items','Item':{'pk':{'S':'a'},'n':{'N':'1'}}";

    private static final String QUERY =
            "{'TableName':'items','KeyConditionExpression':'pk = :pk',"
                    + "'ExpressionAttributeValues':{':pk':{'S':'a'}}}";

    private TestServer testServer = TestServer.open(PortLimits.DEFAULT);

    @AfterEach
    void close() {
        testServer.close();
    }

    private String ask(String operation, String json) throws IOException {
        return testServer.ask(operation, json).text().replace('"', '\'');
    }

    @Test
    void nonBlockingRequestIsAnsweredWithoutAThread() throws IOException {
        assumeFalse(TestStores.isReplicated(), "a follower reads on a thread");
        assertThat(ask("PutItem", PUT + "}")).isEqualTo("{}");
        assertThat(ask("GetItem", KEY + "}")).contains("'n':{'N':'1'}");
        assertThat(ask("UpdateItem", KEY + ",'UpdateExpression':'REMOVE n'}")).isEqualTo("{}");
        assertThat(ask("DeleteItem", KEY + "}")).isEqualTo("{}");
        assertThat(ask("GetItem", KEY + "}")).isEqualTo("{}");
        assertThat(ask("TransactWriteItems", "{'TransactItems':[{'Put':" + PUT + "}}]}"))
                .isEqualTo("{}");
        assertThat(ask("Query", QUERY)).contains("'n':{'N':'1'}", "'Count':1");
        assertThat(testServer.begun.get()).isEqualTo(7);
        assertThat(testServer.asked.get()).isEqualTo(7);
        assertThat(ask("Scan", "{'TableName':'items'}")).contains("'Count':1");
        assertThat(testServer.begun.get()).isEqualTo(7);
    }

    @Test
    void dataOutsideOfMemoryIsReadOnABlockingThread() throws IOException {
        assumeFalse(TestStores.isReplicated(), "a follower reads on a thread");
        assertThat(ask("PutItem", PUT + "}")).isEqualTo("{}");
        // the store keeps its last megabyte of writes in memory
        for (int i = 0; i < 4; i++) {
            String large =
                    PUT.replace("'a'", "'large" + i + "'")
                            .replace("{'N':'1'}", "{'S':'" + "x".repeat(300_000) + "'}");
            assertThat(ask("PutItem", large + "}")).isEqualTo("{}");
        }
        testServer.begun.set(0);
        testServer.asked.set(0);
        testServer.disk.cold(true);
        assertThat(ask("GetItem", KEY + "}")).contains("'n':{'N':'1'}");
        assertThat(testServer.begun.get()).isEqualTo(1);
        assertThat(testServer.asked.get()).isEqualTo(2);
        // the data is in memory then
        assertThat(ask("GetItem", KEY + "}")).contains("'n':{'N':'1'}");
        assertThat(testServer.asked.get()).isEqualTo(3);
        String other = KEY.replace("'a'", "'b'");
        assertThat(
                        ask(
                                "UpdateItem",
                                other
                                        + ",'UpdateExpression':'ADD n :n',"
                                        + "'ExpressionAttributeValues':{':n':{'N':'7'}},'ReturnValues':'ALL_NEW'}"))
                .contains("'n':{'N':'7'}");
        assertThat(testServer.asked.get()).isEqualTo(5);
        testServer.disk.cold(false);
    }

    @Test
    void secondAnswerToARequestDoesNotAnswerTheNextOne() throws IOException {
        for (String pk : List.of("a", "b", "c")) {
            ask("PutItem", PUT.replace("'S':'a'", "'S':'" + pk + "'") + "}");
        }
        testServer.repeating = true;
        try (RawConnection rawConnection = testServer.line()) {
            for (int i = 0; i < 30; i++) {
                String pk = "abc".substring(i % 3, i % 3 + 1);
                byte[] get =
                        testServer.request("GetItem", KEY.replace("'a'", "'" + pk + "'") + "}");
                assertThat(rawConnection.ask(get).text()).contains("\"pk\":{\"S\":\"" + pk + "\"}");
            }
        }
        testServer.repeating = false;
    }

    @Test
    void errorsAreTheSameEitherWay() throws IOException {
        assertThat(ask("PutItem", PUT + "}")).isEqualTo("{}");
        var requests = new LinkedHashMap<String, String>();
        requests.put(PUT + ",'ConditionExpression':'attribute_not_exists(pk)'}", "PutItem");
        requests.put(PUT.replace("'items'", "'nothing'") + "}", "PutItem");
        requests.put(KEY + ",'UpdateExpression':'SET pk = :x'}", "UpdateItem");
        requests.put(
                "{'TransactItems':[{'Delete':"
                        + KEY
                        + ",'ConditionExpression':'attribute_not_exists(pk)'}},{'Put':"
                        + PUT.replace("'S':'a'", "'S':'b'")
                        + "}}]}",
                "TransactWriteItems");
        requests.put("{'TransactItems':[]}", "TransactWriteItems");
        requests.put(QUERY.replace("pk =", "n ="), "Query");
        requests.put(KEY + "", "GetItem");
        requests.put(KEY.replace("'S'", "'N'") + "}", "GetItem");
        for (var request : requests.entrySet()) {
            RawConnection.Got begun = testServer.ask(request.getValue(), request.getKey());
            var large = request.getKey() + " ".repeat(70_000);
            RawConnection.Got waited = testServer.ask(request.getValue(), large);
            assertThat(begun.status()).isEqualTo(400);
            assertThat(begun.text()).isEqualTo(waited.text());
        }
        assertThat(testServer.begun.get()).isEqualTo(1 + requests.size());
    }

    @Test
    void fullDiskIsReportedByBothInterfaces() throws IOException {
        assumeFalse(TestStores.isReplicated(), "only the leader's disk refuses writes");
        testServer.disk.low(true);
        RawConnection.Got begun = testServer.ask("PutItem", PUT + "}");
        RawConnection.Got waited = testServer.ask("PutItem", PUT + "}" + " ".repeat(70_000));
        assertThat(begun.status()).isEqualTo(waited.status()).isGreaterThanOrEqualTo(500);
        assertThat(begun.text()).isEqualTo(waited.text());
        testServer.disk.low(false);
    }

    @Test
    void longOrCompressedRequestIsNotAnsweredInTheEventLoop() throws IOException {
        testServer.ask("PutItem", PUT + "}" + " ".repeat(70_000));
        var compressed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(compressed)) {
            out.write(TestServer.bytes(KEY + "}"));
        }
        var headers = new LinkedHashMap<>(testServer.headers("GetItem"));
        headers.put("Content-Encoding", "gzip");
        try (RawConnection rawConnection = testServer.line()) {
            assertThat(
                            rawConnection
                                    .ask(TestServer.request(headers, compressed.toByteArray()))
                                    .text())
                    .contains("\"n\"");
        }
        assertThat(testServer.asked.get()).isEqualTo(2);
        assertThat(testServer.begun.get()).isZero();
    }

    @Test
    void requestForManyItemsIsNotAnsweredInTheEventLoop() throws IOException {
        var puts = new StringJoiner(",", "{'TransactItems':[", "]}");
        for (int i = 0; i < 11; i++) {
            puts.add("{'Put':" + PUT.replace("'S':'a'", "'S':'a" + i + "'") + "}}");
        }
        assertThat(ask("TransactWriteItems", puts.toString())).isEqualTo("{}");
        assertThat(testServer.begun.get()).isEqualTo(1);
        assertThat(testServer.asked.get()).isEqualTo(2);
        assertThat(ask("GetItem", KEY.replace("'a'", "'a10'") + "}")).contains("'N':'1'");
    }

    @Test
    void longReadRunsOnABlockingThread() throws IOException {
        String big = PUT.replace("'1'}", "'1'},'big':{'S':'" + "x".repeat(66_000) + "'}");
        assertThat(ask("PutItem", big + "}")).isEqualTo("{}");
        testServer.asked.set(0);
        testServer.begun.set(0);
        assertThat(ask("Query", QUERY)).contains("'Count':1");
        assertThat(ask("GetItem", KEY + "}")).contains("'N':'1'");
        assertThat(testServer.begun.get()).isEqualTo(2);
        assertThat(testServer.asked.get()).isEqualTo(4);
    }

    @Test
    void blockingAndNonBlockingRequestsHaveTheSameErrors() throws IOException {
        var foreign = new LinkedHashMap<>(testServer.headers("GetItem"));
        foreign.put("Host", "elsewhere.example");
        try (RawConnection rawConnection = testServer.line()) {
            assertThat(
                            rawConnection
                                    .ask(TestServer.request(foreign, TestServer.bytes(KEY + "}")))
                                    .text())
                    .contains("AccessDeniedException");
        }
        assertThat(testServer.asked.get()).isZero();
    }

    @Test
    void uncachedKeyIsLookedUpOnABlockingThread() throws IOException {
        testServer.close();
        var ada = new AccessKey(TestServer.ADA.keyId(), TestServer.ADA.secret(), Permission.ALL);
        testServer =
                new TestServer(
                        new Access.Signed(id -> Optional.of(ada).filter(k -> k.id().equals(id))),
                        PortLimits.DEFAULT);
        byte[] body = TestServer.bytes(PUT + "}");
        var headers =
                testServer.signed(
                        TestServer.ADA, "PutItem", body, testServer.environment.clock().instant());
        try (RawConnection rawConnection = testServer.line()) {
            assertThat(rawConnection.ask(TestServer.request(headers, body)).status())
                    .isEqualTo(200);
        }
        assertThat(testServer.asked.get()).isEqualTo(1);
        assertThat(testServer.begun.get()).isZero();
    }

    @Test
    void countersThatMeetLoseNothing() throws Exception {
        int clients = 16;
        int each = 150;
        var failures = new ConcurrentLinkedQueue<Throwable>();
        var threads = new ArrayList<Thread>();
        byte[] add =
                testServer.request(
                        "UpdateItem",
                        KEY
                                + ",'UpdateExpression':'ADD n :one',"
                                + "'ExpressionAttributeValues':{':one':{'N':'1'}}}");
        for (int i = 0; i < clients; i++) {
            threads.add(
                    testServer
                            .environment
                            .threads()
                            .start(
                                    "client",
                                    () -> {
                                        try (RawConnection rawConnection = testServer.line()) {
                                            for (int n = 0; n < each; n++) {
                                                assertThat(rawConnection.ask(add).status())
                                                        .isEqualTo(200);
                                            }
                                        } catch (IOException | AssertionError e) {
                                            failures.add(e);
                                        }
                                    }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(failures).isEmpty();
        assertThat(ask("GetItem", KEY + "}")).contains("'N':'" + clients * each + "'");
    }
}
