package dev.hedgerow.operations;

import dev.hedgerow.kernel.Failure;

/**
 * An operation that runs on the thread of a request, because only that has its input or its
 * receiver. It has targets, a lease, progress and cancellation like any other, but no worker can
 * resume it: it fails with OUTCOME_UNKNOWN when its server is lost. It is kept for 7 days.
 *
 * <p>The caller ends it exactly once. Ending never throws; if the store is unavailable, the lease
 * expires.
 */
public interface AttachedOperation {
    Steps steps();

    default Progress progress() {
        return steps().progress();
    }

    void succeed(Object output);

    void fail(Failure code, String sentence);
}
