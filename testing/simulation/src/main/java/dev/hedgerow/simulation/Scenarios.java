package dev.hedgerow.simulation;

import dev.hedgerow.simulation.cells.CellsScenario;
import dev.hedgerow.simulation.consistency.ConsistencyScenario;
import dev.hedgerow.simulation.erasure.ErasureScenario;
import dev.hedgerow.simulation.fleet.FleetScenario;
import dev.hedgerow.simulation.graph.GraphScenario;
import dev.hedgerow.simulation.lease.LeaseScenario;
import dev.hedgerow.simulation.migration.MigrationScenario;
import dev.hedgerow.simulation.operations.OperationsScenario;
import dev.hedgerow.simulation.query.QueryScenario;
import dev.hedgerow.simulation.store.ClusterScenario;
import dev.hedgerow.simulation.store.StoreScenario;
import dev.hedgerow.simulation.update.TransactionScenario;
import dev.hedgerow.simulation.update.UpdateScenario;
import dev.hedgerow.simulationruntime.DeterminismCheck;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.util.List;

/** Lists and runs all simulation scenarios. */
public final class Scenarios {
    public static final List<Scenario> ALL =
            List.of(
                    new StoreScenario(),
                    new GraphScenario(),
                    new OperationsScenario(),
                    new FleetScenario(),
                    new QueryScenario(),
                    new UpdateScenario(),
                    new TransactionScenario(),
                    new MigrationScenario(),
                    new ErasureScenario(1),
                    new ErasureScenario(3),
                    new CellsScenario(1),
                    new CellsScenario(3),
                    new LeaseScenario(),
                    new ClusterScenario(1),
                    new ClusterScenario(3),
                    new ConsistencyScenario(1),
                    new ConsistencyScenario(3));

    private Scenarios() {}

    /** Runs one seed of one scenario. */
    public static WorkloadStatistics play(Scenario scenario, long seed) {
        return play(scenario, new SimulatedWorld(seed));
    }

    /** Runs without logging: the messages would be about injected faults. */
    private static WorkloadStatistics play(Scenario scenario, SimulatedWorld world) {
        return LogLevels.silenced("dev.hedgerow", () -> scenario.play(world));
    }

    /** Runs one seed twice, and fails if the runs differ. */
    static void checkDeterminism(Scenario scenario, long seed) {
        DeterminismCheck.check(seed, world -> play(scenario, world));
    }
}
