package dev.hedgerow.cells;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Threads;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Scatter and gather. */
public final class FanOut {
    private static final int PARALLEL = 64;

    private FanOut() {}

    /** The answers and the failures, by target, in the order of the targets. */
    public record Answers<T, A>(Map<T, A> answers, Map<T, HedgerowException> failures) {}

    /**
     * Asks each target on a thread of its own, and waits for all. Each question must have a time
     * limit.
     */
    public static <T, A> Answers<T, A> ask(
            Threads threads, Collection<T> targets, Function<T, A> question) {
        ResourceAccount.current().pause();
        var slots = new Semaphore(PARALLEL);
        var running = new LinkedHashMap<T, CompletableFuture<A>>();
        for (T target : targets) {
            slots.acquireUninterruptibly();
            running.put(
                    target,
                    CompletableFuture.supplyAsync(
                                    () -> question.apply(target),
                                    body -> threads.start("fan-out", body))
                            .whenComplete((_, _) -> slots.release()));
        }
        var all = new Answers<T, A>(new LinkedHashMap<>(), new LinkedHashMap<>());
        running.forEach((target, answer) -> {
            try {
                all.answers().put(target, answer.join());
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof HedgerowException failure)) {
                    throw e;
                }
                all.failures().put(target, failure);
            }
        });
        return all;
    }
}
