package dev.hedgerow.cluster;

import dev.hedgerow.cluster.tls.AnyCertificate;
import dev.hedgerow.cluster.tls.Pem;
import dev.hedgerow.cluster.upkeep.AddressBook;
import dev.hedgerow.cluster.upkeep.Formats;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.raft.CertificateAuthority;
import dev.hedgerow.raft.LogListener;
import dev.hedgerow.raft.MemberCertificate;
import dev.hedgerow.raft.Ports;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.raft.RatisLog;
import dev.hedgerow.store.Store;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import tools.jackson.core.JacksonException;

/** Prepares the data folder of a stopped server for a cluster. */
public final class ClusterSetup {

    private static final Duration JOIN_MAX = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** The HTTP status of a member that cannot answer now. */
    private static final int UNAVAILABLE = 503;

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "[::]");

    private final Path data;
    private final InstanceId server;
    private final String address;
    private final Environment environment;

    /**
     * @param data must be locked by the caller
     * @param server the id of this server
     * @param address at which other servers reach this one, {@code HOST:PORT}; port 0 selects a
     *     free one
     */
    public ClusterSetup(Path data, InstanceId server, String address, Environment environment) {
        this.data = data;
        this.server = server;
        this.address = withPort(address);
        if (WILDCARDS.contains(ClusterSettings.host(this.address))) {
            throw unreachable("it is a wildcard address");
        }
        this.environment = environment;
    }

    /** Whether the server of a data folder is a member of a cluster. */
    public static boolean isMember(Path data) {
        return new ClusterFolder(data).settings().isPresent();
    }

    private static String withPort(String address) {
        int colon = address.lastIndexOf(':');
        try {
            if (colon > 0) {
                int port = Integer.parseInt(address.substring(colon + 1));
                if (port == 0) {
                    port = Ports.reserve();
                }
                if (port > 0 && port < 1 << Character.SIZE) {
                    return address.substring(0, colon + 1) + port;
                }
            }
        } catch (NumberFormatException _) {
            // reported below, like an address without a port
        }
        throw HedgerowException.of(
                Failure.INVALID_CONFIGURATION,
                "Invalid cluster address '%s': expected HOST:PORT".formatted(address));
    }

    /** Fails before the join token is used. A founder can be prepared on another machine. */
    private void requireLocal() {
        try {
            new ServerSocket(0, 1, InetAddress.getByName(ClusterSettings.host(address))).close();
        } catch (IOException e) {
            throw unreachable(String.valueOf(e.getMessage()));
        }
    }

    private HedgerowException unreachable(String reason) {
        return HedgerowException.of(
                Failure.INVALID_CONFIGURATION,
                "Other servers cannot reach this one at %s (%s): repeat the command with a name or address of this machine in --cluster-address"
                        .formatted(address, reason));
    }

    /** The address with its port. */
    public String address() {
        return address;
    }

    /**
     * Fails with ALREADY_EXISTS if the server of a data folder is a member of a cluster. A founder
     * that has never started is none yet, so a wrong address can be corrected.
     */
    public static void requireNoMember(Path data) {
        var folder = new ClusterFolder(data);
        if (folder.settings()
                .filter(settings -> !settings.isFounder() || Files.exists(folder.log()))
                .isPresent()) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The server in %s is already a member of a cluster".formatted(data));
        }
    }

    /**
     * Makes this server the first member of a new cluster. Its data stays, and is the data of the
     * cluster.
     *
     * @param store of this server, which must be closed before {@link Cluster#open}
     * @param retention of the cluster; empty to keep that of a restored cluster, or else to take it
     *     from the options of the first start
     */
    public void found(Store store, Optional<Duration> retention) {
        requireNoMember(data);
        var folder = new ClusterFolder(data);
        var cluster = new UUID(environment.random().nextLong(), environment.random().nextLong());

        var authority = CertificateAuthority.create(cluster.toString());
        KeyPair keys = CertificateAuthority.keys();
        var certificate =
                new MemberCertificate(
                        keys.getPrivate(),
                        authority.issue(server, ClusterSettings.host(address), keys.getPublic()),
                        authority.certificate());
        byte[] secret = folder.secretOrNew();
        // this write also ends what the store may know about the log of an earlier cluster
        new ClusterRecords(store, secret, new Ids(environment)).found(authority, retention);
        Formats.found(folder.path(), store);
        folder.setCopied(true);
        folder.write(
                new ClusterSettings(cluster.toString(), server.value(), address, Map.of(), true),
                certificate,
                secret);
    }

    /**
     * Joins the cluster of a running server. The next {@link Cluster#open} copies the store.
     *
     * @param member the URL of the other server
     * @param joinToken created by {@link Cluster#createToken}
     * @throws HedgerowException UNAUTHENTICATED if the token is expired or used, UNAVAILABLE if the
     *     other server does not answer, INVALID_CONFIGURATION if the members cannot reach this
     *     server. After a failure this server is no member, and can repeat the call with the same
     *     token.
     */
    public void join(URI member, String joinToken) {
        requireNoMember(data);
        JoinToken token = JoinToken.parse(joinToken);
        requireLocal();
        KeyPair keys = CertificateAuthority.keys();
        Base64.Encoder base64 = Base64.getEncoder();
        var unsigned =
                new JoinRequest(
                        token.id(),
                        server.value(),
                        address,
                        base64.encodeToString(keys.getPublic().getEncoded()),
                        "");
        byte[] signature = JoinToken.sign(token.secret(), unsigned.signed());
        JoinAnswer answer =
                post(
                        member,
                        new JoinRequest(
                                unsigned.token(),
                                unsigned.member(),
                                unsigned.address(),
                                unsigned.publicKey(),
                                base64.encodeToString(signature)));
        X509Certificate authority = Pem.certificate(Base64.getDecoder().decode(answer.authority()));
        if (!token.isOf(authority)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "%s does not belong to the cluster that issued the join token"
                            .formatted(member));
        }
        var certificate =
                new MemberCertificate(
                        keys.getPrivate(),
                        Pem.certificate(Base64.getDecoder().decode(answer.certificate())),
                        authority);
        var settings =
                new ClusterSettings(
                        answer.cluster(), server.value(), address, answer.members(), false);
        var folder = new ClusterFolder(data);
        folder.write(settings, certificate, secret(folder, settings, certificate));
    }

    /**
     * Gives a stopped member another address, unless it has this one. It tells the others when it
     * starts.
     *
     * @param address {@code HOST:PORT}; port 0 stands for any port
     * @throws HedgerowException INVALID_CONFIGURATION if the address is not of this machine;
     *     WRONG_STATE if the member still answers at its old one
     */
    public static void move(Path data, String address, Environment environment) {
        var folder = new ClusterFolder(data);
        ClusterSettings old = folder.settings().orElseThrow();
        if (address.equals(old.address())
                || address.equals(ClusterSettings.host(old.address()) + ":0")) {
            return;
        }
        var next = new ClusterSetup(data, old.self(), address, environment);
        next.requireLocal();
        try (var log =
                new RatisLog(
                        old.group(folder, old.addresses(), folder.certificate(), 0),
                        environment,
                        LogListener.NONE)) {
            MemberStart.requireOnlyOne(log.transport(), old, data);
        }
        // before its first start, a founder is in no configuration
        if (!old.isFounder() || Files.exists(folder.log())) {
            new AddressBook(folder.path()).move(old.self(), next.address);
        }
        folder.write(
                new ClusterSettings(
                        old.cluster(), old.member(), next.address, old.members(), old.isFounder()));
    }

    /** The members give it to servers with a certificate only. They must also reach this server. */
    private byte[] secret(
            ClusterFolder folder, ClusterSettings settings, MemberCertificate certificate) {
        var groups =
                new RatisGroups(
                        settings.group(folder, settings.addresses(), certificate, 0),
                        environment,
                        LogListener.NONE);
        try (var log = groups.system()) {
            groups.listen();
            var failure =
                    HedgerowException.of(
                            Failure.UNAVAILABLE,
                            "Cannot join the cluster: no member is known. Pass the address of a running member with --join");
            for (String member : settings.members().keySet()) {
                try {
                    groups.requireReachableFrom(new InstanceId(member));
                    var _ = PrivateFolders.make(folder.path());
                    Formats.adopt(folder.path(), log.transport(), new InstanceId(member));
                    new AddressBook(folder.path())
                            .exchange(log.transport(), new InstanceId(member));
                    return MemberRequests.secret(log.transport(), new InstanceId(member));
                } catch (HedgerowException e) {
                    if (e.failure() == Failure.INVALID_CONFIGURATION) {
                        throw e;
                    }
                    failure = e;
                }
            }
            throw HedgerowException.causedBy(
                    failure,
                    Failure.UNAVAILABLE,
                    "No member of the cluster can be reached at %s; does a firewall block these ports?"
                            .formatted(settings.members().values()));
        }
    }

    /** The certificate of the member is not verified: the token protects the request. */
    private static HttpClient client(URI member) {
        HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(JOIN_MAX);
        if ("https".equals(member.getScheme())) {
            client.sslContext(AnyCertificate.context());
        }
        return client.build();
    }

    private JoinAnswer post(URI member, JoinRequest request) {
        Clock clock = environment.clock();
        Deadline deadline = clock.deadline(JOIN_MAX);
        HttpRequest sent =
                HttpRequest.newBuilder(URI.create(member + "/v1/cluster/join"))
                        .timeout(JOIN_MAX)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(Json.write(request)))
                        .build();
        try (var http = client(member)) {
            var response = http.send(sent, HttpResponse.BodyHandlers.ofByteArray());
            while (response.statusCode() == UNAVAILABLE && !deadline.passed(clock)) {
                // the cluster elects a leader; the token stays valid for this server
                clock.sleep(PAUSE);
                response = http.send(sent, HttpResponse.BodyHandlers.ofByteArray());
            }
            if (response.statusCode() / 100 == 2) {
                return Json.read(response.body(), JoinAnswer.class);
            }
            Map<?, ?> problem = Json.read(response.body(), Map.class);
            throw HedgerowException.of(
                    Failure.UNAUTHENTICATED,
                    "%s rejected this server: %s".formatted(member, problem.get("detail")));
        } catch (IOException | JacksonException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "No server answers at %s: name the address of a running member with --join"
                            .formatted(member));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw HedgerowException.causedBy(
                    e,
                    Failure.CANCELLED,
                    "The server was interrupted while joining the cluster: repeat the command");
        }
    }

    static String encode(X509Certificate certificate) {
        try {
            return Base64.getEncoder().encodeToString(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * The secret of a data directory, which encrypts keys and credentials in the store. A single
     * server creates it, the cluster that it founds keeps it, and every member gets it when it
     * joins.
     */
    public static byte[] secretOf(Path data) {
        return new ClusterFolder(data).secretOrNew();
    }

    /** Gives a recovered data directory the secret of the member that it comes from. */
    public static void copySecret(Path member, Path data) {
        new ClusterFolder(data).writeSecret(new ClusterFolder(member).secret());
    }
}
