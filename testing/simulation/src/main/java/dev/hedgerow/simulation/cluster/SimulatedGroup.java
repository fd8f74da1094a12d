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
    private final List<InstanceId> nodes;
    private final boolean syncLies;
    private final SimulatedNetwork<RaftMessage> network;
    private final GroupInvariants invariants = new GroupInvariants();
    private final Map<InstanceId, RaftDisk> disks = new HashMap<>();
    private Duration applyDelayMax = Duration.ofSeconds(1);

    SimulatedGroup(SimulatedWorld world, List<InstanceId> nodes, boolean syncLies) {
        this.world = world;
        this.nodes = nodes;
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
    SimulatedLog open(InstanceId node, Set<InstanceId> firstVoters, Environment environment) {
        List<RaftEntry> first =
                firstVoters.contains(node)
                        ? List.of(RaftEntry.configuration(1, List.of(firstVoters)))
                        : List.of();
        RaftDisk disk =
                disks.computeIfAbsent(node, _ -> new RaftDisk(first, syncLies, world.random()));
        List<InstanceId> others = nodes.stream().filter(id -> !id.equals(node)).toList();
        return new SimulatedLog(
                node,
                new Raft(node, others, disk, network, environment, invariants),
                network,
                environment,
                invariants,
                applyDelayMax);
    }
}
