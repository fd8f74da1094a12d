package dev.hedgerow.cluster;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.GroupMember;
import dev.hedgerow.raft.GroupMembers;
import dev.hedgerow.raft.RatisLog;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Requests about the members of a cluster. Every node sends them, and the leader answers. */
final class MemberRequests {
    private static final Logger LOG = System.getLogger(MemberRequests.class.getName());
    private static final String SERVICE = "members";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Failures after which another node may answer. */
    private static final Set<Failure> ELSEWHERE =
            EnumSet.of(Failure.NOT_READY, Failure.UNAVAILABLE, Failure.SHUTTING_DOWN);

    private final RatisLog log;
    private final ClusterRecords records;
    private final byte[] secret;
    private final Set<InstanceId> known;
    private final Clock clock;
    private final InstanceId self;

    /**
     * @param known the members when this node joined
     */
    MemberRequests(
            RatisLog log,
            ClusterRecords records,
            byte[] secret,
            Set<InstanceId> known,
            Clock clock) {
        this.log = log;
        this.records = records;
        this.secret = secret.clone();
        this.known = Set.copyOf(known);
        this.clock = clock;
        this.self = log.membership().self();
    }

    /** What the sender wants. */
    enum Kind {
        LIST,
        ADD,
        REMOVE,
        TRANSFER,
        PING,
        /** Asks a member whether it could lead now. */
        CAN_LEAD,
        SECRET
    }

    /** A request; node and address are empty if it needs none. */
    record Request(Kind kind, String node, String address) {}

    /** All members. */
    record Members(List<ClusterMember> members) {
        Members {
            members = List.copyOf(members);
        }
    }

    RatisLog log() {
        return log;
    }

    void serve(PeerTransport transport) {
        transport.serve(SERVICE, (_, request) -> answer(Json.read(request, Request.class)));
    }

    private byte[] answer(Request request) {
        GroupMembers members = log.members();
        if (request.kind() == Kind.SECRET) {
            return secret;
        }
        if (request.kind() == Kind.PING) {

            return new byte[0];
        }
        if (request.kind() == Kind.CAN_LEAD) {
            if (!records.store().hasRoom()) {
                throw HedgerowException.of(
                        Failure.DISK_FULL, "The disk of %s is full".formatted(self));
            }
            return new byte[0];
        }
        members.requireLeader();
        switch (request.kind()) {
            case ADD -> add(new InstanceId(request.node()), request.address());
            case REMOVE -> remove(new InstanceId(request.node()));
            case TRANSFER -> members.transfer(new InstanceId(request.node()));
            case LIST, SECRET, PING, CAN_LEAD -> {}
        }
        return Json.write(new Members(members.all().stream().map(ClusterMember::of).toList()));
    }

    private void add(InstanceId node, String address) {
        if (records.isRemoved(node)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s was removed from the cluster; let it join again with an empty data folder"
                            .formatted(node));
        }
        log.members().add(node, address);
    }

    private void remove(InstanceId node) {
        if (node.equals(self)) {
            InstanceId next =
                    successor()
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.WRONG_STATE,
                                            "%s is the only voting node that runs"
                                                    .formatted(node)));
            log.members().transfer(next);
            throw HedgerowException.of(
                    Failure.NOT_READY, "%s leads the cluster now".formatted(next));
        }
        log.members().remove(node, this::isRunning);
        records.remove(node);
    }

    /** Another member that can lead. */
    private Optional<InstanceId> successor() {
        return log.members().all().stream()
                .filter(member -> member.isVoter() && !member.node().equals(self))
                .map(GroupMember::node)
                .filter(node -> answers(log.transport(), node, Kind.CAN_LEAD))
                .findFirst();
    }

    /** Gives the leadership to another member, if this node leads and another one can. */
    void stepDown() {
        try {
            if (log.members().isLeading()) {
                successor().ifPresent(log.members()::transfer);
            }
        } catch (HedgerowException e) {
            LOG.log(Level.INFO, "The members elect the next leader: {0}", e.getMessage());
        }
    }

    private boolean isRunning(InstanceId node) {
        return isRunning(log.transport(), node);
    }

    /** Asks a member whether it runs. */
    static boolean isRunning(PeerTransport transport, InstanceId node) {
        return answers(transport, node, Kind.PING);
    }

    private static boolean answers(PeerTransport transport, InstanceId node, Kind kind) {
        try {
            var _ =
                    transport.request(
                            node,
                            SERVICE,
                            Json.write(new Request(kind, node.value(), "")),
                            PING_TIMEOUT);
            return true;
        } catch (HedgerowException _) {
            return false;
        }
    }

    /** Asks the leader, and waits for one if there is none. */
    List<ClusterMember> ask(Kind kind, String node, String address) {
        var request = new Request(kind, node, address);
        var deadline = clock.deadline(TIMEOUT);
        while (true) {
            HedgerowException failure = null;
            for (InstanceId target : candidates()) {
                try {
                    byte[] answer =
                            target.equals(self)
                                    ? answer(request)
                                    : log.transport()
                                            .request(target, SERVICE, Json.write(request), TIMEOUT);
                    return Json.read(answer, Members.class).members();
                } catch (HedgerowException e) {
                    if (!ELSEWHERE.contains(e.failure())) {
                        throw e;
                    }
                    failure = e;
                }
            }
            if (failure != null && deadline.passed(clock)) {
                throw failure;
            }
            clock.sleep(PAUSE);
        }
    }

    /** The leader first, if it is known. */
    private Set<InstanceId> candidates() {
        var candidates = new LinkedHashSet<InstanceId>();
        try {
            log.membership().leader().ifPresent(candidates::add);
            log.membership().voters().forEach(candidates::addAll);
        } catch (HedgerowException _) {
            // the cluster has removed this node
            candidates.addAll(known);
            candidates.remove(self);
        }
        return candidates;
    }

    /** Gets the secret of the cluster before this node has a store. */
    static byte[] secret(PeerTransport transport, InstanceId member) {
        return transport.request(
                member, SERVICE, Json.write(new Request(Kind.SECRET, "", "")), TIMEOUT);
    }
}
