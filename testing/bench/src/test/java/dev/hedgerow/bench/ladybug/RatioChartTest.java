package dev.hedgerow.bench.ladybug;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RatioChartTest {
    @Test
    void barsAreLogarithmicAndTheMeanOmitsFailuresOfThePeer() {
        List<Measurement> all =
                Stream.of("slow\t39\t9\t", "a<b\t0\t99\t", "lost\t1\t5000\tLadybug: no memory")
                        .map(Measurement::parse)
                        .toList();
        assertThat(RatioChart.of("title", all))
                .contains("Geometric mean: 0.20")
                .containsSubsequence(
                        "lost (LadybugDB failed)",
                        "a&lt;b",
                        "x=\"200.0\"",
                        "width=\"220.0\"",
                        "slow",
                        "x=\"420.0\"",
                        "width=\"66.2\"");
    }
}
