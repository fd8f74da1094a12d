package dev.hedgerow.consensus;

import dev.hedgerow.kernel.InstanceId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a server knows about its group. It can be older than what other servers know.
 *
 * @param self this server
 * @param term the newest term that this server has seen. It is durable before the server votes in
 *     it.
 * @param leader the server that leads in this term, if it is known
 * @param voters the configuration in force: one set of servers, or two while the group changes. A
 *     decision needs a majority of each.
 */
public record Membership(
        InstanceId self, long term, Optional<InstanceId> leader, List<Set<InstanceId>> voters) {
    public Membership {
        voters = List.copyOf(voters);
    }
}
