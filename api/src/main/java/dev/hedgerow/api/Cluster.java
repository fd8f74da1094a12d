package dev.hedgerow.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A cluster with its members. */
public record Cluster(String id, List<Member> members) {
    /**
     * A member.
     *
     * @param node the id of its instance
     * @param address for other nodes, {@code HOST:PORT}
     * @param role {@code leader}, {@code voter}, or {@code learner}, which has a copy of the data
     *     and does not vote
     * @param silentMillis the time since its last answer to the leader
     */
    public record Member(String node, String address, String role, Optional<Long> silentMillis) {}

    /**
     * What a member stores.
     *
     * @param at the timestamp at which it was read, as the id of a commit
     * @param rows of all graphs, tables and registries
     * @param crc CRC-32C of all rows, in hexadecimal digits
     */
    public record Checksum(String node, String at, long rows, String crc) {}

    /** A token with which one node can join. */
    public record JoinToken(String token, Instant expiresAt) {}

    /** The ranges of the store. A cluster has one, with all keys. */
    public record Ranges(List<Range> ranges) {}

    /**
     * Keys that one Raft group replicates.
     *
     * @param term grows with every election
     * @param committed the index of the newest committed log entry
     */
    public record Range(String group, long term, long committed, List<Replica> replicas) {}

    /**
     * The copy of a range on one member. Its numbers are empty if the member does not answer.
     *
     * @param role as in {@link Member}
     * @param behind the committed log entries that it has not applied
     * @param bytes its approximate size on disk
     */
    public record Replica(
            String node,
            String address,
            String role,
            Optional<Long> behind,
            Optional<Long> bytes) {}
}
