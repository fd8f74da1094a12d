package dev.hedgerow.embeddings;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.ResourceAccount;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLException;

/** Waits for the work of other threads without occupying a CPU slot. */
public final class Futures {
    private static final Duration POLL = Duration.ofMillis(100);

    private Futures() {}

    /**
     * Returns when the future is done, successfully or not.
     *
     * @param check is called between waits, like the checkpoint of the account; both can end the
     *     wait with an exception
     */
    public static void await(
            CompletableFuture<?> future, Clock clock, ResourceAccount account, Runnable check) {
        if (future.isDone()) {
            return;
        }
        var lock = new ReentrantLock();
        Condition done = lock.newCondition();
        var _ =
                future.whenComplete((_, _) -> {
                    lock.lock();
                    try {
                        done.signalAll();
                    } finally {
                        lock.unlock();
                    }
                });
        while (!future.isDone()) {
            check.run();
            account.checkpoint();
            var _ =
                    account.offCpu(() -> {
                        lock.lock();
                        try {
                            return future.isDone() || clock.await(lock, done, POLL);
                        } finally {
                            lock.unlock();
                        }
                    });
        }
    }

    /**
     * The response to a request, which is cancelled if the wait ends early.
     *
     * @param peer for the message: {@code its endpoint}
     */
    public static <T> HttpResponse<T> response(
            CompletableFuture<HttpResponse<T>> exchange,
            String peer,
            Clock clock,
            ResourceAccount account,
            Runnable check) {
        try {
            await(exchange, clock, account, check);
        } finally {
            exchange.cancel(true);
        }
        if (exchange.state() == Future.State.SUCCESS) {
            return exchange.resultNow();
        }
        Throwable cause = exchange.isCancelled() ? null : exchange.exceptionNow();
        String reason =
                switch (cause) {
                    case ConnectException _, HttpConnectTimeoutException _ -> "cannot be reached";
                    case SSLException _ -> "has no trusted certificate, or does not speak TLS";
                    case null, default -> "sent a response that is incomplete or too large";
                };
        throw new ProviderFailure(Failure.UNAVAILABLE, peer + " " + reason, cause);
    }
}
