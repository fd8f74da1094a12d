package dev.hedgerow.server.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.core.route.RunningRequest;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Heap;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;

/** A heap of which each running request takes a tenth. */
class HeapWatchdogTest {
    private final List<String> running = new ArrayList<>();
    private int garbagePercent;
    private int cachedPercent;
    private int chunksPercent;
    private Duration noticedAt = Duration.ZERO;
    private Runnable whileCollecting = () -> {};

    private final Heap heap =
            new Heap() {
                @Override
                public void awaitCollection(Duration max) {
                    throw new AssertionError("the test calls each check");
                }

                @Override
                public boolean hasCollected() {
                    return clock.nanos() < noticedAt.toNanos();
                }

                @Override
                public boolean exceeds(int percent) {
                    return cachedPercent + chunksPercent + garbagePercent + 10 * running.size()
                            > percent;
                }

                @Override
                public void collect() {
                    garbagePercent = 0;
                    whileCollecting.run();
                }
            };

    private final Clock clock =
            new Clock() {
                private long nanos;

                @Override
                public Instant instant() {
                    return Instant.EPOCH.plusNanos(nanos);
                }

                @Override
                public long nanos() {
                    return nanos;
                }

                @Override
                public void sleep(Duration duration) {
                    nanos += duration.toNanos();
                }

                @Override
                public boolean await(Lock lock, Condition condition, Duration max) {
                    sleep(max);
                    return false;
                }
            };

    private final HeapWatchdog watchdog =
            new HeapWatchdog(
                    heap,
                    new Environment(
                            clock, Environment.system().threads(), Environment.system().random()));

    private void check(String... owners) {
        running.addAll(List.of(owners));
        watchdog.check(
                List.of(
                        new HeapWatchdog.Work(
                                () -> running, (owner, _) -> running.removeIf(owner::equals))),
                () -> {
                    garbagePercent += chunksPercent;
                    chunksPercent = 0;
                });
    }

    @Test
    void garbageCancelsNothing() {
        garbagePercent = 80;
        chunksPercent = 30;
        check("a", "a", "b");
        assertThat(running).containsExactly("a", "a", "b");
        assertThat(chunksPercent).isEqualTo(30);
    }

    @Test
    void chunksAreDroppedBeforeAnyWorkIsCancelled() {
        cachedPercent = 50;
        chunksPercent = 30;
        check("a", "a", "b");
        assertThat(running).containsExactly("a", "a", "b");
        assertThat(chunksPercent).isZero();
    }

    @Test
    void busiestCallersLoseTheirWorkUntilThereIsRoom() {
        cachedPercent = 75;
        check("quiet", "busy", "busiest", "busiest", "busy", "busiest");
        assertThat(running).containsExactly("quiet");
        assertThat(watchdog.cancellations()).isEqualTo(2);
    }

    @Test
    void admissionStopsOnlyWhileThereIsWorkToCancel() {
        cachedPercent = 95;
        whileCollecting =
                () ->
                        assertThatThrownBy(watchdog::admit)
                                .hasMessageContaining("heap is nearly full");
        check("a");
        assertThat(running).isEmpty();
        watchdog.admit();
    }

    @Test
    void requestWaitsForAWatchdogThatIsLateOnlyIfTheHeapIsFull() {
        noticedAt = Duration.ofSeconds(2);
        watchdog.checkpoint(RunningRequest.current());
        assertThat(clock.nanos()).isZero();

        cachedPercent = 95;
        watchdog.checkpoint(RunningRequest.current());

        assertThat(clock.nanos()).isEqualTo(noticedAt.toNanos());
    }
}
