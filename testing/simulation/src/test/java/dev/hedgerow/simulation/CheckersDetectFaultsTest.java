package dev.hedgerow.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.simulation.fleet.FleetScenario;
import dev.hedgerow.simulation.graph.GraphScenario;
import dev.hedgerow.simulation.lease.LeaseFault;
import dev.hedgerow.simulation.lease.LeaseScenario;
import dev.hedgerow.simulation.operations.OperationsScenario;
import dev.hedgerow.simulation.query.QueryScenario;
import dev.hedgerow.simulation.store.ClusterScenario;
import dev.hedgerow.simulation.store.StoreScenario;
import dev.hedgerow.simulation.update.UpdateScenario;
import dev.hedgerow.simulationruntime.SimulationFailure;
import dev.hedgerow.store.Store;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Removes protections and expects that some seed fails, which proves that the checkers can detect
 * the fault.
 */
@Timeout(300)
@LongTier
final class CheckersDetectFaultsTest {
    private static final int SEEDS = 40;

    /** Faults of a lease need an election at the right moment, and these simulations are short. */
    private static final int CLUSTER_SEEDS = 400;

    private static String firstFailure(Scenario scenario) {
        return firstFailure(scenario, SEEDS);
    }

    private static String firstFailure(Scenario scenario, int seeds) {
        for (long seed = 0; seed < seeds; seed++) {
            try {
                Scenarios.play(scenario, seed);
            } catch (SimulationFailure e) {
                return String.valueOf(e.getMessage());
            }
        }
        return "none in %d seeds".formatted(seeds);
    }

    private static Scenario weakened(UnaryOperator<Store> how) {
        return new StoreScenario(false, how);
    }

    @Test
    void K12_diskThatLiesAboutSyncIsNoticed() {
        assertThat(firstFailure(new StoreScenario(true, UnaryOperator.identity())))
                .containsPattern("(was acknowledged at|had been acknowledged)");
    }

    @Test
    void K6_storeThatDoesNotValidateReadsIsNoticed() {
        assertThat(firstFailure(weakened(BrokenStores::withoutValidation)))
                .containsPattern("(accounts hold|order of stamps|on call|seats)");
    }

    @Test
    void K7_storeThatForgetsTokensIsNoticed() {
        assertThat(firstFailure(weakened(BrokenStores::withoutTokens)))
                .containsPattern("(happened at|order of stamps)");
    }

    @Test
    void K11_storeThatForgetsWhatIsProtectedIsNoticed() {
        assertThat(firstFailure(weakened(BrokenStores::withoutProtections)))
                .containsPattern("is protected and gone");
    }

    @Test
    void K5_changingSnapshotIsDetected() {
        assertThat(firstFailure(weakened(BrokenStores::withoutSnapshots)))
                .containsPattern("(accounts hold|snapshot moved|the model has)");
    }

    @Test
    void K12_graphOnADiskThatLiesAboutSyncIsNoticed() {
        assertThat(firstFailure(new GraphScenario(true, UnaryOperator.identity())))
                .containsPattern(
                        "(had the commit|has no branch|does not exist, or was deleted|had been acknowledged)");
    }

    @Test
    void G2_graphWhoseReadsAreNotValidatedIsNoticed() {
        assertThat(firstFailure(new GraphScenario(false, BrokenStores::withoutValidation)))
                .containsPattern("(model|has an end|is a member twice|two people|is counted)");
    }

    @Test
    void G11_graphWhoseTokensAreForgottenIsNoticed() {
        assertThat(firstFailure(new GraphScenario(false, BrokenStores::withoutTokens)))
                .containsPattern("(is now reported|and at|model)");
    }

    @Test
    void K12_operationsOnADiskThatLiesAboutSyncAreNoticed() {
        assertThat(firstFailure(new OperationsScenario(true, UnaryOperator.identity())))
                .containsPattern("(is gone|is there as|effects|a part of)");
    }

    @Test
    void O4_operationsWhoseReadsAreNotValidatedAreNoticed() {
        assertThat(firstFailure(new OperationsScenario(false, BrokenStores::withoutValidation)))
                .containsPattern("(is gone|was made as|began before|effects|ended wrongly)");
    }

    @Test
    void F1_fleetOnADiskThatLiesAboutSyncIsNoticed() {
        assertThat(firstFailure(new FleetScenario(true, UnaryOperator.identity())))
                .containsPattern("(is gone|is now placed|the registry|is not found|was .*, is )");
    }

    @Test
    void F3_fleetWhoseReadsAreNotValidatedIsNoticed() {
        assertThat(firstFailure(new FleetScenario(false, BrokenStores::withoutValidation)))
                .containsPattern(
                        "(slots of|was placed|the indexes|outlives|subgraphs|was .*, is )");
    }

    @Test
    void F1_slotThatIsNotTakenInTheTransactionIsNoticed() {
        assertThat(firstFailure(new FleetScenario(false, BrokenStores::withoutIndexes)))
                .containsPattern("the indexes .* lack");
    }

    @Test
    void P4_promotionWhoseChecksAreNotPartOfItsTransactionIsNoticed() {
        assertThat(firstFailure(new QueryScenario(false, BrokenStores::withoutValidation)))
                .containsPattern("(made the release|a query read)");
    }

    @Test
    void P2_releaseThatTheStoreDoesNotKeepIsNoticed() {
        assertThat(firstFailure(new QueryScenario(false, BrokenStores::withoutProtections)))
                .containsPattern("a query failed.*is no longer retained");
    }

    @Test
    void P3_releaseOnADiskThatLiesAboutSyncIsNoticed() {
        assertThat(firstFailure(new QueryScenario(true, UnaryOperator.identity())))
                .containsPattern(
                        "(after a crash it is|a query read|The graph \\w+ does not exist)");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void K1_K2_leaseWithoutAProtectionIsNoticed(LeaseFault fault) {
        assertThat(firstFailure(new LeaseScenario(fault, false), CLUSTER_SEEDS))
                .contains("is not linearizable: no order explains read");
    }

    @Test
    void K12_replicatedLogOnDisksThatLieAboutSyncIsNoticed() {
        assertThat(firstFailure(new LeaseScenario(LeaseFault.NONE, true), CLUSTER_SEEDS))
                .containsPattern("(has two leaders|applied another entry|drops committed entries)");
    }

    @Test
    void K6_replicatedStoreThatDoesNotValidateReadsIsNoticed() {
        assertThat(
                        firstFailure(
                                new ClusterScenario(
                                        BrokenStores::withoutValidation, (_, log) -> log, 1)))
                .containsPattern("(accounts hold|order of stamps|on call|seats)");
    }

    @Test
    void K8_replicasThatApplyEntriesByTheirClocksAreNoticed() {
        var scenario =
                new ClusterScenario(UnaryOperator.identity(), BrokenLogs::withClockInApply, 1);
        assertThat(firstFailure(scenario)).containsPattern("(the replicas differ|accounts hold)");
    }

    @Test
    void K6_statementsWhoseReadsAreNotCheckedAreNoticed() {
        assertThat(firstFailure(new UpdateScenario(false, BrokenStores::withoutStatementReads)))
                .containsPattern("(the model has|in the model)");
    }

    @Test
    void K7_statementsWhoseTokensAreForgottenAreNoticed() {
        assertThat(firstFailure(new UpdateScenario(false, BrokenStores::withoutTokens)))
                .containsPattern("(its repetition has|commits without a statement|already exists)");
    }

    @Test
    void K12_statementsOnADiskThatLiesAboutSyncAreNoticed() {
        assertThat(firstFailure(new UpdateScenario(true, UnaryOperator.identity())))
                .containsPattern(
                        "(was acknowledged, and the head is|does not exist, or was deleted)");
    }
}
