package dev.hedgerow.simulation.cluster;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The network, the disks and the invariants of one Raft group. */
final class SimulatedGroup {
    private final SimulatedWorld world;
    private final List<InstanceId> servers;
    private final boolean syncLies;
    private final SimulatedNetwork<RaftMessage> network;
    private final GroupInvariants invariants = new GroupInvariants();
    private final Map<InstanceId, RaftDisk> disks = new HashMap<>();
    private Duration applyDelayMax = Duration.ofSeconds(1);

    SimulatedGroup(SimulatedWorld world, List<InstanceId> servers, boolean syncLies) {
        this.world = world;
        this.servers = servers;
        this.syncLies = syncLies;
        network = new SimulatedNetwork<>(world);
    }

    SimulatedNetwork<RaftMessage> network() {
        return network;
    }

    void applyPromptly() {
        applyDelayMax = Duration.ofMillis(2);
    }

    boolean exists() {
        return !disks.isEmpty();
    }

    /** Opens the log of a process, with what earlier ones have synced. */
    SimulatedLog open(InstanceId server, Set<InstanceId> firstVoters, Environment environment) {
        List<RaftEntry> first =
                firstVoters.contains(server)
                        ? List.of(RaftEntry.configuration(1, List.of(firstVoters)))
                        : List.of();
        RaftDisk disk =
                disks.computeIfAbsent(server, _ -> new RaftDisk(first, syncLies, world.random()));
        List<InstanceId> others = servers.stream().filter(id -> !id.equals(server)).toList();
        return new SimulatedLog(
                server,
                new Raft(server, others, disk, network, environment, invariants),
                network,
                environment,
                invariants,
                applyDelayMax);
    }
}
