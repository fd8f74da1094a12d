package dev.hedgerow.simulation.lease;

import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;

/**
 * Clients of registers on a cluster whose leader answers reads under its lease.
 *
 * @param fault a missing protection, which the checker must detect
 * @param syncLies whether the disks report syncs that did not happen, which the checks must detect
 */
public record LeaseScenario(LeaseFault fault, boolean syncLies) implements Scenario {
    public LeaseScenario() {
        this(LeaseFault.NONE, false);
    }

    @Override
    public String name() {
        return "lease";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return new LeaseWorkload(world, this).play();
    }
}
