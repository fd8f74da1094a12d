package dev.hedgerow.server.live.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.client.Address;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.TrustedCertificates;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.dynamodb.DynamoDbEndpoint;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.runtime.ServerConfiguration;
import dev.hedgerow.server.runtime.ServerConfiguration.CertificateFiles;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** REST and the DynamoDB API over TLS, as clients with different knowledge see them. */
@SystemTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TlsTest {
    private static final List<Path> NONE = List.of();

    private final List<HedgerowClient> clients = new ArrayList<>();
    private Path folder;
    private LiveServer server;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        this.folder = folder;
        server = LiveServer.withTls(folder);
    }

    @AfterAll
    void stop() {
        clients.forEach(HedgerowClient::close);
        server.close();
    }

    private Optional<Path> authority() {
        return Optional.of(server.data().resolve("cluster/authority.pem"));
    }

    private HedgerowClient client(URI url, Optional<Path> authorities, List<Path> servers) {
        var trust = new TrustedCertificates(authorities, servers);
        var address = new Address(List.of(url), Optional.of(server.token()), trust);
        clients.add(HedgerowClient.connect(address, server.environment(), Duration.ofSeconds(5)));
        return clients.getLast();
    }

    private static void assertWorks(HedgerowClient client) {
        assertThat(client.graphs().all()).isEmpty();
    }

    @Test
    void clientsTrustTheAuthorityOfTheClusterOrTheFilesOfTheServer() {
        URI url = server.url("");
        assertWorks(client(url, authority(), NONE));
        assertWorks(client(URI.create("https://localhost:" + server.port()), authority(), NONE));
        List<Path> files = List.of(server.tls().certificate());
        assertWorks(client(url, Optional.empty(), files));
        HedgerowClient stranger = client(url, Optional.empty(), NONE);
        assertThatThrownBy(() -> stranger.graphs().all())
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("not trusted")
                .hasMessageContaining("HEDGEROW_CA");
    }

    @Test
    void requestWithoutTlsIsToldToUseIt() throws Exception {
        URI plain = URI.create("http://127.0.0.1:" + server.port());
        assertThatThrownBy(() -> client(plain, Optional.empty(), NONE).graphs().all())
                .hasMessageContaining("This port uses TLS");
        try (var http = HttpClient.newHttpClient()) {
            HttpResponse<String> probe =
                    http.send(
                            HttpRequest.newBuilder(plain.resolve("/healthz")).build(),
                            BodyHandlers.ofString());
            assertThat(probe.statusCode()).isEqualTo(400);
        }
    }

    @Test
    void clientIsToldThatAPortHasNoTls() throws IOException {
        try (var other = new LiveServer(folder.resolve("plain"))) {
            URI url = URI.create("https://127.0.0.1:" + other.port());
            assertThatThrownBy(() -> client(url, authority(), NONE).graphs().all())
                    .hasMessageContaining("does not use TLS");
        }
    }

    @Test
    void statementOfAClientThatHasGoneIsCancelled() throws Exception {
        var graphs = client(server.url(""), authority(), NONE).graphs();
        var _ = graphs.create("g");
        var running = server.runtime().core().engine().queries().running();
        String body =
                "{\"cypher\": \"UNWIND range(1, 900000) AS a UNWIND range(1, 900000) AS b RETURN sum(a * b % 7)\", \"timeoutMs\": 300000}";
        try (var socket = trusting().getSocketFactory().createSocket("127.0.0.1", server.port())) {
            socket.getOutputStream()
                    .write(
                            "POST /v1/graphs/g/query HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(server.token(), body.length(), body)
                                    .getBytes(StandardCharsets.UTF_8));
            Eventually.holds(() -> assertThat(running.list("default")).hasSize(1));
        }
        Eventually.holds(() -> assertThat(running.list("default")).isEmpty());
        graphs.delete("g");
    }

    @Test
    void oldProtocolsAreRefused() throws Exception {
        SSLContext any = SSLContext.getDefault();
        try (var socket =
                (SSLSocket) any.getSocketFactory().createSocket("127.0.0.1", server.port())) {
            assertThat(Arrays.asList(socket.getSupportedProtocols())).contains("TLSv1.1");
            socket.setEnabledProtocols(new String[] {"TLSv1.1"});
            assertThatThrownBy(socket::startHandshake).isInstanceOf(IOException.class);
        }
    }

    @Test
    void dynamodbPortUsesTheSameCertificate() throws Exception {
        var settings =
                new DynamoDbEndpoint.Settings(
                        "127.0.0.1",
                        new ServerConfiguration.DynamoDb(0, true),
                        Optional.of(server.tls()));
        try (var port =
                        DynamoDbEndpoint.open(
                                settings,
                                server.runtime().features().tables().tables(),
                                server.runtime().features().tables().keys(),
                                server.environment(),
                                new SimpleMeterRegistry());
                var http = HttpClient.newBuilder().sslContext(trusting()).build()) {
            String large = "x".repeat(300_000);
            assertThat(ask(http, "https", port.port(), "{}")).contains("TableNames");
            assertThat(
                            ask(
                                    http,
                                    "https",
                                    port.port(),
                                    "{\"ExclusiveStartTableName\":\"%s\"}".formatted(large)))
                    .contains("ValidationException");
            assertThat(ask(http, "http", port.port(), "{}")).contains("This port uses TLS");
        }
    }

    private SSLContext trusting() throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (var file = Files.newInputStream(authority().orElseThrow())) {
            store.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(file));
        }
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return context;
    }

    private static String ask(HttpClient http, String scheme, int port, String body)
            throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("%s://127.0.0.1:%d/".formatted(scheme, port)))
                        .header("X-Amz-Target", "DynamoDB_20120810.ListTables")
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .POST(BodyPublishers.ofString(body))
                        .build();
        return http.send(request, BodyHandlers.ofString()).body();
    }

    @Test
    void certificateInFilesIsUsed() throws IOException {
        Path own = Files.copy(server.tls().certificate(), folder.resolve("own.pem"));
        var files = new CertificateFiles(own, own);
        try (var other = LiveServer.withTls(folder.resolve("other"), Optional.of(files))) {
            URI url = other.url("");
            String token = other.token();
            var trust = new TrustedCertificates(authority(), NONE);
            var address = new Address(List.of(url), Optional.of(token), trust);
            try (var client = HedgerowClient.connect(address)) {
                assertWorks(client);
            }
        }
    }
}
