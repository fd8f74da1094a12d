package dev.hedgerow.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ClockRangeTest {

    private static Optional<ClockRange> of(int voters, long... seconds) {
        return ClockRange.ofMajority(
                LongStream.of(seconds)
                        .mapToObj(Instant::ofEpochSecond)
                        .map(ClockRange::of)
                        .toList(),
                voters);
    }

    private static ClockRange range(long earliest, long latest) {
        return new ClockRange(Instant.ofEpochSecond(earliest), Instant.ofEpochSecond(latest));
    }

    @Test
    void minorityOfClocksDoesNotMoveTheRange() {
        assertThat(of(3, 900, 5, 5)).contains(range(5, 5));
        assertThat(of(5, 0, 5, 900, 5, 5)).contains(range(5, 5));
        assertThat(of(5, 900, 900, 5, 5, 5)).contains(range(5, 5));
    }

    @Test
    void clocksThatDisagreeSpanTheRange() {
        assertThat(of(3, 900, 5)).contains(range(5, 900));
        assertThat(of(2, 900, 5)).contains(range(5, 900));
        assertThat(of(5, 900, 900, 5)).contains(range(5, 900));
    }

    @Test
    void minorityOfReadingsSaysNothing() {
        assertThat(of(3, 5)).isEmpty();
        assertThat(of(4, 5, 5)).isEmpty();
    }
}
