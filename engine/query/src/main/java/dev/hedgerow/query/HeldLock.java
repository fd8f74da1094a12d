package dev.hedgerow.query;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A claim that a thread renews until {@link #close} releases the lock.
 *
 * <p>If the store cannot execute a renewal, the thread tries again after a third of the lease. If a
 * renewal is rejected, the claim is lost.
 */
public final class HeldLock implements AutoCloseable {
    private final MaterializationLocks locks;
    private final Clock clock;
    private final LockClaim claim;
    private final Duration lease;
    private final ReentrantLock mutex = new ReentrantLock();
    private final Condition changed = mutex.newCondition();

    @GuardedBy("mutex")
    private Deadline next;

    @GuardedBy("mutex")
    private boolean closed;

    @GuardedBy("mutex")
    private boolean lost;

    HeldLock(MaterializationLocks locks, Environment environment, LockClaim claim, Duration lease) {
        this.locks = locks;
        this.clock = environment.clock();
        this.claim = claim;
        this.lease = lease;
        this.next = clock.deadline(lease.dividedBy(3));
        environment.threads().start("lock-" + claim.graph(), this::renewals);
    }

    public LockClaim claim() {
        return claim;
    }

    /**
     * Long work calls this periodically, to stop early once it has lost the lock.
     *
     * @throws HedgerowException STALE_EPOCH when the claim is lost
     */
    public void check() {
        mutex.lock();
        try {
            if (lost) {
                throw HedgerowException.of(
                        Failure.STALE_EPOCH, "the %s was lost; acquire it again".formatted(claim));
            }
        } finally {
            mutex.unlock();
        }
    }

    private void renewals() {
        while (rested()) {
            try {
                locks.renew(claim, lease);
            } catch (HedgerowException e) {
                if (!e.failure().kind().ours()) {
                    lose();
                    return;
                }
            }
        }
    }

    /** Waits until the next renewal is due. Returns false if the lock was closed. */
    private boolean rested() {
        mutex.lock();
        try {
            while (!closed && !next.passed(clock)) {
                clock.await(mutex, changed, next.left(clock));
            }
            // The interval starts before the renewal, because the new lease may start that early.
            next = clock.deadline(lease.dividedBy(3));
            return !closed;
        } finally {
            mutex.unlock();
        }
    }

    private void lose() {
        mutex.lock();
        try {
            lost = true;
        } finally {
            mutex.unlock();
        }
    }

    @Override
    public void close() {
        mutex.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            changed.signalAll();
        } finally {
            mutex.unlock();
        }
        locks.release(claim);
    }
}
