package dev.hedgerow.raft.rpc;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the leader's log to one follower (Ongaro and Ousterhout, "In Search of an
 * Understandable Consensus Algorithm", section 5.3).
 *
 * <p>The thread of Ratis sends entries, one request at a time, and it alone changes the next and
 * the match index. A second thread sends heartbeats, so a slow disk or a large entry causes no
 * election. It also sends one as soon as the follower has an entry and does not know that it is
 * committed.
 */
final class PeerLogAppender extends LogAppenderBase {
    private static final System.Logger LOG = System.getLogger(PeerLogAppender.class.getName());
    private static final Duration HEARTBEAT = Duration.ofMillis(150);
    private static final Duration RETRY = Duration.ofMillis(50);

    /** A request gets no further entry when it has this size. */
    private static final int REQUEST_BYTES = 1 << 20;

    private final Environment environment;
    private final Clock clock;
    private final AtomicLong calls = new AtomicLong();

    /** The newest commit index that was sent, as far as the follower could use it. */
    private final AtomicLong announced = new AtomicLong(RaftLog.INVALID_LOG_INDEX);

    private final AtomicBoolean isSilent = new AtomicBoolean();

    // the signal of Ratis is lost if it comes before the wait, and a permit is not
    private final Semaphore entriesDue = new Semaphore(0);
    private final Semaphore heartbeatDue = new Semaphore(0);

    /** Whether the follower may lack the entry before its next index. */
    private volatile boolean needsProbe = true;

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    PeerLogAppender(
            RaftServer.Division server,
            LeaderState state,
            FollowerInfo follower,
            Environment environment) {
        super(server, state, follower);
        this.environment = environment;
        clock = environment.clock();
    }

    @Override
    public void notifyLogAppender() {
        RatisInternals.endBootstrap(getServer(), getLeaderState(), getFollower());
        if (hasAppendEntries()) {
            entriesDue.release();
        } else if (lacksCommit()) {
            heartbeatDue.release();
        }
    }

    private boolean lacksCommit() {
        return Math.min(getRaftLog().getLastCommittedIndex(), getFollower().getMatchIndex())
                > announced.get();
    }

    @Override
    public void run() {
        environment.threads().startDedicated("raft-heartbeats", () -> repeat(this::sendHeartbeat));
        repeat(this::replicate);
    }

    private void repeat(Step step) {
        try {
            while (isRunning()) {
                try {
                    step.run();
                } catch (IOException | RuntimeException e) {
                    if (isRunning() && isSilent.compareAndSet(false, true)) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "The log is not replicated to {0}: {1}",
                                getFollowerId(),
                                e.getMessage());
                    }
                    clock.sleep(RETRY);
                }
            }
        } catch (InterruptedException | HedgerowException _) {
            // Ratis interrupts the wait when this server stops leading
            Thread.currentThread().interrupt();
        }
    }

    private void replicate() throws IOException, InterruptedException {
        entriesDue.drainPermits();
        TermIndex firstAvailable = shouldNotifyToInstallSnapshot();
        if (firstAvailable != null && firstAvailable.getIndex() == RaftLog.LEAST_VALID_LOG_INDEX) {
            // the log is complete, and a server without any entry would regard itself as outdated
            getFollower().setAttemptedToInstallSnapshot();
        } else if (firstAvailable != null) {
            askForSnapshot(firstToSend(firstAvailable));
        } else if (needsProbe || hasAppendEntries()) {
            sendEntries();
        } else {
            var _ = entriesDue.tryAcquire(1, TimeUnit.SECONDS);
        }
    }

    /**
     * A request names the entry before its first one, so the oldest entry of a shortened log cannot
     * be sent.
     */
    private TermIndex firstToSend(TermIndex oldest) {
        long index = oldest.getIndex();
        return getPrevious(index) != null ? oldest : TermIndex.valueOf(oldest.getTerm(), index + 1);
    }

    private void sendEntries() throws IOException {
        FollowerInfo follower = getFollower();
        long first = follower.getNextIndex();
        TermIndex previous = getPrevious(first);
        if (previous == null && first > RaftLog.LEAST_VALID_LOG_INDEX) {
            throw new IOException(
                    "Cannot replicate to a lagging member: Raft log entry %d was already deleted"
                            .formatted(first - 1));
        }
        List<LogEntryProto> entries = entriesFrom(first);
        AppendEntriesReplyProto reply = send(previous, entries);
        needsProbe = false;
        switch (reply.getResult()) {
            case SUCCESS -> {
                // an answer without entries does not wait for a sync, so it acknowledges nothing
                if (!entries.isEmpty()) {
                    long last = entries.getLast().getIndex();
                    follower.updateMatchIndex(last);
                    follower.updateNextIndex(last + 1);
                    getLeaderState().onFollowerSuccessAppendEntries(follower);
                    notifyLogAppender();
                }
            }
            case INCONSISTENCY -> {
                follower.setNextIndex(Math.min(reply.getNextIndex(), getRaftLog().getNextIndex()));
                // committed entries are durable, and the same in all logs
                if (follower.updateMatchIndex(
                        Math.min(
                                reply.getFollowerCommit(), getRaftLog().getLastCommittedIndex()))) {
                    getLeaderState().onFollowerSuccessAppendEntries(follower);
                }
                if (follower.getNextIndex() == first) {
                    throw new IOException(
                            "A follower rejected Raft log entry %d; the leader will retry"
                                    .formatted(first));
                }
            }
            case NOT_LEADER, UNRECOGNIZED -> clock.sleep(RETRY);
        }
    }

    private List<LogEntryProto> entriesFrom(long first) throws IOException {
        var entries = new ArrayList<LogEntryProto>();
        long end = getRaftLog().getNextIndex();
        long bytes = 0;
        for (long index = first; index < end && bytes < REQUEST_BYTES; index++) {
            LogEntryProto entry = getRaftLog().get(index);
            if (entry == null) {
                throw new IOException(
                        "Cannot replicate to a lagging member: Raft log entry %d was already deleted"
                                .formatted(index));
            }
            entries.add(entry);
            bytes += entry.getSerializedSize();
        }
        return entries;
    }

    private void sendHeartbeat() throws IOException, InterruptedException {
        heartbeatDue.drainPermits();
        long left = HEARTBEAT.toMillis() - getFollower().getLastRpcResponseTime().elapsedTimeMs();
        // entries carry the commit index themselves
        if (left > 0 && (hasAppendEntries() || !lacksCommit())) {
            var _ = heartbeatDue.tryAcquire(left, TimeUnit.MILLISECONDS);
            return;
        }
        AppendEntriesReplyProto reply = send(getPrevious(getFollower().getNextIndex()), List.of());
        if (reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
            needsProbe = true;
            entriesDue.release();
            clock.sleep(RETRY);
        }
    }

    private AppendEntriesReplyProto send(@Nullable TermIndex previous, List<LogEntryProto> entries)
            throws IOException {
        FollowerInfo follower = getFollower();
        AppendEntriesRequestProto request =
                getLeaderState()
                        .newAppendEntriesRequestProto(
                                follower, entries, previous, calls.getAndIncrement());
        if (!isRunning()) {
            // the entries and the commit index can be those of the next leader
            throw new IOException("Replication stopped: this server is no longer the leader");
        }
        long last =
                (previous == null ? follower.getMatchIndex() : previous.getIndex())
                        + entries.size();
        announced.accumulateAndGet(Math.min(request.getLeaderCommit(), last), Math::max);
        follower.updateLastRpcSendTime(entries.isEmpty());
        AppendEntriesReplyProto reply = getServerRpc().appendEntries(request);
        follower.updateLastRpcResponseTime();
        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
            onFollowerTerm(reply.getTerm());
        } else if (reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
            getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
            if (!entries.isEmpty() && isSilent.compareAndSet(true, false)) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "The log is replicated to {0} again",
                        getFollowerId());
            }
        }
        return reply;
    }

    /** A new follower has a copy of the store already. An outdated one has to get another one. */
    private void askForSnapshot(TermIndex firstAvailable) throws IOException {
        FollowerInfo follower = getFollower();
        InstallSnapshotReplyProto reply =
                getServerRpc()
                        .installSnapshot(newInstallSnapshotNotificationRequest(firstAvailable));
        follower.updateLastRpcResponseTime();
        switch (reply.getResult()) {
            case ALREADY_INSTALLED -> {
                follower.setSnapshotIndex(reply.getSnapshotIndex());
                follower.setAttemptedToInstallSnapshot();
                getLeaderState().onFollowerCommitIndex(follower, reply.getSnapshotIndex());
                getLeaderState().onFollowerSuccessAppendEntries(follower);
            }
            case NOT_LEADER -> onFollowerTerm(reply.getTerm());
            default -> {}
        }
        clock.sleep(RETRY);
    }

    @Override
    public long getCallId() {
        return calls.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }
}
