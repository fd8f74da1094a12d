package dev.hedgerow.store.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.cluster.Leader.SessionStart;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Begins sessions of this server, one after the other. Their numbers grow from a random one,
 * because the log can still have transactions of an earlier process of this server.
 */
final class Sessions {
    private static final Duration PAUSE = Duration.ofMillis(5);

    /** Large, so that two processes do not have the same numbers. */
    private static final long STEP_MAX = 1L << 48;

    private final InstanceId member;
    private final Environment environment;
    private final Clock clock;
    private final RandomGenerator random;
    private final Supplier<Optional<Leader>> leader;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answered = lock.newCondition();
    private volatile @Nullable Session newest;

    /** Whether a thread begins a session. Only this thread uses the number. */
    @GuardedBy("lock")
    private boolean inFlight;

    /** Used without the lock, but only by the thread that set {@link #inFlight}. */
    private long number;

    /**
     * @param leader the server that leads, as far as this server knows
     */
    Sessions(InstanceId member, Environment environment, Supplier<Optional<Leader>> leader) {
        this.member = member;
        this.leader = leader;
        this.environment = environment;
        clock = environment.clock();
        random = environment.random();
        number = random.nextLong(STEP_MAX);
    }

    /** The newest session, which may have ended. */
    Optional<Session> newest() {
        return Optional.ofNullable(newest);
    }

    /** The newest session, or a new one if there is none; empty if no leader answers in time. */
    Optional<Session> current(Deadline deadline) {
        Session session = newest;
        return session == null ? after(null, deadline) : Optional.of(session);
    }

    /** A session that began after another one, which could not be used any more. */
    Optional<Session> after(@Nullable Session lost, Deadline deadline) {
        lock.lock();
        try {
            Session session = newest;
            while (session == null || session == lost) {
                if (deadline.passed(clock)) {
                    return Optional.empty();
                }
                if (inFlight) {
                    clock.await(lock, answered, deadline.left(clock));
                } else {
                    ask();
                }
                session = newest;
            }
            return Optional.of(session);
        } finally {
            lock.unlock();
        }
    }

    /** Asks without the lock, so that other transactions can end at their own deadlines. */
    @GuardedBy("lock")
    private void ask() {
        inFlight = true;
        lock.unlock();
        try {
            Session begun = begin();
            if (begun == null) {
                clock.sleep(PAUSE);
            } else {
                newest = begun;
            }
        } finally {
            lock.lock();
            inFlight = false;
            answered.signalAll();
        }
    }

    private @Nullable Session begin() {
        Leader asked = leader.get().orElse(null);
        // a read needs no disk, so its short timeout finds out sooner that the leader is lost
        if (asked == null || asked.read().isEmpty()) {
            return null;
        }
        number++;
        return switch (asked.begin(member, number)) {
            case SessionStart.Begun(long index) ->
                    new Session(member, number, asked, index, environment);
            case SessionStart.Outdated(long later) -> {
                // an earlier process of this server had it
                number = later + random.nextLong(STEP_MAX);
                yield null;
            }
            case SessionStart.NoLeader _ -> null;
        };
    }
}
