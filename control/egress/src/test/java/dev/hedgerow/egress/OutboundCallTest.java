package dev.hedgerow.egress;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The peer is a socket that sends given bytes. */
@Timeout(60)
final class OutboundCallTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String CHUNKED = OK + "Transfer-Encoding: chunked\r\n\r\n";

    private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final String host = "127.0.0.1:" + listener.getLocalPort();
    private final AllowedHosts hosts = new AllowedHosts("hosts", List.of(host));
    private final URI url = URI.create("http://" + host + "//é?key=secret");
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CompletableFuture<List<String>> request = new CompletableFuture<>();

    OutboundCallTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        listener.close();
        threads.close();
    }

    /** Answers one connection, and then repeats {@code endless} until the client closes it. */
    private void serve(String first, String endless) {
        var _ =
                threads.submit(() -> {
                    try (Socket socket = listener.accept()) {
                        var reader =
                                new BufferedReader(
                                        new InputStreamReader(socket.getInputStream(), US_ASCII));
                        request.complete(
                                reader.lines().takeWhile(line -> !line.isEmpty()).toList());
                        socket.getOutputStream().write(first.getBytes(US_ASCII));
                        while (!endless.isEmpty()) {
                            socket.getOutputStream().write(endless.repeat(100).getBytes(US_ASCII));
                        }
                    }
                    return true;
                });
    }

    private String get(String first, String endless) throws IOException {
        serve(first, endless);
        try (var call = new OutboundCall(hosts, ResourceAccount.UNLIMITED)) {
            int status = call.send("GET", url, Map.of(), new byte[0]);
            return status + " " + new String(call.body().readAllBytes(), US_ASCII);
        }
    }

    @Test
    void requestHasOnlyItsOwnHeaders() throws IOException {
        assertThat(
                        get(
                                "HTTP/1.1 103 Hints\r\n\r\n"
                                        + CHUNKED
                                        + "1\r\na\r\n1\r\nb\r\n0\r\n\r\n",
                                ""))
                .isEqualTo("200 ab");
        assertThat(request.join())
                .containsExactly(
                        "GET //%C3%A9?key=secret HTTP/1.1",
                        "Host: " + host,
                        "User-Agent: Hedgerow",
                        "Connection: close",
                        "Accept-Encoding: identity");
    }

    @Test
    void redirectIsNotFollowed() throws IOException {
        assertThat(get("HTTP/1.1 302 Found\r\nLocation: /b\r\n\r\n", "")).isEqualTo("302 ");
    }

    @Test
    void endlessFramingIsRejected() {
        Map.of(
                        OK,
                        "A: b\r\n",
                        OK + "A: ",
                        "b",
                        OK + "A: b\r\n",
                        " folded\r\n",
                        "",
                        "HTTP/1.1 100 Continue\r\n\r\n",
                        CHUNKED + "1;",
                        "extension",
                        CHUNKED + "0\r\n",
                        "Trailer: b\r\n")
                .forEach((first, endless) ->
                        assertThatThrownBy(() -> get(first, endless))
                                .as(endless)
                                .hasMessageContaining("too long"));
    }

    @Test
    void malformedResponseFailsWithoutBeingQuoted() {
        Map.of(
                        "secret\r\n\r\n",
                        "not HTTP",
                        "HTTP/1.1 -1 secret\r\n\r\n",
                        "not HTTP",
                        OK + "secret\r\n\r\n",
                        "not HTTP",
                        OK + "Transfer-Encoding: secret\r\n\r\n",
                        "not HTTP",
                        CHUNKED + "secret\r\n",
                        "not HTTP",
                        OK + "Content-Encoding: gzip\r\n\r\n",
                        "unsupported content encoding",
                        "",
                        "ended before",
                        CHUNKED + "9\r\nab",
                        "ended before",
                        CHUNKED + "2\r\nab\r\n",
                        "ended before")
                .forEach((response, message) ->
                        assertThatThrownBy(() -> get(response, ""))
                                .as(response)
                                .isInstanceOf(IOException.class)
                                .hasMessageContaining(message)
                                .hasMessageNotContaining("secret"));
    }

    @Test
    void responseThatIsCutInsideALineIsIncomplete() throws IOException {
        for (String cut :
                List.of(OK + "Content-Type: text/csv\r\n", CHUNKED + "0002\r\nab\r\n00")) {
            assertThatThrownBy(() -> get(cut, "")).as(cut).hasMessageContaining("ended before");
        }
        assertThat(get(OK + "\r\nab", "")).isEqualTo("200 ab");
    }

    @Test
    void closingDoesNotDrainAnEndlessBody() throws IOException {
        serve(CHUNKED, "1\r\na\r\n");
        var call = new OutboundCall(hosts, ResourceAccount.UNLIMITED);
        assertThat(call.send("GET", url, Map.of(), new byte[0])).isEqualTo(200);
        try (var body = call.body()) {
            assertThat(body.readNBytes(100_000)).hasSize(100_000);
        }
    }

    @Test
    void timeoutEndsACallWhosePeerDoesNotRead() {
        try (var call = OutboundCall.within(Duration.ofMillis(100), hosts, Environment.system())) {
            assertThatThrownBy(() -> call.send("POST", url, Map.of(), new byte[32 << 20]))
                    .hasMessageContaining("too slow");
        }
    }

    @Test
    void queryReleasesItsSlotWhileTheBodyIsLate() throws IOException {
        var waits = new Semaphore(0);
        var account =
                new ResourceAccount() {
                    @Override
                    public void reserve(long bytes) {}

                    @Override
                    public void release(long bytes) {}

                    @Override
                    public <T extends @Nullable Object> T offCpu(Supplier<T> work) {
                        waits.release();
                        return work.get();
                    }
                };
        var peer = CompletableFuture.supplyAsync(this::acceptWithHalfAChunk, threads);
        try (var call = new OutboundCall(hosts, account)) {
            assertThat(call.send("GET", url, Map.of(), new byte[0])).isEqualTo(200);
            var _ = waits.drainPermits();
            var _ =
                    threads.submit(() -> {
                        // The second wait shows that a timeout inside a chunk's header is harmless.
                        waits.acquire(2);
                        peer.join()
                                .getOutputStream()
                                .write("\r\na\r\n0\r\n\r\n".getBytes(US_ASCII));
                        return true;
                    });
            assertThat(call.body()).hasContent("a");
        } finally {
            waits.release(2);
            peer.join().close();
        }
    }

    private Socket acceptWithHalfAChunk() {
        try {
            Socket socket = listener.accept();
            socket.getOutputStream().write((CHUNKED + "1").getBytes(US_ASCII));
            return socket;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
