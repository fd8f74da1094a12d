package dev.hedgerow.cluster;

import dev.hedgerow.cluster.MemberRequests.Kind;
import dev.hedgerow.cluster.tls.Pem;
import dev.hedgerow.cluster.upkeep.Formats;
import dev.hedgerow.cluster.upkeep.Upkeep;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.raft.CertificateAuthority;
import dev.hedgerow.raft.MemberCertificate;
import dev.hedgerow.raft.RatisLog;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * This server's membership in a cluster: its replicated store, joins of new servers, and membership
 * changes.
 */
public final class Cluster {
    /** How long a join token is valid. */
    public static final Duration TOKEN_VALID = Duration.ofHours(1);

    /** How long the certificate for clients is valid. Some of them accept no longer time. */
    private static final Duration CERTIFICATE_VALID = Duration.ofDays(90);

    /** How much of its log each group keeps by default. */
    public static final long LOG_BYTES = 256L << 20;

    /** Names of this machine, which every certificate for clients has. */
    private static final List<String> LOCAL_NAMES = List.of("localhost", "127.0.0.1", "::1");

    private final Path data;
    private final ClusterFolder folder;
    private final ClusterSettings settings;
    private final MemberCertificate certificate;
    private final Environment environment;
    private final long logBytes;
    private final CompletableFuture<HedgerowException> failure = new CompletableFuture<>();
    private volatile MemberStart.@Nullable Member member;

    private Cluster(
            Path data,
            ClusterFolder folder,
            ClusterSettings settings,
            Environment environment,
            long logBytes) {
        this.data = data;
        this.folder = folder;
        this.settings = settings;
        this.certificate = folder.certificate();
        this.environment = environment;
        this.logBytes = logBytes;
    }

    /** The cluster of a data folder; empty if its server runs alone. */
    public static Optional<Cluster> of(Path data, Environment environment) {
        return of(data, environment, LOG_BYTES);
    }

    /**
     * The cluster of a data folder; empty if its server runs alone.
     *
     * @param logBytes how much of the log is kept for servers that were stopped, approximately
     */
    public static Optional<Cluster> of(Path data, Environment environment, long logBytes) {
        Stores.checkFormat(data.resolve("store"));
        var folder = new ClusterFolder(data);
        return folder.settings()
                .map(settings -> new Cluster(data, folder, settings, environment, logBytes));
    }

    /** This server. */
    public InstanceId self() {
        return settings.self();
    }

    /** The id of the cluster. */
    public String id() {
        return settings.cluster();
    }

    /**
     * Opens the store of this server, and returns when it can read and write. This needs a majority
     * of the members. A new server, and one that was stopped for too long, first copies the store
     * of another one.
     *
     * @throws HedgerowException WRONG_STATE if this server was removed from the cluster, CORRUPT if
     *     it has lost entries or its log is damaged
     */
    public Store open(StoreOptions options) {
        MemberStart.Member started =
                new MemberStart(data, settings, environment, logBytes, failure).open(options);
        ReplicaStatus.serve(
                started.requests().groups(), started.records().store(), environment.clock());
        member = started;
        return started.store();
    }

    /**
     * @throws HedgerowException INVALID_CONFIGURATION if the token of a start is that of another
     *     cluster
     */
    public void checkToken(Optional<String> joinToken) {
        if (joinToken
                .map(JoinToken::parse)
                .filter(token -> !token.isOf(certificate.authority()))
                .isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "The server in %s is a member of the cluster %s, but the join token belongs to another cluster; choose a new directory with --data"
                            .formatted(data, id()));
        }
    }

    /**
     * Calls this when the server cannot go on as a member, for example because its disk is full.
     * The process must end then, and continues as a member at its next start.
     */
    public void whenFailed(Consumer<HedgerowException> end) {
        var _ = failure.thenAccept(end);
    }

    private ClusterRecords records() {
        return opened().records();
    }

    MemberRequests requests() {
        return opened().requests();
    }

    private MemberStart.Member opened() {
        MemberStart.Member part = member;
        if (part == null) {
            throw HedgerowException.of(
                    Failure.NOT_READY, "The server is starting; try again in a moment");
        }
        return part;
    }

    /** What this server knows about its cluster now, for metrics. */
    public ClusterStatus status() {
        return ClusterStatus.of(requests().groups(), records().store());
    }

    /**
     * How long a read on this server waits for the commits of all groups, as of the last second. It
     * grows while this server reaches no leader, or does not follow the log. The call does not
     * block.
     */
    public Duration lag() {
        return opened().store().lag();
    }

    /** What the logs of this server and its connections to other members have done. */
    public ClusterActivity activity() {
        return ClusterActivity.of(requests().groups());
    }

    /** The members, as the leader knows them. */
    public List<ClusterMember> members() {
        return requests().ask(RaftGroups.SYSTEM, Kind.LIST, "", "");
    }

    /** Requests to the other members, over connections with certificates of the cluster. */
    public PeerTransport peers() {
        return requests().log().transport();
    }

    /** The Raft groups, in the order of their numbers. */
    public List<GroupStatus> groups() {
        return GroupStatus.of(requests(), records().store(), environment.clock());
    }

    /**
     * Publishes settings that should be the same on all members, and compares them with those of
     * the running ones.
     *
     * @return a sentence for each difference
     */
    public List<String> compareSettings(Map<String, String> values) {
        var own = new MemberSettings(values);
        RatisLog log = requests().log();
        own.serve(log.transport());
        return log.members().all().stream()
                .filter(other -> !other.member().equals(self()))
                .flatMap(other -> own.differences(other, log.transport()).stream())
                .toList();
    }

    /** How long old versions stay readable on all members. */
    public Duration retention() {
        return records().retention();
    }

    /**
     * Changes {@link #retention}. A shorter one lets garbage collection delete history within
     * minutes.
     */
    public void setRetention(Duration retention) {
        records().setRetention(retention);
    }

    /** This server and the members that answer its heartbeats; empty unless it leads. */
    public List<InstanceId> heard() {
        return requests().log().members().heard();
    }

    /** Creates a token with which one server can join, valid for {@link #TOKEN_VALID}. */
    public String createToken() {
        return records().createToken(certificate.authority(), TOKEN_VALID).text();
    }

    /**
     * Gives a new server its certificate.
     *
     * @throws HedgerowException UNAUTHENTICATED if its token cannot be used, ALREADY_EXISTS if a
     *     member has its id or address
     */
    public JoinAnswer admit(JoinRequest request) {
        var member = new InstanceId(request.member());
        List<ClusterMember> present = members();
        for (ClusterMember other : present) {
            if (other.memberId().equals(member.value())
                    || other.address().equals(request.address())) {
                throw HedgerowException.of(
                        Failure.ALREADY_EXISTS,
                        "The cluster already has a member %s at %s. If it is lost, run %s first"
                                .formatted(
                                        other.memberId(),
                                        other.address(),
                                        ShellWords.cited(
                                                "hedgerow cluster remove", other.memberId())));
            }
        }
        records().useToken(request);
        CertificateAuthority authority = authority();
        String host = ClusterSettings.host(request.address());
        PublicKey key = Pem.publicKey(Base64.getDecoder().decode(request.publicKey()));
        Map<String, String> voters =
                present.stream()
                        .filter(ClusterMember::votes)
                        .collect(Collectors.toMap(ClusterMember::memberId, ClusterMember::address));
        return new JoinAnswer(
                settings.cluster(),
                ClusterSetup.encode(authority.certificate()),
                ClusterSetup.encode(authority.issue(member, host, key)),
                voters);
    }

    private CertificateAuthority authority() {
        return records().authority(certificate.authority());
    }

    /**
     * The file with the certificate and the key for the ports that clients use. It exists after
     * {@link #certify}.
     */
    public static Path forClients(Path data) {
        return new ClusterFolder(data).forClients();
    }

    /**
     * Issues the certificate for the ports that clients use.
     *
     * @param names host names and addresses of this server, in addition to that of the cluster and
     *     to {@code localhost}
     */
    public void certify(Collection<String> names) {
        var all = new LinkedHashSet<>(LOCAL_NAMES);
        all.add(ClusterSettings.host(settings.address()));
        all.addAll(names);
        KeyPair keys = CertificateAuthority.keys();
        X509Certificate issued =
                authority()
                        .issueForClients(
                                self(),
                                all,
                                keys.getPublic(),
                                records().store().time(),
                                CERTIFICATE_VALID);
        folder.write(new ServerCertificate(keys.getPrivate(), List.of(issued)));
    }

    /**
     * Removes a server permanently. Its data folder cannot be used again.
     *
     * @throws HedgerowException WRONG_STATE if the remaining servers that run are no majority
     */
    public List<ClusterMember> remove(InstanceId member) {
        return requests().ask(RaftGroups.SYSTEM, Kind.REMOVE, member.value(), "");
    }

    /**
     * Prepares the stop of this server: if it leads, another member takes over at once. Without
     * this, the others first notice that it is silent.
     */
    public void stepDown() {
        MemberStart.Member started = member;
        if (started != null) {
            started.requests().stepDown();
        }
    }

    /**
     * The checksum of a member's store. Members with different ones do not have the same data.
     *
     * @param at the same for all members that are compared, from {@link #now}
     */
    public Store.Checksum checksum(InstanceId member, CommitTimestamp at) {
        return member.equals(self())
                ? records().store().checksum(at)
                : ReplicaChecksums.of(member, at, requests().log().transport());
    }

    /** A timestamp that every member can read. */
    public CommitTimestamp now() {
        try (var snapshot = records().store().snapshot()) {
            return snapshot.stamp();
        }
    }

    /** Makes another server the leader of a Raft group. */
    public List<ClusterMember> transfer(int group, InstanceId member) {
        if (group < 0 || group >= requests().groups().count()) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "Unknown group %d; 'hedgerow cluster ranges' lists them".formatted(group));
        }
        return requests().ask(group, Kind.TRANSFER, member.value(), "");
    }

    /**
     * The format that members may write. Code that writes something which the previous release
     * cannot read checks this first.
     */
    public int format() {
        return upkeep().formats().active();
    }

    /** The newest format of this release. */
    public static int newestFormat() {
        return Formats.newest();
    }

    /**
     * Activates the newest format, after which older releases cannot be members.
     *
     * @throws HedgerowException WRONG_STATE unless all members run and support it
     */
    public void upgrade() {
        upkeep().formats()
                .raise(members().stream().map(each -> new InstanceId(each.memberId())).toList());
    }

    /**
     * Gives a running member a new key and certificate, and returns their generation. Members then
     * refuse the older ones.
     */
    public long rotateKey(InstanceId member) {
        if (members().stream().noneMatch(each -> each.memberId().equals(member.value()))) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "The cluster has no member %s; 'hedgerow cluster members' lists them"
                            .formatted(member));
        }
        return upkeep().keys().rotate(member);
    }

    /** The age of this member's key. */
    public Duration keyAge() {
        return upkeep().keys().age();
    }

    Upkeep upkeep() {
        return opened().upkeep();
    }
}
