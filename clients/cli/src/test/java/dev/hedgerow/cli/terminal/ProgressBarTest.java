package dev.hedgerow.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Operation;
import dev.hedgerow.cli.SleptClock;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressBarTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final SleptClock clock = new SleptClock();
    private final ProgressBar bar =
            new ProgressBar(
                    new Terminal(
                            System.in, Output.to(printed), Output.to(printed), 100, 100, false),
                    clock);

    @Test
    void barShowsRowsBytesAndTheRemainingTimeOfEachStep() {
        assertThat(after(0, 1_000, "rows read")).contains("1,000, 2 MB").doesNotContain("left");
        assertThat(after(4, 5_000, "rows read"))
                .contains("rows read", "50% 5 s left", "5,000, 2 MB");
        assertThat(after(5, 0, "rows written")).doesNotContain("left");
        assertThat(after(30, 2_500, "rows written")).contains("1 min 30 s left");
        var _ = after(1, 9_500, "rows written");
        assertThat(after(1, 10, "rows written")).doesNotContain("left");
    }

    private String after(int seconds, long done, String unit) {
        clock.sleep(Duration.ofSeconds(seconds));
        printed.reset();
        bar.show(new Operation.Progress(done, Optional.of(10_000L), unit, "2 MB"));
        return printed.toString(UTF_8);
    }
}
