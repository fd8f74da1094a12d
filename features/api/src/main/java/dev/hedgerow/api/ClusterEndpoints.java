package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Constraint;
import java.util.Optional;

/** The members and the ranges of a cluster. */
public interface ClusterEndpoints {

    /** Shows the members of the cluster. */
    Endpoint<NoParameters, Cluster> SHOW_CLUSTER =
            Endpoint.get("/v1/cluster", NoParameters.class, Cluster.class).at(Site.SERVER);

    /** The ranges of the store and the Raft groups that own them. */
    Endpoint<NoParameters, Cluster.Ranges> LIST_RANGES =
            Endpoint.get("/v1/ranges", NoParameters.class, Cluster.Ranges.class).at(Site.SERVER);

    /**
     * Splits a table from its range, and gives it to a Raft group. Reads and writes continue. A
     * repeated request changes nothing. Requires the right to administer all graphs.
     */
    Endpoint<Cluster.Move, Cluster.Ranges> MOVE_RANGE =
            Endpoint.post("/v1/ranges/move", Cluster.Move.class, Cluster.Ranges.class)
                    .withoutKey()
                    .at(Site.SERVER);

    /**
     * Creates a token with which one server can join the cluster. Only this response contains it.
     * Requires the right to administer all graphs.
     */
    Endpoint<NoParameters, Cluster.JoinToken> CREATE_JOIN_TOKEN =
            Endpoint.post("/v1/cluster/tokens", NoParameters.class, Cluster.JoinToken.class)
                    .withStatus(201)
                    .withoutKey()
                    .at(Site.SERVER);

    /**
     * Gives a new server its certificate. The server signs the request with a join token, whose
     * secret it does not send.
     */
    Endpoint<NoParameters, Object> JOIN_CLUSTER =
            Endpoint.post("/v1/cluster/join", NoParameters.class, Object.class)
                    .reading(Endpoint.JSON, Object.class)
                    .withoutKey()
                    .withoutToken();

    /** Makes another member the leader. Requires the right to administer all graphs. */
    Endpoint<Cluster.ChangeLeader, Cluster> CHANGE_LEADER =
            Endpoint.post("/v1/cluster/leader", Cluster.ChangeLeader.class, Cluster.class)
                    .withoutKey()
                    .at(Site.SERVER);

    /**
     * Activates the newest format. All members must run and support it. Requires the right to
     * administer.
     */
    Endpoint<NoParameters, Cluster> UPGRADE_CLUSTER =
            Endpoint.post("/v1/cluster/upgrade", NoParameters.class, Cluster.class)
                    .withoutKey()
                    .at(Site.SERVER);

    /** Gives a running member a new key and certificate. Requires the right to administer. */
    Endpoint<OfMember, Cluster.MemberKey> ROTATE_MEMBER_KEY =
            Endpoint.post(
                            "/v1/cluster/members/{member}/rotate",
                            OfMember.class,
                            Cluster.MemberKey.class)
                    .withoutKey()
                    .at(Site.SERVER);

    /**
     * Names one member.
     *
     * @param member the id of the member
     */
    record OfMember(@Constraint(pattern = "^in_[0-9a-z]{26}$") String member) {}

    /**
     * Sets how long old versions of tables are kept on all members. A shorter retention deletes
     * history within minutes. Requires the right to administer all graphs.
     */
    Endpoint<Cluster.ChangeRetention, Cluster> CHANGE_RETENTION =
            Endpoint.post("/v1/cluster/retention", Cluster.ChangeRetention.class, Cluster.class)
                    .withoutKey()
                    .at(Site.SERVER);

    /**
     * Removes a member permanently. It is rejected if the remaining live members would not form a
     * majority. Requires the right to administer all graphs.
     */
    Endpoint<OfMember, Cluster> REMOVE_MEMBER =
            Endpoint.delete("/v1/cluster/members/{member}", OfMember.class, Cluster.class)
                    .withoutKey()
                    .at(Site.SERVER);

    /**
     * Reads everything that a member stores. Members with different checksums at the same timestamp
     * do not have the same data. Requires the right to administer all graphs.
     */
    Endpoint<ChecksumMemberRequest, Cluster.Checksum> CHECKSUM_MEMBER =
            Endpoint.get(
                            "/v1/cluster/members/{member}/checksum",
                            ChecksumMemberRequest.class,
                            Cluster.Checksum.class)
                    .at(Site.SERVER);

    /**
     * The request of {@link #CHECKSUM_MEMBER}.
     *
     * @param member the id of a member
     * @param at the timestamp of an earlier checksum, to compare with it
     */
    record ChecksumMemberRequest(
            @Constraint(pattern = "^in_[0-9a-z]{26}$") String member, Optional<String> at) {}
}
