package dev.hedgerow.cypher;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A clock that measures the work between two looks at it. A query looks at the clock when it checks
 * its deadline, so the longest piece of work is how late it can end. The processor time of the
 * thread does not depend on other processes.
 */
public final class CheckClock implements Clock {
    private final Clock clock = Environment.system().clock();
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final long heapMax;
    private long begun;
    private long longest;
    private long live;

    /**
     * @param heapMax used bytes of the heap from which on it looks how many of them are alive
     */
    public CheckClock(long heapMax) {
        this.heapMax = heapMax;
    }

    /** An environment with this clock. */
    public Environment environment() {
        Environment machine = Environment.system();
        return new Environment(this, machine.threads(), machine.random());
    }

    /** Begins with a new measurement. */
    public void reset() {
        longest = 0;
        live = 0;
        begun = threads.getCurrentThreadCpuTime();
    }

    /** The longest processor time between two checks. */
    public Duration longest() {
        look();
        return Duration.ofNanos(longest);
    }

    /** The most bytes that were alive during a check, if there were more than the maximum. */
    public long live() {
        return live;
    }

    private void look() {
        long now = threads.getCurrentThreadCpuTime();
        longest = Math.max(longest, now - begun);
        begun = now;
        if (used() > heapMax) {
            System.gc();
            live = Math.max(live, used());
            begun = threads.getCurrentThreadCpuTime();
        }
    }

    public static long used() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    @Override
    public long nanos() {
        look();
        return clock.nanos();
    }

    @Override
    public Instant instant() {
        return clock.instant();
    }

    @Override
    public void sleep(Duration duration) {
        clock.sleep(duration);
    }

    @Override
    public boolean await(Lock lock, Condition condition, Duration max) {
        return clock.await(lock, condition, max);
    }
}
