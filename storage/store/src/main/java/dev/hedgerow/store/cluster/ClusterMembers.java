package dev.hedgerow.store.cluster;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Proposal.Verdict;
import dev.hedgerow.store.purge.Members;
import dev.hedgerow.store.replica.Replica;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The members and logs of all groups, for purges. */
record ClusterMembers(RaftGroups groups, GroupClients clients, Replica replica, Clock clock)
        implements Members {
    private static final String SERVICE = "purge";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public Optional<InstanceId> self() {
        return Optional.of(groups.system().membership().self());
    }

    @Override
    public List<InstanceId> others() {
        InstanceId self = self().orElseThrow();
        return groups.system().replicas().stream().filter(member -> !member.equals(self)).toList();
    }

    @Override
    public void serve(UnaryOperator<byte[]> handler) {
        groups.transport().serve(SERVICE, (_, request) -> handler.apply(request));
    }

    @Override
    public byte[] request(InstanceId member, byte[] request) {
        return groups.transport().request(member, SERVICE, request, TIMEOUT);
    }

    @Override
    public void appendToAllGroups() {
        // without a size, the sequencer would take it for a barrier, which needs no entry
        var nothing = new Proposal.Writes(Map.of(), List.of(), Set.of(), List.of(), 1);
        for (GroupClient group : all()) {
            if (group.propose(Proposal.Reads.NONE, nothing, clock.deadline(TIMEOUT))
                    instanceof Verdict.Failed(var failure)) {
                throw failure;
            }
        }
    }

    @Override
    public List<BooleanSupplier> rollLogs() {
        return all().stream().map(group -> group.log().roll()).toList();
    }

    @Override
    public boolean hasCopies() {
        return groups.hasCopies();
    }

    private List<GroupClient> all() {
        return IntStream.range(0, replica.state().groups())
                .mapToObj(group -> clients.get(group, clock.deadline(TIMEOUT)))
                .toList();
    }
}
