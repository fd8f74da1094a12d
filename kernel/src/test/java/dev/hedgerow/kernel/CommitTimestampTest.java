package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.Seeds;
import java.time.Instant;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommitTimestampTest {
    private static final long SEED = Seeds.next();

    @Test
    void commitIdIsReadAsItWasWritten() {
        var random = new Random(SEED);
        LongStream.concat(
                        LongStream.of(0, 1, 31, 32, Long.MAX_VALUE),
                        random.longs(1_000, 0, Long.MAX_VALUE))
                .mapToObj(CommitTimestamp::new)
                .forEach(commitTimestamp ->
                        assertThat(CommitTimestamp.parse(commitTimestamp.toString()))
                                .as("seed %d", SEED)
                                .contains(commitTimestamp));
    }

    @Test
    void commitIdsSortAsTheirStamps() {
        var random = new Random(SEED);
        for (int i = 0; i < 1_000; i++) {
            var one = new CommitTimestamp(random.nextLong(Long.MAX_VALUE));
            var other = new CommitTimestamp(random.nextLong(Long.MAX_VALUE));

            assertThat(Integer.signum(one.toString().compareTo(other.toString())))
                    .as("seed %d", SEED)
                    .isEqualTo(one.compareTo(other));
        }
    }

    @Test
    void millisecondHoldsTheStampsFromItsFirstToItsLast() {
        Instant instant = Instant.parse("2026-03-01T12:00:00.123Z");

        assertThat(CommitTimestamp.at(instant).instant()).isEqualTo(instant);
        assertThat(CommitTimestamp.endOf(instant).instant()).isEqualTo(instant);
        assertThat(CommitTimestamp.endOf(instant).next())
                .isEqualTo(CommitTimestamp.at(instant.plusMillis(1)));
        assertThat(CommitTimestamp.endOf(instant).isAfter(CommitTimestamp.at(instant))).isTrue();
    }

    @Test
    void beforeTheYear1970ThereIsNoStamp() {
        assertThat(CommitTimestamp.at(Instant.EPOCH.minusSeconds(1)))
                .isEqualTo(CommitTimestamp.ZERO);
        assertThatThrownBy(() -> new CommitTimestamp(-1))
                .hasMessageContaining("must not be negative");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "co_",
                "main",
                "co_000000000000",
                "co_00000000000000",
                "co_000000000000u",
                "co_000000000000A",
                "co_8000000000000",
                "co_zzzzzzzzzzzzz",
                "op_0000000000000"
            })
    void anythingElseIsNoCommitId(String text) {
        assertThat(CommitTimestamp.parse(text)).isEmpty();
    }
}
