package dev.hedgerow.simulation;

import static dev.hedgerow.simulation.SimulationRuns.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.simulation.consistency.ConsistencyScenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs seeds of clusters, and checks only what their clients saw. */
@Timeout(600)
final class ConsistencySimulationTest {
    private static final int SEEDS = Scale.of(500);
    private static final int GROUP_SEEDS = Scale.of(150);

    @Test
    void K4_K5_K6_K7_clientsOfAllServersSeeOneHistory() {
        var statistics = play(new ConsistencyScenario(1), SEEDS);
        if (statistics.plays() >= SEEDS) {
            assertThat(statistics.acknowledged())
                    .as("writes")
                    .isGreaterThan(15 * statistics.plays());
            assertThat(statistics.recovered()).as("reads").isGreaterThan(15 * statistics.plays());
            assertThat(statistics.replayed()).isGreaterThan(statistics.plays());
            assertThat(statistics.unknown()).isPositive();
        }
    }

    @Test
    void K5_K6_K7_K16_K18_K19_clientsSeeOneHistoryWhileRangesMoveBetweenGroups() {
        var statistics = play(new ConsistencyScenario(3), GROUP_SEEDS);
        if (statistics.plays() >= GROUP_SEEDS) {
            assertThat(statistics.acknowledged())
                    .as("writes")
                    .isGreaterThan(10 * statistics.plays());
            assertThat(statistics.recovered()).as("reads").isGreaterThan(15 * statistics.plays());
        }
    }
}
