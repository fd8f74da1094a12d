package dev.hedgerow.simulation.cluster;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** One process of a server with its logs. A program gets it when it starts. */
public final class ServerProcess {
    private final InstanceId id;
    private final Environment environment;
    private final PeerTransport transport;
    private final List<SimulatedGroup> groups;
    private final List<SimulatedLog> logs = new ArrayList<>();

    ServerProcess(
            InstanceId id,
            Environment environment,
            PeerTransport transport,
            List<SimulatedGroup> groups,
            Set<InstanceId> firstVoters) {
        this.id = id;
        this.environment = environment;
        this.transport = transport;
        this.groups = groups;
        logs.add(groups.getFirst().open(id, firstVoters, environment));
    }

    public InstanceId id() {
        return id;
    }

    public Environment environment() {
        return environment;
    }

    public PeerTransport transport() {
        return transport;
    }

    /** The log of the system group. */
    public SimulatedLog log() {
        return logs.getFirst();
    }

    /** The log of a group, if this process has opened it. */
    Optional<SimulatedLog> log(int group) {
        return group < logs.size() ? Optional.of(logs.get(group)) : Optional.empty();
    }

    /**
     * @param around can replace each log
     */
    public RaftGroups groups(UnaryOperator<ReplicatedLog> around) {
        ReplicatedLog system = around.apply(log());
        return new RaftGroups() {
            @Override
            public ReplicatedLog system() {
                return system;
            }

            @Override
            public byte[] configuration() {
                return Tuple.ofAll(log().voters().stream().map(InstanceId::value).sorted().toList())
                        .encode();
            }

            @Override
            public ReplicatedLog open(int group, byte[] configuration) {
                Set<InstanceId> voters =
                        Tuple.decode(configuration).elements().stream()
                                .map(voter -> new InstanceId(String.valueOf(voter)))
                                .collect(Collectors.toSet());
                logs.add(group, groups.get(group).open(id, voters, environment));
                return around.apply(logs.get(group));
            }

            @Override
            public PeerTransport transport() {
                return transport;
            }
        };
    }

    @Override
    public String toString() {
        return logs.toString();
    }
}
