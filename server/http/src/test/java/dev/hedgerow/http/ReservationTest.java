package dev.hedgerow.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.MemoryWaiters;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;

/** Calls whose bodies or responses grow in a quota of 10 MiB. */
final class ReservationTest {
    private static final int MIB = 1 << 20;

    private final Quota quota = new Quota("the token", 10, 10 * MIB);
    private final SleepingClock clock = new SleepingClock();
    private final MemoryWaiters waiters = new MemoryWaiters(clock);

    private static final class SleepingClock implements Clock {
        Duration slept = Duration.ZERO;
        Runnable whileAsleep = () -> {};

        @Override
        public Instant instant() {
            return Instant.EPOCH.plus(slept);
        }

        @Override
        public long nanos() {
            return slept.toNanos();
        }

        @Override
        public void sleep(Duration duration) {
            slept = slept.plus(duration);
            whileAsleep.run();
        }

        @Override
        public boolean await(Lock lock, Condition condition, Duration max) {
            throw new UnsupportedOperationException();
        }
    }

    private Reservation holding(long bytes) {
        var call = new Reservation(waiters);
        call.join(quota, "ann");
        call.take(bytes);
        return call;
    }

    @Test
    void oneOfTheCallsThatGrowTogetherGetsItsMemory() {
        Reservation first = holding(4 * MIB);
        Reservation second = holding(4 * MIB);
        clock.whileAsleep =
                () -> {
                    assertThatThrownBy(() -> second.take(4 * MIB))
                            .hasMessageStartingWith("Other requests are using");
                    second.close();
                };

        first.take(4 * MIB);

        assertThat(quota.bytes()).isEqualTo(8 * MIB);
    }

    @Test
    void waitEndsIfTheMemoryStaysTaken() {
        Reservation growing = holding(MIB);
        var _ = holding(8 * MIB);

        assertThatThrownBy(() -> growing.take(2 * MIB))
                .hasMessageStartingWith("Other requests are using");

        assertThat(clock.slept).isEqualTo(Duration.ofSeconds(2));
        assertThat(quota.bytes()).isEqualTo(9 * MIB);
    }

    @Test
    void callThatHoldsLittleOrCanNeverFitDoesNotWait() {
        Reservation small = holding(1_000);
        Reservation large = holding(8 * MIB);

        assertThatThrownBy(() -> small.take(4 * MIB))
                .hasMessageStartingWith("Other requests are using");
        assertThatThrownBy(() -> large.take(4 * MIB))
                .hasMessageStartingWith("The request needs more than");

        assertThat(clock.slept).isZero();
    }
}
