package dev.hedgerow.simulation.cluster;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.Membership;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A log that simulated servers replicate with {@link Raft}. It applies entries and reports the
 * leadership late: a deposed leader can go on for a while, and a leader can be deposed before it
 * learns that it leads.
 */
public final class SimulatedLog implements ReplicatedLog {
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration TRANSFER_MAX = Duration.ofSeconds(1);
    private static final long USUAL_DELAY = Duration.ofMillis(2).toNanos();

    /** The next call of the state machine. */
    private sealed interface Step {
        record Apply(long index, RaftEntry entry) implements Step {}

        record Start(long term) implements Step {}

        record Stop() implements Step {}

        /** The log is closed. */
        record End() implements Step {}
    }

    private final InstanceId self;
    private final Environment environment;
    private final SimulatedNetwork<RaftMessage> network;
    private final GroupInvariants invariants;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Raft raft;
    private final long longDelay;
    private long applied;
    private long reportedTerm;
    private boolean isClosed;
    private volatile @Nullable StateMachine stateMachine;

    SimulatedLog(
            InstanceId self,
            Raft raft,
            SimulatedNetwork<RaftMessage> network,
            Environment environment,
            GroupInvariants invariants,
            Duration delayMax) {
        this.longDelay = delayMax.toNanos();
        this.self = self;
        this.raft = raft;
        this.network = network;
        this.environment = environment;
        this.invariants = invariants;
    }

    @Override
    public void start(StateMachine stateMachine) {
        this.stateMachine = stateMachine;
        applied = stateMachine.applied().index();
        network.connect(
                self, environment, (from, message) -> change(() -> raft.receive(from, message)));
        environment.threads().start("raft", this::tick);
        environment.threads().start("apply", () -> apply(stateMachine));
    }

    /** Changes the state of Raft, and wakes up the threads that wait for it. */
    private void change(Runnable action) {
        lock.lock();
        try {
            long commit = raft.commit();
            long leads = raft.leads();
            if (!isClosed) {
                action.run();
            }
            StateMachine elected = stateMachine;
            if (elected != null && raft.leads() != 0 && raft.leads() != leads) {
                elected.elected(raft.leads());
            }
            if (raft.commit() != commit || raft.leads() != leads) {
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    private void tick() {
        while (!isClosed) {
            environment.clock().sleep(TICK);
            change(raft::tick);
        }
    }

    private void apply(StateMachine stateMachine) {
        while (!isClosed) {
            int chance = environment.random().nextInt(256);
            if (chance < 16) {
                delay(chance == 0 ? longDelay : USUAL_DELAY);
            }
            switch (nextStep()) {
                case Step.Apply(long index, RaftEntry entry) -> {
                    invariants.applied(index, entry, self);
                    entry.command()
                            .ifPresent(command ->
                                    stateMachine.apply(
                                            new LogPosition(entry.term(), index), command));
                    applied(index);
                }
                case Step.Start(long term) -> stateMachine.startLeading(term);
                case Step.Stop _ -> {
                    delay(environment.random().nextInt(4) == 0 ? longDelay : USUAL_DELAY);
                    stateMachine.stopLeading();
                }
                case Step.End _ -> {}
            }
        }
    }

    private void delay(long max) {
        environment.clock().sleep(Duration.ofNanos(environment.random().nextLong(max)));
    }

    private Step nextStep() {
        lock.lock();
        try {
            while (!isClosed) {
                long leads = raft.leads();
                boolean canApply = applied < raft.commit();
                if (reportedTerm != 0
                        && leads != reportedTerm
                        && !(canApply && environment.random().nextBoolean())) {
                    reportedTerm = 0;
                    return new Step.Stop();
                }
                if (canApply) {
                    return new Step.Apply(applied + 1, raft.entry(applied + 1));
                }
                if (reportedTerm == 0 && leads != 0 && raft.termAt(applied) == leads) {
                    reportedTerm = leads;
                    return new Step.Start(leads);
                }
                changed.awaitUninterruptibly();
            }
            return new Step.End();
        } finally {
            lock.unlock();
        }
    }

    private void applied(long index) {
        lock.lock();
        try {
            applied = index;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Outcome append(long term, byte[] entry) {
        lock.lock();
        try {
            if (isClosed || raft.leads() != term) {
                return Outcome.REFUSED;
            }
            long index = raft.append(RaftEntry.command(term, entry));
            // the only voter has committed the entry
            changed.signalAll();
            while (applied < index && raft.leads() == term) {
                changed.awaitUninterruptibly();
            }
            return applied >= index && raft.termAt(index) == term
                    ? Outcome.APPLIED
                    : Outcome.UNKNOWN;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Membership membership() {
        lock.lock();
        try {
            return raft.membership();
        } finally {
            lock.unlock();
        }
    }

    /**
     * The term in which this server leads; 0 if it does not. It needs no lock, so that threads
     * outside of the server can call it.
     */
    long leads() {
        return raft.leads();
    }

    @Override
    public String toString() {
        return "%s, %d applied, reported term %d".formatted(raft, applied, reportedTerm);
    }

    /** Every voter that this server knows of. It needs no lock. */
    Set<InstanceId> voters() {
        return raft.voters().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** Starts an election, as a late message of an earlier leader can. */
    public void campaign() {
        change(raft::campaign);
    }

    /** Replaces the voters, if this server leads and no other change is in progress. */
    void changeVoters(Set<InstanceId> voters) {
        change(() -> raft.change(voters));
    }

    /**
     * Asks another server to become the leader, if this server leads. The message can be lost or
     * late.
     */
    public void transfer(InstanceId server) {
        long term = raft.leads();
        StateMachine released = stateMachine;
        if (term == 0 || released == null) {
            return;
        }
        released.releaseLeadership(term);
        change(() -> raft.transfer(server));
        environment.clock().sleep(TRANSFER_MAX);
        change(() -> {
            if (raft.leads() == term) {
                raft.stepDown();
            }
        });
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            raft.stepDown();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
