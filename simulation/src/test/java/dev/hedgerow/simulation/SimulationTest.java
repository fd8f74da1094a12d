package dev.hedgerow.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.simulation.consistency.ConsistencyScenario;
import dev.hedgerow.simulation.fleet.FleetScenario;
import dev.hedgerow.simulation.graph.GraphScenario;
import dev.hedgerow.simulation.lease.LeaseScenario;
import dev.hedgerow.simulation.operations.OperationsScenario;
import dev.hedgerow.simulation.query.QueryScenario;
import dev.hedgerow.simulation.store.ClusterScenario;
import dev.hedgerow.simulation.store.StoreScenario;
import dev.hedgerow.simulation.update.UpdateScenario;
import dev.hedgerow.simulationruntime.DeterminismCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs seeds of every scenario: {@code -Dseed=N} selects one seed, {@code -Dseeds=N} their number.
 */
@Timeout(600)
final class SimulationTest {
    /** The number of seeds of the first two scenarios. Together with the others there are 200. */
    private static final int SEEDS = 60;

    /** Faults of a cluster need more seeds, and these simulations are short. */
    private static final int CLUSTER_SEEDS = 500;

    private static final int GROUP_SEEDS = 150;

    /** Runs one simulation at a time: concurrent ones would compete for locks of the JDK. */
    private static WorkloadStatistics play(Scenario scenario, int seeds) {
        Long one = Long.getLong("seed");
        long from = one == null ? 0 : one;
        long count = one == null ? Long.getLong("seeds", seeds) : 1;
        var workloadStatistics = WorkloadStatistics.NONE;
        for (long seed = from; seed < from + count; seed++) {
            workloadStatistics = workloadStatistics.plus(Scenarios.play(scenario, seed));
        }
        System.out.println(
                "seed " + from + " and on, " + scenario.name() + ": " + workloadStatistics);
        return workloadStatistics;
    }

    @Test
    void K12_K11_K7_K6_storeKeepsEveryPromiseUnderRandomWorkAndCrashes() {
        var workloadStatistics = play(new StoreScenario(), SEEDS);
        if (workloadStatistics.plays() >= SEEDS) {
            assertThat(workloadStatistics.switches() / workloadStatistics.plays())
                    .as("switches each")
                    .isGreaterThan(500);
            assertThat(workloadStatistics.crashes()).isGreaterThan(2 * workloadStatistics.plays());
            assertThat(workloadStatistics.acknowledged())
                    .isGreaterThan(50 * workloadStatistics.plays());
            assertThat(workloadStatistics.recovered())
                    .isGreaterThan(100 * workloadStatistics.plays());
            assertThat(workloadStatistics.replayed()).isGreaterThan(workloadStatistics.plays());
            assertThat(workloadStatistics.unknown()).isPositive();
            assertThat(workloadStatistics.refused()).isPositive();
            assertThat(workloadStatistics.collected()).isPositive();
        }
    }

    @Test
    void G2_G8_G11_K12_graphKeepsItsRulesUnderRandomWorkBranchesMergesAndCrashes() {
        var workloadStatistics = play(new GraphScenario(), SEEDS);
        if (workloadStatistics.plays() >= SEEDS) {
            assertThat(workloadStatistics.switches() / workloadStatistics.plays())
                    .as("switches each")
                    .isGreaterThan(200);
            assertThat(workloadStatistics.crashes()).isGreaterThan(2 * workloadStatistics.plays());
            assertThat(workloadStatistics.acknowledged())
                    .isGreaterThan(40 * workloadStatistics.plays());
            assertThat(workloadStatistics.recovered())
                    .isGreaterThan(5 * workloadStatistics.plays());
            assertThat(workloadStatistics.replayed()).isGreaterThan(workloadStatistics.plays());
            assertThat(workloadStatistics.unknown()).isPositive();
            assertThat(workloadStatistics.refused()).isGreaterThan(10 * workloadStatistics.plays());
        }
    }

    @Test
    void O2_O3_O4_O8_operationsKeepTheirPromisesUnderRandomWorkAndCrashes() {
        var workloadStatistics = play(new OperationsScenario(), SEEDS / 3);
        if (workloadStatistics.plays() >= SEEDS / 3) {
            assertThat(workloadStatistics.switches() / workloadStatistics.plays())
                    .as("switches each")
                    .isGreaterThan(1000);
            assertThat(workloadStatistics.crashes()).isGreaterThan(2 * workloadStatistics.plays());
            assertThat(workloadStatistics.acknowledged())
                    .isGreaterThan(30 * workloadStatistics.plays());
            assertThat(workloadStatistics.recovered())
                    .isGreaterThan(50 * workloadStatistics.plays());
            assertThat(workloadStatistics.replayed()).isGreaterThan(workloadStatistics.plays());
        }
    }

    @Test
    void F1_F2_F3_F4_F9_F11_fleetKeepsItsPromisesUnderRandomWorkAndCrashes() {
        var workloadStatistics = play(new FleetScenario(), 2 * SEEDS / 3);
        if (workloadStatistics.plays() >= 2 * SEEDS / 3) {
            assertThat(workloadStatistics.switches() / workloadStatistics.plays())
                    .as("switches each")
                    .isGreaterThan(1000);
            assertThat(workloadStatistics.crashes()).isGreaterThan(5 * workloadStatistics.plays());
            assertThat(workloadStatistics.acknowledged())
                    .isGreaterThan(10 * workloadStatistics.plays());
            assertThat(workloadStatistics.recovered())
                    .isGreaterThan(10 * workloadStatistics.plays());
            assertThat(workloadStatistics.replayed()).isGreaterThan(workloadStatistics.plays());
            assertThat(workloadStatistics.refused()).isGreaterThan(workloadStatistics.plays());
        }
    }

    @Test
    void P1_P2_P3_P8_queriesReadTheRightCommitUnderWritesReleasesAndCrashes() {
        var workloadStatistics = play(new QueryScenario(), SEEDS / 3);
        if (workloadStatistics.plays() >= SEEDS / 3) {
            assertThat(workloadStatistics.crashes()).isGreaterThan(workloadStatistics.plays());
            assertThat(workloadStatistics.acknowledged())
                    .as("payments")
                    .isGreaterThan(20 * workloadStatistics.plays());
            assertThat(workloadStatistics.recovered())
                    .as("results")
                    .isGreaterThan(50 * workloadStatistics.plays());
            assertThat(workloadStatistics.replayed())
                    .as("releases")
                    .isGreaterThan(2 * workloadStatistics.plays());
        }
    }

    @Test
    void K6_K7_cypherStatementsAreOneCommitEachAndLoseNoUpdateUnderCrashes() {
        var workloadStatistics = play(new UpdateScenario(), SEEDS / 3);
        if (workloadStatistics.plays() >= SEEDS / 3) {
            assertThat(workloadStatistics.crashes()).isGreaterThan(workloadStatistics.plays());
            assertThat(workloadStatistics.acknowledged())
                    .as("statements")
                    .isGreaterThan(20 * workloadStatistics.plays());
            assertThat(workloadStatistics.replayed())
                    .as("repeated requests")
                    .isGreaterThan(workloadStatistics.plays());
        }
    }

    @Test
    void K1_K3_leaderAnswersLinearizableReadsUnderFaultsOfTheCluster() {
        var workloadStatistics = play(new LeaseScenario(), CLUSTER_SEEDS);
        if (workloadStatistics.plays() >= CLUSTER_SEEDS) {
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
        var workloadStatistics = play(new ClusterScenario(1), SEEDS / 3);
        if (workloadStatistics.plays() >= SEEDS / 3) {
            assertThat(workloadStatistics.crashes())
                    .as("at least one of each node")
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
    void K4_K5_K6_K7_clientsOfAllNodesSeeOneHistory() {
        var statistics = play(new ConsistencyScenario(1), CLUSTER_SEEDS);
        if (statistics.plays() >= CLUSTER_SEEDS) {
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

    @Test
    void K8_K10_K20_storeKeepsEveryPromiseWhileRangesMoveBetweenGroups() {
        var statistics = play(new ClusterScenario(3), SEEDS / 3);
        if (statistics.plays() >= SEEDS / 3) {
            assertThat(statistics.acknowledged()).isGreaterThan(40 * statistics.plays());
            assertThat(statistics.collected()).isPositive();
        }
    }

    @Test
    void everyScenarioIsDeterministic() {
        for (Scenario scenario : Scenarios.ALL) {
            DeterminismCheck.check(Long.getLong("seed", 4711), scenario::play);
        }
    }
}
