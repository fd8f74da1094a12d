package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.VolumeProvider;
import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.util.function.UnaryOperator;

/**
 * Instances with volumes and graphs that crash, and that run twice at the same time.
 *
 * @param lie an injected fault that the checks must detect
 * @param around replaces the store by one that lacks a protection
 * @param provider replaces the volumes by ones that lack a protection
 */
public record FleetScenario(
        InjectedFault lie, UnaryOperator<Store> around, UnaryOperator<VolumeProvider> provider)
        implements Scenario {
    /** An injected fault below the fleet. */
    public enum InjectedFault {
        NONE,
        /** The disk of the store reports syncs that did not happen. */
        STORE_SYNC,
        /** The disk of the volumes reports syncs that did not happen. */
        FILE_SYNC,
        /** The disk grants every lock to every process. */
        FILE_LOCK
    }

    public FleetScenario() {
        this(InjectedFault.NONE, UnaryOperator.identity(), UnaryOperator.identity());
    }

    @Override
    public String name() {
        return "fleet";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return SimulationRun.play(world, new FleetWorkload(world, this));
    }
}
