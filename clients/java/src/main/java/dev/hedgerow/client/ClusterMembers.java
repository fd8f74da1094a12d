package dev.hedgerow.client;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.Optional;

/** Lists and changes the members of a cluster. */
public final class ClusterMembers {
    private final Transport transport;

    ClusterMembers(Transport transport) {
        this.transport = transport;
    }

    public Cluster show() {
        return transport.get("/v1/cluster", Cluster.class);
    }

    /** The ranges of the store with their groups. */
    public Cluster.Ranges ranges() {
        return transport.get("/v1/ranges", Cluster.Ranges.class);
    }

    /** Splits keys from their range, and gives them to a group. A repeated call changes nothing. */
    public Cluster.Ranges move(Cluster.Move move) {
        return transport.post("/v1/ranges/move", move, null, Cluster.Ranges.class);
    }

    /** Creates a token with which one node can join. It is not shown again. */
    public Cluster.JoinToken createToken() {
        return transport.post("/v1/cluster/tokens", null, null, Cluster.JoinToken.class);
    }

    /** Makes another member the leader. */
    public Cluster transfer(String node) {
        return transfer(node, 0);
    }

    /** Makes another member the leader of a group. */
    public Cluster transfer(String node, int group) {
        return transport.post(
                "/v1/cluster/leader",
                new Cluster.ChangeLeader(node, Optional.of(group)),
                null,
                Cluster.class);
    }

    /**
     * The checksum of everything that a member stores.
     *
     * @param at the timestamp of an earlier checksum, to compare with it
     */
    public Cluster.Checksum checksum(String node, Optional<String> at) {
        String path = "/v1/cluster/members/%s/checksum".formatted(Paths.segment(node));
        return transport.get(
                at.map(timestamp -> path + "?at=" + timestamp).orElse(path),
                Cluster.Checksum.class);
    }

    /** Removes a member permanently. */
    public Cluster remove(String node) {
        return transport.delete("/v1/cluster/members/" + Paths.segment(node), null, Cluster.class);
    }

    /** Sets how long old versions stay readable on all members, 1 to 3,650 days. */
    public Cluster setRetention(int days) {
        return transport.post(
                "/v1/cluster/retention", new Cluster.ChangeRetention(days), null, Cluster.class);
    }

    /**
     * Activates the newest format, once all members support it. Older releases cannot start
     * afterwards.
     */
    public Cluster upgrade() {
        return transport.post("/v1/cluster/upgrade", null, null, Cluster.class);
    }

    /** Gives a running member a new key and certificate. */
    public Cluster.MemberKey rotateKey(String node) {
        return transport.post(
                "/v1/cluster/members/%s/rotate".formatted(Paths.segment(node)),
                null,
                null,
                Cluster.MemberKey.class);
    }
}
