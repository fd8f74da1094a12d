package dev.hedgerow.service;

import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ClusterMember;
import dev.hedgerow.cluster.ClusterStatus;
import dev.hedgerow.cluster.JoinAnswer;
import dev.hedgerow.cluster.JoinRequest;
import dev.hedgerow.cluster.ReplicaStatus;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.store.Store;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Lists and changes the members of the node's cluster. */
public final class ClusterUseCases {
    private static final System.Logger LOG = System.getLogger(ClusterUseCases.class.getName());

    private final ServiceDependencies serviceDependencies;
    private final Authorizer authorizer;

    ClusterUseCases(ServiceDependencies serviceDependencies, Authorizer authorizer) {
        this.serviceDependencies = serviceDependencies;
        this.authorizer = authorizer;
    }

    private Cluster cluster() {
        return serviceDependencies
                .cluster()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "This node runs alone; stop it, and make it a cluster with 'hedgerow cluster init'"));
    }

    /** The members of a cluster with its id. */
    public record Members(String cluster, List<ClusterMember> members) {
        public Members {
            members = List.copyOf(members);
        }
    }

    /** A join token, which is not shown again. */
    public record CreatedToken(String token, Instant expires) {}

    /**
     * @throws HedgerowException WRONG_STATE if the node runs alone
     */
    public Members members(Principal principal) {
        authorizer.checkTenant(principal, AccessLevel.READ, "list the members of the cluster");
        return new Members(cluster().id(), cluster().members());
    }

    /** A replica, whose status is empty if its member does not answer. */
    public record Replica(ClusterMember member, Optional<ReplicaStatus> status) {}

    /** The range of all keys, with the state of its log before the replicas were asked. */
    public record Range(String group, long term, long committed, List<Replica> replicas) {}

    /**
     * @throws HedgerowException WRONG_STATE if the node runs alone
     */
    public Range range(Principal principal) {
        List<ClusterMember> members = members(principal).members();
        ClusterStatus log = cluster().status();
        return new Range(
                cluster().id(),
                log.term(),
                log.committed(),
                members.stream()
                        .map(each ->
                                new Replica(each, cluster().replica(new InstanceId(each.node()))))
                        .toList());
    }

    /** Creates a token with which one node can join the cluster. */
    public CreatedToken createToken(Principal principal) {
        authorizer.checkTenant(principal, AccessLevel.ADMINISTER, "let nodes join the cluster");
        Instant now = serviceDependencies.environment().clock().instant();
        String token = cluster().createToken();
        LOG.log(Level.INFO, "join token created by {0}", principal.actor());
        return new CreatedToken(token, now.plus(Cluster.TOKEN_VALID));
    }

    /** Gives a new node its certificate. The request proves itself with a join token. */
    public JoinAnswer admit(JoinRequest request) {
        JoinAnswer answer = cluster().admit(request);
        LOG.log(Level.INFO, "{0} at {1} joins the cluster", request.node(), request.address());
        return answer;
    }

    /** Makes another member the leader. */
    public Members transfer(Principal principal, String node) {
        authorizer.checkTenant(principal, AccessLevel.ADMINISTER, "change the leader");
        return new Members(cluster().id(), cluster().transfer(new InstanceId(node)));
    }

    /** The checksum of a member's data at a timestamp. */
    public record MemberChecksum(String node, CommitTimestamp at, Store.Checksum checksum) {}

    /**
     * Reads all data of a member.
     *
     * @param at the timestamp of an earlier checksum, to compare with it
     */
    public MemberChecksum checksum(Principal principal, String node, Optional<CommitTimestamp> at) {
        authorizer.checkTenant(principal, AccessLevel.ADMINISTER, "verify the members");
        CommitTimestamp read = at.orElseGet(cluster()::now);
        return new MemberChecksum(node, read, cluster().checksum(new InstanceId(node), read));
    }

    /**
     * Removes a member permanently.
     *
     * @throws HedgerowException WRONG_STATE if the members that run would be no majority
     */
    public Members remove(Principal principal, String node) {
        authorizer.checkTenant(principal, AccessLevel.ADMINISTER, "remove nodes");
        List<ClusterMember> left = cluster().remove(new InstanceId(node));
        serviceDependencies.fleet().retire(new InstanceId(node));
        LOG.log(Level.INFO, "{0} removed from the cluster by {1}", node, principal.actor());
        return new Members(cluster().id(), left);
    }
}
