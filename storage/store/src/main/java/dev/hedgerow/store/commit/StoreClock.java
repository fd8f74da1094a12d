package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The store's monotonic wall clock. Commit timestamps, deadlines, schedules, leases and expiry all
 * come from it, so that a wrong wall clock has the same, bounded effect on each of them.
 *
 * <p>The time never goes back. It advances with the monotonic clock and is corrected by the wall
 * clock:
 *
 * <ul>
 *   <li>If the wall clock is ahead by at most {@link #STEP_MAX}, the time steps forward at once.
 *   <li>If it is ahead by more, the time follows after the wall clock was ahead for {@link
 *       #CONFIRMED}. A shorter error has no effect. An error of the clock never shortens a period
 *       of ten minutes.
 *   <li>If it is behind, the time slews, running 10 % slower, until both agree.
 * </ul>
 */
public final class StoreClock implements InstantSource {
    static final Duration STEP_MAX = Duration.ofSeconds(10);
    static final Duration CONFIRMED = Duration.ofMinutes(10);

    private static final System.Logger LOG = System.getLogger(StoreClock.class.getName());
    private static final long NOT_AHEAD = Long.MIN_VALUE;

    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private Instant time;
    private long readAt;

    /** The monotonic time since which the wall clock is ahead by more than a step. */
    private long aheadSince = NOT_AHEAD;

    /** The leader's time when this node read it last; null while this node uses its own clock. */
    private @Nullable Instant leader;

    private long leaderReadAt;
    private boolean isUsed;

    /**
     * @param min the time of the newest commit
     */
    public StoreClock(Clock clock, Instant min) {
        this.clock = clock;
        readAt = clock.nanos();
        Instant wall = clock.instant();
        time = wall.isBefore(min) ? min : wall;
        if (Duration.between(wall, min).compareTo(STEP_MAX) > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The newest commit is of {0} and this machine''s clock says {1}; the store''s time continues from the commit",
                    min,
                    wall);
        }
    }

    /**
     * Follows the time of the cluster's leader instead of this machine's wall clock, so that one
     * wrong clock affects no other node. The first call can set the time back; it must come before
     * the time is used.
     *
     * @param time of the leader when it answered
     * @param asked the monotonic time of this node before its request
     */
    public void follow(Instant time, long asked) {
        long nanos = clock.nanos();
        lock.lock();
        try {
            if (!isUsed) {
                this.time = time;
                readAt = nanos;
                isUsed = true;
            }
            // the answer can be as old as the request, for example after a pause of this process
            Instant latest = time.plusNanos(nanos - asked);
            Instant known = leader == null ? time : leader.plusNanos(nanos - leaderReadAt);
            leader = known.isBefore(time) ? time : known.isAfter(latest) ? latest : known;
            leaderReadAt = nanos;
        } finally {
            lock.unlock();
        }
    }

    /** Uses this machine's wall clock, because this node leads. */
    public void lead() {
        lock.lock();
        try {
            leader = null;
            isUsed = true;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Instant instant() {
        long nanos = clock.nanos();
        lock.lock();
        try {
            Instant wall =
                    leader == null ? clock.instant() : leader.plusNanos(nanos - leaderReadAt);
            long elapsed = Math.max(0, nanos - readAt);
            time = next(wall, nanos, elapsed);
            readAt += elapsed;
            return time;
        } finally {
            lock.unlock();
        }
    }

    private Instant next(Instant wall, long nanos, long elapsed) {
        Instant steady = time.plusNanos(elapsed);
        if (wall.isBefore(steady)) {
            aheadSince = NOT_AHEAD;
            Instant slowed = time.plusNanos(elapsed - elapsed / 10);
            return wall.isBefore(slowed) ? slowed : wall;
        }
        if (Duration.between(steady, wall).compareTo(STEP_MAX) <= 0) {
            aheadSince = NOT_AHEAD;
            return wall;
        }
        if (aheadSince == NOT_AHEAD) {
            aheadSince = nanos;
        }
        if (nanos - aheadSince < CONFIRMED.toNanos()) {
            return steady;
        }
        aheadSince = NOT_AHEAD;
        LOG.log(
                System.Logger.Level.WARNING,
                "This machine''s clock has been ahead for {0}; the store''s time moves from {1} to {2}",
                CONFIRMED,
                steady,
                wall);
        return wall;
    }
}
