package dev.hedgerow.database.host;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Runs work that must not stop halfway on a dedicated thread, which the caller's interrupts do not
 * reach. The caller keeps its interrupt status. An instance runs its work once.
 */
final class Shield<T> {
    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private final CompletableFuture<T> outcome = new CompletableFuture<>();

    Shield(Environment environment, String name, Supplier<T> work) {
        this.environment = environment;
        var _ = environment.threads().startDedicated(name, () -> run(work));
    }

    private void run(Supplier<T> work) {
        try {
            outcome.complete(work.get());
        } catch (RuntimeException | Error e) {
            outcome.completeExceptionally(e);
        }
        lock.lock();
        try {
            ended.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for the work, and returns whether it has ended within this time. */
    boolean await(Duration max) {
        Clock clock = environment.clock();
        Deadline deadline = clock.deadline(max);
        boolean wasInterrupted = false;
        lock.lock();
        try {
            while (!outcome.isDone() && !deadline.passed(clock)) {
                try {
                    var _ = clock.await(lock, ended, deadline.left(clock));
                } catch (HedgerowException _) {
                    wasInterrupted |= Thread.interrupted();
                }
            }
            return outcome.isDone();
        } finally {
            lock.unlock();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for the result, or throws the failure of the work. */
    T result() {
        try {
            return outcome.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof HedgerowException known ? known : e;
        }
    }
}
