package dev.hedgerow.database.host;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Lets one caller at a time work on a key, in the order of their arrival. */
public final class KeyedLock<K> {
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    private final LoadingCache<K, ReentrantLock> locks =
            Caffeine.newBuilder()
                    .weakValues()
                    .executor(Runnable::run)
                    .build(_ -> new ReentrantLock(true));

    /**
     * @throws HedgerowException OVERLOADED after a long wait
     */
    public <T> T withLock(K key, Supplier<T> work) {
        ReentrantLock lock = locks.get(key);
        ResourceAccount.current().pause();
        try {
            if (!lock.tryLock(WAIT_MAX.toSeconds(), TimeUnit.SECONDS)) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "Timed out after "
                                + WAIT_MAX.toSeconds()
                                + " s waiting for other requests on the same resource: try again");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw HedgerowException.of(Failure.CANCELLED);
        }
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
