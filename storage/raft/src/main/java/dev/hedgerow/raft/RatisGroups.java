package dev.hedgerow.raft;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Task;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * The Raft groups of a server. Each has a Ratis server and a folder, and all share the connections.
 */
public final class RatisGroups implements RaftGroups {
    /** A server leaves the system group last, and has to vote in it until then. */
    private static final Duration REMOVAL_MAX = Duration.ofSeconds(30);

    private static final String CONFIGURATION = "raft-configuration";
    private static final String HOLD = "raft-hold";
    private static final String PROGRESS = "raft-progress";
    private static final String PROBE = "raft-probe";

    /** Includes the first TLS handshake of a process. */
    private static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final RaftGroupOptions options;
    private final LogFolders folders;
    private final Environment environment;
    private final LogListener listener;
    private final List<RatisLog> logs = new CopyOnWriteArrayList<>();
    private volatile @Nullable Path copies;
    private volatile MemberCertificate presented;

    /**
     * @param options of the system group
     * @param listener of all groups
     */
    public RatisGroups(RaftGroupOptions options, Environment environment, LogListener listener) {
        this.options = options;
        presented = options.certificate();
        folders = new LogFolders(options);
        this.environment = environment;
        this.listener = listener;
        logs.add(new RatisLog(options, environment, listener));
        transport().serve(CONFIGURATION, (_, request) -> configurationForCopy(request[0]));
        transport()
                .serve(
                        HOLD,
                        (_, request) -> {
                            system().hold(Duration.ofMillis(ByteBuffer.wrap(request).getLong()));
                            return new byte[0];
                        });
        transport().serve(PROGRESS, (from, _) -> progressOf(from));
        transport()
                .serve(
                        PROBE,
                        (from, address) -> {
                            system().connections()
                                    .probe(from, new String(address, StandardCharsets.UTF_8));
                            return new byte[0];
                        });
    }

    /** For each group, the newest commit index that a member has reported. */
    private byte[] progressOf(InstanceId member) {
        int count = count();
        var answer = ByteBuffer.allocate(count * Long.BYTES);
        for (int group = 0; group < count; group++) {
            answer.putLong(log(group).members().committed(member));
        }
        return answer.array();
    }

    /**
     * Asks the running members how far this server had come. A log that has less then refuses to
     * start, now and later. Call it before the logs start.
     *
     * @throws HedgerowException WRONG_STATE if this server was removed
     */
    public void learnProgress(Collection<InstanceId> members) {
        List<Task<byte[]>> answers =
                members.stream()
                        .filter(member -> !member.equals(options.self()))
                        .map(member ->
                                Task.call(
                                        environment.threads(),
                                        "raft-progress",
                                        () -> askProgress(member)))
                        .toList();
        for (Task<byte[]> answer : answers) {
            var indexes = ByteBuffer.wrap(answer.await());
            for (int group = 0; indexes.hasRemaining(); group++) {
                CommitMark mark =
                        group == SYSTEM ? system().mark() : new CommitMark(folders.folder(group));
                mark.raise(indexes.getLong());
            }
        }
    }

    private byte[] askProgress(InstanceId member) {
        try {
            return transport().request(member, PROGRESS, new byte[0], PROGRESS_TIMEOUT);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.WRONG_STATE) {
                throw e;
            }
            // a leader tells this server the same with each request
            return new byte[0];
        }
    }

    /** Listens without starting a log, for {@link #requireReachableFrom}. */
    public void listen() {
        system().connections().listen(options.address());
    }

    /**
     * Lets a member connect to the address of this server.
     *
     * @throws HedgerowException INVALID_CONFIGURATION if it cannot, UNAVAILABLE if it does not
     *     answer
     */
    public void requireReachableFrom(InstanceId member) {
        var _ =
                transport()
                        .request(
                                member,
                                PROBE,
                                options.address().getBytes(StandardCharsets.UTF_8),
                                TIMEOUT.multipliedBy(2));
    }

    /** Rejects the requests of removed servers, as soon as no group needs their votes any more. */
    public void refuse(Predicate<InstanceId> isRemoved) {
        system().connections().refuse(member -> isRemoved.test(member) && !isMember(member));
    }

    /** Uses another certificate for new connections. */
    public void present(MemberCertificate certificate) {
        system().connections().present(certificate.tls());
        presented = certificate;
    }

    /** The generation of the certificate that new connections use. */
    public long generation() {
        return CertificateAuthority.generation(presented.certificate());
    }

    /** Refuses the certificates of a server that are older than this generation. */
    public void refuseBefore(InstanceId member, long generation) {
        system().connections().refuseBefore(member, generation);
    }

    private boolean isMember(InstanceId member) {
        return IntStream.range(0, count())
                .mapToObj(group -> log(group).division().getRaftConf())
                .anyMatch(members ->
                        members.getPeer(
                                        RaftPeerId.valueOf(member.value()),
                                        RaftPeerRole.FOLLOWER,
                                        RaftPeerRole.LISTENER)
                                != null);
    }

    /** Present while this server takes no part in its groups, because its disk hangs. */
    public Optional<HedgerowException> stall() {
        return system().disk().failure();
    }

    private byte[] configurationForCopy(int group) {
        try {
            return folders.configuration(group).read();
        } catch (HedgerowException e) {
            // INPUT_OUTPUT would make the other server blame its own disk
            throw HedgerowException.causedBy(
                    e, Failure.UNAVAILABLE, "On the other server, " + e.getMessage());
        }
    }

    @Override
    public RatisLog system() {
        return logs.getFirst();
    }

    @Override
    public PeerTransport transport() {
        return system().transport();
    }

    /** The number of groups whose logs are started. */
    public int count() {
        return (int) logs.stream().takeWhile(RatisLog::isStarted).count();
    }

    /** What this process has appended as the leader of any group. */
    public AppendTotals appends() {
        return logs.stream().map(RatisLog::appends).reduce(AppendTotals.NONE, AppendTotals::plus);
    }

    /** The size of the files of all logs. */
    public long logBytes() {
        return IntStream.range(0, count()).mapToLong(folders::bytes).sum();
    }

    /** Whether a {@linkplain #holdLogs hold} is in force on this server. */
    public boolean isHeld() {
        return system().isHeld();
    }

    /** The number of connections to and from other servers. */
    public int openConnections() {
        return system().connections().openConnections();
    }

    /** The number of requests of this process that have ended without an answer. */
    public long unansweredRequests() {
        return system().connections().unansweredRequests();
    }

    /** The started log of a group; NOT_READY if this server has none. */
    public RatisLog log(int group) {
        if (group >= count()) {
            throw HedgerowException.of(
                    Failure.NOT_READY,
                    "%s has not started group %d; try again".formatted(options.self(), group));
        }
        return logs.get(group);
    }

    /** One line {@code NODE HOST:PORT} for each voter. */
    @Override
    public byte[] configuration() {
        List<GroupMember> voters =
                system().members().all().stream().filter(GroupMember::isVoter).toList();
        if (voters.size() == 2) {
            // a concurrent removal would leave the new group without a majority
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot add a Raft group to a cluster with two voting members; add a third member first");
        }
        return voters.stream()
                .map(voter -> voter.member() + " " + voter.address())
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public RatisLog open(int group, byte[] configuration) {
        var addresses = new HashMap<InstanceId, String>();
        new String(configuration, StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(voter -> addresses.put(new InstanceId(voter[0]), voter[1]));
        InstanceId self = options.self();
        boolean isFounder = addresses.containsKey(self);
        addresses.put(self, Objects.requireNonNull(options.addresses().get(self)));

        var log =
                new RatisLog(
                        new RaftGroupOptions(
                                folders.folder(group),
                                folders.id(group),
                                self,
                                addresses,
                                isFounder,
                                options.certificate(),
                                options.keptBytes()),
                        environment,
                        new DataGroupListener(),
                        system(),
                        group);
        logs.add(group, log);
        return log;
    }

    /**
     * Gets the members of all groups from the server whose store this one has just copied. No log
     * is started.
     */
    public void copyConfigurations(InstanceId source) {
        for (byte group = 0; group < GROUPS_MAX; group++) {
            folders.configuration(group)
                    .install(
                            transport().request(source, CONFIGURATION, new byte[] {group}, TIMEOUT),
                            options.self());
        }
    }

    /** Sets the folder in which this server keeps copies of its store for others. */
    public void copiesIn(Path folder) {
        copies = folder;
    }

    @Override
    public boolean hasCopies() {
        Path folder = copies;
        return folder != null && !DurableFiles.names(folder).isEmpty();
    }

    /**
     * Makes the logs of all members keep up to 16 times as much for this time, because a server
     * that copies the store needs the entries after its copy. It waits for no other member.
     */
    public void holdLogs(Duration time) {
        system().hold(time);
        byte[] request = ByteBuffer.allocate(Long.BYTES).putLong(time.toMillis()).array();
        for (InstanceId voter : system().otherVoters()) {
            environment.threads().start("raft-hold", () -> askToHold(voter, request));
        }
    }

    private void askToHold(InstanceId voter, byte[] request) {
        try {
            var _ = transport().request(voter, HOLD, request, TIMEOUT);
        } catch (HedgerowException _) {
            // the request is repeated during the copy
        }
    }

    /** Delays the report that a group has removed this server. */
    private final class DataGroupListener implements LogListener {
        @Override
        public void outdated(InstanceId leader, String address) {
            listener.outdated(leader, address);
        }

        @Override
        public void failed(HedgerowException failure) {
            if (failure.failure() == Failure.WRONG_STATE) {
                environment.threads().start("raft-removal", () -> reportLater(failure));
            } else {
                listener.failed(failure);
            }
        }

        private void reportLater(HedgerowException failure) {
            environment.clock().sleep(REMOVAL_MAX);
            listener.failed(failure);
        }
    }
}
