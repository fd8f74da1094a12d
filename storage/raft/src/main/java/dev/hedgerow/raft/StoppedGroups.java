package dev.hedgerow.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.Membership;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * The logs of a stopped member as groups that have no other member, for a recovery after the loss
 * of the majority. A store that is opened on them applies every entry of the files, and then leads.
 * That includes entries whose commit the member has not seen, because the lost leader can have
 * acknowledged them. The files do not change: new entries go only to the store.
 */
public final class StoppedGroups implements RaftGroups {

    private final LogFolders folders;
    private final InstanceId self;
    private final Log system = new Log(SYSTEM);
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

    public StoppedGroups(RaftGroupOptions options) {
        folders = new LogFolders(options);
        self = options.self();
    }

    /** Throws what has ended the replay of a group, which can run on another thread. */
    public void requireIntact() {
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    @Override
    public ReplicatedLog system() {
        return system;
    }

    @Override
    public byte[] configuration() {
        throw HedgerowException.of(
                Failure.WRONG_STATE, "Cannot add a Raft group to a stopped member");
    }

    @Override
    public ReplicatedLog open(int group, byte[] configuration) {
        return new Log(group);
    }

    @Override
    public PeerTransport transport() {
        return new PeerTransport() {
            @Override
            public void serve(String service, Handler handler) {
                // no other server sends requests
            }

            @Override
            public byte[] request(
                    InstanceId member, String service, byte[] request, Duration timeout) {
                throw HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "Cannot contact the server %s: recovery runs without the other cluster members"
                                .formatted(member));
            }
        };
    }

    private final class Log implements ReplicatedLog {
        private final int group;

        @GuardedBy("lock")
        private final EntryParts parts = new EntryParts();

        private final ReentrantLock lock = new ReentrantLock();

        @GuardedBy("lock")
        private @Nullable StateMachine machine;

        @GuardedBy("lock")
        private LogPosition last = LogPosition.START;

        /** Whether the store is a copy that has replaced entries of this log. */
        @GuardedBy("lock")
        private boolean isReplaced;

        private volatile long leadsIn;

        Log(int group) {
            this.group = group;
        }

        @Override
        public void start(StateMachine stateMachine) {
            lock.lock();
            try {
                machine = stateMachine;
                last = stateMachine.applied();
                LogSegments.requireContinues(folders.segments(group), last.index());
                LogSegments.readAll(folders.segments(group), entry -> replay(entry, stateMachine));
                leadsIn = last.term() + 1;
            } catch (RuntimeException e) {
                failure.compareAndSet(null, e);
                throw e;
            } finally {
                lock.unlock();
            }
            stateMachine.startLeading(leadsIn);
        }

        private void replay(LogEntryProto entry, StateMachine stateMachine) {
            lock.lock();
            try {
                isReplaced |=
                        entry.getIndex() == last.index()
                                && last.index() > 0
                                && entry.getTerm() != last.term();
                if (isReplaced || entry.getIndex() <= last.index()) {
                    return;
                }
                last = new LogPosition(entry.getTerm(), entry.getIndex());
                if (entry.hasStateMachineLogEntry()) {
                    byte[] complete =
                            parts.add(
                                    entry.getStateMachineLogEntry()
                                            .getLogData()
                                            .asReadOnlyByteBuffer());
                    if (complete != null) {
                        stateMachine.apply(last, complete);
                    }
                }
            } finally {
                lock.unlock();
            }
        }

        @Override
        public Outcome append(long term, byte[] entry) {
            lock.lock();
            try {
                last = new LogPosition(term, last.index() + 1);
                Objects.requireNonNull(machine).apply(last, entry);
                return Outcome.APPLIED;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public Membership membership() {
            return new Membership(self, leadsIn, Optional.of(self), List.of(Set.of(self)));
        }

        @Override
        public void close() {
            // no file is open
        }
    }
}
