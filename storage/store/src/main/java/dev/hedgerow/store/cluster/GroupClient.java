package dev.hedgerow.store.cluster;

import dev.hedgerow.consensus.LeaderLease;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Proposal.Verdict;
import dev.hedgerow.store.log.TransactionId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The requests of this server to the leader of one group, which can be this server.
 *
 * <p>If the leader is lost before it has answered, this server begins a session with the next one.
 * Then no transaction of the earlier session can be committed any more, so the log up to the begin
 * of the new session tells which of them were. Those that were not run again.
 */
public final class GroupClient {
    /** Between two questions to a leader that has applied less than this server. */
    private static final Duration LEADER_PAUSE = Duration.ofMillis(1);

    private final GroupContext group;
    private final ClusterReplica state;
    private final PeerTransport transport;
    private final Environment environment;
    private final ReadTimestamps timestamps;
    private final ReadTimestamps closedTimestamps;

    /** The newest timestamp that a reader needs closed. */
    private final AtomicReference<CommitTimestamp> wanted =
            new AtomicReference<>(CommitTimestamp.ZERO);

    private final Sessions sessions;
    private final InstanceId self;

    /**
     * @param afterEntry called when an entry is applied; must not block
     */
    GroupClient(Storage storage, GroupContext group, PeerTransport transport, Runnable afterEntry) {
        this.group = group;
        this.transport = transport;
        environment = group.environment();
        self = group.log().membership().self();
        var lease =
                new LeaderLease(
                        group.log()::membership, transport, group::onClocks, group.machine());
        state = new ClusterReplica(storage, group, lease, afterEntry);
        timestamps = new ReadTimestamps(environment.clock(), () -> leader().flatMap(Leader::read));
        closedTimestamps =
                new ReadTimestamps(
                        environment.clock(),
                        () -> leader().flatMap(leader -> leader.close(wanted.get())));
        sessions = new Sessions(self, environment, this::leader);
    }

    /** Takes part in the group from now on. */
    void start() {
        transport.serve(LeaderRequests.SERVICE, LeaderRequests.answers(state::leader));
        group.log().start(state);
    }

    Optional<Leader> leader() {
        return group.log()
                .membership()
                .leader()
                .map(member ->
                        member.equals(self)
                                ? state.leader()
                                : new LeaderRequests.Remote(transport, member));
    }

    /** Present while this server leads the group. */
    Optional<Leadership> leadership() {
        return state.leader() instanceof Leadership here ? Optional.of(here) : Optional.empty();
    }

    public boolean isLeading() {
        return state.leader() instanceof Leadership;
    }

    /** Whether a proposal needs no request that begins a session. */
    public boolean hasSession() {
        return sessions.newest().isPresent();
    }

    /** Whether the newest session is with this server, which still leads. */
    boolean hasLocalSession() {
        return sessions.newest().filter(session -> state.isLeading(session.leader())).isPresent();
    }

    /** Asks the leader for a new read timestamp, and waits until this server can read at it. */
    ReadTimestamp read(Deadline deadline) {
        // a watch can fire here for an entry that the leader has not applied yet
        long seen = group.applied().index();
        Optional<ReadTimestamp> read = timestamps.get(deadline);
        while (read.isPresent() && read.get().index() < seen) {
            environment.clock().sleep(LEADER_PAUSE);
            read = timestamps.get(deadline);
        }
        return awaitApplied(read, deadline);
    }

    /**
     * Waits until the group is closed here at a timestamp of the oracle. It asks the leader only if
     * necessary.
     */
    public void awaitClosed(CommitTimestamp at, Deadline deadline) {
        if (at.isAfter(group.replica().state().group(group.number()).closed())) {
            wanted.accumulateAndGet(at, CommitTimestamp::max);
            var _ = awaitApplied(closedTimestamps.get(deadline), deadline);
        }
    }

    private ReadTimestamp awaitApplied(Optional<ReadTimestamp> answer, Deadline deadline) {
        ReadTimestamp read = answer.orElseThrow(() -> noLeader("try again"));
        if (!state.awaitApplied(read.index(), deadline)) {
            throw HedgerowException.of(
                    Failure.NOT_READY,
                    "This server has not applied the newest commits; try again, or ask another server");
        }
        group.replica().progress().close(group.number(), read.stamp());
        return read;
    }

    private HedgerowException noLeader(String advice) {
        return HedgerowException.of(
                Failure.NOT_READY,
                "%s has no leader now; %s"
                        .formatted(
                                group.number() == RaftGroups.SYSTEM
                                        ? "The cluster"
                                        : "Group " + group.number(),
                                advice));
    }

    /** Submits a proposal, and waits for its verdict. */
    public Verdict propose(Proposal.Reads reads, Proposal.Writes writes, Deadline deadline) {
        var verdict = new CompletableFuture<Verdict>();
        submit(new Proposal(reads, writes, verdict::complete), deadline);
        ResourceAccount.current().pause();
        return verdict.join();
    }

    public void submit(Proposal proposal, Deadline deadline) {
        Optional<Session> current = sessions.current(deadline);
        if (current.isEmpty()) {
            proposal.decide(new Verdict.Failed(noLeader("nothing was written")));
            return;
        }
        Session session = current.get();
        if (session.leader() instanceof Leadership here) {
            submitHere(proposal, session, here, deadline);
        } else if (session.queue(proposal).isFull()) {
            proposal.decide(
                    new Verdict.Failed(
                            HedgerowException.of(
                                    Failure.OVERLOADED,
                                    "Too many transactions are waiting for the leader; nothing was written, try again")));
        } else {
            submitRemote(proposal, session, deadline);
        }
    }

    private void submitHere(
            Proposal proposal, Session session, Leadership here, Deadline deadline) {
        TransactionId id = session.next();
        var _ = state.expect(id);
        Runnable resolve = () -> startResolve(proposal, session, id, deadline);
        Consumer<Verdict> callback =
                verdict ->
                        Leadership.decided(verdict)
                                .ifPresentOrElse(known -> finish(proposal, id, known), resolve);
        if (!here.submit(new Proposal(proposal.reads(), proposal.writes(), id, callback))) {
            resolve.run();
        }
    }

    private void submitRemote(Proposal proposal, Session session, Deadline deadline) {
        TransactionId id = session.next();
        CompletableFuture<CommitTimestamp> inLog = state.expect(id);
        if (proposal.writes().phase() instanceof Proposal.Phase.Prepare) {
            // the answer of the leader can wait for a proposal that needs the locks of this one
            var _ = inLog.thenAccept(stamp -> proposal.decide(new Verdict.Accepted(stamp)));
        }
        Consumer<Optional<Verdict>> callback =
                verdict -> {
                    if (verdict.isEmpty()) {
                        startResolve(proposal, session, id, deadline);
                        return;
                    }
                    if (verdict.get() instanceof Verdict.Accepted(var stamp)) {
                        // the layers above read their own commits from this server's state
                        var _ = state.awaitVisible(stamp, deadline);
                    }
                    finish(proposal, id, verdict.get());
                };
        session.queue(proposal)
                .propose(
                        new ProposedTransaction(id, proposal.reads(), proposal.writes()), callback);
    }

    private void startResolve(
            Proposal proposal, Session lost, TransactionId id, Deadline deadline) {
        environment.threads().start("store-outcome", () -> resolve(proposal, lost, id, deadline));
    }

    private void finish(Proposal proposal, TransactionId id, Verdict verdict) {
        var _ = state.outcome(id);
        proposal.decide(verdict);
    }

    /** Learns from the log what became of a transaction whose leader did not answer. */
    private void resolve(Proposal proposal, Session lost, TransactionId id, Deadline deadline) {
        Optional<Session> next = sessions.after(lost, deadline);
        boolean known = next.isPresent() && state.awaitApplied(next.get().index(), deadline);
        var committed = state.outcome(id);
        // without a ready leader, an earlier one can still answer reads without this commit
        if (committed.isPresent() && next.isPresent()) {
            proposal.decide(new Verdict.Accepted(committed.get()));
        } else if (known) {
            proposal.decide(new Verdict.Conflicted(null));
        } else {
            proposal.decide(
                    new Verdict.Failed(
                            HedgerowException.of(
                                    Failure.OUTCOME_UNKNOWN,
                                    Failure.OUTCOME_UNKNOWN.sentence()
                                            + "; check whether it was applied before you repeat it")));
        }
    }

    void close() {
        state.close();
    }

    ReplicatedLog log() {
        return group.log();
    }
}
