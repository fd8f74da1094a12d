package dev.hedgerow.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.route.EventSink;
import dev.hedgerow.core.route.Form;
import dev.hedgerow.core.route.LineSink;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that send too much, too slowly, or do not read. */
@Timeout(120)
@LongTier
class HttpServerLoadTest {
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d+) ");

    @TempDir Path folder;
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Clock clock = Environment.system().clock();
    private final List<Socket> sockets = new ArrayList<>();
    private final AtomicInteger worked = new AtomicInteger();
    private final CompletableFuture<Throwable> writeFailure = new CompletableFuture<>();
    private volatile @Nullable Thread writer;
    private @Nullable HttpServer started;

    record Thing(List<Object> values) {}

    private void start(int connectionsMax, int callsMax, Limits.Timeouts timeouts) {
        var quota = new Quota("token", 2, 400_000);
        var routes =
                new Routes(
                        List.of(
                                HttpRoute.probe(
                                        "/healthz", _ -> Reply.ok(Map.of("status", "alive"))),
                                HttpRoute.get("/things", _ -> Reply.ok(List.of(1, 2))),
                                HttpRoute.get("/lines", _ -> Reply.lines(this::endless)),
                                HttpRoute.get("/work", _ -> Reply.lines(this::work)),
                                HttpRoute.get("/large", HttpServerLoadTest::large),
                                HttpRoute.post("/forms", HttpServerLoadTest::form),
                                HttpRoute.get("/events", _ -> Reply.events(this::beat)),
                                HttpRoute.post(
                                        "/things",
                                        call -> {
                                            call.chargeTo(quota, "to_1");
                                            return Reply.ok(call.body(Thing.class).values().size());
                                        })));
        var bodies = new Limits.Bodies(1 << 20, 1 << 20, 8, 10_000, 1_000_000);
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var limits = new Limits(bodies, 4096, connectionsMax, callsMax, timeouts);
        var settings = new HttpServer.Settings(address, folder, HttpServer.loopbackHosts(), limits);
        started = HttpServer.start(settings, routes, Environment.system(), meters);
    }

    private static Limits.Timeouts timeouts(Duration idle, Duration transfer) {
        return new Limits.Timeouts(idle, transfer, Duration.ofMillis(100));
    }

    private static Reply large(HttpCall call) {
        return Reply.text(
                "text/plain", "x".repeat(call.query("length").map(Integer::parseInt).orElse(0)));
    }

    private static Reply form(HttpCall call) {
        try (Form form = call.form("file")) {
            return Reply.ok(form.names());
        }
    }

    private void endless(LineSink lines) {
        writer = Thread.currentThread();
        try {
            while (true) {
                lines.line("x".repeat(1000));
            }
        } catch (ClientDisconnected e) {
            writeFailure.complete(e);
            throw e;
        }
    }

    /** Lines that need processor time, and never wait for the reader. */
    private void work(LineSink lines) {
        while (true) {
            long begun = clock.nanos();
            while (clock.nanos() - begun < 1_000_000) {
                Thread.onSpinWait();
            }
            lines.line("x");
            lines.flush();
            worked.incrementAndGet();
        }
    }

    private void beat(EventSink events) {
        while (events.open()) {
            events.beat();
            clock.sleep(Duration.ofMillis(100));
        }
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        front().close();
    }

    private HttpServer front() {
        return Objects.requireNonNull(started);
    }

    private Socket send(String text) throws IOException {
        var socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4096);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), front().port()));
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** The complete response. The server then closes the connection. */
    private static String response(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String get(String path) throws IOException {
        return response(
                send("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"));
    }

    private String post(String body) throws IOException {
        return post("/things", "application/json", body);
    }

    private String post(String path, String type, String body) throws IOException {
        return response(
                send(
                        "POST %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: %s\r\nContent-Length: %d\r\n\r\n%s"
                                .formatted(path, type, body.length(), body)));
    }

    @Test
    void unreadResponsesLeaveRoomForOthers() throws IOException {
        start(1000, 700, timeouts(LONG, LONG));
        for (int i = 0; i < 250; i++) {
            var _ = send("GET /lines HTTP/1.1\r\nHost: localhost\r\n\r\n");
            var _ = send("GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n");
        }
        until(() -> front().running() == 500);

        assertThat(get("/things")).endsWith("[1,2]");
        assertThat(get("/healthz")).endsWith("{\"status\":\"alive\"}");
    }

    /** Jetty's cancellation hangs if the write fails at that moment, which a test cannot force. */
    @Test
    void stopEndsWritesWithoutJettysCancellation() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        var _ = send("GET /lines HTTP/1.1\r\nHost: localhost\r\n\r\n");
        until(() -> writer != null && writer.getState() == Thread.State.WAITING);

        front().close();

        assertThat(writeFailure.join()).hasRootCauseInstanceOf(ClosedChannelException.class);
    }

    private static void until(BooleanSupplier condition) {
        Eventually.holds(() -> assertThat(condition.getAsBoolean()).isTrue());
    }

    @Test
    void busyStreamsYieldTheProcessors() throws IOException {
        start(1000, 700, timeouts(LONG, LONG));
        var request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + front().port() + "/work"))
                        .build();
        try (var http = HttpClient.newHttpClient()) {
            for (int i = 0; i < 50; i++) {
                var _ = http.sendAsync(request, HttpResponse.BodyHandlers.discarding());
            }
            try {
                until(() -> front().running() >= 50);
                assertThat(get("/things")).endsWith("[1,2]");
                // without yields, a call runs only when a stream waits by chance: after 40 s here,
                // or about 80,000 lines; lines do not count the time that other programs take
                assertThat(worked.get()).isLessThan(40_000);
            } finally {
                http.shutdownNow();
            }
        }
    }

    @Test
    void probeIsAnsweredWhenNoMoreCallsAre() throws IOException {
        start(100, 2, timeouts(LONG, LONG));
        for (int i = 0; i < 2; i++) {
            var _ = send("GET /lines HTTP/1.1\r\nHost: localhost\r\n\r\n");
        }
        until(() -> front().running() == 2);

        assertThat(get("/things")).startsWith("HTTP/1.1 503").contains("overloaded");
        assertThat(get("/healthz")).startsWith("HTTP/1.1 200");
    }

    @Test
    void newConnectionClosesTheOneIdleLongest() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        Socket oldest = send("");
        // Jetty opens connections in several threads
        until(() -> gauge("connections") == 1);
        for (int i = 0; i < 30; i++) {
            var _ = send("GET");
        }

        assertThat(get("/things")).endsWith("[1,2]");
        assertThat(endsWithin(oldest)).isTrue();
    }

    private static boolean endsWithin(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException _) {
            return true;
        }
    }

    @Test
    void requestHeadMustArriveInTime() throws IOException {
        start(10, 5, timeouts(SHORT, LONG));
        Socket slow = send("GET /things HTTP/1.1\r\nHost: localhost\r\nX-Slow: ");

        OutputStream out = slow.getOutputStream();
        long begun = clock.nanos();
        try {
            while (clock.nanos() - begun < LONG.toNanos()) {
                out.write('x');
                clock.sleep(Duration.ofMillis(50));
            }
        } catch (SocketException _) {
            // closed by the server, as expected
        }
        assertThat(Duration.ofNanos(clock.nanos() - begun)).isLessThan(Duration.ofSeconds(30));
    }

    @Test
    void responseMustBeTakenInTime() throws IOException {
        start(10, 5, timeouts(LONG, SHORT));
        Socket slow = send("GET /lines HTTP/1.1\r\nHost: localhost\r\n\r\n");
        until(() -> writer != null);

        var deadline = clock.deadline(Duration.ofSeconds(60));
        while (front().running() > 0 && !deadline.passed(clock)) {
            assertThat(slow.getInputStream().readNBytes(100)).isNotNull();
            clock.sleep(Duration.ofMillis(50));
        }
        assertThat(front().running()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"/things, application/json", "/forms, multipart/form-data; boundary=b"})
    void bodyMustArriveInTime(String path, String type) throws IOException {
        start(10, 5, timeouts(LONG, SHORT));
        Socket slow =
                send(
                        "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: %s\r\nContent-Length: 1000000\r\n\r\n"
                                .formatted(path, type));
        OutputStream out = slow.getOutputStream();
        until(() -> front().running() == 1);
        var deadline = clock.deadline(Duration.ofSeconds(60));
        while (front().running() > 0 && !deadline.passed(clock)) {
            out.write(' ');
            clock.sleep(Duration.ofMillis(50));
        }

        assertThat(slow.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 503");
    }

    @Test
    void bodiesShareOneBudgetOfMemory() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        String small = "{\"values\":[" + "{},".repeat(1_000) + "{}]}";
        String large = "{\"values\":[\"" + "a".repeat(240_000) + "\"]}";
        String many = "{\"values\":[" + "{},".repeat(6_000) + "{}]}";

        assertThat(post(small)).endsWith("1001");
        // a request releases its memory after its response is sent
        until(() -> bodies() == 0);
        assertThat(post(large)).startsWith("HTTP/1.1 413").contains("needs more than");
        until(() -> bodies() == 0);
        assertThat(post(many)).startsWith("HTTP/1.1 413").contains("more than 10,000 values");
        until(() -> bodies() == 0);

        String head = "POST /things HTTP/1.1\r\nHost: localhost\r\nContent-Length: 190000\r\n\r\n";
        var _ = send(head + " ".repeat(150_000));
        until(() -> bodies() >= 250_000);
        assertThat(post("{\"values\":[\"" + "a".repeat(120_000) + "\"]}"))
                .startsWith("HTTP/1.1 503")
                .contains("Retry-After: 1", "\"code\":\"overloaded\"");
        assertThat(post("{\"values\":[1,2,3]}")).endsWith("3");
    }

    @Test
    void largeResponsesTakeMemoryOfTheSameBudget() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        assertThat(get("/large?length=400000")).startsWith("HTTP/1.1 200");
        until(() -> bodies() == 0);
        assertThat(get("/large?length=600000"))
                .startsWith("HTTP/1.1 413")
                .contains("request less data");

        String head = "POST /things HTTP/1.1\r\nHost: localhost\r\nContent-Length: 190000\r\n\r\n";
        var _ = send(head + " ".repeat(150_000));
        until(() -> bodies() >= 250_000);
        assertThat(get("/large?length=400000")).startsWith("HTTP/1.1 503").contains("overloaded");
        assertThat(get("/large?length=60000")).startsWith("HTTP/1.1 200");
    }

    @Test
    void clientThatIsStillSendingGetsTheResponse() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        for (String path : List.of("/nothing", "/forms", "/things")) {
            Socket refused =
                    send(
                            "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n"
                                    .formatted(path));
            var part = new byte[10_000];
            for (int i = 0; i < 100; i++) {
                refused.getOutputStream().write(part);
                clock.sleep(Duration.ofMillis(1));
            }
            assertThat(response(refused)).as(path).startsWith("HTTP/1.1 4").contains("code");
        }
    }

    @Test
    void smallFormTakesLittleMemory() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        String body = "--b\r\nContent-Disposition: form-data; name=\"node\"\r\n\r\nA\r\n--b--\r\n";

        assertThat(post("/forms", "multipart/form-data; boundary=b", body)).endsWith("[\"node\"]");
    }

    @Test
    void formTakesMemoryForItsPartsAndNotForItsLength() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        String type = "multipart/form-data; boundary=b";
        String head = "--b\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n";
        String file = head.formatted("file", "; filename=\"a\"") + "y".repeat(1_020_000) + "\r\n";
        String field = head.formatted("node", "") + "y".repeat(10_200) + "\r\n";

        assertThat(post("/forms", type, file + "--b--\r\n")).startsWith("HTTP/1.1 200");
        until(() -> bodies() == 0);
        assertThat(post("/forms", type, field.repeat(100) + "--b--\r\n"))
                .startsWith("HTTP/1.1 413")
                .contains("needs more than");
    }

    @Test
    void formInChunksOfOneByteDoesNotKeepABufferForEach() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        String part =
                "--b\r\nContent-Disposition: form-data; name=\"node\"\r\n\r\n"
                        + "y".repeat(16_000)
                        + "\r\n";
        String chunks = (part.repeat(25) + "--b--\r\n").replaceAll("(?s).", "1\r\n$0\r\n");
        String head =
                "POST /forms HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nTransfer-Encoding: chunked\r\nContent-Type: multipart/form-data; boundary=b\r\n\r\n";

        assertThat(response(send(head + chunks + "0\r\n\r\n"))).endsWith("[\"node\"]");
    }

    private double bodies() {
        return gauge("bodies.bytes");
    }

    private double gauge(String name) {
        return meters.get("hedgerow.http." + name).gauge().value();
    }

    @Test
    void errorsOfTheProtocolAreProblemDocuments() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        String host = "Host: localhost\r\n";
        for (String request :
                List.of(
                        "NONSENSE\r\n\r\n",
                        "GET /things HTTP/1.1\r\n\r\n",
                        "GET /things HTTP/7.1\r\n" + host + "\r\n",
                        "GET /" + "a".repeat(9000) + " HTTP/1.1\r\n" + host + "\r\n",
                        "GET /things HTTP/1.1\r\n" + host + "X: " + "a".repeat(9000) + "\r\n\r\n",
                        "GET /things HTTP/1.1\r\n" + host + "Content-Length: x\r\n\r\n",
                        "GET /things HTTP/1.1\r\n" + host + "Expect: money\r\n\r\n",
                        "GET /things/%zz HTTP/1.1\r\n" + host + "\r\n",
                        "BREW /things HTTP/1.1\r\n" + host + "Connection: close\r\n\r\n")) {
            String response = response(send(request));
            var status = STATUS.matcher(response);
            assertThat(status.lookingAt()).as(request + response).isTrue();
            assertThat(response)
                    .as(request)
                    .contains("application/problem+json", "\"status\":" + status.group(1), "code")
                    .doesNotContain("problem:internal");
        }
    }

    @Test
    void headHasTheHeadersOfGetAndNoContent() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        for (String path : List.of("/things", "/healthz", "/lines", "/events")) {
            String response =
                    response(
                            send(
                                    "HEAD %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                                            .formatted(path)));
            assertThat(response).as(path).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
            assertThat(response.indexOf("\r\n\r\n")).isEqualTo(response.length() - 4);
        }
    }

    @Test
    void gaugesHaveValues() throws IOException {
        start(10, 5, timeouts(LONG, LONG));
        System.gc();
        for (String name : List.of("requests.running", "connections", "bodies.bytes")) {
            assertThat(gauge(name)).as(name).isZero();
        }
        assertThat(get("/things")).endsWith("[1,2]");
    }
}
