package dev.hedgerow.cluster;

import dev.hedgerow.cluster.MemberRequests.Kind;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.CertificateAuthority;
import dev.hedgerow.raft.LogListener;
import dev.hedgerow.raft.NodeCertificate;
import dev.hedgerow.raft.RaftGroupOptions;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.raft.RatisLog;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.lang.System.Logger.Level;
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
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * This node's membership in a cluster: its replicated store, joins of new nodes, and membership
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

    private static final System.Logger LOG = System.getLogger(Cluster.class.getName());

    /** Free space without which a node does not start, because it would soon end again. */
    private static final long ROOM_MIN = 16L << 20;

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration REPORT_EVERY = Duration.ofSeconds(10);

    private final Path data;
    private final ClusterFolder folder;
    private final ClusterSettings settings;
    private final NodeCertificate certificate;
    private final Environment environment;
    private final long logBytes;
    private final CompletableFuture<HedgerowException> failure = new CompletableFuture<>();
    private @Nullable ClusterRecords records;
    private @Nullable MemberRequests members;
    private @Nullable MemberChecks checks;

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

    /** The cluster of a data folder; empty if its node runs alone. */
    public static Optional<Cluster> of(Path data, Environment environment) {
        return of(data, environment, LOG_BYTES);
    }

    /**
     * The cluster of a data folder; empty if its node runs alone.
     *
     * @param logBytes how much of the log is kept for nodes that were stopped, approximately
     */
    public static Optional<Cluster> of(Path data, Environment environment, long logBytes) {
        var folder = new ClusterFolder(data);
        return folder.settings()
                .map(settings -> new Cluster(data, folder, settings, environment, logBytes));
    }

    /** This node. */
    public InstanceId self() {
        return settings.self();
    }

    /** The id of the cluster. */
    public String id() {
        return settings.cluster();
    }

    /**
     * Opens the store of this node, and returns when it can read and write. This needs a majority
     * of the members. A new node, and one that was stopped for too long, first copies the store of
     * another one.
     *
     * @throws HedgerowException WRONG_STATE if this node was removed from the cluster
     */
    public Store open(StoreOptions options) {
        awaitRoom();
        var download = new StoreDownload(data, settings, this::group, environment);
        boolean copied = !folder.isCopied();
        if (copied) {
            download.fromAnyMember();
        }
        while (true) {
            var events = new LogEvents();
            var groups = new RatisGroups(group(settings.addresses()), environment, events);
            RatisLog log = groups.system();
            requireOnlyOne(log);
            Store store = Stores.open(storeFolder(), environment, options, groups);
            try {
                var opened = new ClusterRecords(store, folder.secret(), new Ids(environment));
                var requests =
                        new MemberRequests(
                                groups,
                                opened,
                                folder.secret(),
                                settings.addresses().keySet(),
                                environment.clock());
                requests.serve(log.transport());
                // the majority for which this node waits can need its copy first
                new StoreCopies(
                                store,
                                data.resolve("scratch").resolve("images"),
                                groups::holdLogs,
                                environment)
                        .serve(log.transport());
                if (copied) {
                    enter(requests);
                }
                if (awaitReady(store, requests, events)) {
                    // open snapshots use the store, so only a new process can replace it
                    var _ = events.outdated.thenRun(this::failAsOutdated);
                    serve(log, store, opened, requests);
                    var checked =
                            new MemberChecks(
                                    store, data, requests, environment.clock(), failure::complete);
                    checked.start(environment.threads());
                    checks = checked;
                    return checked;
                }
            } catch (RuntimeException | Error e) {
                store.close();
                throw e;
            }
            store.close();
            copied = download.from(events.outdated.join());
        }
    }

    /** Two processes with the same id could vote twice. */
    private void requireOnlyOne(RatisLog log) {
        if (MemberRequests.isRunning(log.transport(), self())) {
            log.close();
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s runs already at %s, so %s is a copy of its data directory. A copy cannot be used: let a new node join with an empty directory"
                            .formatted(self(), settings.address(), data));
        }
    }

    private Path storeFolder() {
        return data.resolve("store");
    }

    private RaftGroupOptions group(Map<InstanceId, String> addresses) {
        return new RaftGroupOptions(
                folder.log(),
                UUID.fromString(settings.cluster()),
                settings.self(),
                addresses,
                settings.isFounder(),
                certificate,
                logBytes);
    }

    /** A node that ended because its disk was full continues by itself when there is room. */
    private void awaitRoom() {
        var report = environment.clock().deadline(Duration.ZERO);
        while (MemberChecks.room(data) < ROOM_MIN) {
            if (report.passed(environment.clock())) {
                report = environment.clock().deadline(REPORT_EVERY);
                LOG.log(
                        Level.WARNING,
                        "This node starts when {0} has {1} MB of free space",
                        data,
                        ROOM_MIN >> 20);
            }
            environment.clock().sleep(PAUSE);
        }
    }

    private void failAsOutdated() {
        failure.complete(
                HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "This node is further behind than the log of the cluster reaches, so its next start copies the store"));
    }

    /** What the log of this node has reported since it was opened. */
    private final class LogEvents implements LogListener {
        private final CompletableFuture<StoreDownload.Source> outdated = new CompletableFuture<>();

        @Override
        public void outdated(InstanceId leader, String address) {
            outdated.complete(new StoreDownload.Source(leader.value(), address));
        }

        @Override
        public void failed(HedgerowException reason) {
            failure.complete(reason);
        }
    }

    /**
     * Calls this when the node cannot go on as a member, for example because its disk is full. The
     * process must end then, and continues as a member at its next start.
     */
    public void whenFailed(Consumer<HedgerowException> end) {
        var _ = failure.thenAccept(end);
    }

    /** Waits for a leader. Returns false if the store is too old. */
    private boolean awaitReady(Store store, MemberRequests requests, LogEvents events) {
        var report = environment.clock().deadline(REPORT_EVERY);
        while (!events.outdated.isDone()) {
            if (failure.isDone()) {
                throw failure.join();
            }
            try {
                store.catchUp();
                return true;
            } catch (HedgerowException e) {
                if (e.failure() != Failure.NOT_READY && e.failure() != Failure.UNAVAILABLE) {
                    throw e;
                }
                if (report.passed(environment.clock())) {
                    report = environment.clock().deadline(REPORT_EVERY);
                    LOG.log(
                            Level.WARNING,
                            "This node waits for a majority of its cluster: {0}",
                            e.getMessage());
                }
                if (!events.outdated.isDone()) {
                    // it was removed, or an earlier process has ended before it was added
                    enter(requests);
                }
            }
            environment.clock().sleep(PAUSE);
        }
        return false;
    }

    /**
     * Asks the leader to add this node, which changes nothing if it is a member. Without a leader,
     * nothing happens, and the next attempt follows.
     */
    private void enter(MemberRequests requests) {
        try {
            var _ = requests.ask(RaftGroups.SYSTEM, Kind.ADD, settings.node(), settings.address());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.NOT_READY && e.failure() != Failure.UNAVAILABLE) {
                throw e;
            }
        }
    }

    private void serve(RatisLog log, Store store, ClusterRecords opened, MemberRequests requests) {
        ReplicaChecksums.serve(store, log.transport());
        ReplicaStatus.serve(requests.groups(), store);
        records = opened;
        members = requests;
    }

    private ClusterRecords records() {
        return opened(records);
    }

    MemberRequests requests() {
        return opened(members);
    }

    private static <T> T opened(@Nullable T part) {
        if (part == null) {
            throw HedgerowException.of(
                    Failure.NOT_READY, "The node is starting; try again in a moment");
        }
        return part;
    }

    /** What this node knows about its cluster now, for metrics. */
    public ClusterStatus status() {
        return ClusterStatus.of(requests().groups(), records().store());
    }

    /**
     * How long a read on this node waits for the commits of all groups, as of the last second. It
     * grows while this node reaches no leader, or does not follow the log. The call does not block.
     */
    public Duration lag() {
        return opened(checks).lag();
    }

    /** What the logs of this node and its connections to other members have done. */
    public ClusterActivity activity() {
        return ClusterActivity.of(requests().groups());
    }

    /** The members, as the leader knows them. */
    public List<ClusterMember> members() {
        return requests().ask(RaftGroups.SYSTEM, Kind.LIST, "", "");
    }

    /** The Raft groups, in the order of their numbers. */
    public List<GroupStatus> groups() {
        return GroupStatus.of(requests(), records().store());
    }

    /** This node and the members that answer its heartbeats; empty unless it leads. */
    public List<InstanceId> heard() {
        return requests().log().members().heard();
    }

    /** Creates a token with which one node can join, valid for {@link #TOKEN_VALID}. */
    public String createToken() {
        return records().createToken(certificate.authority(), TOKEN_VALID).text();
    }

    /**
     * Gives a new node its certificate.
     *
     * @throws HedgerowException UNAUTHENTICATED if its token cannot be used, ALREADY_EXISTS if a
     *     member has its id or address
     */
    public JoinAnswer admit(JoinRequest request) {
        var node = new InstanceId(request.node());
        List<ClusterMember> present = members();
        for (ClusterMember member : present) {
            if (member.node().equals(node.value()) || member.address().equals(request.address())) {
                throw HedgerowException.of(
                        Failure.ALREADY_EXISTS,
                        "The cluster has a member %s at %s already"
                                .formatted(member.node(), member.address()));
            }
        }
        records().useToken(request);
        CertificateAuthority authority = authority();
        String host = ClusterSettings.host(request.address());
        PublicKey key = Pem.publicKey(Base64.getDecoder().decode(request.publicKey()));
        Map<String, String> voters =
                present.stream()
                        .filter(ClusterMember::votes)
                        .collect(Collectors.toMap(ClusterMember::node, ClusterMember::address));
        return new JoinAnswer(
                settings.cluster(),
                ClusterSetup.encode(authority.certificate()),
                ClusterSetup.encode(
                        authority.issue(node, host, key, environment.clock().instant())),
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
     * @param names host names and addresses of this node, in addition to that of the cluster and to
     *     {@code localhost}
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
                                environment.clock().instant(),
                                CERTIFICATE_VALID);
        folder.write(new ServerCertificate(keys.getPrivate(), List.of(issued)));
    }

    /**
     * Removes a node permanently. Its data folder cannot be used again.
     *
     * @throws HedgerowException WRONG_STATE if the remaining nodes that run are no majority
     */
    public List<ClusterMember> remove(InstanceId node) {
        return requests().ask(RaftGroups.SYSTEM, Kind.REMOVE, node.value(), "");
    }

    /**
     * Prepares the stop of this node: if it leads, another member takes over at once. Without this,
     * the others first notice that it is silent.
     */
    public void stepDown() {
        MemberRequests opened = members;
        if (opened != null) {
            opened.stepDown();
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

    /** Makes another node the leader of a Raft group. */
    public List<ClusterMember> transfer(int group, InstanceId node) {
        if (group < 0 || group >= requests().groups().count()) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "There is no group %d; 'hedgerow cluster ranges' lists them".formatted(group));
        }
        return requests().ask(group, Kind.TRANSFER, node.value(), "");
    }
}
