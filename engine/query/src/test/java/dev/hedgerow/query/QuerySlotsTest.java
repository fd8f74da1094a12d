package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class QuerySlotsTest {
    private final Clock clock = Environment.system().clock();
    private final QuerySlots slots = new QuerySlots(clock, 1);

    private Deadline deadline(Duration time) {
        return clock.deadline(time);
    }

    @Test
    void groupWithManyQueriesDoesNotDelayAnotherGroup() throws Exception {
        var open = new CountDownLatch(1);
        List<String> order = new CopyOnWriteArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var entered = new CountDownLatch(1);
            threads.execute(() ->
                    slots.run("busy", deadline(Duration.ofMinutes(1)), _ -> held(entered, open)));
            entered.await();
            for (int i = 0; i < 5; i++) {
                enqueue(threads, "busy", order, i + 1);
            }
            enqueue(threads, "calm", order, 6);
            open.countDown();
        }

        assertThat(order).hasSize(6);
        assertThat(order.indexOf("calm")).isEqualTo(1);
    }

    private static String held(CountDownLatch entered, CountDownLatch open) {
        entered.countDown();
        try {
            open.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return "";
    }

    /** Returns when the query waits, so that the order is known. */
    private void enqueue(
            java.util.concurrent.ExecutorService threads,
            String group,
            List<String> order,
            int waiting) {
        threads.execute(
                () -> slots.run(group, deadline(Duration.ofMinutes(1)), _ -> order.add(group)));
        while (slots.waiting() < waiting) {
            Thread.onSpinWait();
        }
    }

    @Test
    void queryThatWaitsUntilItsDeadlineFailsAndLeavesTheQueue() throws Exception {
        var open = new CountDownLatch(1);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var entered = new CountDownLatch(1);
            threads.execute(() ->
                    slots.run("a", deadline(Duration.ofMinutes(1)), _ -> held(entered, open)));
            entered.await();

            QueryFixture.refused(
                    Failure.DEADLINE_EXCEEDED,
                    () -> slots.run("b", deadline(Duration.ofMillis(20)), _ -> "never"));

            assertThat(slots.waiting()).isZero();
            open.countDown();
        }
        String later = slots.run("b", deadline(Duration.ofSeconds(1)), _ -> "later");
        assertThat(later).isEqualTo("later");
    }
}
