package dev.hedgerow.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * The members of a group, and their changes. Only the leader can change them.
 *
 * <p>The number of voters stays odd when servers are added: a second server would only add another
 * reason to stop. So it has a copy and does not vote until a third server arrives.
 */
public final class GroupMembers {
    private static final Duration TRANSFER_MAX = Duration.ofSeconds(2);

    /** How long members have to follow the log before the voters or the leader change. */
    private static final Duration FOLLOWS_MAX = Duration.ofSeconds(2);

    private static final Duration PAUSE = Duration.ofMillis(20);

    /** A server that has not answered for this time gets neither the leadership nor a vote. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(1);

    /** Less than the election timeout, which a new leader takes as the silence of all members. */
    private static final Duration HEARD_MAX = Duration.ofMillis(500);

    private final RatisLog log;
    private final Clock clock;
    private final ReentrantLock changing = new ReentrantLock();

    GroupMembers(RatisLog log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    /** The members as this server knows them, ordered by id. */
    public List<GroupMember> all() {
        DivisionInfo info = log.division().getInfo();
        RaftConfiguration now = log.division().getRaftConf();
        Map<String, Duration> silences = silences(info);
        var all = new ArrayList<GroupMember>();
        for (RaftPeer peer : now.getAllPeers()) {
            all.add(member(peer, true, info, silences));
        }
        for (RaftPeer peer : now.getAllPeers(RaftPeerRole.LISTENER)) {
            all.add(member(peer, false, info, silences));
        }
        all.sort((a, b) -> a.member().compareTo(b.member()));
        return all;
    }

    /** This server and the members that answer its heartbeats; empty unless it leads. */
    public List<InstanceId> heard() {
        if (!isLeading()) {
            return List.of();
        }
        return all().stream()
                .filter(each ->
                        each.silence()
                                .map(time -> time.compareTo(HEARD_MAX) < 0)
                                .orElse(each.isLeader()))
                .map(GroupMember::member)
                .toList();
    }

    private static Map<String, Duration> silences(DivisionInfo info) {
        var silences = new HashMap<String, Duration>();
        if (info.isLeader()) {
            for (ServerRpcProto each :
                    info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
                silences.put(
                        each.getId().getId().toStringUtf8(),
                        Duration.ofMillis(each.getLastRpcElapsedTimeMs()));
            }
        }
        return silences;
    }

    private GroupMember member(
            RaftPeer peer, boolean isVoter, DivisionInfo info, Map<String, Duration> silences) {
        String id = peer.getId().toString();
        return new GroupMember(
                new InstanceId(id),
                log.movedTo(new InstanceId(id)).orElse(peer.getAddress()),
                isVoter,
                peer.getId().equals(info.getLeaderId()),
                Optional.ofNullable(silences.get(id)));
    }

    /**
     * Adds a server, which has started its log already. A repeated call changes nothing.
     *
     * @throws HedgerowException NOT_READY if this server does not lead, UNAVAILABLE if the new
     *     server does not answer
     */
    public void add(InstanceId member, String address) {
        addLearner(member, address);
        promoteLearners();
    }

    /**
     * Lets as many learners vote as make the number of voters odd. Only those that follow the log
     * count, because a voter that is down can take the majority away. Fails like {@link #add}.
     */
    public void promoteLearners() {
        changing.lock();
        try {
            List<GroupMember> all = all();
            if (all.stream().anyMatch(each -> each.isVoter() && isSilent(each))) {
                // when it returns, it would not vote for the new voters
                return;
            }
            long voters = all.stream().filter(GroupMember::isVoter).count();
            long committed = log.division().getRaftLog().getLastCommittedIndex();
            Deadline deadline = clock.deadline(FOLLOWS_MAX);
            List<InstanceId> ready =
                    all.stream()
                            .filter(each -> !each.isVoter() && !isSilent(each))
                            .map(GroupMember::member)
                            .filter(member -> follows(member, committed, deadline))
                            .toList();
            long surplus = (voters + ready.size() + 1) % 2;
            ready.stream().skip(surplus).forEach(this::promote);
        } finally {
            changing.unlock();
        }
    }

    private static boolean isSilent(GroupMember member) {
        return member.silence().orElse(Duration.ZERO).compareTo(SILENCE_MAX) > 0;
    }

    /** Adds a server that does not vote, unless it is a member. Fails like {@link #add}. */
    public void addLearner(InstanceId member, String address) {
        update((voters, learners) ->
                !contains(voters, member)
                        && !contains(learners, member)
                        && learners.add(
                                RaftPeer.newBuilder()
                                        .setId(member.value())
                                        .setAddress(address)
                                        .setStartupRole(RaftPeerRole.LISTENER)
                                        .build()));
    }

    /** Lets a learner vote. Fails like {@link #add}. */
    public void promote(InstanceId member) {
        update((voters, learners) -> {
            Optional<RaftPeer> learner =
                    learners.stream().filter(peer -> is(peer, member)).findFirst();
            learner.ifPresent(peer ->
                    voters.add(
                            RaftPeer.newBuilder(peer)
                                    .setStartupRole(RaftPeerRole.FOLLOWER)
                                    .build()));
            return learners.removeIf(peer -> is(peer, member));
        });
    }

    /**
     * @param edit changes the voters and the learners, and returns whether it has
     */
    private void update(BiPredicate<List<RaftPeer>, List<RaftPeer>> edit) {
        changing.lock();
        try {
            RaftConfiguration now = log.division().getRaftConf();
            var voters = new ArrayList<>(now.getCurrentPeers());
            var learners = new ArrayList<>(now.getCurrentPeers(RaftPeerRole.LISTENER));
            if (edit.test(voters, learners)) {
                change(voters, learners);
            }
        } finally {
            changing.unlock();
        }
    }

    private static boolean is(RaftPeer peer, InstanceId member) {
        return peer.getId().toString().equals(member.value());
    }

    private static boolean contains(Collection<RaftPeer> peers, InstanceId member) {
        return peers.stream().anyMatch(peer -> is(peer, member));
    }

    /**
     * Removes a server. It must not lead. A repeated call changes nothing.
     *
     * @param isRunning asks another member whether it runs. What the leader knows is not enough: a
     *     new one regards every server as running for some time.
     * @throws HedgerowException NOT_READY if this server does not lead; WRONG_STATE if the
     *     remaining servers that run and follow the log are no majority, so that nothing could be
     *     written
     */
    public void remove(InstanceId member, Predicate<InstanceId> isRunning) {
        changing.lock();
        try {
            checkRemoval(member, isRunning);
            update((voters, learners) ->
                    voters.removeIf(peer -> is(peer, member))
                            || learners.removeIf(peer -> is(peer, member)));
        } finally {
            changing.unlock();
        }
    }

    /** Fails like {@link #remove}, and changes nothing. */
    public void checkRemoval(InstanceId server, Predicate<InstanceId> isRunning) {
        List<GroupMember> rest =
                all().stream().filter(member -> !member.member().equals(server)).toList();
        long voters = rest.stream().filter(GroupMember::isVoter).count();
        long committed = log.division().getRaftLog().getLastCommittedIndex();
        Deadline deadline = clock.deadline(FOLLOWS_MAX);
        long running =
                rest.stream()
                        .filter(GroupMember::isVoter)
                        .filter(each ->
                                each.isLeader()
                                        || (isRunning.test(each.member())
                                                && follows(each.member(), committed, deadline)))
                        .count();
        if (running <= voters / 2) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Without %s, only %d of %d voting members would be running, and the cluster could not write; start the others first"
                            .formatted(server, running, voters));
        }
    }

    /**
     * Waits until a server has an entry. One that runs but does not follow could commit nothing.
     */
    private boolean follows(InstanceId member, long entry, Deadline deadline) {
        while (committed(member) < entry) {
            if (deadline.passed(clock)) {
                return false;
            }
            clock.sleep(PAUSE);
        }
        return true;
    }

    /** The newest commit index that a server has reported, or -1. */
    long committed(InstanceId member) {
        return log.division().getCommitInfos().stream()
                .filter(each -> each.getServer().getId().toStringUtf8().equals(member.value()))
                .mapToLong(CommitInfoProto::getCommitIndex)
                .findFirst()
                .orElse(-1);
    }

    /**
     * Makes another voter the leader.
     *
     * @throws HedgerowException NOT_READY if this server does not lead, WRONG_STATE if the other
     *     server cannot lead, UNAVAILABLE if it does not take over in time. Then any server can
     *     lead.
     */
    public void transfer(InstanceId member) {
        requireLeader();
        GroupMember next =
                all().stream()
                        .filter(each -> each.isVoter() && each.member().equals(member))
                        .findFirst()
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "%s is not a voting member, so it cannot become the leader"
                                                .formatted(member)));
        if (next.isLeader()) {
            return;
        }
        if (!answers(member)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s does not answer, so it cannot become the leader".formatted(member));
        }
        ((RatisStateMachine) log.division().getStateMachine()).releaseLeadership();
        try {
            changeLeader(RaftPeerId.valueOf(member.value()));
        } catch (HedgerowException e) {
            stopLeading(e);
            throw e;
        }
    }

    /**
     * Waits for an answer. A member that has just started, or has a new leader, is silent until its
     * first heartbeat.
     */
    private boolean answers(InstanceId member) {
        Deadline deadline = clock.deadline(FOLLOWS_MAX);
        while (all().stream().anyMatch(each -> each.member().equals(member) && isSilent(each))) {
            if (deadline.passed(clock)) {
                return false;
            }
            clock.sleep(PAUSE);
        }
        // Only a leader knows silences, so the loss of the leadership ends the wait too.
        requireLeader();
        return true;
    }

    /** This server serves nothing any more in its term, so the members have to elect a leader. */
    private void stopLeading(HedgerowException failure) {
        try {
            changeLeader(null);
        } catch (HedgerowException e) {
            failure.addSuppressed(e);
        }
    }

    /**
     * @param next null for any member
     */
    private void changeLeader(@Nullable RaftPeerId next) {
        await(() ->
                log.server()
                        .transferLeadershipAsync(
                                new TransferLeadershipRequest(
                                        log.client(),
                                        log.server().getId(),
                                        log.group(),
                                        log.nextCall(),
                                        next,
                                        TRANSFER_MAX.toMillis())));
    }

    @GuardedBy("changing")
    private void change(List<RaftPeer> voters, List<RaftPeer> learners) {
        await(() ->
                log.server()
                        .setConfigurationAsync(
                                new SetConfigurationRequest(
                                        log.client(),
                                        log.server().getId(),
                                        log.group(),
                                        log.nextCall(),
                                        voters,
                                        learners)));
    }

    private interface Call {
        CompletableFuture<RaftClientReply> start() throws IOException;
    }

    /** Whether this server leads. */
    public boolean isLeading() {
        return log.division().getInfo().isLeaderReady();
    }

    /**
     * @throws HedgerowException NOT_READY if this server does not lead
     */
    public void requireLeader() {
        if (!isLeading()) {
            throw HedgerowException.of(
                    Failure.NOT_READY, "This server is not the cluster leader; ask another member");
        }
    }

    private void await(Call call) {
        requireLeader();
        try {
            RaftClientReply reply = call.start().join();
            if (!reply.isSuccess()) {
                throw failed(reply.getException());
            }
        } catch (IOException | CompletionException e) {
            throw failed(e);
        }
    }

    private static HedgerowException failed(Exception e) {
        return HedgerowException.causedBy(
                e,
                Failure.UNAVAILABLE,
                "The members of the cluster could not be changed: %s".formatted(e.getMessage()));
    }
}
