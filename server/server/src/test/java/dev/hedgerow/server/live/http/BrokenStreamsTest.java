package dev.hedgerow.server.live.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.http.Limits;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Streams whose client stops or disconnects, or that a restart interrupts. The storage waits for
 * open reads when it closes, so a successful close shows that there are none.
 */
@Timeout(300)
@SystemTier
class BrokenStreamsTest {
    private static final String NOTES = "node Note { @key(number) number: I64  text: String }";
    private static final int ROWS = 2_500;
    private static final int BATCH = 500;

    /** More than the operating system buffers for a client that does not read. */
    private static final String TEXT = "x".repeat(8_000);

    private static final Limits IMPATIENT =
            Limits.DEFAULT.with(
                    new Limits.Timeouts(
                            Duration.ofSeconds(3), Duration.ofSeconds(3), Duration.ofSeconds(1)));

    /** Only the shutdown ends a stream. */
    private static final Limits SHORT_GRACE =
            Limits.DEFAULT.with(
                    new Limits.Timeouts(
                            Duration.ofMinutes(4), Duration.ofMinutes(4), Duration.ofSeconds(1)));

    @TempDir Path folder;

    private static void fill(LiveServer server) {
        var made = server.post("/v1/graphs", Map.of("name", "notes", "schema", NOTES));
        assertThat(made.status()).as(made.body()).isEqualTo(201);
        for (int from = 0; from < ROWS; from += BATCH) {
            List<Map<String, Object>> ops =
                    IntStream.range(from, from + BATCH).mapToObj(BrokenStreamsTest::note).toList();
            var written = server.post("/v1/graphs/notes/mutate", Map.of("ops", ops));
            assertThat(written.status()).as(written.body()).isEqualTo(200);
        }
        // a request ends after its response
        assertNothingRuns(server);
    }

    private static Map<String, Object> note(int number) {
        return Map.of("type", "Note", "data", Map.of("number", number, "text", TEXT));
    }

    /** A connection with a small receive buffer. */
    private static Socket connected(LiveServer server) throws IOException {
        var socket = new Socket();
        socket.setReceiveBufferSize(4096);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        return socket;
    }

    private static Socket exporting(LiveServer server) throws IOException {
        Socket socket = connected(server);
        send(socket, server, "GET", "/v1/graphs/notes/export", "");
        assertThat(socket.getInputStream().readNBytes(500)).hasSize(500);
        assertThat(server.running()).isEqualTo(1);
        return socket;
    }

    private static void send(
            Socket socket, LiveServer server, String method, String path, String headers)
            throws IOException {
        String head =
                "%s %s HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer %s\r\n%s\r\n"
                        .formatted(method, path, server.token(), headers);
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
    }

    private static void assertNothingRuns(LiveServer server) {
        var clock = server.environment().clock();
        var deadline = clock.deadline(Duration.ofMinutes(4));
        while (server.running() > 0 && !deadline.passed(clock)) {
            clock.sleep(Duration.ofMillis(10));
        }
        assertThat(server.running()).isZero();
    }

    private static long rows(LiveServer server) {
        return server.get("/v1/graphs/notes/export").body().lines().count();
    }

    @Test
    void X3_readerOfAnExportThatGoesAwayFreesWhatItHeld() throws IOException {
        try (var server = new LiveServer(folder)) {
            fill(server);
            exporting(server).close();
            assertNothingRuns(server);
            assertThat(rows(server)).isEqualTo(ROWS);
        }
    }

    @Test
    @LongTier
    void X3_readerOfAnExportThatStopsReadingFreesWhatItHeld() throws IOException {
        try (var server = new LiveServer(folder)) {
            fill(server);
        }
        try (var server = new LiveServer(folder, IMPATIENT)) {
            try (Socket reader = exporting(server)) {
                assertNothingRuns(server);
                // The server has closed its end, so the rest ends long before the last row.
                assertThat(reader.getInputStream().transferTo(OutputStream.nullOutputStream()))
                        .isLessThan((long) ROWS * TEXT.length());
            }
            assertThat(rows(server)).isEqualTo(ROWS);
        }
    }

    @Test
    void X3_restartDuringAnExportCutsItOffVisiblyAndLosesNothing() throws IOException {
        Socket reader;
        try (var server = new LiveServer(folder, SHORT_GRACE)) {
            fill(server);
            reader = exporting(server);
        }
        try (reader) {
            assertThat(endsProperly(reader.getInputStream())).isFalse();
        }
        try (var server = new LiveServer(folder)) {
            assertThat(rows(server)).isEqualTo(ROWS);
        }
    }

    /** Whether the response ends with the empty chunk. */
    private static boolean endsProperly(InputStream in) {
        var last = new byte[5];
        var buffer = new byte[64 * 1024];
        try {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                for (int i = 0; i < read; i++) {
                    System.arraycopy(last, 1, last, 0, last.length - 1);
                    last[last.length - 1] = buffer[i];
                }
            }
        } catch (IOException _) {
            return false;
        }
        return new String(last, StandardCharsets.US_ASCII).equals("0\r\n\r\n");
    }

    @Test
    @LongTier
    void X3_restartDuringAnUploadWritesNothingAndLeavesNoFile() throws IOException {
        Socket writer;
        try (var server = new LiveServer(folder, SHORT_GRACE)) {
            fill(server);
            writer = connected(server);
            send(
                    writer,
                    server,
                    "POST",
                    "/v1/graphs/notes/load",
                    "Content-Type: application/x-ndjson\r\nContent-Length: 100000000\r\n");
            OutputStream out = writer.getOutputStream();
            for (int number = ROWS; number < 2 * ROWS; number++) {
                String row = LiveServer.JSON.writeValueAsString(note(number)) + "\n";
                out.write(row.getBytes(StandardCharsets.US_ASCII));
            }
            out.flush();
            assertThat(server.running()).isEqualTo(1);
        }
        writer.close();
        try (var server = new LiveServer(folder)) {
            assertThat(rows(server)).isEqualTo(ROWS);
            try (Stream<Path> left = Files.list(server.data().resolve("uploads"))) {
                assertThat(left).isEmpty();
            }
        }
    }
}
