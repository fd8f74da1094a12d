package dev.hedgerow.testsupport;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.Membership;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A replicated log with one voter and one learner in the same process. It needs no election, so it
 * starts at once and also runs in virtual time. The follower applies entries on its own thread,
 * after the leader. Elections and faults are the subject of the simulation.
 */
final class InProcessGroup {
    private static final long TERM = 1;

    private final List<byte[]> entries;
    private final Environment environment;
    private final Member leader = new Member(1);
    private final Member follower = new Member(2);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /**
     * @param entries the committed entries; the first one has the index 1
     */
    InProcessGroup(List<byte[]> entries, Environment environment) {
        this.entries = entries;
        this.environment = environment;
    }

    Member leader() {
        return leader;
    }

    Member follower() {
        return follower;
    }

    /** The log and the requests of one server. */
    final class Member implements ReplicatedLog, PeerTransport {
        private final InstanceId id;
        private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
        private @Nullable StateMachine machine;
        private int applied;
        private boolean isClosed;

        private Member(int number) {
            id = new InstanceId("in_%026d".formatted(number));
        }

        @Override
        public void start(StateMachine stateMachine) {
            machine = stateMachine;
            applied = Math.toIntExact(stateMachine.applied().index());
            if (this == leader) {
                applyAll();
                stateMachine.startLeading(TERM);
            } else {
                environment.threads().start("follower", this::follow);
            }
        }

        private void applyAll() {
            while (applied < entries.size()) {
                byte[] entry = entries.get(applied++);
                Objects.requireNonNull(machine).apply(new LogPosition(TERM, applied), entry);
            }
        }

        private void follow() {
            lock.lock();
            try {
                while (!isClosed) {
                    applyAll();
                    changed.awaitUninterruptibly();
                }
            } finally {
                lock.unlock();
            }
        }

        @Override
        public Outcome append(long term, byte[] entry) {
            lock.lock();
            try {
                if (isClosed) {
                    return Outcome.REFUSED;
                }
                entries.add(entry);
                applyAll();
                changed.signalAll();
                return Outcome.APPLIED;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public Membership membership() {
            return new Membership(id, TERM, Optional.of(leader.id), List.of(Set.of(leader.id)));
        }

        @Override
        public void serve(String service, Handler handler) {
            handlers.put(service, handler);
        }

        @Override
        public byte[] request(InstanceId server, String service, byte[] request, Duration timeout) {
            Member target = server.equals(leader.id) ? leader : follower;
            Handler handler = target.handlers.get(service);
            if (handler == null) {
                throw HedgerowException.of(
                        Failure.UNAVAILABLE, server + " has not opened the group");
            }
            return handler.answer(id, request);
        }

        @Override
        public void close() {
            lock.lock();
            try {
                isClosed = true;
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }
}
