package dev.hedgerow.kernel.system;

import dev.hedgerow.kernel.CustomSchedulers;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.Threads;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Starts threads of the JDK. */
public final class SystemThreads implements Threads {
    /** Native parsers recurse deeply. Pages of the stack use memory only when they are touched. */
    private static final long STACK_BYTES = 16L << 20;

    /** Further tasks of a pool get virtual threads. */
    static final int POOL_THREADS_MAX = 32;

    private static final long POOL_IDLE_SECONDS = 10;

    private final Map<String, Executor> pools = new ConcurrentHashMap<>();

    @Override
    public Thread start(String name, Runnable body) {
        return Thread.ofVirtual().name(name).start(body);
    }

    @Override
    public InlineThread startInline(String name, Runnable body) {
        return CustomSchedulers.OF_JDK
                .map(jdk -> InlineThread.start(jdk, name, body))
                .orElseGet(() -> Threads.super.startInline(name, body));
    }

    @Override
    public Thread startDedicated(String name, Runnable body) {
        return platform(name).start(body);
    }

    private static Thread.Builder platform(String name) {
        return Thread.ofPlatform().name(name).daemon(true).stackSize(STACK_BYTES);
    }

    @Override
    public void startPooled(String name, Runnable body) {
        pools.computeIfAbsent(name, this::pool).execute(body);
    }

    private Executor pool(String name) {
        return new ThreadPoolExecutor(
                0,
                POOL_THREADS_MAX,
                POOL_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                platform(name).factory(),
                (body, _) -> start(name, body));
    }
}
