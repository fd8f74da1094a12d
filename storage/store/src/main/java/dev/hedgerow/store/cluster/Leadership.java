package dev.hedgerow.store.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.consensus.LeaderLease;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.commit.OldestWork;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Proposal.Verdict;
import dev.hedgerow.store.commit.Sequencer;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.TransactionId;
import dev.hedgerow.store.replica.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The leadership of this server in one term: its sequencer, and the sessions of the servers. */
final class Leadership implements Leader {
    /** How long a transaction can commit after its read. */
    private static final Duration READ_AGE_MAX = Duration.ofSeconds(10);

    /** Failures after which the transaction may have been committed. */
    private static final Set<Failure> UNDECIDED =
            EnumSet.of(Failure.OUTCOME_UNKNOWN, Failure.UNAVAILABLE, Failure.SHUTTING_DOWN);

    /** Longer than an election in the system group. */
    private static final Duration ORACLE_MAX = Duration.ofSeconds(4);

    private static final Duration ORACLE_PAUSE = Duration.ofMillis(10);

    private final GroupContext group;
    private final TermLog log;

    /** Only the system group has it. */
    private final @Nullable TimestampOracle oracle;

    private final Sequencer sequencer;
    private final LeaderLease lease;
    private final long term;
    private final Clock clock;
    private final long begun;

    /** When each server has sent its newest request. */
    private final Map<InstanceId, Long> heard = new ConcurrentHashMap<>();

    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Map<InstanceId, LeaderSession> sessions = new HashMap<>();

    Leadership(GroupContext group, long term, LeaderLease lease) {
        this.group = group;
        this.lease = lease;
        this.term = term;
        Replica replica = group.replica();
        Environment environment = group.environment();
        clock = environment.clock();
        begun = clock.nanos();
        oracle = group.number() == RaftGroups.SYSTEM ? new TimestampOracle(replica, clock) : null;
        log = new TermLog(group, term, oracle == null ? this::askOracle : oracle::reserve);
        this.sequencer =
                new Sequencer(
                        log,
                        replica,
                        new OldestWork(
                                _ -> CommitTimestamp.at(clock.instant().minus(READ_AGE_MAX)),
                                CommitTimestamp.ZERO),
                        environment);
        sequencer.start();
    }

    private CommitTimestamp askOracle(int count) {
        Deadline deadline = clock.deadline(ORACLE_MAX);
        while (true) {
            Optional<CommitTimestamp> first =
                    group.oracle().get().flatMap(leader -> leader.reserve(count));
            if (first.isPresent()) {
                return first.get();
            }
            if (!lease.isReady(term)) {
                throw HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "This server is no longer the leader of group %d; try again"
                                .formatted(group.number()));
            }
            if (deadline.passed(clock)) {
                throw HedgerowException.of(
                        Failure.NOT_READY,
                        "Group %d cannot get timestamps from the cluster leader; nothing was written, try again"
                                .formatted(group.number()));
            }
            clock.sleep(ORACLE_PAUSE);
        }
    }

    @Override
    public Optional<CommitTimestamp> reserve(int count) {
        // before the first valid lease, no majority has confirmed the time
        if (oracle == null || !lease.isValid(term)) {
            return Optional.empty();
        }
        return oracle.share(count, sequencer).filter(_ -> lease.isValid(term));
    }

    @Override
    public void heardOf(InstanceId member) {
        heard.put(member, clock.nanos());
    }

    Store.Leadership status(int intents) {
        lock.lock();
        try {
            return new Store.Leadership(true, lease.isValid(term), sessions.size(), intents);
        } finally {
            lock.unlock();
        }
    }

    /** See {@link Sequencer#failure}. */
    Optional<HedgerowException> failure() {
        return sequencer.failure();
    }

    /** Whether a server has sent nothing for this time. */
    boolean isSilent(InstanceId member, Duration time) {
        return clock.nanos() - heard.getOrDefault(member, begun) > time.toNanos();
    }

    /** The timestamp of {@link #read}, for a transaction of this server. */
    Optional<CommitTimestamp> stamp() {
        return confirmed(newest()).map(EntryLog.Position::stamp);
    }

    private CommitTimestamp newest() {
        return oracle == null ? log.applied().stamp() : oracle.shared();
    }

    /**
     * The position from which a replica can read at the timestamp, with this timestamp or a later
     * one.
     */
    private Optional<EntryLog.Position> confirmed(CommitTimestamp at) {
        if (!log.awaitApplied(at)) {
            return Optional.empty();
        }
        var applied = log.applied();
        // the lease is checked last: until now, no other leader has acknowledged anything
        return lease.isValid(term)
                ? Optional.of(new EntryLog.Position(applied.index(), applied.stamp().max(at)))
                : Optional.empty();
    }

    @Override
    public Optional<ReadTimestamp> read() {
        return close(newest());
    }

    @Override
    public Optional<ReadTimestamp> close(CommitTimestamp at) {
        return confirmed(at)
                .map(closed ->
                        new ReadTimestamp(
                                closed.stamp(),
                                closed.index(),
                                clock.instant(),
                                group.time().expiryTime()));
    }

    @Override
    public SessionStart begin(InstanceId member, long session) {
        if (!lease.isReady(term)) {
            return new SessionStart.NoLeader();
        }
        LeaderSession newest;
        lock.lock();
        try {
            newest = sessions.get(member);
            if (newest != null && newest.number() >= session) {
                return new SessionStart.Outdated(newest.number());
            }
            sessions.put(member, new LeaderSession(session));
        } finally {
            lock.unlock();
        }
        if (newest == null) {
            // its earlier sessions had other leaders, and the lease shows that these were earlier
            // ones
            return confirmed(CommitTimestamp.ZERO)
                    .<SessionStart>map(applied -> new SessionStart.Begun(applied.index()))
                    .orElseGet(SessionStart.NoLeader::new);
        }
        // earlier transactions of the server are before this one in the queue
        var verdict = new CompletableFuture<Verdict>();
        sequencer.submit(Proposal.barrier(verdict::complete));
        return verdict.join() instanceof Verdict.Accepted
                ? new SessionStart.Begun(log.applied().index())
                : new SessionStart.NoLeader();
    }

    @Override
    public List<Optional<Verdict>> propose(List<ProposedTransaction> transactions) {
        var verdicts = new ArrayList<CompletableFuture<Optional<Verdict>>>();
        for (ProposedTransaction each : transactions) {
            var verdict = new CompletableFuture<Optional<Verdict>>();
            verdicts.add(verdict);
            boolean queued =
                    submit(
                            new Proposal(
                                    each.reads(),
                                    each.writes(),
                                    each.id(),
                                    decision -> verdict.complete(decided(decision))));
            if (!queued) {
                verdict.complete(Optional.empty());
            }
        }
        return verdicts.stream().map(CompletableFuture::join).toList();
    }

    /** The verdict, unless the transaction may have been committed although it failed. */
    static Optional<Verdict> decided(Verdict verdict) {
        return verdict instanceof Verdict.Failed(var failure)
                        && UNDECIDED.contains(failure.failure())
                ? Optional.empty()
                : Optional.of(verdict);
    }

    /** Submits a transaction once, if its session is the newest of its server. */
    boolean submit(Proposal proposal) {
        if (!lease.isReady(term)) {
            return false;
        }
        lock.lock();
        try {
            TransactionId transaction = proposal.transaction().orElseThrow();
            LeaderSession session = sessions.get(transaction.member());
            if (session == null || !session.accept(transaction)) {
                return false;
            }
            sequencer.submit(proposal);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Ends the leadership. Transactions that wait get no verdict, and the log decides. */
    void end() {
        sequencer.close();
    }
}
