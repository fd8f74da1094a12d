package dev.hedgerow.simulation.store;

import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The transactions of {@link StoreScenario} on three servers that replicate the store.
 *
 * @param around replaces the store of each server by one that lacks a protection
 * @param logs replaces the log of each process likewise
 * @param groups the number of Raft groups between which the rows move
 */
public record ClusterScenario(
        UnaryOperator<Store> around,
        BiFunction<Environment, ReplicatedLog, ReplicatedLog> logs,
        int groups)
        implements Scenario {
    public ClusterScenario(int groups) {
        this(UnaryOperator.identity(), (_, log) -> log, groups);
    }

    @Override
    public String name() {
        return groups == 1 ? "cluster" : "cluster-groups";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return new ClusterWorkload(world, around, logs, groups).play();
    }
}
