package dev.hedgerow.raft;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.io.File;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.jspecify.annotations.Nullable;

/** Connects Ratis with the {@link StateMachine} of this server. */
final class RatisStateMachine extends BaseStateMachine {
    private static final Logger LOG = System.getLogger("dev.hedgerow.raft");

    private final StateMachine stateMachine;
    private final LogListener listener;
    private final EntryParts parts = new EntryParts();
    private final LogRetention logRetention;
    private volatile boolean failed;
    private volatile boolean isClosed;

    /** The folder with the files of the log. */
    private @Nullable File current;

    /** The state of this server after a crash, which Ratis regards as a snapshot. */
    private final AtomicReference<@Nullable TermIndex> durable = new AtomicReference<>();

    /** The server's view of the term, which is asked while it holds the lock of the log. */
    private volatile LongSupplier term = () -> -1;

    RatisStateMachine(StateMachine stateMachine, LogRetention logRetention, LogListener listener) {
        this.stateMachine = stateMachine;
        this.logRetention = logRetention;
        this.listener = listener;
    }

    void termFrom(LongSupplier source) {
        term = source;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
            throws IOException {
        super.initialize(server, group, storage);
        current = storage.getStorageDir().getCurrentDir();
        LogPosition applied = stateMachine.applied();
        if (applied.index() > 0) {
            var stored = TermIndex.valueOf(applied.term(), applied.index());
            durable.set(stored);
            setLastAppliedTermIndex(stored);
            LogSegments.discardUnlessContinues(storage, stored);
            LogSegments.trim(storage, stored, logRetention.bytesMax());
        }
    }

    /** The installation never ends, because this state machine is closed and another one opened. */
    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
            RoleInfoProto role, TermIndex firstAvailable) {
        LOG.log(
                Level.WARNING,
                "This server is too far behind: the log begins at entry {0} now",
                firstAvailable.getIndex());
        RaftPeerProto leader = role.getFollowerInfo().getLeaderInfo().getId();
        listener.outdated(new InstanceId(leader.getId().toStringUtf8()), leader.getAddress());
        return new CompletableFuture<>();
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId here, RaftPeerId leader) {
        if (here.getPeerId().equals(leader)) {
            stateMachine.elected(term.getAsLong());
        }
    }

    @Override
    public void notifyLeaderReady() {
        stateMachine.startLeading(term.getAsLong());
    }

    /** Prepares a planned transfer of the leadership. */
    void releaseLeadership() {
        stateMachine.releaseLeadership(term.getAsLong());
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        stateMachine.stopLeading();
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        return TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setServerRole(RaftPeerRole.LEADER)
                .setLogData(request.getMessage().getContent())
                .build();
    }

    /** After one failure, Ratis writes no entry any more, even if the next one would succeed. */
    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        fail(cause, "The log of the cluster could not be written");
    }

    /** The entries of the leader cannot be added to the log any more. */
    void appendFailed(Throwable cause) {
        if (!isClosed && !failed) {
            fail(cause, "This server cannot follow the leader any more");
        }
    }

    /**
     * The log is closed on purpose, so requests that fail from now on are no failure of the server.
     */
    void expectClose() {
        isClosed = true;
    }

    /**
     * Ratis closes its part of the group by itself after a removal, and after an unexpected
     * exception.
     */
    @Override
    public void close() {
        if (!isClosed) {
            listener.failed(
                    HedgerowException.of(
                            Failure.WRONG_STATE,
                            "The replicated log has stopped: this server was removed from the cluster, or failed; see the earlier errors in the server log"));
        }
    }

    /**
     * Ratis has written the members to a file before, and ignores a failure. The next start reads
     * them from the log if no later entry is applied.
     */
    @Override
    public void notifyConfigurationChanged(
            long inTerm, long index, RaftConfigurationProto configuration) {
        var file = new File(current, "raft-meta.conf");
        if (file.length() == 0) {
            fail(
                    new IOException("%s is empty".formatted(file)),
                    "The members of the cluster could not be written");
        }
    }

    boolean hasFailed() {
        return failed;
    }

    private void fail(Throwable cause, String sentence) {
        failed = true;
        LOG.log(Level.ERROR, sentence, cause);
        for (Throwable reason = cause; reason != null; reason = reason.getCause()) {
            if (reason instanceof HedgerowException known) {
                listener.failed(known);
                return;
            }
            if (reason instanceof IOException file && reason.getCause() == null) {
                listener.failed(HedgerowException.ofFile(file, sentence));
                return;
            }
        }
        listener.failed(HedgerowException.causedBy(cause, Failure.INTERNAL, sentence));
    }

    /** Refuses an entry of an earlier term. Ratis calls this method in the order of the log. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction)
            throws IOException {
        ByteBuffer part = transaction.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        long now = term.getAsLong();
        if (EntryParts.term(part) != now) {
            throw new StateMachineException(
                    "A leader election interrupted the write: its log entry belongs to term %d, but the current term is %d"
                            .formatted(EntryParts.term(part), now),
                    null,
                    false);
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        if (failed) {
            return CompletableFuture.failedFuture(stopped());
        }
        try {
            byte[] complete =
                    parts.add(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
            if (complete != null) {
                stateMachine.apply(new LogPosition(entry.getTerm(), entry.getIndex()), complete);
            }
        } catch (RuntimeException | Error e) {
            // an exception would end the server without a message
            fail(e, "Entry %d of the log could not be applied".formatted(entry.getIndex()));
            return CompletableFuture.failedFuture(stopped());
        }
        logRetention.applied(
                new LogPosition(entry.getTerm(), entry.getIndex()), entry.getSerializedSize());
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    private static IllegalStateException stopped() {
        return new IllegalStateException("This server does not apply the log any more");
    }

    /** Ratis drops the log up to here. Servers that were stopped need the entries after it. */
    @Override
    public long takeSnapshot() {
        LogPosition dropped = logRetention.drop(stateMachine::applied);
        if (dropped.index() == 0 || !raiseDurable(dropped)) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        return dropped.index();
    }

    /** Returns false if a later entry counts as the snapshot already. */
    private boolean raiseDurable(LogPosition to) {
        var next = TermIndex.valueOf(to.term(), to.index());
        return next.equals(
                durable.updateAndGet(
                        now -> now == null || now.getIndex() < to.index() ? next : now));
    }

    /** Deletes the closed segments up to an entry; false if the store does not have it durably. */
    boolean dropUpTo(long last, RaftLog log) {
        TermIndex entry = last < 0 ? null : log.getTermIndex(last);
        if (stateMachine.applied().index() < last) {
            return false;
        }
        if (entry != null) {
            var _ = raiseDurable(new LogPosition(entry.getTerm(), last));
            var _ = log.purge(last).join();
        }
        return last < 0 || log.getStartIndex() > last;
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        TermIndex newest = durable.get();
        return newest == null ? null : new FileListSnapshotInfo(List.of(), newest);
    }
}
