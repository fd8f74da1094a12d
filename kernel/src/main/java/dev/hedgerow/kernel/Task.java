package dev.hedgerow.kernel;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Work on a separate platform thread. Other threads wait for its result. */
public final class Task<T> {
    private static final Object DONE = new Object();

    private final CompletableFuture<T> outcome = new CompletableFuture<>();
    private final Thread thread;

    private Task(Threads threads, String name, Supplier<T> work) {
        thread = threads.startDedicated(name, () -> run(work));
    }

    /** Starts work that returns a value. */
    public static <T> Task<T> call(Threads threads, String name, Supplier<T> work) {
        return new Task<>(threads, name, work);
    }

    /** Starts work that returns nothing. */
    public static Task<?> start(Threads threads, String name, Runnable work) {
        return new Task<>(
                threads,
                name,
                () -> {
                    work.run();
                    return DONE;
                });
    }

    private void run(Supplier<T> work) {
        try {
            outcome.complete(work.get());
        } catch (RuntimeException | Error e) {
            outcome.completeExceptionally(e);
        }
    }

    public void interrupt() {
        thread.interrupt();
    }

    /** Waits for the end, successful or not. An interrupt does not end the wait. */
    public void join() {
        ResourceAccount.current().pause();
        try {
            var _ = outcome.join();
        } catch (CompletionException _) {
            // await() reports it
        }
    }

    /**
     * Waits for the end and returns the result.
     *
     * @throws HedgerowException the failure of the work; CANCELLED if the wait is interrupted
     */
    public T await() {
        ResourceAccount.current().pause();
        try {
            return outcome.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw HedgerowException.causedBy(
                    e,
                    Failure.CANCELLED,
                    "The wait was interrupted before a background task finished, for example by a cancellation or shutdown: check whether the request took effect before you repeat it");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof HedgerowException failure
                    ? HedgerowException.causedBy(
                            failure, failure.failure(), String.valueOf(failure.getMessage()))
                    : HedgerowException.causedBy(e, Failure.INTERNAL, Failure.INTERNAL.sentence());
        }
    }
}
