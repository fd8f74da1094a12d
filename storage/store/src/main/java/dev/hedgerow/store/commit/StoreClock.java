package dev.hedgerow.store.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.consensus.ClockRange;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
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
 *
 * <p>A single server uses its own wall clock. The leader of a cluster uses the {@link ClockRange}
 * of a majority, and runs uncorrected while its time is inside it. Followers use the leader's time.
 * The first reading sets the time at once; see {@link #expiryTime} for what protects data then.
 */
public final class StoreClock implements InstantSource {
    static final Duration STEP_MAX = Duration.ofSeconds(10);
    static final Duration CONFIRMED = Duration.ofMinutes(10);

    private static final System.Logger LOG = System.getLogger(StoreClock.class.getName());
    private static final long NOT_AHEAD = Long.MIN_VALUE;

    private final Clock clock;
    private final StartGap gap;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private Instant time;

    @GuardedBy("lock")
    private long readAt;

    /** The monotonic time since which the wall clock is ahead by more than a step. */
    @GuardedBy("lock")
    private long aheadSince = NOT_AHEAD;

    /** Null while this server uses its own wall clock. */
    @GuardedBy("lock")
    private @Nullable Reference reference;

    /** Until then the time is provisional, and can go back once. */
    @GuardedBy("lock")
    private boolean isSet;

    /** The expiry time does not pass this time until {@link #heldUntil}. */
    @GuardedBy("lock")
    private Instant heldAt;

    @GuardedBy("lock")
    private Deadline heldUntil;

    @GuardedBy("lock")
    private boolean hasWarned;

    /** The clocks of other servers, as of a monotonic time of this one. */
    private record Reference(ClockRange clocks, Instant expiry, long nanos) {

        ClockRange clocksAt(long now) {
            return clocks.plusNanos(now - nanos);
        }
    }

    /**
     * @param min the time of the newest commit in the storage
     */
    public StoreClock(Clock clock, Instant min, Storage storage) {
        this.clock = clock;
        gap = new StartGap(storage);
        readAt = clock.nanos();
        time = max(min, clock.instant());
        heldAt = min;
        heldUntil = clock.deadline(Duration.ZERO);
    }

    private static Instant max(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    private static Instant min(Instant a, Instant b) {
        return a.isBefore(b) ? a : b;
    }

    private static boolean agree(Instant a, Instant b) {
        return Duration.between(a, b).abs().compareTo(STEP_MAX) <= 0;
    }

    /** Sets the time of a single server from its wall clock. */
    public void startAlone(Instant newest) {
        lock.lock();
        try {
            set(newest, clock.instant());
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void set(Instant newest, Instant wall) {
        isSet = true;
        readAt = clock.nanos();
        time = max(newest, wall);
        if (!agree(time, wall)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The newest commit is dated {0}, but the clock says {1}; the store''s time continues from the commit",
                    newest,
                    wall);
        }
        gap.before(newest, wall)
                .ifPresent(begin -> {
                    heldAt = begin;
                    heldUntil = clock.deadline(CONFIRMED);
                });
    }

    /**
     * Follows the clocks of a majority, because this server leads.
     *
     * @param newest the time of the newest commit
     */
    public void lead(ClockRange clocks, Instant newest) {
        lock.lock();
        try {
            reference = new Reference(clocks, clocks.earliest(), clock.nanos());
            if (!isSet) {
                set(newest, target(clocks, newest));
            }
            checkOwnClock(clocks);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Follows the time of the cluster's leader.
     *
     * @param time of the leader when it answered
     * @param expiry the leader's {@link #expiryTime} then
     * @param asked the monotonic time of this server before its request
     */
    public void follow(Instant time, Instant expiry, long asked) {
        long nanos = clock.nanos();
        lock.lock();
        try {
            if (!isSet) {
                this.time = time;
                readAt = nanos;
                isSet = true;
            }
            // the answer can be as old as the request, for example after a pause of this process
            var possible = new ClockRange(time, time.plusNanos(nanos - asked));
            Instant leader =
                    reference == null ? time : possible.clamp(reference.clocksAt(nanos).earliest());
            reference = new Reference(ClockRange.of(leader), expiry, nanos);
            checkOwnClock(possible);
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void checkOwnClock(ClockRange cluster) {
        Instant wall = clock.instant();
        Instant now = instant();
        boolean isWrong =
                !agree(wall, now)
                        && !(agree(wall, cluster.earliest()) && agree(wall, cluster.latest()));
        if (isWrong && !hasWarned) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "This machine''s clock says {0}, and the time of the cluster is {1}. The cluster follows the clocks of a majority; correct the wrong one",
                    wall,
                    now);
        }
        hasWarned = isWrong;
    }

    @Override
    public Instant instant() {
        lock.lock();
        try {
            long nanos = clock.nanos();
            long elapsed = Math.max(0, nanos - readAt);
            Instant wall =
                    reference == null
                            ? clock.instant()
                            : target(reference.clocksAt(nanos), time.plusNanos(elapsed));
            time = next(wall, nanos, elapsed);
            readAt += elapsed;
            return time;
        } finally {
            lock.unlock();
        }
    }

    /** This machine's clock is the most precise one, so it decides about small corrections. */
    private Instant target(ClockRange clocks, Instant steady) {
        Instant agreed = clocks.clamp(steady);
        Instant own = clocks.clamp(clock.instant());
        return agree(own, agreed) ? own : agreed;
    }

    /**
     * The time up to which data can be deleted by expiry. It is not after the store's time, nor
     * after the wall clock (of a majority). After a {@link StartGap} it stays before the gap for
     * {@link #CONFIRMED}. So if a wrong clock is corrected by then, nothing is deleted early,
     * although the store's time cannot go back.
     */
    public Instant expiryTime() {
        lock.lock();
        try {
            Instant wall =
                    reference == null
                            ? clock.instant()
                            : reference.expiry().plusNanos(clock.nanos() - reference.nanos());
            Instant reached = min(instant(), wall);
            return isSet && heldUntil.passed(clock) ? reached : min(reached, heldAt);
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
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
                "The clock has been ahead for {0}; the store''s time moves from {1} to {2}",
                CONFIRMED,
                steady,
                wall);
        return wall;
    }
}
