package dev.hedgerow.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.raft.CertificateAuthority;
import dev.hedgerow.raft.MemberCertificate;
import dev.hedgerow.raft.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@SystemTier
final class TlsTransportTest {
    private static final Environment ENVIRONMENT = Environment.system();
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final InstanceId CLIENT = new InstanceId("in_%026d".formatted(1));
    private static final InstanceId SERVER = new InstanceId("in_%026d".formatted(2));
    private static final CertificateAuthority AUTHORITY = authority();

    private final List<AutoCloseable> open = new ArrayList<>();
    private final int port = Ports.reserve();
    private final TlsTransport client = transport(CLIENT, AUTHORITY);

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    private static CertificateAuthority authority() {
        return CertificateAuthority.create("test");
    }

    /** Trusts {@link #AUTHORITY}, whichever one has issued the certificate. */
    private static SSLContext tls(InstanceId member, CertificateAuthority issuer) {
        KeyPair keys = CertificateAuthority.keys();
        var issued = issuer.issue(member, "127.0.0.1", keys.getPublic());
        return new MemberCertificate(keys.getPrivate(), issued, AUTHORITY.certificate()).tls();
    }

    private TlsTransport transport(InstanceId member, CertificateAuthority issuer) {
        var transport =
                new TlsTransport(
                        member,
                        tls(member, issuer),
                        _ -> Optional.of("127.0.0.1:" + port),
                        ENVIRONMENT);
        open.add(transport);
        return transport;
    }

    private TlsTransport listen(InstanceId member, CertificateAuthority issuer) {
        TlsTransport server = transport(member, issuer);
        server.serve("sender", (from, _) -> from.value().getBytes(StandardCharsets.UTF_8));
        server.serve("echo", (_, request) -> request);
        server.listen("127.0.0.1:" + port);
        return server;
    }

    private static String sender(TlsTransport transport) {
        return new String(
                transport.request(SERVER, "sender", new byte[0], PATIENCE), StandardCharsets.UTF_8);
    }

    @Test
    void largeMessageArrivesWhole() {
        listen(SERVER, AUTHORITY);
        var message = new byte[5 << 20];
        new Random(1).nextBytes(message);

        assertThat(Arrays.mismatch(client.request(SERVER, "echo", message, PATIENCE), message))
                .isNegative();
    }

    @Test
    void clientWithACertificateOfAnotherAuthorityIsRefused() {
        listen(SERVER, AUTHORITY);

        assertThatThrownBy(() -> sender(transport(CLIENT, authority())))
                .hasMessageContaining("does not answer");
        assertThat(sender(client)).isEqualTo(CLIENT.value());
    }

    @Test
    void serverOfAnotherClusterIsRefused() {
        listen(SERVER, authority());

        assertThatThrownBy(() -> sender(client)).hasMessageContaining("belongs to another cluster");
    }

    @Test
    void anotherMemberAtTheAddressGetsNoRequest() {
        listen(CLIENT, AUTHORITY);

        assertThatThrownBy(() -> sender(client))
                .hasMessageContaining("the address belongs to " + CLIENT);
    }

    @Test
    void firstRequestAfterARestartOfTheServerSucceeds() {
        try (var _ = listen(SERVER, AUTHORITY)) {
            assertThat(sender(client)).isEqualTo(CLIENT.value());
        }
        listen(SERVER, AUTHORITY);

        assertThat(sender(client)).isEqualTo(CLIENT.value());
    }

    @Test
    void lateAnswerReachesNoOtherRequest() {
        var late = new CompletableFuture<byte[]>();
        listen(SERVER, AUTHORITY).serve("late", (_, _) -> late.join());
        assertThat(sender(client)).isEqualTo(CLIENT.value());

        assertThatThrownBy(() -> client.request(SERVER, "late", new byte[0], Duration.ofMillis(50)))
                .hasMessageContaining("does not answer");
        late.complete(new byte[1]);

        for (int i = 0; i < ConnectionPool.REQUESTS_MAX; i++) {
            assertThat(sender(client)).isEqualTo(CLIENT.value());
        }
    }

    @Test
    void writeToAMemberThatReadsNothingEndsAtItsDeadline() throws IOException {
        try (var stopped = new Connections(tls(SERVER, AUTHORITY), ENVIRONMENT.clock());
                var channel = ServerSocketChannel.open().bind(new InetSocketAddress(port))) {
            var request =
                    Task.call(
                            ENVIRONMENT.threads(),
                            "request",
                            () ->
                                    client.request(
                                            SERVER,
                                            "echo",
                                            new byte[48 << 20],
                                            Duration.ofSeconds(6)));
            assertThat(stopped.accept(channel).handshake()).isEqualTo(CLIENT);

            assertThatThrownBy(request::await).hasMessageContaining("does not answer");
        }
    }

    @Test
    void serviceAtItsLimitDelaysNoOtherOne() throws InterruptedException {
        var arrived = new Semaphore(0);
        var answer = new CompletableFuture<byte[]>();
        listen(SERVER, AUTHORITY)
                .serve(
                        "slow",
                        (_, _) -> {
                            arrived.release();
                            return answer.join();
                        });
        var requests = new ArrayList<Task<byte[]>>();
        for (int i = 0; i < 2 * ConnectionPool.REQUESTS_MAX; i++) {
            requests.add(
                    Task.call(
                            ENVIRONMENT.threads(),
                            "request",
                            () -> client.request(SERVER, "slow", new byte[0], PATIENCE)));
        }
        arrived.acquire(ConnectionPool.REQUESTS_MAX);

        assertThat(sender(client)).isEqualTo(CLIENT.value());
        assertThat(arrived.availablePermits()).isZero();
        answer.complete(new byte[1]);
        assertThat(requests).allMatch(request -> request.await().length == 1);
    }

    @Test
    void silentStrangersDoNotExcludeAMember() throws IOException {
        listen(SERVER, AUTHORITY);
        for (int i = 0; i < 2 * PeerServer.HANDSHAKES_MAX; i++) {
            open.add(new Socket(InetAddress.getLoopbackAddress(), port));
        }

        assertThat(sender(client)).isEqualTo(CLIENT.value());
    }

    @Test
    void portIsOpenOnlyAtTheAddressOfTheMember() throws IOException {
        listen(SERVER, AUTHORITY);

        new Socket(InetAddress.ofLiteral("127.0.0.1"), port).close();
        try (var other = new Socket()) {
            assertThatThrownBy(() ->
                            other.connect(
                                    new InetSocketAddress(InetAddress.ofLiteral("127.0.0.2"), port),
                                    1_000))
                    .isInstanceOf(IOException.class);
        }
    }
}
