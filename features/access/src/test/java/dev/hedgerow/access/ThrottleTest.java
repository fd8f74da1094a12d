package dev.hedgerow.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class ThrottleTest {
    private static final String PROXY = "192.0.2.1";

    private Instant now = Instant.EPOCH;
    private final Throttle throttle = new Throttle(() -> now);

    private boolean admits(String user, String address) {
        return catchThrowable(() -> throttle.attempt(user, address, () -> false)) == null;
    }

    /** Of one guess in each second of an hour. */
    private long admitted(IntFunction<String> user, IntFunction<String> address) {
        return IntStream.range(0, 3_600)
                .filter(i -> {
                    now = now.plusSeconds(1);
                    return admits(user.apply(i), address.apply(i));
                })
                .count();
    }

    @Test
    void guessesAreLimitedByUserByAddressAndByBoth() {
        assertThat(admitted(_ -> "mia", _ -> PROXY)).isBetween(5L, 20L);
        assertThat(admitted(_ -> "noor", i -> "address " + i)).isBetween(120L, 150L);
        assertThat(admitted(i -> "user " + i, _ -> "192.0.2.2")).isBetween(1_800L, 1_820L);
    }

    @Test
    void guessesForOthersDoNotKeepOutWhoHasSignedInBefore() {
        assertThat(throttle.attempt("mia", PROXY, () -> true)).isTrue();
        IntStream.range(0, 30).forEach(i -> admits("user " + i, PROXY));
        IntStream.range(0, 30).forEach(i -> admits("mia", "address " + i));

        assertThat(admits("noor", PROXY)).isFalse();
        assertThat(admits("mia", PROXY)).isTrue();
        assertThat(admitted(_ -> "mia", _ -> PROXY)).isLessThan(20L);
    }

    /**
     * The number of 40 parallel attempts that were checked. No check ends before all have begun.
     */
    private int checkedInParallel(IntFunction<String> user, String address, boolean isRight) {
        var checked = new AtomicInteger();
        var begun = new Phaser(40);
        BooleanSupplier check =
                () -> {
                    begun.awaitAdvance(0);
                    checked.incrementAndGet();
                    return isRight;
                };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 40)
                    .forEach(i ->
                            threads.execute(() -> {
                                begun.arrive();
                                var _ =
                                        catchThrowable(() ->
                                                throttle.attempt(user.apply(i), address, check));
                            }));
        }
        return checked.get();
    }

    @RepeatedTest(20)
    @Timeout(60)
    void rightPasswordsNeverCountAndParallelGuessesGainNothing() {
        assertThat(checkedInParallel(_ -> "mia", PROXY, true)).isEqualTo(40);
        assertThat(checkedInParallel(i -> "user " + i, PROXY, true)).isEqualTo(40);
        assertThat(checkedInParallel(_ -> "noor", "192.0.2.2", false)).isEqualTo(5);
        assertThat(checkedInParallel(i -> "other " + i, PROXY, false)).isEqualTo(20);
    }

    @Test
    void attemptThatCouldNotBeCheckedDoesNotCount() {
        BooleanSupplier overloaded =
                () -> {
                    throw HedgerowException.of(Failure.OVERLOADED);
                };
        IntStream.range(0, 30)
                .forEach(_ ->
                        assertThatThrownBy(() -> throttle.attempt("mia", PROXY, overloaded))
                                .hasMessageNotContaining("failed sign-in attempts"));
        assertThat(admits("mia", PROXY)).isTrue();
    }
}
