package dev.hedgerow.operations;

import dev.hedgerow.kernel.Failpoints;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** A failpoint that blocks a worker at a step until the test opens it. */
final class BlockingFailpoint implements Failpoints<RunnerFailpoint> {
    private final RunnerFailpoint step;
    private final int time;
    private final AtomicInteger times = new AtomicInteger();
    private final CountDownLatch arrived = new CountDownLatch(1);
    private final CountDownLatch open = new CountDownLatch(1);

    BlockingFailpoint(RunnerFailpoint step, int time) {
        this.step = step;
        this.time = time;
    }

    @Override
    public void reached(RunnerFailpoint reached) {
        if (reached == step && times.incrementAndGet() == time) {
            arrived.countDown();
            await(open);
        }
    }

    /** Waits until a worker has reached the failpoint. */
    void awaitArrival() {
        await(arrived);
    }

    void open() {
        open.countDown();
    }

    static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("a test thread was interrupted", e);
        }
    }
}
