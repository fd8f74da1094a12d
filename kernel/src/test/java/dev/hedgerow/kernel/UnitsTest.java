package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class UnitsTest {
    @Test
    void durationsAcceptEveryUnit() {
        assertThat(Units.parseDuration("0s")).isZero();
        assertThat(Units.parseDuration("500ms")).hasMillis(500);
        assertThat(Units.parseDuration("90s")).hasSeconds(90);
        assertThat(Units.parseDuration("15m")).hasMinutes(15);
        assertThat(Units.parseDuration("12h")).hasHours(12);
        assertThat(Units.parseDuration("400d")).hasDays(400);
    }

    @Test
    void sizesAcceptEveryUnit() {
        assertThat(Units.parseSize("7B")).isEqualTo(7);
        assertThat(Units.parseSize("2KiB")).isEqualTo(2_048);
        assertThat(Units.parseSize("96MiB")).isEqualTo(96L << 20);
        assertThat(Units.parseSize("100GiB")).isEqualTo(100L << 30);
        assertThat(Units.parseSize("8388607TiB")).isEqualTo(8_388_607L << 40);
    }

    @Test
    void malformedValuesShowTheExpectedForm() {
        for (String text :
                List.of("", "0", "15", "m", "-1s", "1.5h", "1h30m", "1 s", "1M", "1MB")) {
            assertThatThrownBy(() -> Units.parseDuration(text))
                    .isInstanceOf(HedgerowException.class)
                    .hasMessage(
                            "Invalid duration '%s': expected an integer with a unit (ms, s, m, h or d), such as 15m",
                            text);
            assertThatThrownBy(() -> Units.parseSize(text))
                    .hasMessage(
                            "Invalid size '%s': expected an integer with a unit (B, KiB, MiB, GiB or TiB), such as 96MiB",
                            text);
        }
    }

    @Test
    void overflowIsRejected() {
        for (String text : List.of("106751991168d", "9223372036854775808ms")) {
            assertThatThrownBy(() -> Units.parseDuration(text))
                    .hasMessage("Invalid duration '%s': the value is too large", text);
        }
        assertThatThrownBy(() -> Units.parseSize("8388608TiB"))
                .hasMessage("Invalid size '8388608TiB': the value is too large");
    }
}
