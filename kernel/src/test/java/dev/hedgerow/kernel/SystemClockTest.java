package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.hedgerow.kernel.system.SystemClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SystemClockTest {
    private final SystemClock clock = new SystemClock();

    /** The kernel counts suspended time in this file too. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void nanosAreTheTimeSinceTheMachineStarted() throws IOException {
        String uptime = Files.readString(Path.of("/proc/uptime"));
        double seconds = Double.parseDouble(uptime.substring(0, uptime.indexOf(' ')));
        assertThat(clock.nanos() / 1e9).isCloseTo(seconds, within(5.0));
    }

    @Test
    void nanosNeverGoBack() {
        long before = clock.nanos();
        for (int i = 0; i < 1_000; i++) {
            long now = clock.nanos();
            assertThat(now).isGreaterThanOrEqualTo(before);
            before = now;
        }
    }
}
