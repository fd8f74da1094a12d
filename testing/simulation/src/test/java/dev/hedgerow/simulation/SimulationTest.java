package dev.hedgerow.simulation;

import static dev.hedgerow.simulation.SimulationRuns.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.simulation.erasure.ErasureScenario;
import dev.hedgerow.simulation.fleet.FleetScenario;
import dev.hedgerow.simulation.graph.GraphScenario;
import dev.hedgerow.simulation.migration.MigrationScenario;
import dev.hedgerow.simulation.operations.OperationsScenario;
import dev.hedgerow.simulation.query.QueryScenario;
import dev.hedgerow.simulation.store.StoreScenario;
import dev.hedgerow.simulation.update.TransactionScenario;
import dev.hedgerow.simulation.update.UpdateScenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs seeds of the scenarios with one store. */
@Timeout(600)
final class SimulationTest {
    /** The number of seeds of the first two scenarios. */
    private static final int SEEDS = Scale.of(60, 6);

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
    void transactionsSeeOneCommitPlusTheirOwnChangesAndLoseNoUpdate() {
        var workloadStatistics = play(new TransactionScenario(), SEEDS / 2);

        if (workloadStatistics.plays() >= SEEDS / 2) {
            assertThat(workloadStatistics.acknowledged())
                    .as("commits")
                    .isGreaterThan(10 * workloadStatistics.plays());
            assertThat(workloadStatistics.refused())
                    .as("conflicts and deadlocks")
                    .isGreaterThan(workloadStatistics.plays());
        }
    }

    @Test
    void schemaChangesLoseNoWriteAndEndAfterCrashes() {
        var workloadStatistics = play(new MigrationScenario(), SEEDS / 3);
        if (workloadStatistics.plays() >= SEEDS / 3) {
            assertThat(workloadStatistics.crashes()).isGreaterThan(workloadStatistics.plays());
            assertThat(workloadStatistics.acknowledged())
                    .as("writes")
                    .isGreaterThan(10 * workloadStatistics.plays());
            assertThat(workloadStatistics.replayed())
                    .as("schema changes")
                    .isGreaterThan(workloadStatistics.plays());
        }
    }

    @Test
    void G12_K11_erasuresEndUnderCrashesAndTheRestOfTheHistoryStays() {
        var alone = play(new ErasureScenario(1), SEEDS / 3);
        assertThat(alone.recovered()).as("old commits").isGreaterThan(5 * alone.plays());
        assertThat(play(new ErasureScenario(3), SEEDS / 6).acknowledged()).isPositive();
    }

    @Test
    void scenarioOfGraphsIsDeterministic() {
        Scenarios.checkDeterminism(new GraphScenario(), Seeds.next());
    }

    @Test
    @LongTier
    void everyScenarioIsDeterministic() {
        for (Scenario scenario : Scenarios.ALL) {
            Scenarios.checkDeterminism(scenario, Seeds.next());
        }
    }

    /** With this seed, a merge that rewrites a type keeps a node against its deletion. */
    @Test
    void keptNodeDoesNotCountAsUpdated() {
        assertThat(Scenarios.play(new GraphScenario(), 916_264_347).acknowledged()).isPositive();
    }

    /** With this seed, only the log of a third branch shows that a merge brings commits. */
    @Test
    void emptyMergeIsNotUpToDate() {
        assertThat(Scenarios.play(new GraphScenario(), 888_832_057).acknowledged()).isPositive();
    }
}
