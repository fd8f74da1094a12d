package dev.hedgerow.simulationruntime;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

/**
 * The clocks of a server, derived from the simulated time. Its waits end when the run of the server
 * ends.
 */
final class ServerClock implements Clock {
    private final Scheduler scheduler;
    private final ProcessLifetime processLifetime;
    private final ServerTime time;

    ServerClock(Scheduler scheduler, ProcessLifetime processLifetime, ServerTime time) {
        this.scheduler = scheduler;
        this.processLifetime = processLifetime;
        this.time = time;
    }

    @Override
    public Instant instant() {
        scheduler.yieldAtRandom();
        return time.wall(scheduler.nanos());
    }

    @Override
    public long nanos() {
        scheduler.yieldAtRandom();
        return time.local(scheduler.nanos());
    }

    @Override
    public void sleep(Duration duration) {
        scheduler.current();
        Thread me = Thread.currentThread();
        var due = new boolean[1];
        var timer =
                timer(
                        duration,
                        () -> {
                            due[0] = true;
                            LockSupport.unpark(me);
                        });
        while (!due[0]) {
            LockSupport.park();
            if (Thread.interrupted()) {
                timer.cancel();
                throw interrupted(new InterruptedException("while asleep"));
            }
        }
    }

    /**
     * The timer interrupts only the waiting thread. A signal to all threads would hide a missing
     * signal in the tested code. An interrupt by another thread between the timer and the next step
     * of the waiting thread is taken for the timer's.
     */
    @Override
    @SuppressWarnings("WaitNotInLoop") // callers wait in a loop, as the contract requires
    public boolean await(Lock lock, Condition condition, Duration max) {
        scheduler.current();
        Thread me = Thread.currentThread();
        var due = new boolean[1];
        var timer =
                timer(
                        max,
                        () -> {
                            due[0] = true;
                            me.interrupt();
                        });
        try {
            condition.await();
            if (due[0]) {
                Thread.interrupted();
            }
        } catch (InterruptedException e) {
            if (!due[0]) {
                throw interrupted(e);
            }
        } finally {
            timer.cancel();
        }
        return !due[0];
    }

    private Scheduler.Timer timer(Duration max, Runnable action) {
        return scheduler.timer(time.global(max.toNanos()), processLifetime, action);
    }

    private static HedgerowException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return HedgerowException.causedBy(e, Failure.CANCELLED, Failure.CANCELLED.sentence());
    }
}
