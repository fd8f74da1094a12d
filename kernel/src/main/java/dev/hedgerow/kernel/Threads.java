package dev.hedgerow.kernel;

/** Starts threads. An exception in a thread is reported to the default handler. */
public interface Threads {
    /** Starts a virtual thread, for code that blocks in Java. */
    Thread start(String name, Runnable body);

    /**
     * Starts a platform thread, for loops that block in native code or in fsync and would pin a
     * carrier thread.
     */
    Thread startDedicated(String name, Runnable body);

    /**
     * Starts a virtual thread that runs {@linkplain InlineThread inline} on the calling event loop,
     * if the JVM allows that. So this call returns only when the thread waits or has left the loop.
     */
    default InlineThread startInline(String name, Runnable body) {
        start(name, body);
        return InlineThread.NEVER;
    }

    /**
     * Runs the body at once on a platform thread that later calls with this name use again. This is
     * for frequent, short requests on a socket: a virtual thread wakes several other threads for
     * each wait, and waits itself while queries occupy all carriers.
     *
     * @param name one of few constants
     */
    default void startPooled(String name, Runnable body) {
        start(name, body);
    }
}
