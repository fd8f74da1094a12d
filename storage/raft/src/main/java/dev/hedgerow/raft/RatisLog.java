package dev.hedgerow.raft;

import dev.hedgerow.consensus.Membership;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.rpc.PeerRpcType;
import dev.hedgerow.raft.rpc.SegmentRoll;
import dev.hedgerow.raft.transport.TlsTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/** A {@code ReplicatedLog} on Apache Ratis. Its RPCs go through the {@link #transport}. */
public final class RatisLog implements ReplicatedLog {
    private static final Duration MARK_EVERY = Duration.ofMillis(250);

    private final RaftGroupOptions options;
    private final RaftGroupId groupId;
    private final int number;

    /** The log of the system group owns it. */
    private final TlsTransport transport;

    private final Environment environment;
    private final Map<InstanceId, String> addresses;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicReference<AppendTotals> appends = new AtomicReference<>(AppendTotals.NONE);
    private final LogListener listener;
    private final GroupMembers members;
    private final CommitMark mark;

    /** All groups share it. */
    private final DiskWatch disk;

    private volatile @Nullable RaftServer server;
    private volatile @Nullable RatisStateMachine machine;
    private volatile @Nullable RaftLog entries;
    private volatile boolean isStarted;
    private volatile boolean isClosed;

    /** Overrides the addresses in the configuration. All groups share it. */
    private final AtomicReference<Function<InstanceId, Optional<String>>> moved;

    /** Until when a copy of the store needs the entries. All groups share it. */
    private final AtomicReference<Deadline> hold;

    /** The log of the system group. */
    public RatisLog(RaftGroupOptions options, Environment environment, LogListener listener) {
        this(options, environment, listener, null, RaftGroups.SYSTEM);
    }

    /**
     * @param system the log whose connections this one uses
     */
    RatisLog(
            RaftGroupOptions options,
            Environment environment,
            LogListener listener,
            @Nullable RatisLog system,
            int number) {
        this.number = number;
        this.options = options;
        this.listener = listener;
        this.groupId = RaftGroupId.valueOf(options.group());
        this.members = new GroupMembers(this, environment.clock());
        this.environment = environment;
        this.mark = new CommitMark(options.folder());
        this.disk = system == null ? new DiskWatch(options.self(), environment) : system.disk;
        this.addresses = system == null ? new ConcurrentHashMap<>() : system.addresses;
        options.addresses().forEach(addresses::putIfAbsent);
        this.moved = system == null ? new AtomicReference<>(_ -> Optional.empty()) : system.moved;
        this.hold =
                system == null
                        ? new AtomicReference<>(environment.clock().deadline(Duration.ZERO))
                        : system.hold;
        this.transport =
                system == null
                        ? new TlsTransport(
                                options.self(),
                                options.certificate().tls(),
                                this::address,
                                environment)
                        : system.transport;
    }

    /** Requests between the servers, which work as soon as the log is started. */
    public PeerTransport transport() {
        return transport.ofGroup(number);
    }

    /** The members of the group, once the log is started. */
    public GroupMembers members() {
        return members;
    }

    /** The state of the log on this server, once it is started. */
    public LogStatus status() {
        RaftServer.Division division = division();
        DivisionInfo info = division.getInfo();
        return new LogStatus(
                info.getCurrentTerm(),
                division.getRaftLog().getLastCommittedIndex(),
                info.getLastAppliedIndex());
    }

    private Optional<String> address(InstanceId member) {
        return movedTo(member).or(() -> Optional.ofNullable(addresses.get(member)));
    }

    Optional<String> movedTo(InstanceId member) {
        return moved.get().apply(member);
    }

    /**
     * Sets where members listen that have left their address in the configuration, for all groups.
     */
    public void locateBy(Function<InstanceId, Optional<String>> current) {
        moved.set(current);
    }

    private void learn(RaftPeer peer) {
        addresses.put(member(peer.getId()), peer.getAddress());
    }

    List<InstanceId> otherVoters() {
        try {
            return membership().voters().getFirst().stream()
                    .filter(member -> !member.equals(options.self()))
                    .toList();
        } catch (HedgerowException _) {
            // the group has removed this server
            return List.of();
        }
    }

    private RaftServer.Division division(RaftServer started) {
        try {
            return started.getDivision(groupId);
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "This server is not a member of the cluster any more; connect to another server");
        }
    }

    RaftServer.Division division() {
        return division(server());
    }

    ClientId client() {
        return client;
    }

    RaftGroupId group() {
        return groupId;
    }

    long nextCall() {
        return calls.incrementAndGet();
    }

    RaftServer server() {
        RaftServer started = server;
        if (started == null) {
            throw new IllegalStateException("the log is not started");
        }
        return started;
    }

    @Override
    public void start(StateMachine stateMachine) {
        if (number == RaftGroups.SYSTEM) {
            transport.listen(options.address());
            startServer(stateMachine);
            disk.start();
            transport.keepAlive(this::otherVoters);
            return;
        }
        try {
            startServer(stateMachine);
        } catch (RuntimeException e) {
            // no request waits for this start, so the failure has to end the server
            listener.failed(
                    HedgerowException.causedBy(
                            e,
                            e instanceof HedgerowException known
                                    ? known.failure()
                                    : Failure.INPUT_OUTPUT,
                            "Group %d could not be started: %s".formatted(number, e.getMessage())));
            throw e;
        }
    }

    /** Makes the logs of this server keep more entries, for at least this time. */
    void hold(Duration time) {
        Clock clock = environment.clock();
        hold.updateAndGet(
                until -> until.left(clock).compareTo(time) < 0 ? clock.deadline(time) : until);
    }

    boolean isHeld() {
        return !hold.get().passed(environment.clock());
    }

    AppendTotals appends() {
        return appends.get();
    }

    TlsTransport connections() {
        return transport;
    }

    DiskWatch disk() {
        return disk;
    }

    CommitMark mark() {
        return mark;
    }

    boolean isStarted() {
        return isStarted;
    }

    private void startServer(StateMachine stateMachine) {
        var machine =
                new RatisStateMachine(
                        stateMachine,
                        new LogRetention(
                                options.keptBytes(),
                                this::isHeld,
                                options.folder().toFile()::getUsableSpace),
                        listener);
        var rpc =
                new PeerRpcType.Context(
                        disk.gate(transport()),
                        options.port(),
                        environment,
                        this::learn,
                        machine::hasFailed,
                        machine::appendFailed,
                        request -> mark.checkRequest(request, division()));
        Path segments = options.folder().resolve(options.group().toString()).resolve("current");
        mark.checkFiles(segments, stateMachine.applied().index());
        try {
            boolean first =
                    !Files.isDirectory(options.folder().resolve(options.group().toString()));
            Files.createDirectories(options.folder());
            new VoteFile(options.folder(), options.group()).prepare();
            RaftServer built =
                    RaftServer.newBuilder()
                            .setServerId(RaftPeerId.valueOf(options.self().value()))
                            .setStateMachine(machine)
                            .setProperties(RatisSettings.of(options))
                            .setParameters(rpc.parameters())
                            .setGroup(RaftGroup.valueOf(groupId, firstMembers()))
                            .setOption(first ? StartupOption.FORMAT : StartupOption.RECOVER)
                            .build();
            RatisSettings.check(built.getProperties());
            machine.termFrom(() -> division(built).getInfo().getCurrentTerm());
            this.machine = machine;
            server = built;
            built.start();
            isStarted = true;
        } catch (IOException | CompletionException | IllegalStateException e) {
            // Ratis does not say which file it rejects
            LogSegments.readAll(segments, _ -> {});
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "The log in %s could not be opened: %s. If its files are damaged: %s"
                            .formatted(options.folder(), e.getMessage(), CommitMark.REMEDY));
        }
        RaftServer.Division started = division();
        disk.watch(started);
        entries = started.getRaftLog();
        environment.threads().start("raft-mark", this::markUntilClosed);
    }

    private void markUntilClosed() {
        while (!isClosed) {
            markCommitted();
            environment.clock().sleep(MARK_EVERY);
        }
    }

    private void markCommitted() {
        Optional.ofNullable(entries).ifPresent(log -> mark.raise(log.getLastCommittedIndex()));
    }

    /**
     * The members that count while Ratis has no configuration entry. That happens at the first
     * start, and when entries arrive that are older than a copied configuration. A server that
     * joins does not vote until it is added.
     */
    private List<RaftPeer> firstMembers() {
        List<RaftPeer> stored =
                new ConfigurationFile(options.folder().resolve(options.group().toString()))
                        .members();
        if (!stored.isEmpty()) {
            return stored;
        }
        var peers = new ArrayList<RaftPeer>();
        options.addresses()
                .forEach((member, address) -> {
                    boolean joins = !options.isNew() && member.equals(options.self());
                    peers.add(
                            RaftPeer.newBuilder()
                                    .setId(member.value())
                                    .setAddress(address)
                                    .setStartupRole(
                                            joins ? RaftPeerRole.LISTENER : RaftPeerRole.FOLLOWER)
                                    .build());
                });
        return peers;
    }

    @Override
    public Outcome append(long term, byte[] entry) {
        for (byte[] part : EntryParts.of(term, entry)) {
            long begun = environment.clock().nanos();
            Outcome outcome = append(part);
            var one = new AppendTotals(1, environment.clock().nanos() - begun, part.length);
            appends.accumulateAndGet(one, AppendTotals::plus);
            if (outcome != Outcome.APPLIED) {
                // with some of its parts an entry has no effect, and the others are never appended
                return outcome;
            }
        }
        return Outcome.APPLIED;
    }

    private Outcome append(byte[] part) {
        RaftServer started = server();
        var request =
                RaftClientRequest.newBuilder()
                        .setClientId(client)
                        .setServerId(started.getId())
                        .setGroupId(groupId)
                        .setCallId(nextCall())
                        .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(part)))
                        .setType(RaftClientRequest.writeRequestType())
                        .build();
        try {
            // the server would pass the request to another thread first
            RaftClientReply reply =
                    ((RaftClientAsynchronousProtocol) started.getDivision(groupId))
                            .submitClientRequestAsync(request)
                            .join();
            if (reply.isSuccess()) {
                return Outcome.APPLIED;
            }
            // only the check before the append is sure that the entry is not in the log
            return reply.getStateMachineException() == null ? Outcome.UNKNOWN : Outcome.REFUSED;
        } catch (IOException | CompletionException _) {
            return Outcome.UNKNOWN;
        }
    }

    @Override
    public Membership membership() {
        RaftServer started = server;
        if (started == null) {
            return new Membership(
                    options.self(), 0, Optional.empty(), List.of(options.addresses().keySet()));
        }
        RaftServer.Division division = division(started);
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        Optional<InstanceId> leader = Optional.ofNullable(info.getLeaderId()).map(RatisLog::member);
        var voters = new ArrayList<Set<InstanceId>>();
        voters.add(memberIds(division.getRaftConf().getCurrentPeers()));
        Collection<RaftPeer> previous = division.getRaftConf().getPreviousPeers();
        if (!previous.isEmpty()) {
            voters.add(memberIds(previous));
        }
        return new Membership(options.self(), term, leader, voters);
    }

    @Override
    public Set<InstanceId> replicas() {
        Set<InstanceId> all = ReplicatedLog.super.replicas();
        all.addAll(memberIds(division().getRaftConf().getAllPeers(RaftPeerRole.LISTENER)));
        return all;
    }

    @Override
    public BooleanSupplier roll() {
        RaftLog log = division().getRaftLog();
        long last = SegmentRoll.roll(log);
        return () -> Objects.requireNonNull(machine).dropUpTo(last, log);
    }

    private static InstanceId member(RaftPeerId peer) {
        return new InstanceId(peer.toString());
    }

    private static Set<InstanceId> memberIds(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> member(peer.getId())).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        isClosed = true;
        markCommitted();
        Optional.ofNullable(machine).ifPresent(RatisStateMachine::expectClose);
        if (number == RaftGroups.SYSTEM) {
            disk.close();
            transport.close();
        }
        RaftServer started = server;
        if (started != null) {
            try {
                started.close();
            } catch (IOException e) {
                throw HedgerowException.causedBy(
                        e,
                        Failure.INPUT_OUTPUT,
                        "The Raft log could not be closed during shutdown; check the disk");
            }
        }
    }
}
