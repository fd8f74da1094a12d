package dev.hedgerow.store.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class PinnedTimestampsTest {
    private final PinnedTimestamps pinnedTimestamps = new PinnedTimestamps();

    private static CommitTimestamp at(long moment) {
        return new CommitTimestamp(moment);
    }

    @Test
    void pinnedTimestampIsNotReleased() {
        assertThat(pinnedTimestamps.tryPin(at(5))).isTrue();
        assertThat(pinnedTimestamps.tryPin(at(5))).isTrue();
        assertThat(pinnedTimestamps.tryPin(at(7))).isTrue();
        assertThat(pinnedTimestamps.advanceFloor(at(9))).isEqualTo(at(5));
        pinnedTimestamps.unpin(at(5));
        assertThat(pinnedTimestamps.advanceFloor(at(9))).isEqualTo(at(5));
        pinnedTimestamps.unpin(at(5));
        assertThat(pinnedTimestamps.advanceFloor(at(9))).isEqualTo(at(7));
        pinnedTimestamps.unpin(at(7));
        assertThat(pinnedTimestamps.advanceFloor(at(9))).isEqualTo(at(9));
        assertThat(pinnedTimestamps.all()).isEmpty();
    }

    @Test
    void releasedTimestampCannotBePinned() {
        assertThat(pinnedTimestamps.advanceFloor(at(9))).isEqualTo(at(9));
        assertThat(pinnedTimestamps.tryPin(at(8))).isFalse();
        assertThat(pinnedTimestamps.all()).isEmpty();
        assertThat(pinnedTimestamps.tryPin(at(9))).isTrue();
    }

    @Test
    void concurrentPinIsKept() throws InterruptedException {
        var now = new AtomicLong(1);
        var deleted = new AtomicLong();
        var ended = new AtomicBoolean();
        var lost = new AtomicInteger();
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < 4; i++) {
            threads.add(
                    Environment.system()
                            .threads()
                            .startDedicated(
                                    "pins",
                                    () -> {
                                        while (!ended.get()) {
                                            long at = now.get();
                                            if (pinnedTimestamps.tryPin(at(at))) {
                                                if (deleted.get() > at) {
                                                    lost.incrementAndGet();
                                                }
                                                pinnedTimestamps.unpin(at(at));
                                            }
                                        }
                                    }));
        }
        for (int i = 0; i < 200_000; i++) {
            deleted.set(pinnedTimestamps.advanceFloor(at(now.incrementAndGet())).value());
        }
        ended.set(true);
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(lost.get()).isZero();
    }
}
