package dev.hedgerow.simulation;

import dev.hedgerow.simulationruntime.SimulatedWorld;

/**
 * One simulation run: several runs of a machine with faults, then one without faults, in which all
 * clients settle and everything is checked.
 */
public final class SimulationRun {
    private final SimulatedWorld world;
    private final Workload workload;

    private SimulationRun(SimulatedWorld world, Workload workload) {
        this.world = world;
        this.workload = workload;
    }

    /**
     * Runs a workload to its end.
     *
     * @throws dev.hedgerow.simulationruntime.SimulationFailure with the seed, if a check fails
     */
    public static WorkloadStatistics play(SimulatedWorld world, Workload workload) {
        var run = new SimulationRun(world, workload);
        world.play(run::run);
        return WorkloadStatistics.of(world, workload.setup().counts());
    }

    private void run() {
        Workload.Setup setup = workload.setup();
        Machine machine = setup.machine();
        Workload.Phases phases = setup.phases();
        workload.begin();
        for (int lives = world.random().nextInt(2, phases.livesBound()); lives > 0; lives--) {
            machine.runWithFaults(phases.life(), workload::work);
            setup.counts().crash();
        }
        workload.endFaults();
        Workload.Settlement settlement = workload.settle(machine.runWithoutFaults());
        for (int pauses = 0; !settlement.isComplete(); pauses++) {
            InvariantViolation.unless(
                    pauses < phases.pausesMax(), "the run does not settle: %s", settlement.open());
            settlement.advance();
            world.outside().clock().sleep(phases.pause());
        }
        settlement.check();
    }
}
