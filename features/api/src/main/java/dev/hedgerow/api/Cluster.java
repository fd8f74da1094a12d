package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A cluster with its members.
 *
 * @param retentionDays how long old versions of tables, operations and tokens are kept
 * @param format the format version of the data and messages that the members write
 */
public record Cluster(String id, List<Member> members, int retentionDays, int format) {
    /**
     * The certificate of a member.
     *
     * @param generation how often its key was replaced
     */
    public record MemberKey(String member, long generation) {}

    /**
     * A member.
     *
     * @param id the id of its instance
     * @param address the address at which other members reach it, as {@code HOST:PORT}
     * @param role {@code leader}, {@code voter}, or {@code learner}, which has a copy of the data
     *     and does not vote
     * @param silentMillis the time since its last answer to the leader
     */
    public record Member(
            String id,
            String address,
            @Constraint(oneOf = {"leader", "voter", "learner"}) String role,
            Optional<Long> silentMillis) {}

    /**
     * What a member stores.
     *
     * @param at the timestamp at which the member was read
     * @param rows rows of all graphs, tables and registries
     * @param crc CRC-32C of all rows, in hexadecimal digits
     */
    @SchemaName("MemberChecksum")
    public record Checksum(String member, String at, long rows, String crc) {}

    /** A token with which one server can join. */
    public record JoinToken(String token, Instant expiresAt) {}

    /** The ranges of the store in the order of their keys, and the groups that own them. */
    public record Ranges(List<Range> ranges, List<Group> groups) {}

    /**
     * An interval of keys.
     *
     * @param from the first key
     * @param to the first key after the range
     * @param group the Raft group that owns the range
     * @param generation the commit that gave it to this group
     * @param content what was moved, for example {@code graph shop}
     */
    public record Range(
            String from,
            String to,
            int group,
            Optional<String> generation,
            Optional<String> content) {}

    /**
     * A request to move either a table or a range to a Raft group.
     *
     * @param group an existing group, or the next number for a new one
     * @param segment only these items of the table, as in a parallel scan: {@code 0/2} is the first
     *     half
     * @param range the first key of a range
     */
    @SchemaName("MoveRange")
    public record Move(
            @Constraint(min = 0, max = 7) int group,
            Optional<String> table,
            Optional<String> segment,
            Optional<String> range) {

        public static Move ofTable(String table, Optional<String> segment, int group) {
            return new Move(group, Optional.of(table), segment, Optional.empty());
        }
    }

    /**
     * A Raft group.
     *
     * @param term grows with every election
     * @param committed the index of the newest committed log entry
     */
    public record Group(int group, long term, long committed, List<Replica> replicas) {}

    /**
     * The copy of a group on one member. Its numbers are empty if the member does not answer.
     *
     * @param role {@code leader}, {@code voter} or {@code learner}
     * @param behind the committed log entries that it has not applied
     * @param bytes the approximate size of the member's storage for all groups
     * @param clockOffsetMillis how far the member's wall clock is ahead of the cluster's time
     */
    public record Replica(
            String member,
            String address,
            @Constraint(oneOf = {"leader", "voter", "learner"}) String role,
            Optional<Long> behind,
            Optional<Long> bytes,
            Optional<Long> clockOffsetMillis) {}

    /** A request to change how long old versions stay readable. */
    public record ChangeRetention(@Constraint(min = 1, max = 3650) int days) {}

    /** A request to change the leader. */
    public record ChangeLeader(
            String member, @Constraint(min = 0, byDefault = "0") Optional<Integer> group) {}
}
