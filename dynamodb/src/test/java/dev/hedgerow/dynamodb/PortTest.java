package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.dynamodb.protocol.Compression;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol of the DynamoDB API: targets, content types, headers and errors. */
@Timeout(300)
final class PortTest {
    private final TestServer testServer = TestServer.open(PortLimits.DEFAULT);

    @AfterEach
    void close() {
        testServer.close();
    }

    private RawConnection.Got send(Map<String, String> headers, String json) throws IOException {
        try (RawConnection rawConnection = testServer.line()) {
            return rawConnection.ask(TestServer.request(headers, TestServer.bytes(json)));
        }
    }

    private RawConnection.Got sendRaw(String text) throws IOException {
        try (RawConnection rawConnection = testServer.line()) {
            rawConnection.send(text);
            return rawConnection.read();
        }
    }

    private static String checksum(byte[] body) {
        var crc = new CRC32();
        crc.update(body);
        return Long.toString(crc.getValue());
    }

    @Test
    void describeEndpointsReturnsTheAddressOfTheRequest() throws IOException {
        RawConnection.Got response = testServer.ask("DescribeEndpoints", "{}");
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("content-type")).isEqualTo(TestServer.TYPE);
        assertThat(response.text())
                .isEqualTo(
                        "{\"Endpoints\":[{\"Address\":\"%s\",\"CachePeriodInMinutes\":1440}]}"
                                .formatted("localhost:" + testServer.port.port()));
    }

    @Test
    void itemGoesInAndComesOut() throws IOException {
        String item = "{'pk':{'S':'a'},'n':{'N':'1'}}";
        RawConnection.Got put =
                testServer.ask("PutItem", "{'TableName':'items','Item':" + item + "}");
        assertThat(put.status()).isEqualTo(200);
        assertThat(put.text()).isEqualTo("{}");
        assertThat(put.header("content-type")).isEqualTo(TestServer.TYPE);
        assertThat(put.header("x-amz-crc32")).isEqualTo("2745614147");
        assertThat(put.header("x-amzn-requestid")).matches("[0-9A-Z]{52}");
        assertThat(put.header("date")).endsWith(" GMT");
        RawConnection.Got got =
                testServer.ask("GetItem", "{'TableName':'items','Key':{'pk':{'S':'a'}}}");
        assertThat(got.text()).isEqualTo("{\"Item\":" + item.replace('\'', '"') + "}");
        assertThat(got.header("x-amz-crc32")).isEqualTo(checksum(got.body()));
        assertThat(got.header("x-amzn-requestid")).isNotEqualTo(put.header("x-amzn-requestid"));
        assertThat(testServer.observed).contains("PutItem 200 ", "GetItem 200 ");
    }

    @Test
    void errorOfATableHasItsStatusAndItsEnvelope() throws IOException {
        RawConnection.Got got = testServer.ask("Scan", "{'TableName':'nothing'}");
        assertThat(got.status()).isEqualTo(400);
        assertThat(got.text())
                .isEqualTo(
                        "{\"__type\":\"com.amazonaws.dynamodb.v20120810#ResourceNotFoundException\","
                                + "\"message\":\"Requested resource not found\"}");
        assertThat(testServer.observed).contains("Scan 400 ResourceNotFoundException");
    }

    @Test
    void healthIsReported() throws IOException {
        RawConnection.Got got = sendRaw("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
        assertThat(got.status()).isEqualTo(200);
        assertThat(got.text()).isEqualTo("healthy: dynamodb.us-east-1.amazonaws.com ");
        assertThat(got.header("x-amz-crc32")).isEqualTo("3128867991");
    }

    @Test
    void requestOfAnotherProtocolIsNotFound() throws IOException {
        var other = new LinkedHashMap<>(testServer.headers("ListTables"));
        other.put("Content-Type", "text/plain");
        var none = new LinkedHashMap<>(testServer.headers("ListTables"));
        none.remove("Content-Type");
        for (RawConnection.Got got :
                new RawConnection.Got[] {
                    send(other, "{}"),
                    send(none, "{}"),
                    sendRaw("PUT / HTTP/1.1\r\nHost: localhost\r\n\r\n"),
                    sendRaw("GET /items HTTP/1.1\r\nHost: localhost\r\n\r\n"),
                    sendRaw("DELETE / HTTP/1.1\r\nHost: localhost\r\n\r\n"),
                    sendRaw("OPTIONS / HTTP/1.1\r\nHost: localhost\r\nOrigin: x\r\n\r\n")
                }) {
            assertThat(got.status()).isEqualTo(404);
            assertThat(got.text()).isEqualTo("<UnknownOperationException/>\n");
            assertThat(got.header("x-amz-crc32")).isEqualTo("3552371480");
            assertThat(got.header("access-control-allow-origin")).isEmpty();
        }
    }

    @Test
    void responseToHeadHasTheHeadersOfGetAndNoBody() throws IOException {
        for (String path : new String[] {"/", "/items"}) {
            String rest = " %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            RawConnection.Got got = sendRaw("GET" + rest.formatted(path));
            RawConnection.Got head = sendRaw("HEAD" + rest.formatted(path));

            assertThat(head.status()).isEqualTo(got.status());
            assertThat(head.header("content-length")).isEqualTo("" + got.body().length);
            assertThat(head.body()).isEmpty();
        }
    }

    @Test
    void unknownTargetIsAnUnknownOperation() throws IOException {
        String unknown = "{\"__type\":\"com.amazon.coral.service#UnknownOperationException\"}";
        for (String target :
                new String[] {
                    "whatever",
                    "DynamoDB_20120810.ListTable",
                    "DynamoDB_20111205.ListTables",
                    "DynamoDBStreams_20120810.ListTables",
                    "DynamoDB_20120810.GetRecords",
                    "DynamoDB_20120810.",
                    ""
                }) {
            var headers = new LinkedHashMap<>(testServer.headers(""));
            headers.put("X-Amz-Target", target);
            RawConnection.Got got = send(headers, "{}");
            assertThat(got.status()).isEqualTo(400);
            assertThat(got.text()).as(target).isEqualTo(unknown);
            assertThat(got.header("x-amz-crc32")).isEqualTo("1368724161");
        }
        assertThat(testServer.observed).allMatch(each -> each.startsWith("other "));
    }

    @Test
    void typeOfAnAnswerIsThatOfItsRequest() throws IOException {
        var headers = new LinkedHashMap<>(testServer.headers("ListTables"));
        headers.put("Content-Type", "application/json; charset=utf-8");
        RawConnection.Got got = send(headers, "{}");
        assertThat(got.text()).isEqualTo("{\"TableNames\":[\"items\"]}");
        assertThat(got.header("content-type")).isEqualTo("application/json");
    }

    @Test
    void invalidJsonIsRefused() throws IOException {
        for (String body : new String[] {"", "hi", "{", "{}{}", "[]", "{'a':1,'a':2}"}) {
            RawConnection.Got got = testServer.ask("ListTables", body);
            assertThat(got.status()).isEqualTo(400);
            assertThat(got.text())
                    .as(body)
                    .isEqualTo("{\"__type\":\"com.amazon.coral.service#SerializationException\"}");
        }
        String deep = "[".repeat(50_000);
        assertThat(testServer.ask("PutItem", "{'TableName':" + deep).status()).isEqualTo(400);
        assertThat(testServer.ask("ListTables", "{}").status()).isEqualTo(200);
    }

    @Test
    void compressedRequestIsTakenAndALargeAnswerIsCompressed() throws IOException {
        String text = "x".repeat(10_000);
        byte[] put =
                TestServer.bytes(
                        "{'TableName':'items','Item':{'pk':{'S':'a'},'t':{'S':'" + text + "'}}}");
        byte[] compressed = Compression.deflated(put);
        var headers = new LinkedHashMap<>(testServer.headers("PutItem"));
        headers.put("Content-Encoding", "gzip");
        try (RawConnection rawConnection = testServer.line()) {
            assertThat(rawConnection.ask(TestServer.request(headers, compressed)).text())
                    .isEqualTo("{}");
            var get = new LinkedHashMap<>(testServer.headers("GetItem"));
            get.put("Accept-Encoding", "deflate, gzip;q=0.5");
            byte[] key = TestServer.bytes("{'TableName':'items','Key':{'pk':{'S':'a'}}}");
            RawConnection.Got got = rawConnection.ask(TestServer.request(get, key));
            assertThat(got.header("content-encoding")).isEqualTo("gzip");
            assertThat(got.header("x-amz-crc32")).isEqualTo(checksum(got.body()));
            assertThat(got.body().length).isLessThan(1000);
            byte[] whole = new GZIPInputStream(new ByteArrayInputStream(got.body())).readAllBytes();
            assertThat(new String(whole, StandardCharsets.UTF_8)).contains(text);
            get.put("Accept-Encoding", "gzip;q=0");
            assertThat(rawConnection.ask(TestServer.request(get, key)).text()).contains(text);
        }
    }

    @Test
    void invalidOrOversizedGzipIsRefused() throws IOException {
        var headers = new LinkedHashMap<>(testServer.headers("ListTables"));
        headers.put("Content-Encoding", "gzip");
        assertThat(send(headers, "{}").text()).contains("SerializationException");
        byte[] bomb = Compression.deflated(new byte[(16 << 20) + 1]);
        try (RawConnection rawConnection = testServer.line()) {
            assertThat(rawConnection.ask(TestServer.request(headers, bomb)).status())
                    .isEqualTo(413);
        }
        headers.put("Content-Encoding", "br");
        assertThat(send(headers, "{}").text()).contains("SerializationException");
    }

    @Test
    void pageInABrowserCannotUseAnUnsignedPort() throws IOException {
        var rebound = new LinkedHashMap<>(testServer.headers("ListTables"));
        rebound.put("Host", "attacker.example:8000");
        var page = new LinkedHashMap<>(testServer.headers("ListTables"));
        page.put("Origin", "http://attacker.example");
        for (Map<String, String> headers : List.of(rebound, page)) {
            RawConnection.Got got = send(headers, "{}");
            assertThat(got.status()).isEqualTo(400);
            assertThat(got.text()).contains("AccessDeniedException");
        }
        assertThat(testServer.asked).hasValue(0);
        for (String host : new String[] {"127.0.0.1:8000", "LOCALHOST", "[::1]:8000", "[::1]"}) {
            var headers = new LinkedHashMap<>(testServer.headers("ListTables"));
            headers.put("Host", host);
            assertThat(send(headers, "{}").status()).as(host).isEqualTo(200);
        }
    }

    @Test
    void unsignedAccessIsForThisMachineOnly() {
        assertThatThrownBy(() ->
                        new DynamoDbServer.Settings(
                                new InetSocketAddress("0.0.0.0", 0),
                                new Access.Unsigned(),
                                PortLimits.DEFAULT))
                .isInstanceOf(HedgerowException.class)
                .hasMessageContaining("loopback");
    }

    @Test
    void portInUseIsReported() {
        var address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), testServer.port.port());
        var settings =
                new DynamoDbServer.Settings(address, new Access.Unsigned(), PortLimits.DEFAULT);
        assertThatThrownBy(() ->
                        DynamoDbServer.start(
                                settings,
                                (_, _, _) -> {
                                    throw new AssertionError("nobody asks");
                                },
                                Environment.system(),
                                (_, _, _, _, _) -> {}))
                .isInstanceOf(HedgerowException.class)
                .hasMessageContaining("--dynamodb-port");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unexpectedExceptionIsAnInternalServerError(boolean failsAssertion) throws IOException {
        var settings =
                new DynamoDbServer.Settings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        new Access.Unsigned(),
                        PortLimits.DEFAULT);
        try (var port =
                        DynamoDbServer.start(
                                settings,
                                (_, _, _) -> {
                                    assert !failsAssertion : "on purpose";
                                    throw new IllegalStateException("on purpose");
                                },
                                Environment.system(),
                                (_, _, _, _, _) -> {});
                var rawConnection = new RawConnection(port.port())) {
            RawConnection.Got got = rawConnection.ask(testServer.request("ListTables", "{}"));
            assertThat(got.status()).isEqualTo(500);
            assertThat(got.text()).contains("InternalServerError").doesNotContain("purpose");
            assertThat(rawConnection.ask(testServer.request("ListTables", "{}")).status())
                    .isEqualTo(500);
        }
    }
}
