package dev.hedgerow.store.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.commit.Change;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Proposal.Verdict;
import dev.hedgerow.store.commit.Sequencer;
import dev.hedgerow.store.log.TimestampCounter;
import dev.hedgerow.store.range.SystemKeys;
import dev.hedgerow.store.replica.Replica;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The timestamp oracle (Peng and Dabek, "Percolator", OSDI 2010, section 2.3). It issues the
 * timestamps of all groups while this server leads the system group, so a write that begins after
 * another was acknowledged has a later timestamp, regardless of clock skew (K16).
 *
 * <p>Other groups get timestamps only up to a high-water mark that is in the log, and the next
 * oracle starts above it. The system group needs none, because its log contains its timestamps.
 */
final class TimestampOracle {
    /**
     * How far the bound is ahead. The timestamps of the next oracle can be ahead of the time by
     * this much.
     */
    private static final Duration AHEAD = Duration.ofSeconds(1);

    @GuardedBy("lock")
    private final TimestampCounter counter;

    private final ReentrantLock lock = new ReentrantLock();

    /** Held while the bound is written. The sequencer needs the other lock for this. */
    private final ReentrantLock boundLock = new ReentrantLock();

    @GuardedBy("boundLock")
    private CommitTimestamp bound;

    private volatile CommitTimestamp shared;

    TimestampOracle(Replica replica, Clock clock) {
        bound =
                replica.latest(RaftGroups.SYSTEM, SystemKeys.TIMESTAMP_BOUND)
                        .map(row -> Tuple.decode(row).stamp(0))
                        .orElse(CommitTimestamp.ZERO);
        shared = bound;
        counter =
                new TimestampCounter(clock, bound.max(replica.applied(RaftGroups.SYSTEM).stamp()));
    }

    /** No commit of another group is after this timestamp. */
    CommitTimestamp shared() {
        return shared;
    }

    /** The first of some timestamps for the system group. */
    CommitTimestamp reserve(int count) {
        lock.lock();
        try {
            return counter.reserve(count);
        } finally {
            lock.unlock();
        }
    }

    /** The first of some timestamps for another group; empty if the bound cannot be written. */
    Optional<CommitTimestamp> share(int count, Sequencer sequencer) {
        CommitTimestamp first = reserve(count);
        var last = new CommitTimestamp(first.value() + count - 1);
        boundLock.lock();
        try {
            if (last.isAfter(bound)
                    && !raiseBound(CommitTimestamp.at(last.instant().plus(AHEAD)), sequencer)) {
                return Optional.empty();
            }
            shared = shared.max(last);
            return Optional.of(first);
        } finally {
            boundLock.unlock();
        }
    }

    @GuardedBy("boundLock")
    private boolean raiseBound(CommitTimestamp next, Sequencer sequencer) {
        byte[] row = Tuple.of(next).encode();
        var writes =
                new Proposal.Writes(
                        Map.of(SystemKeys.TIMESTAMP_BOUND, new Change.Put(row)),
                        List.of(),
                        Set.of(),
                        List.of(),
                        row.length);
        var verdict = new CompletableFuture<Verdict>();
        sequencer.submit(new Proposal(Proposal.Reads.NONE, writes, verdict::complete));
        ResourceAccount.current().pause();
        boolean isWritten = verdict.join() instanceof Verdict.Accepted;
        if (isWritten) {
            bound = next;
        }
        return isWritten;
    }
}
