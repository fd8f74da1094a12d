package dev.hedgerow.server.runtime;

import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.cluster.ServerCertificate;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Forms a cluster of servers with the same settings, such as the pods of a StatefulSet.
 *
 * <p>A new server gets a join token from any peer that is a member. The first peer founds the
 * cluster, but only when all others say that they are new. Silence is not enough: a first peer that
 * has lost its disk would found a second cluster.
 */
public final class PeerDiscovery {
    private static final System.Logger LOG = System.getLogger(PeerDiscovery.class.getName());

    /** Peers look for this text in the answer of {@code /readyz}. */
    private static final String NEW = "the server is new and is waiting for its peers";

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int CREATED = 201;

    private final ServerConfiguration configuration;
    private final ServerConfiguration.Peers peers;
    private final Environment environment;
    private final Map<URI, String> reported = new HashMap<>();

    PeerDiscovery(
            ServerConfiguration configuration,
            ServerConfiguration.Peers peers,
            Environment environment) {
        this.configuration = configuration;
        this.peers = peers;
        this.environment = environment;
    }

    /** The failing readiness check of a server that looks for its cluster. */
    public static Optional<ServerStatus.Check> check(ServerConfiguration configuration) {
        return configuration
                .cluster()
                .peers()
                .filter(_ -> !ClusterSetup.isMember(configuration.data()))
                .map(_ -> new ServerStatus.Check("peers", false, NEW));
    }

    /** Waits for a member to join; empty if this server has to found the cluster. */
    Optional<ServerConfiguration.Join> await() {
        List<URI> others = peers.all().stream().filter(peer -> !peer.equals(peers.self())).toList();
        try (HttpClient http = client()) {
            while (true) {
                int fresh = 0;
                for (URI peer : others) {
                    try {
                        if (send(http, HttpRequest.newBuilder(peer.resolve("/readyz")))
                                .body()
                                .contains(NEW)) {
                            fresh++;
                            continue;
                        }
                        var answer =
                                send(
                                        http,
                                        HttpRequest.newBuilder(
                                                        peer.resolve(
                                                                ClusterEndpoints.CREATE_JOIN_TOKEN
                                                                        .path()))
                                                .header("Authorization", "Bearer " + peers.token())
                                                .POST(HttpRequest.BodyPublishers.noBody()));
                        JsonNode body = JsonMapper.shared().readTree(answer.body());
                        if (answer.statusCode() == CREATED) {
                            return Optional.of(
                                    new ServerConfiguration.Join(
                                            peer, body.path("token").asString()));
                        }
                        report(peer, body.path("detail").asString(""));
                    } catch (IOException | JacksonException e) {
                        report(peer, e.toString());
                    }
                }
                if (fresh == others.size() && peers.self().equals(peers.all().getFirst())) {
                    return Optional.empty();
                }
                environment.clock().sleep(PAUSE);
            }
        }
    }

    private void report(URI peer, String reason) {
        if (!reason.equals(reported.put(peer, reason))) {
            LOG.log(Level.WARNING, "Waiting for peer {0}: {1}", peer, reason);
        }
    }

    private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request)
            throws IOException {
        try {
            return http.send(
                    request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw HedgerowException.causedBy(
                    e,
                    Failure.CANCELLED,
                    "The server was interrupted while contacting its peers: start it again");
        }
    }

    private HttpClient client() {
        HttpClient.Builder client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(TIMEOUT);
        configuration
                .listening()
                .tls()
                .flatMap(ServerConfiguration.TlsOptions::files)
                .map(PeerDiscovery::trusting)
                .ifPresent(client::sslContext);
        return client.build();
    }

    /**
     * Peers get the administrator's token, so they need this server's certificate, or one from an
     * authority in its file.
     */
    private static SSLContext trusting(ServerConfiguration.CertificateFiles files) {
        try {
            KeyStore trusted = KeyStore.getInstance("JKS");
            trusted.load(null, null);
            for (Certificate each :
                    ServerCertificate.read(files.certificate(), files.key()).chain()) {
                trusted.setCertificateEntry(Integer.toString(trusted.size()), each);
            }
            var factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, factory.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_CONFIGURATION,
                    "Cannot use the certificate %s to verify peers: check that it is a readable PEM file"
                            .formatted(files.certificate()));
        }
    }

    /** Reads {@code peers} and {@code peer-token}. */
    static Optional<ServerConfiguration.Peers> read(ConfigurationReader reader) {
        if (!reader.isSet(ServerOption.PEERS)) {
            if (reader.isSet(ServerOption.PEER_TOKEN)) {
                reader.reject(ServerOption.PEER_TOKEN, "requires --peers", "remove it");
            }
            return Optional.empty();
        }
        String token = reader.text(ServerOption.PEER_TOKEN);
        if (!token.matches("hg_[0-9a-zA-Z]{32,128}")) {
            reader.reject(
                    ServerOption.PEER_TOKEN,
                    "expected hg_ and 32 to 128 random letters or digits",
                    "use the same token on all peers");
        }
        if (reader.isSet(ServerOption.JOIN)) {
            reader.reject(
                    ServerOption.JOIN, "cannot be combined with --peers", "remove one of them");
        }
        String scheme = reader.isSet(ServerOption.TLS_CERTIFICATE) ? "https://" : "http://";
        String own =
                reader.text(ServerOption.CLUSTER_ADDRESS).replaceFirst(":[0-9]+$", ":")
                        + reader.text(ServerOption.PORT);
        List<String> all = reader.list(ServerOption.PEERS);
        if (!all.contains(own)) {
            reader.reject(
                    ServerOption.PEERS,
                    "must include this server, " + own,
                    "its entry consists of the host of --cluster-address and the value of --port");
        }
        return reader.parsed(
                ServerOption.PEERS,
                _ ->
                        new ServerConfiguration.Peers(
                                all.stream().map(each -> url(scheme, each)).toList(),
                                url(scheme, own),
                                token));
    }

    private static URI url(String scheme, String address) {
        URI url = URI.create(scheme + address);
        if (url.getHost() == null || url.getPort() <= 0 || !url.getPath().isEmpty()) {
            throw new IllegalArgumentException(
                    "invalid address '%s': expected HOST:PORT".formatted(address));
        }
        return url;
    }
}
