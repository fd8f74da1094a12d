package dev.hedgerow.cluster;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.GroupMember;
import dev.hedgerow.raft.GroupMembers;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.raft.RatisLog;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

/**
 * Requests about the members of a cluster. Every server sends them, and the leader of a group
 * answers.
 *
 * <p>The system group decides who is a member. Its leader makes the same changes in the other
 * groups.
 */
final class MemberRequests {
    private static final Logger LOG = System.getLogger(MemberRequests.class.getName());
    private static final String SERVICE = "members";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Failures after which another server may answer. */
    private static final Set<Failure> ELSEWHERE =
            EnumSet.of(Failure.NOT_READY, Failure.UNAVAILABLE, Failure.SHUTTING_DOWN);

    private final RatisGroups groups;
    private final RatisLog log;
    private final ClusterRecords records;
    private final byte[] secret;
    private final Set<InstanceId> known;
    private final Clock clock;
    private final InstanceId self;

    /** Held while this server changes the members of other groups. */
    private final ReentrantLock changes = new ReentrantLock();

    /**
     * @param known the members when this server joined
     */
    MemberRequests(
            RatisGroups groups,
            ClusterRecords records,
            byte[] secret,
            Set<InstanceId> known,
            Clock clock) {
        this.groups = groups;
        this.log = groups.system();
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
        /** Like the next two kinds, for a group that follows the members of the system group. */
        ADD_LEARNER,
        PROMOTE,
        CHECK_REMOVAL,
        REMOVE,
        TRANSFER,
        PING,
        /** Asks a member whether it could lead now. */
        CAN_LEAD,
        SECRET
    }

    /** A request; server and address are empty if it needs none. */
    record Request(int group, Kind kind, String memberId, String address) {}

    /** All members. */
    record Members(List<ClusterMember> members) {
        Members {
            members = List.copyOf(members);
        }
    }

    RatisLog log() {
        return log;
    }

    RatisGroups groups() {
        return groups;
    }

    void serve(PeerTransport transport) {
        transport.serve(SERVICE, (_, request) -> answer(Json.read(request, Request.class)));
    }

    private byte[] answer(Request request) {

        if (request.kind() == Kind.SECRET) {
            return secret;
        }
        if (request.kind() == Kind.PING) {

            return new byte[0];
        }
        if (request.kind() == Kind.CAN_LEAD) {
            if (!records.store().hasRoom()) {
                throw HedgerowException.of(
                        Failure.DISK_FULL,
                        "The disk of the member %s is full: free disk space there".formatted(self));
            }
            Optional<HedgerowException> stall = groups.stall();
            if (stall.isPresent()) {
                throw stall.get();
            }
            return new byte[0];
        }
        GroupMembers members = groups.log(request.group()).members();
        members.requireLeader();
        switch (request.kind()) {
            case ADD -> add(new InstanceId(request.memberId()), request.address());
            case ADD_LEARNER ->
                    members.addLearner(new InstanceId(request.memberId()), request.address());
            case PROMOTE -> members.promote(new InstanceId(request.memberId()));
            case CHECK_REMOVAL ->
                    members.checkRemoval(new InstanceId(request.memberId()), this::isRunning);
            case REMOVE -> {
                remove(request.group(), new InstanceId(request.memberId()));
                if (request.group() == RaftGroups.SYSTEM) {
                    tryReconcile();
                }
            }
            case TRANSFER -> members.transfer(new InstanceId(request.memberId()));
            case LIST, SECRET, PING, CAN_LEAD -> {}
        }
        return Json.write(new Members(members.all().stream().map(ClusterMember::of).toList()));
    }

    private void add(InstanceId member, String address) {
        if (records.isRemoved(member)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s was removed from the cluster; let it join again with an empty data directory"
                            .formatted(member));
        }
        log.members().add(member, address);
        reconcile();
    }

    private void remove(int group, InstanceId member) {
        GroupMembers members = groups.log(group).members();
        if (member.equals(self)) {
            InstanceId next =
                    successor(members)
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.WRONG_STATE,
                                            "Cannot remove %s: it is the only running voting member"
                                                    .formatted(member)));
            members.transfer(next);
            throw HedgerowException.of(
                    Failure.NOT_READY, "Leadership has moved to %s; try again".formatted(next));
        }
        if (group != RaftGroups.SYSTEM) {
            members.remove(member, this::isRunning);
            return;
        }
        changes.lock();
        try {
            members.checkRemoval(member, this::isRunning);
            if (!records.isRemoved(member)) {
                records.store().catchUp();
                askOtherGroups(Kind.CHECK_REMOVAL, member);
                // from here on, any leader finishes the removal
                records.remove(member);
            }
            // the server ends when it has left the system group, and the other groups may need its
            // vote
            askOtherGroups(Kind.REMOVE, member);
            members.remove(member, this::isRunning);
        } finally {
            changes.unlock();
        }
    }

    private void askOtherGroups(Kind kind, InstanceId member) {
        for (int group = 1; group < groups.count(); group++) {
            var _ = ask(group, kind, member.value(), "");
        }
    }

    /**
     * Finishes removals, promotes learners, and gives all groups the members of the system group,
     * if this server leads that one.
     */
    void reconcile() {
        if (!log.members().isLeading()) {
            return;
        }
        for (GroupMember member : log.members().all()) {
            if (records.isRemoved(member.member())) {
                finishRemoval(member.member());
            }
        }
        log.members().promoteLearners();
        for (int group = 1; group < groups.count(); group++) {
            reconcile(group);
        }
    }

    /** Like {@link #reconcile}. A later call repeats what has failed. */
    void tryReconcile() {
        try {
            reconcile();
        } catch (HedgerowException e) {
            LOG.log(
                    Level.DEBUG,
                    "Could not check the members of the Raft groups; retrying later",
                    e);
        }
    }

    private void finishRemoval(InstanceId member) {
        try {
            remove(RaftGroups.SYSTEM, member);
        } catch (HedgerowException e) {
            LOG.log(
                    Level.WARNING,
                    "The removal of {0} continues later: {1}",
                    member,
                    e.getMessage());
        }
    }

    private void reconcile(int group) {
        var votes = new TreeMap<InstanceId, Boolean>();
        ask(group, Kind.LIST, "", "")
                .forEach(member -> votes.put(new InstanceId(member.memberId()), member.votes()));
        changes.lock();
        try {
            for (GroupMember member : log.members().all()) {
                InstanceId server = member.member();
                if (!Objects.equals(votes.remove(server), member.isVoter())
                        && !records.isRemoved(server)
                        && isRunning(server)) {
                    var _ = ask(group, Kind.ADD_LEARNER, server.value(), member.address());
                    if (member.isVoter()) {
                        var _ = ask(group, Kind.PROMOTE, server.value(), "");
                    }
                }
            }
            for (InstanceId server : votes.keySet()) {
                if (records.isRemoved(server)) {
                    var _ = ask(group, Kind.REMOVE, server.value(), "");
                }
            }
        } finally {
            changes.unlock();
        }
    }

    /** Another member that can lead. */
    private Optional<InstanceId> successor(GroupMembers members) {
        return members.all().stream()
                .filter(member -> member.isVoter() && !member.member().equals(self))
                .map(GroupMember::member)
                .filter(server -> answers(log.transport(), server, Kind.CAN_LEAD))
                .findFirst();
    }

    /** Whether this server leads any group. */
    boolean leads() {
        return IntStream.range(0, groups.count())
                .anyMatch(group -> groups.log(group).members().isLeading());
    }

    /** Gives each group that this server leads to another member, if one can lead. */
    void stepDown() {
        for (int group = groups.count() - 1; group >= 0; group--) {
            stepDown(groups.log(group).members());
        }
    }

    private void stepDown(GroupMembers members) {
        try {
            if (members.isLeading()) {
                successor(members).ifPresent(members::transfer);
            }
        } catch (HedgerowException e) {
            LOG.log(
                    Level.INFO,
                    "Leadership transfer failed, so the members will elect a leader: {0}",
                    e.getMessage());
        }
    }

    private boolean isRunning(InstanceId member) {
        return isRunning(log.transport(), member);
    }

    /** Asks a member whether it runs. */
    static boolean isRunning(PeerTransport transport, InstanceId member) {
        return answers(transport, member, Kind.PING);
    }

    private static boolean answers(PeerTransport transport, InstanceId member, Kind kind) {
        try {
            var _ =
                    transport.request(
                            member,
                            SERVICE,
                            Json.write(new Request(RaftGroups.SYSTEM, kind, member.value(), "")),
                            PING_TIMEOUT);
            return true;
        } catch (HedgerowException _) {
            return false;
        }
    }

    /** Asks the leader, and waits for one if there is none. */
    List<ClusterMember> ask(int group, Kind kind, String member, String address) {
        var request = new Request(group, kind, member, address);
        var deadline = clock.deadline(TIMEOUT);
        while (true) {
            HedgerowException failure = null;
            for (InstanceId target : candidates(group)) {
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
    private Set<InstanceId> candidates(int group) {
        var candidates = new LinkedHashSet<InstanceId>();
        try {
            groups.log(group).membership().leader().ifPresent(candidates::add);
            log.membership().voters().forEach(candidates::addAll);
        } catch (HedgerowException _) {
            // the cluster has removed this server
            candidates.addAll(known);
            candidates.remove(self);
        }
        return candidates;
    }

    /** Gets the secret of the cluster before this server has a store. */
    static byte[] secret(PeerTransport transport, InstanceId member) {
        return transport.request(
                member,
                SERVICE,
                Json.write(new Request(RaftGroups.SYSTEM, Kind.SECRET, "", "")),
                TIMEOUT);
    }
}
