package dev.hedgerow.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JvmFlagsTest {
    @Test
    void flagsThatTheJvmHasDroppedAreRemoved() {
        var words =
                new ArrayList<>(
                        List.of(
                                "-XX:+UseBiasedLocking",
                                "-XX:-UsePerfData",
                                "-XX:MaxPermSize=1g",
                                "-XX:TieredStopAtLevel=1",
                                "-Xmx1g"));

        JvmFlags.removeUnknown(words);

        assertThat(words).containsExactly("-XX:-UsePerfData", "-XX:TieredStopAtLevel=1", "-Xmx1g");
    }
}
