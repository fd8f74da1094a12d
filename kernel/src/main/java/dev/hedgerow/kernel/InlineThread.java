package dev.hedgerow.kernel;

import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A virtual thread that runs <i>inline</i>, with the event loop that has started or woken it as its
 * carrier. A short request then needs no second thread, although its code is ordinary blocking
 * code.
 *
 * <p>The loop gets its thread back when the virtual one ends, waits, calls {@link #offload}, or
 * passes a {@link #checkpoint} after its budget. Unless the loop wakes it again, it continues on
 * the shared carriers, so nothing is repeated, and nothing but latency depends on where it runs.
 *
 * <p>Waits in Java need no care. Code that can block in the kernel, or compute for long without a
 * checkpoint, must offload first if a short request can reach it.
 */
public final class InlineThread {
    /** Stands for a thread that runs only on the shared carriers. */
    static final InlineThread NEVER = new InlineThread(Runnable::run);

    /** How long a thread may occupy its event loop before a {@link #checkpoint} offloads it. */
    private static final long BUDGET_NANOS = Duration.ofMillis(1).dividedBy(2).toNanos();

    private static final ScopedValue<InlineThread> CURRENT = ScopedValue.newInstance();

    private final Executor carriers;

    /** Runs the thread up to its next wait. Threads that it starts have the same scheduler. */
    private @Nullable Runnable continuation;

    /** The loop, while it signals the thread. */
    private volatile @Nullable Thread loop;

    /** Whether the current signal has woken the thread. Only the loop uses it. */
    private boolean isWoken;

    /** Whether the thread runs on the loop. Whoever resumes the thread sets it. */
    private boolean isInline;

    private long inlineSince;

    private InlineThread(Executor carriers) {
        this.carriers = carriers;
    }

    /** Starts a thread, and runs it inline. */
    public static InlineThread start(CustomSchedulers jdk, String name, Runnable body) {
        var inline = new InlineThread(jdk.carriers());
        Thread thread =
                jdk.builder(inline::schedule)
                        .name(name)
                        .unstarted(() -> ScopedValue.where(CURRENT, inline).run(body));
        inline.wake(thread::start);
        return inline;
    }

    /**
     * Runs the thread inline if a signal wakes it. One loop at a time calls this.
     *
     * @param signal must not wait once it has woken the thread, which runs only after it
     */
    public void wake(Runnable signal) {
        Thread current = Thread.currentThread();
        if (equals(NEVER) || current.isVirtual()) {
            signal.run();
            return;
        }
        loop = current;
        try {
            signal.run();
        } finally {
            loop = null;
            if (isWoken && continuation != null) {
                isWoken = false;
                isInline = true;
                inlineSince = System.nanoTime();
                continuation.run();
            }
        }
    }

    private void schedule(Runnable task) {
        if (continuation == null) {
            continuation = task;
        }
        if (!task.equals(continuation)) {
            carriers.execute(task);
        } else if (Thread.currentThread().equals(loop)) {
            isWoken = true;
        } else {
            isInline = false;
            carriers.execute(task);
        }
    }

    /** Whether the calling thread occupies an event loop now. */
    public static boolean isInline() {
        return CURRENT.orElse(NEVER).isInline;
    }

    /** Moves the calling thread to the shared carriers, if it occupies an event loop. */
    @SuppressWarnings("ThreadPriorityCheck") // a yield passes the thread to its scheduler
    public static void offload() {
        if (isInline()) {
            Thread.yield();
        }
    }

    /** {@linkplain #offload Offloads} the calling thread if it has used its budget. */
    public static void checkpoint() {
        InlineThread current = CURRENT.orElse(NEVER);
        if (current.isInline && System.nanoTime() - current.inlineSince > BUDGET_NANOS) {
            offload();
        }
    }
}
