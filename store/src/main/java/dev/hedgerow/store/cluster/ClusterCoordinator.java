package dev.hedgerow.store.cluster;

import dev.hedgerow.consensus.LeaderLease;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.WouldBlockException;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Proposal.Verdict;
import dev.hedgerow.store.commit.StoreClock;
import dev.hedgerow.store.commit.TransactionCoordinator;
import dev.hedgerow.store.load.LoadRecord;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.TransactionId;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.storage.BulkIngest;
import dev.hedgerow.store.storage.Storage;
import dev.hedgerow.store.version.VersionedReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Transactions on a node of a cluster. The function of a transaction runs on this node, at a
 * timestamp from the leader, and the leader decides about it.
 *
 * <p>If the leader is lost before it has answered, this node begins a session with the next one.
 * Then no transaction of the earlier session can be committed any more, so the log up to the begin
 * of the new session tells which of them were. Those that were not run again.
 */
public final class ClusterCoordinator implements TransactionCoordinator {
    /** How long some rows of a bulk load wait for a leader. */
    private static final Duration LOAD_MAX = Duration.ofSeconds(30);

    /** Between two questions to a leader that is behind this node. */
    private static final Duration LEADER_PAUSE = Duration.ofMillis(1);

    /** A node that has sent no request for this time counts as stopped. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

    private static final String OWNER_PARTS = " ";

    private final ClusterReplica state;
    private final ReplicatedLog log;
    private final StoreClock time;
    private final PeerTransport transport;
    private final Environment environment;
    private final ReadTimestamps timestamps;
    private final Sessions sessions;
    private final InstanceId self;
    private final String owner;

    /**
     * Takes part in the cluster from now on.
     *
     * @param time of the environment, which follows that of the leader
     */
    public ClusterCoordinator(
            Storage storage,
            Replica replica,
            ReplicatedLog log,
            PeerTransport transport,
            StoreClock time,
            Environment environment) {
        this.log = log;
        this.time = time;
        this.transport = transport;
        this.environment = environment;
        self = log.membership().self();
        owner = self + OWNER_PARTS + Long.toHexString(environment.random().nextLong());
        var lease = new LeaderLease(log::membership, transport, environment);
        state = new ClusterReplica(storage, replica, log, lease, environment);
        timestamps = new ReadTimestamps(environment.clock(), () -> leader().flatMap(Leader::read));
        sessions = new Sessions(self, environment, this::leader);
        transport.serve(LeaderRequests.SERVICE, LeaderRequests.answers(state::leader));
        log.start(state);
    }

    private Optional<Leader> leader() {
        return log.membership()
                .leader()
                .map(node ->
                        node.equals(self)
                                ? state.leader()
                                : new LeaderRequests.Remote(transport, node));
    }

    /** Sends the rows of a bulk load through the log instead of writing them to this node only. */
    public BulkIngest replicated(BulkIngest files) {
        return new LogIngest(files, this::load);
    }

    private void load(List<Versioned> rows) {
        long bytes = rows.stream().mapToLong(row -> row.value().length).sum();
        var writes = new Proposal.Writes(Map.of(), List.of(), Set.of(), rows, bytes);
        Deadline deadline = environment.clock().deadline(LOAD_MAX);
        while (true) {
            var verdict = new CompletableFuture<Verdict>();
            submit(new Proposal(Proposal.Reads.NONE, writes, verdict::complete), deadline);
            switch (verdict.join()) {
                case Verdict.Accepted _ -> {
                    return;
                }
                // the leader changed; rows that are written twice are the same rows
                case Verdict.Conflicted _ -> {}
                case Verdict.Failed(var failure) -> throw failure;
            }
        }
    }

    /** Identifies this process in the records of its bulk loads. */
    public String owner() {
        return owner;
    }

    /**
     * Whether the process that owns a bulk load has ended: an earlier process of this node, or one
     * on a node that does not answer any more. Only the leader knows the latter.
     */
    public boolean isAbandoned(LoadRecord load) {
        String node = load.owner().split(OWNER_PARTS, -1)[0];
        if (node.equals(self.value())) {
            return !load.owner().equals(owner);
        }
        return state.leader() instanceof Leadership here
                && (!InstanceId.matches(node) || here.isSilent(new InstanceId(node), SILENCE_MAX));
    }

    /** What this node does as the leader. */
    public Store.Leadership leadership() {
        return state.leader() instanceof Leadership here ? here.status() : Store.Leadership.NONE;
    }

    /** Whether this node leads the cluster. */
    public boolean isLeading() {
        return state.leader() instanceof Leadership;
    }

    @Override
    public VersionedReader read(Deadline deadline) {
        // the leader sends no request, so its reads need not wait for each other
        Optional<CommitTimestamp> here =
                state.leader() instanceof Leadership own ? own.stamp() : Optional.empty();
        if (here.isPresent()) {
            time.lead();
            return state.replica().readers().at(here.get());
        }
        // a watch can fire here for an entry that the leader has not applied yet
        long seen = state.replica().applied().index();
        Optional<ReadTimestamp> read = timestamps.get(deadline);
        while (read.isPresent() && read.get().index() < seen) {
            environment.clock().sleep(LEADER_PAUSE);
            read = timestamps.get(deadline);
        }
        if (read.isEmpty() || !state.awaitApplied(read.get().index(), deadline)) {
            throw HedgerowException.of(
                    Failure.NOT_READY,
                    read.isEmpty()
                            ? "The cluster has no leader now; try again"
                            : "This node has not applied the newest commits; try again, or ask another node");
        }
        if (isLeading()) {
            time.lead();
        } else {
            time.follow(read.get().time());
        }
        return state.replica().readers().at(read.get().stamp());
    }

    @Override
    public Optional<VersionedReader> readApplied() {
        return isLeading() ? Optional.empty() : Optional.of(state.replica().readers().now());
    }

    @Override
    public Optional<VersionedReader> readAppliedInMemory() {
        // the first session needs a request
        return isLeading() || sessions.newest().isEmpty()
                ? Optional.empty()
                : Optional.of(state.replica().readers().nowInMemory());
    }

    @Override
    public VersionedReader readInMemory() {
        ReadTimestamp read =
                sessions.newest()
                        .filter(session -> state.isLeading(session.leader()))
                        .flatMap(session -> session.leader().read())
                        .orElseThrow(WouldBlockException::new);
        return state.replica().readers().inMemoryAt(read.stamp());
    }

    @Override
    public void submit(Proposal proposal, Deadline deadline) {
        Optional<Session> current = sessions.current(deadline);
        if (current.isEmpty()) {
            proposal.decide(
                    new Verdict.Failed(
                            HedgerowException.of(
                                    Failure.NOT_READY,
                                    "The cluster has no leader now; nothing was written")));
            return;
        }
        Session session = current.get();
        if (session.leader() instanceof Leadership here) {
            submitHere(proposal, session, here, deadline);
        } else if (session.queue().isFull()) {
            proposal.decide(
                    new Verdict.Failed(
                            HedgerowException.of(
                                    Failure.OVERLOADED,
                                    "Too many transactions wait for the leader; nothing was written, try again")));
        } else {
            submitRemote(proposal, session, deadline);
        }
    }

    private void submitHere(
            Proposal proposal, Session session, Leadership here, Deadline deadline) {
        TransactionId id = session.next();
        state.expect(id);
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
        state.expect(id);
        Consumer<Optional<Verdict>> callback =
                verdict -> {
                    if (verdict.isEmpty()) {
                        startResolve(proposal, session, id, deadline);
                        return;
                    }
                    if (verdict.get() instanceof Verdict.Accepted(var stamp)) {
                        // the layers above read their own commits from this node's state
                        var _ = state.awaitVisible(stamp, deadline);
                    }
                    finish(proposal, id, verdict.get());
                };
        session.queue()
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
                                    Failure.OUTCOME_UNKNOWN, Failure.OUTCOME_UNKNOWN.sentence())));
        }
    }

    @Override
    public void close() {
        state.close();
    }
}
