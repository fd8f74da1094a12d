package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.system.SystemThreads;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The thread of the test is the event loop. */
@Timeout(60)
final class InlineThreadTest {
    private final Threads threads = new SystemThreads();
    private final BlockingQueue<Boolean> seen = new LinkedBlockingQueue<>();

    private void note() {
        seen.add(InlineThread.isInline());
    }

    @Test
    void threadRunsOnTheLoopThatStartsOrWakesIt() {
        var requests = new Semaphore(0);
        InlineThread thread =
                threads.startInline(
                        "session",
                        () -> {
                            for (int i = 0; i < 3; i++) {
                                note();
                                requests.acquireUninterruptibly();
                            }
                        });
        assertThat(seen).containsExactly(true);

        thread.wake(() -> {});
        assertThat(seen).as("without a signal").containsExactly(true);
        thread.wake(requests::release);
        thread.wake(requests::release);
        assertThat(seen).containsExactly(true, true, true);
        assertThat(InlineThread.isInline()).as("the loop itself").isFalse();
        thread.wake(requests::release);
    }

    @Test
    void threadThatAnotherOneWakesContinuesOnTheCarriers() throws InterruptedException {
        var lock = new Semaphore(0);
        var _ =
                threads.startInline(
                        "waiting",
                        () -> {
                            lock.acquireUninterruptibly();
                            note();
                        });
        lock.release();

        assertThat(seen.take()).isFalse();
    }

    /** Each body would spin for ever if it kept the loop, which has to end it. */
    @Test
    void offloadAndUsedBudgetFreeTheLoop() throws InterruptedException {
        for (Runnable step : List.<Runnable>of(InlineThread::offload, InlineThread::checkpoint)) {
            var isLoopFree = new AtomicBoolean();
            var _ =
                    threads.startInline(
                            "long",
                            () -> {
                                while (!isLoopFree.get()) {
                                    step.run();
                                }
                                note();
                            });
            isLoopFree.set(true);

            assertThat(seen.take()).isFalse();
        }
    }

    /** They inherit its scheduler. */
    @Test
    void threadsThatItStartsNeverRunOnTheLoop() throws InterruptedException {
        var signal = new Semaphore(0);
        var isLoopFree = new AtomicBoolean();
        var child = new CompletableFuture<Thread>();
        Runnable spin =
                () -> {
                    signal.acquireUninterruptibly();
                    while (!isLoopFree.get()) {
                        Thread.onSpinWait();
                    }
                };
        InlineThread parent =
                threads.startInline("parent", () -> child.complete(threads.start("child", spin)));
        while (child.join().getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        parent.wake(signal::release);
        isLoopFree.set(true);
        child.join().join();

        assertThat(child.join().getState()).isEqualTo(Thread.State.TERMINATED);
    }

    @Test
    void virtualThreadIsNoLoop() throws InterruptedException {
        threads.start(
                "caller",
                () -> {
                    var _ = threads.startInline("request", this::note);
                });

        assertThat(seen.take()).isFalse();
    }

    @Test
    void noSignalIsLostBetweenTheLoopAndOtherThreads() throws InterruptedException {
        int each = 5_000;
        var requests = new Semaphore(0);
        var answered = new CountDownLatch(2 * each);
        InlineThread thread =
                threads.startInline(
                        "session",
                        () -> {
                            for (int i = 0; i < 2 * each; i++) {
                                requests.acquireUninterruptibly();
                                if (i % 7 == 0) {
                                    InlineThread.offload();
                                }
                                answered.countDown();
                            }
                        });
        threads.startDedicated(
                "other", () -> Stream.generate(() -> 1).limit(each).forEach(requests::release));
        for (int i = 0; i < each; i++) {
            thread.wake(requests::release);
        }
        answered.await();

        assertThat(requests.availablePermits()).isZero();
    }
}
