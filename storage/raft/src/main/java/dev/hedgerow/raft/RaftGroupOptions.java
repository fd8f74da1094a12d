package dev.hedgerow.raft;

import dev.hedgerow.kernel.InstanceId;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;

/**
 * A group of servers with one log, seen by one of them.
 *
 * @param folder for the log of this server
 * @param group the same on all servers
 * @param self this server
 * @param addresses of known members and of this server, as {@code HOST:PORT}. After the first
 *     start, the log knows the members.
 * @param isNew whether the first start founds the group. Otherwise this server waits until the
 *     leader {@linkplain GroupMembers#add adds} it.
 * @param keptBytes how much of the log is kept for servers that were stopped, approximately
 */
public record RaftGroupOptions(
        Path folder,
        UUID group,
        InstanceId self,
        Map<InstanceId, String> addresses,
        boolean isNew,
        MemberCertificate certificate,
        long keptBytes) {
    public RaftGroupOptions {
        addresses = Map.copyOf(addresses);
        if (!addresses.containsKey(self)) {
            throw new IllegalArgumentException(
                    "The cluster's member list has no address for this server (%s)"
                            .formatted(self));
        }
    }

    /** The address on which this server listens. */
    public String address() {
        return String.valueOf(addresses.get(self));
    }

    /** The port of that address. */
    public int port() {
        String address = address();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
