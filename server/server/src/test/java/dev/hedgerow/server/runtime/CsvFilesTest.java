package dev.hedgerow.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.cypher.CsvSource;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code LOAD CSV} can and cannot read. The hosts are a socket that sends given answers. */
@Timeout(60)
final class CsvFilesTest {
    private static final String OK = "HTTP/1.0 200 OK\r\n";

    @TempDir Path root;
    private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final String host = "127.0.0.1:" + listener.getLocalPort();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    CsvFilesTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        listener.close();
        threads.close();
    }

    private static String read(CsvFiles files, String url) {
        var rows = new ArrayList<List<@Nullable String>>();
        try (var records = files.open(url, ',', ResourceAccount.UNLIMITED)) {
            for (var row = records.next(); row != null; row = records.next()) {
                rows.add(row);
            }
        }
        return rows.toString();
    }

    private Path folder() throws IOException {
        return Files.createDirectories(root.resolve("import"));
    }

    private CsvFiles inFolder() throws IOException {
        return new CsvFiles(List.of(folder()), List.of());
    }

    /** Sends one answer to each connection, and closes it. */
    private void serve(String... answers) {
        var _ =
                threads.submit(() -> {
                    for (String answer : answers) {
                        try (Socket socket = listener.accept()) {
                            var request =
                                    new BufferedReader(
                                            new InputStreamReader(
                                                    socket.getInputStream(),
                                                    StandardCharsets.US_ASCII));
                            var _ = request.lines().takeWhile(line -> !line.isEmpty()).toList();
                            socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
                        }
                    }
                    return true;
                });
    }

    private static String redirect(String url) {
        return "HTTP/1.1 302 Found\r\nlocation: " + url + "\r\n\r\n";
    }

    @Test
    void nothingIsAllowedByDefault() throws IOException {
        var files = new CsvFiles(List.of(), List.of());
        Path file = Files.writeString(root.resolve("a.csv"), "a");

        assertThatThrownBy(() -> read(files, file.toUri().toString()))
                .hasMessageContaining("csv-directories");
        assertThatThrownBy(() -> read(files, "http://" + host)).hasMessageContaining("csv-hosts");
        assertThatThrownBy(() -> read(files, "jar:file:///a!/b"))
                .hasMessageContaining("needs a URL");
    }

    @Test
    void fileIsFoundByRelativeAndAbsolutePath() throws IOException {
        Path file =
                Files.writeString(folder().resolve("a b.csv"), "\uFEFFa,,\"\"\r\n\n\"x\"\"\ny\",é");
        try (var zipped =
                new GZIPOutputStream(Files.newOutputStream(folder().resolve("a.csv.gz")))) {
            Files.copy(file, zipped);
        }

        for (String url : List.of("file:///a b.csv", file.toUri().toString(), "file:///a.csv.gz")) {
            assertThat(read(inFolder(), url)).isEqualTo("[[a, null, ], [x\"\ny, é]]");
        }
    }

    @Test
    void fileOutsideOfTheFolderIsNotFound() throws IOException {
        Path secret =
                Files.writeString(
                        Files.createDirectories(root.resolve("imported")).resolve("secret"), "a");
        Files.createSymbolicLink(folder().resolve("link"), secret);
        Files.createSymbolicLink(folder().resolve("up"), secret.getParent());

        for (String url :
                List.of(
                        secret.toUri().toString(),
                        "file:///../imported/secret",
                        "file:///%2e%2e/imported/secret",
                        "file:///link",
                        "file:///up/secret",
                        "file:///",
                        "file:///a%00")) {
            assertThatThrownBy(() -> read(inFolder(), url))
                    .as(url)
                    .hasMessageEndingWith(
                            "file not found in the directories allowed by the setting csv-directories");
        }
    }

    @Test
    void brokenFileNamesItsLine() throws IOException {
        Files.writeString(folder().resolve("quote"), "a\n\"b");
        Files.write(folder().resolve("latin"), new byte[] {'a', '\n', (byte) 0xE9});

        assertThatThrownBy(() -> read(inFolder(), "file:///quote"))
                .hasMessageContainingAll("2", "not closed");
        assertThatThrownBy(() -> read(inFolder(), "file:///latin"))
                .hasMessageContainingAll("2", "not UTF-8");
    }

    @Test
    void longRecordsAndOpenFilesAreBounded() throws IOException {
        Files.writeString(folder().resolve("long"), "a".repeat(1 << 20));
        CsvFiles files = inFolder();
        try (var records = files.open("file:///long", ',', ResourceAccount.upTo(1 << 20))) {
            assertThatThrownBy(records::next).hasMessageContaining("MiB of memory");
        }

        var open =
                Stream.generate(() -> files.open("file:///long", ',', ResourceAccount.UNLIMITED))
                        .limit(CsvFiles.OPEN_MAX / 2)
                        .toList();
        assertThatThrownBy(() -> read(files, "file:///long"))
                .hasMessageContaining("a limit of 64 for this token. Try again later");
        open.forEach(CsvSource.Records::close);
        assertThat(read(files, "file:///long")).isNotEmpty();
    }

    @Test
    void everyRedirectIsChecked() {
        var files = new CsvFiles(List.of(root), List.of(host));
        serve(
                redirect("/b"),
                OK + "\r\na,b",
                redirect("http://127.0.0.1:1/"),
                redirect("http://169.254.169.254/"),
                redirect(root.toUri().toString()));

        assertThat(read(files, "http://" + host + "/a")).isEqualTo("[[a, b]]");
        assertThatThrownBy(() -> read(files, "http://" + host))
                .hasMessageContaining("127.0.0.1:1.");
        assertThatThrownBy(() -> read(files, "http://" + host))
                .hasMessageContaining("169.254.169.254:80");
        assertThatThrownBy(() -> read(files, "http://" + host)).hasMessageContaining("invalid URL");
    }

    @Test
    void redirectNeverLeavesHttps() {
        assertThatThrownBy(() ->
                        Download.redirect(302, URI.create("https://a/"), Optional.of("http://a/")))
                .hasMessageContaining("away from HTTPS");
    }

    @Test
    void hostThatRejectsHttp10SendsChunks() throws IOException {
        var strict =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        strict.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(
                                exchange.getProtocol().equals("HTTP/1.1") ? 200 : 426, 0);
                        exchange.getResponseBody()
                                .write("a,b\n".repeat(50_000).getBytes(StandardCharsets.UTF_8));
                    }
                });
        strict.start();
        try {
            String address = "127.0.0.1:" + strict.getAddress().getPort();
            assertThat(read(new CsvFiles(List.of(), List.of(address)), "http://" + address))
                    .isEqualTo(Collections.nCopies(50_000, "[a, b]").toString());
        } finally {
            strict.stop(0);
        }
    }

    @Test
    void nameWithAPrivateAddressNeedsThatAddress() {
        String name = "localhost:" + listener.getLocalPort();
        serve(OK + "\r\na");

        assertThatThrownBy(() -> read(new CsvFiles(List.of(), List.of(name)), "http://" + name))
                .hasMessageContaining("not public");
        assertThat(read(new CsvFiles(List.of(), List.of(name, "127.0.0.1")), "http://" + name))
                .isEqualTo("[[a]]");
    }

    @Test
    void incompleteDownloadFailsWithoutShowingTheQuery() {
        var files = new CsvFiles(List.of(), List.of(host));
        serve(OK + "Content-Length: 9\r\n\r\na\nb", "HTTP/1.1 404 Not Found\r\n\r\na");

        assertThatThrownBy(() -> read(files, "http://" + host + "/a?key=secret"))
                .hasMessageContaining("ended before")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> read(files, "http://" + host)).hasMessageContaining("404");
    }

    @Test
    void silentHostEndsAtTheDeadline() {
        var account =
                new ResourceAccount() {
                    private int checks;

                    @Override
                    public void reserve(long bytes) {}

                    @Override
                    public void release(long bytes) {}

                    @Override
                    public void checkpoint() {
                        if (++checks == 3) {
                            throw HedgerowException.of(Failure.DEADLINE_EXCEEDED);
                        }
                    }
                };

        assertThatThrownBy(() ->
                        new CsvFiles(List.of(), List.of(host)).open("http://" + host, ',', account))
                .hasMessageContaining("deadline");
    }
}
