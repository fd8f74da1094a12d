package dev.hedgerow.simulation;

import static dev.hedgerow.simulation.SimulationRuns.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.simulation.lease.LeaseScenario;
import dev.hedgerow.simulation.store.ClusterScenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs seeds of the lease and of the replicated store. */
@Timeout(600)
@SystemTier
final class ClusterSimulationTest {
    private static final int STORE_SEEDS = Scale.of(20, 10);

    /** Faults of a cluster need more seeds, and these simulations are short. */
    private static final int LEASE_SEEDS = Scale.of(500);

    @Test
    void K1_K3_leaderAnswersLinearizableReadsUnderFaultsOfTheCluster() {
        var workloadStatistics = play(new LeaseScenario(), LEASE_SEEDS);
        if (workloadStatistics.plays() >= LEASE_SEEDS) {
            assertThat(workloadStatistics.crashes()).isGreaterThan(workloadStatistics.plays());
            assertThat(workloadStatistics.acknowledged())
                    .as("writes")
                    .isGreaterThan(50 * workloadStatistics.plays());
            assertThat(workloadStatistics.recovered())
                    .as("reads")
                    .isGreaterThan(200 * workloadStatistics.plays());
        }
    }

    @Test
    void K5_K7_K8_replicatedStoreKeepsEveryPromiseUnderFaultsOfTheCluster() {
        var workloadStatistics = play(new ClusterScenario(1), STORE_SEEDS);
        if (workloadStatistics.plays() >= STORE_SEEDS) {
            assertThat(workloadStatistics.crashes())
                    .as("at least one of each server")
                    .isGreaterThan(3 * workloadStatistics.plays());
            assertThat(workloadStatistics.acknowledged())
                    .isGreaterThan(100 * workloadStatistics.plays());
            assertThat(workloadStatistics.replayed()).isGreaterThan(workloadStatistics.plays());
            assertThat(workloadStatistics.unknown()).isPositive();
            assertThat(workloadStatistics.refused()).isPositive();
            assertThat(workloadStatistics.collected()).isPositive();
        }
    }

    @Test
    void K8_K10_K20_storeKeepsEveryPromiseWhileRangesMoveBetweenGroups() {
        var statistics = play(new ClusterScenario(3), STORE_SEEDS);
        if (statistics.plays() >= STORE_SEEDS) {
            assertThat(statistics.acknowledged()).isGreaterThan(40 * statistics.plays());
            assertThat(statistics.collected()).isPositive();
        }
    }
}
