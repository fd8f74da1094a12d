package dev.hedgerow.server.cell;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellNetwork;
import dev.hedgerow.cells.Topology;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.RunningRequest;
import dev.hedgerow.http.Quota;
import dev.hedgerow.http.Reservation;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.server.rest.RestContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * HTTP requests to the servers of other cells. A forwarded request has no time limit, because
 * queries and feeds have their own. Instead a server with open requests is probed, and they fail
 * when it stops answering. Each cell has a bulkhead, so one that hangs does not take all calls of
 * this server.
 */
public final class CellClient implements CellNetwork, AutoCloseable {
    /** Proves the sending cell. */
    static final String TICKET = RestContext.TICKET;

    static final String RPC_PATH = "/cells/";
    private static final int OPEN_MAX = 512;
    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration SILENCE = Duration.ofSeconds(10);
    private static final Duration SUSPICION = Duration.ofSeconds(10);
    private final Environment environment;
    private final Clock clock;

    /** By the trusted certificates. A server without other cells has none. */
    private final Map<String, HttpClient> clients = new ConcurrentHashMap<>();

    private final Quota cells = new Quota("the route to the cell", OPEN_MAX, 0);
    private final Quota tenants = new Quota("the tenant", OPEN_MAX / 2, 0);
    private final Quota tokens = new Quota("the token", OPEN_MAX / 4, 0);
    private final Map<String, Deadline> suspects = new ConcurrentHashMap<>();
    private final Set<String> probed = ConcurrentHashMap.newKeySet();
    private final Set<Exchange> open = ConcurrentHashMap.newKeySet();

    public CellClient(Environment environment) {
        this.environment = environment;
        this.clock = environment.clock();
    }

    @Override
    public List<Cell.Member> preferred(Topology.Peer peer) {
        suspects.values().removeIf(until -> until.passed(clock));
        Set<String> now = Set.copyOf(suspects.keySet());
        return peer.members().stream()
                .sorted(Comparator.comparing(member -> now.contains(member.url())))
                .toList();
    }

    @Override
    public byte[] send(
            Topology.Peer peer,
            Cell.Member member,
            String method,
            byte[] request,
            Duration timeout) {
        var http =
                HttpRequest.newBuilder(URI.create(member.url() + RPC_PATH + method))
                        .timeout(timeout)
                        .POST(HttpRequest.BodyPublishers.ofByteArray(request));
        try (var exchange = new Exchange(peer, member, () -> {})) {
            HttpResponse<InputStream> response = exchange.send(http, true);
            byte[] body = response.body().readAllBytes();
            if (response.statusCode() != 200) {
                throw HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "%s: %s".formatted(member.url(), Problems.parse(body).getMessage()));
            }
            return body;
        } catch (IOException e) {
            throw failed(member, e, true);
        }
    }

    /**
     * @param isWatch streams of events count apart, because they last, and one call opens many
     * @throws HedgerowException OVERLOADED if too many requests to the cell are open: in all, for
     *     the tenant, or for the token
     */
    Exchange open(Topology.Peer peer, Cell.Member member, Principal caller, boolean isWatch) {
        String pool = peer.name() + (isWatch ? " for events" : "");
        var share = new Reservation();
        try {
            share.join(tokens, caller.account() + " in the cell " + pool);
            share.join(tenants, caller.tenant() + " in the cell " + pool);
            share.join(cells, pool);
        } catch (HedgerowException e) {
            share.close();
            throw e;
        }
        return new Exchange(peer, member, share::close);
    }

    /**
     * One request with its response. Closing it ends the connection of an unread response, which
     * the other server notices.
     */
    final class Exchange implements AutoCloseable {
        private final Topology.Peer peer;
        private final Cell.Member member;
        private final Runnable release;
        private final Deadline overdue = clock.deadline(CONNECT);
        private volatile @Nullable CompletableFuture<HttpResponse<InputStream>> response;

        private volatile boolean isAbandoned;

        private Exchange(Topology.Peer peer, Cell.Member member, Runnable release) {
            this.peer = peer;
            this.member = member;
            this.release = release;
            open.add(this);
        }

        /** Waits for the headers of the response; fails like {@link #failed}. */
        HttpResponse<InputStream> send(HttpRequest.Builder request, boolean canRepeat) {
            InlineThread.offload();
            var pending =
                    client(peer)
                            .sendAsync(
                                    request.header(TICKET, peer.ticket()).build(),
                                    HttpResponse.BodyHandlers.ofInputStream());
            response = pending;
            if (isAbandoned) {
                close();
            }
            try {
                ResourceAccount.current().pause();
                return pending.get();
            } catch (ExecutionException | CancellationException e) {
                throw failed(member, e.getCause() == null ? e : e.getCause(), canRepeat);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw HedgerowException.causedBy(
                        e,
                        Failure.CANCELLED,
                        "The request to the cell %s was interrupted, so it may or may not have taken effect"
                                .formatted(peer.name()));
            }
        }

        /** The client of the forwarded request has gone. */
        void abandon() {
            isAbandoned = true;
            close();
        }

        @Override
        public void close() {
            if (open.remove(this)) {
                release.run();
            }
            var pending = response;
            if (pending != null
                    && (pending.isDone() || !pending.cancel(true))
                    && pending.state() == Future.State.SUCCESS) {
                try {
                    pending.resultNow().body().close();
                } catch (IOException _) {
                    // the connection has ended already
                }
            }
        }
    }

    /**
     * UNAVAILABLE if the request was not sent or can be repeated, and otherwise OUTCOME_UNKNOWN.
     */
    HedgerowException failed(Cell.Member member, Throwable cause, boolean canRepeat) {
        if (RunningRequest.current().isAbandoned()) {
            // The member is not at fault, and nobody waits for another attempt.
            return HedgerowException.of(
                    Failure.CANCELLED,
                    "The client has closed its connection, so the forwarded request may or may not have taken effect");
        }
        suspects.put(member.url(), clock.deadline(SUSPICION));
        boolean isUnsent =
                cause instanceof ConnectException
                        || cause instanceof HttpConnectTimeoutException
                        || cause instanceof SSLHandshakeException;
        String reason =
                "%s: %s"
                        .formatted(
                                member.url(),
                                cause instanceof CancellationException
                                        ? "silent"
                                        : Objects.requireNonNullElse(
                                                cause.getMessage(), "no connection"));
        return isUnsent || canRepeat
                ? HedgerowException.of(Failure.UNAVAILABLE, reason)
                : HedgerowException.of(
                        Failure.OUTCOME_UNKNOWN,
                        "The server hosting the graph did not answer (%s), so the request may or may not have taken effect. Requests with an Idempotency-Key are safe to retry"
                                .formatted(reason));
    }

    /** Probes the servers with overdue requests, in the background. */
    public void probe() {
        for (Exchange exchange : open) {
            if (exchange.overdue.passed(clock) && probed.add(exchange.member.url())) {
                environment
                        .threads()
                        .start("cell-probe", () -> probe(exchange.peer, exchange.member.url()));
            }
        }
    }

    private void probe(Topology.Peer peer, String url) {
        try {
            var _ =
                    client(peer)
                            .send(
                                    HttpRequest.newBuilder(URI.create(url + "/healthz"))
                                            .timeout(SILENCE)
                                            .build(),
                                    HttpResponse.BodyHandlers.discarding());
        } catch (IOException _) {
            open.stream()
                    .filter(each -> each.member.url().equals(url) && each.overdue.passed(clock))
                    .forEach(Exchange::close);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            probed.remove(url);
        }
    }

    private HttpClient client(Topology.Peer peer) {
        return clients.computeIfAbsent(
                peer.authority(),
                authority -> {
                    var builder =
                            HttpClient.newBuilder()
                                    .version(HttpClient.Version.HTTP_1_1)
                                    .proxy(HttpClient.Builder.NO_PROXY)
                                    .connectTimeout(CONNECT);
                    return (authority.isEmpty() ? builder : builder.sslContext(trusting(peer)))
                            .build();
                });
    }

    private static SSLContext trusting(Topology.Peer peer) {
        try {
            KeyStore anchors = KeyStore.getInstance("PKCS12");
            anchors.load(null, null);
            for (Certificate each :
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(
                                    new ByteArrayInputStream(
                                            peer.authority().getBytes(StandardCharsets.UTF_8)))) {
                anchors.setCertificateEntry("anchor" + anchors.size(), each);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(anchors);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "Cannot connect to the cell %s: its tls-authority setting contains no valid certificate"
                            .formatted(peer.name()));
        }
    }

    @Override
    public void close() {
        clients.values().forEach(HttpClient::shutdownNow);
    }
}
