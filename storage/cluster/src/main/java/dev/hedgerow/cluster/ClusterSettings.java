package dev.hedgerow.cluster;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.MemberCertificate;
import dev.hedgerow.raft.RaftGroupOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * What a server knows about its cluster while it is stopped.
 *
 * @param cluster the id of the cluster, a UUID
 * @param member the id of this server
 * @param address at which other servers reach this one, {@code HOST:PORT}
 * @param members other servers with their addresses, at the time when this server joined
 * @param isFounder whether the cluster was made from the data of this server
 */
record ClusterSettings(
        String cluster,
        String member,
        String address,
        Map<String, String> members,
        boolean isFounder) {
    ClusterSettings {
        members = Map.copyOf(members);
    }

    /** The host of an address {@code HOST:PORT}. */
    static String host(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    InstanceId self() {
        return new InstanceId(member);
    }

    /** The options of the system group. */
    RaftGroupOptions group(
            ClusterFolder folder,
            Map<InstanceId, String> addresses,
            MemberCertificate certificate,
            long logBytes) {
        return new RaftGroupOptions(
                folder.log(),
                UUID.fromString(cluster),
                self(),
                addresses,
                isFounder,
                certificate,
                logBytes);
    }

    /** The addresses of all known servers, with this one. */
    Map<InstanceId, String> addresses() {
        var addresses = new HashMap<InstanceId, String>();
        members.forEach((id, where) -> addresses.put(new InstanceId(id), where));
        addresses.put(self(), address);
        return addresses;
    }
}
