package dev.hedgerow.testsupport;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.kernel.Environment;
import java.util.List;

/** The groups of two servers in one process. The first server leads all of them. */
final class InProcessCluster {
    private final List<InProcessGroup> groups;

    /**
     * @param logs the committed entries of each group that can exist
     */
    InProcessCluster(List<List<byte[]>> logs, Environment environment) {
        groups = logs.stream().map(entries -> new InProcessGroup(entries, environment)).toList();
    }

    RaftGroups leader() {
        return new Node(groups.stream().map(InProcessGroup::leader).toList());
    }

    RaftGroups follower() {
        return new Node(groups.stream().map(InProcessGroup::follower).toList());
    }

    private record Node(List<InProcessGroup.Member> logs) implements RaftGroups {
        @Override
        public ReplicatedLog system() {
            return logs.getFirst();
        }

        /** Empty, because the members never change. */
        @Override
        public byte[] configuration() {
            return new byte[0];
        }

        @Override
        public ReplicatedLog open(int group, byte[] configuration) {
            return logs.get(group);
        }

        @Override
        public PeerTransport transport() {
            return logs.getFirst();
        }
    }
}
