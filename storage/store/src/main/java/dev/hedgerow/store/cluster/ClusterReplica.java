package dev.hedgerow.store.cluster;

import dev.hedgerow.consensus.LeaderLease;
import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.store.log.EntryLog.RemoteCommit;
import dev.hedgerow.store.log.TransactionId;
import dev.hedgerow.store.replica.StoredPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The state of one group on a server of a cluster, and its leadership while it is elected. */
final class ClusterReplica implements StateMachine {
    private final Storage storage;
    private final GroupContext group;
    private final LeaderLease lease;
    private final Runnable afterEntry;

    /** The transactions of this server whose outcome is not known yet; the log adds commits. */
    private final Map<TransactionId, CompletableFuture<CommitTimestamp>> outcomes =
            new ConcurrentHashMap<>();

    private volatile @Nullable Leadership leadership;

    /** The newest term whose leader has released its lease. After a restart it is not known. */
    private volatile long released;

    ClusterReplica(Storage storage, GroupContext group, LeaderLease lease, Runnable afterEntry) {
        this.storage = storage;
        this.group = group;
        this.lease = lease;
        this.afterEntry = afterEntry;
    }

    /** What this server says when it is asked as the leader. */
    Leader leader() {
        Leadership current = leadership;
        return current == null ? Leader.NONE : current;
    }

    /** Whether a leader is this server, in the present term. */
    boolean isLeading(Leader leader) {
        return leader instanceof Leadership asked && leadership == asked;
    }

    @Override
    public LogPosition applied() {
        return StoredPosition.newest(storage::readDurable, group.number()).log();
    }

    @Override
    public void apply(LogPosition position, byte[] entry) {
        if (EntryFormat.isRelease(entry)) {
            released = position.term();
            return;
        }
        var decoded = EntryFormat.read(entry);
        // before the entry counts as applied: then an outcome that is missing is final
        learn(decoded.transactions());
        group.replica().apply(group.number(), decoded, position, () -> {});
        afterEntry.run();
    }

    private void learn(List<RemoteCommit> commits) {
        for (RemoteCommit commit : commits) {
            var outcome = outcomes.get(commit.transaction());
            if (outcome != null) {
                outcome.complete(commit.stamp());
            }
        }
    }

    @Override
    public void elected(long term) {
        lease.elected(term);
    }

    @Override
    public void startLeading(long term) {
        lease.startLeading(term, released);
        leadership = new Leadership(group, term, lease);
    }

    @Override
    public void stopLeading() {
        lease.stopLeading();
        Leadership ended = leadership;
        leadership = null;
        if (ended != null) {
            // the last entry may still wait for its outcome
            group.environment().threads().start("store-leadership-end", ended::end);
        }
    }

    @Override
    public void releaseLeadership(long term) {
        Leadership current = leadership;
        if (current != null && lease.release(term)) {
            current.end();
            // without this entry, the next leader waits
            var _ = group.log().append(term, EntryFormat.release());
        }
    }

    /** Remembers the outcome of a transaction from now on. The log completes the result. */
    CompletableFuture<CommitTimestamp> expect(TransactionId transaction) {
        var outcome = new CompletableFuture<CommitTimestamp>();
        outcomes.put(transaction, outcome);
        return outcome;
    }

    /** The commit of a transaction, if the log has it; it is forgotten. */
    Optional<CommitTimestamp> outcome(TransactionId transaction) {
        return Optional.ofNullable(outcomes.remove(transaction))
                .filter(CompletableFuture::isDone)
                .map(CompletableFuture::join);
    }

    /** Waits until this server has applied an entry; false if that takes too long. */
    boolean awaitApplied(long index, Deadline deadline) {
        return group.replica().progress().await(_ -> group.applied().index() >= index, deadline);
    }

    /** Waits until this server sees a commit. */
    boolean awaitVisible(CommitTimestamp stamp, Deadline deadline) {
        return group.replica()
                .progress()
                .await(_ -> !stamp.isAfter(group.applied().stamp()), deadline);
    }

    void close() {
        stopLeading();
        group.log().close();
    }
}
