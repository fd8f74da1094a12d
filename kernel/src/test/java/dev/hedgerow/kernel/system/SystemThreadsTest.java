package dev.hedgerow.kernel.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Threads;
import java.util.HashSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class SystemThreadsTest {
    private final Threads threads = new SystemThreads();

    /** Starts a task that lasts until the end is complete, and returns its thread. */
    private Thread startPooled(CompletableFuture<?> end) {
        var thread = new CompletableFuture<Thread>();
        threads.startPooled(
                "test",
                () -> {
                    thread.complete(Thread.currentThread());
                    end.join();
                });
        return thread.join();
    }

    @Test
    void pooledTasksReusePlatformThreads() {
        var used = new HashSet<Thread>();
        int tasks = 10 * SystemThreads.POOL_THREADS_MAX;
        for (int i = 0; i < tasks; i++) {
            used.add(startPooled(CompletableFuture.completedFuture(true)));
        }

        assertThat(used).hasSizeLessThan(tasks).anyMatch(thread -> !thread.isVirtual());
    }

    @Test
    void pooledTaskNeverWaitsForAnother() {
        var end = new CompletableFuture<Boolean>();
        var used =
                Stream.generate(() -> startPooled(end))
                        .limit(SystemThreads.POOL_THREADS_MAX + 3)
                        .toList();
        end.complete(true);

        assertThat(used).doesNotHaveDuplicates().filteredOn(Thread::isVirtual).hasSize(3);
    }
}
