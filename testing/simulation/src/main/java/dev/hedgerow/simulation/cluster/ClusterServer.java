package dev.hedgerow.simulation.cluster;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulationruntime.SimulatedServer;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A machine of a simulated cluster with its disk, over several processes.
 *
 * @param <P> the program that runs on it
 */
public final class ClusterServer<P> {

    private final InstanceId id;
    private final SimulatedServer machine;

    private @Nullable ServerProcess process;
    private @Nullable P program;

    ClusterServer(InstanceId id, SimulatedServer machine) {
        this.id = id;
        this.machine = machine;
    }

    public InstanceId id() {
        return id;
    }

    public SimulatedServer machine() {
        return machine;
    }

    /** The running process; empty after a crash. */
    public Optional<ServerProcess> process() {
        return Optional.ofNullable(process);
    }

    /** The program, after it has started. */
    public Optional<P> program() {
        return Optional.ofNullable(program);
    }

    void begin(ServerProcess process) {
        this.process = process;
    }

    void started(P program) {
        this.program = program;
    }

    void end() {
        process = null;
        program = null;
    }

    /** The term in which this server leads; 0 if it does not. */
    public long leads(int group) {
        return log(group).map(SimulatedLog::leads).orElse(0L);
    }

    Optional<SimulatedLog> log(int group) {
        return process().flatMap(running -> running.log(group));
    }

    /** Every voter that this server knows of; empty if it is down. */
    Set<InstanceId> voters(int group) {
        return log(group).map(SimulatedLog::voters).orElse(Set.of());
    }

    @Override
    public String toString() {
        return "%s: %s".formatted(id, process == null ? "down" : process);
    }
}
