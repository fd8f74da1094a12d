package dev.hedgerow.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Instant;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ThrottleTest {
    private static final String PROXY = "192.0.2.1";

    private Instant now = Instant.EPOCH;
    private final Throttle throttle = new Throttle(() -> now);

    private boolean admits(String user, String address) {
        return catchThrowable(() -> throttle.attempt(user, address)) == null;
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
        throttle.attempt("mia", PROXY);
        throttle.succeeded("mia", PROXY);
        IntStream.range(0, 30).forEach(i -> admits("user " + i, PROXY));
        IntStream.range(0, 30).forEach(i -> admits("mia", "address " + i));

        assertThat(admits("noor", PROXY)).isFalse();
        assertThat(admits("mia", PROXY)).isTrue();
        assertThat(admitted(_ -> "mia", _ -> PROXY)).isLessThan(20L);
    }
}
