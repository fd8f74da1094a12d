package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.log.TransactionId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prevents starvation between servers at hot keys. Without it, a writer on the leader always
 * commits while the transaction of another server is still in transit.
 *
 * <p>A server that has lost several conflicts on a key reserves it until its next commit. The
 * oldest reservation wins, as in wait-die (Rosenkrantz et al., TODS 1978), so two cannot block each
 * other. A reservation only causes conflicts, and never for blind writes. Confined to the
 * sequencer's thread.
 */
final class ContendedKeys {
    private static final int KEYS_MAX = 1_024;
    private static final int CONFLICTS_MIN = 3;

    /**
     * A server that still wants the key tries again within this time: a back-off and two requests.
     */
    private static final Duration RESERVED = Duration.ofMillis(100);

    private final Clock clock;

    /** In the order of their newest conflict. */
    private final LinkedHashMap<Key, Map<InstanceId, Conflicts>> keys = new LinkedHashMap<>();

    private long tickets;

    /**
     * The conflicts of one server on one key since its last commit.
     *
     * @param ticket lower for a server that has waited longer
     */
    private record Conflicts(long ticket, int count, Deadline end) {
        /** A reservation is not extended: its server can lose to blind writes each time. */
        Conflicts plus(Conflicts next) {
            return new Conflicts(ticket, count + 1, count < CONFLICTS_MIN ? next.end : end);
        }
    }

    ContendedKeys(Clock clock) {
        this.clock = clock;
    }

    /** A conflict, if the transaction changes a key for which another server has waited longer. */
    Optional<Proposal.Verdict.Conflicted> check(Proposal proposal) {
        TransactionId id = proposal.transaction;
        if (id == null || keys.isEmpty()) {
            return Optional.empty();
        }
        long own = Long.MAX_VALUE;
        long other = Long.MAX_VALUE;
        Key reserved = null;
        for (Key key : proposal.reads.keys()) {
            for (var member : current(key).entrySet()) {
                Conflicts conflicts = member.getValue();
                if (member.getKey().equals(id.member())) {
                    own = Math.min(own, conflicts.ticket);
                } else if (conflicts.count >= CONFLICTS_MIN
                        && conflicts.ticket < other
                        && proposal.writes.changes().containsKey(key)) {
                    other = conflicts.ticket;
                    reserved = key;
                }
            }
        }
        return other < own
                ? Optional.of(new Proposal.Verdict.Conflicted(reserved))
                : Optional.empty();
    }

    private Map<InstanceId, Conflicts> current(Key key) {
        Map<InstanceId, Conflicts> members = keys.get(key);
        if (members == null) {
            return Map.of();
        }
        members.values().removeIf(conflicts -> conflicts.end.passed(clock));
        if (members.isEmpty()) {
            keys.remove(key);
        }
        return members;
    }

    void recordConflict(Proposal proposal, @Nullable Key key) {
        TransactionId id = proposal.transaction;
        if (id == null || key == null || !proposal.reads.keys().contains(key)) {
            return;
        }
        var members = new LinkedHashMap<>(current(key));
        members.merge(
                id.member(),
                new Conflicts(tickets++, 1, clock.deadline(RESERVED)),
                Conflicts::plus);
        keys.putLast(key, members);
        if (keys.size() > KEYS_MAX) {
            keys.pollFirstEntry();
        }
    }

    /** Ends the turn of the transaction's server. */
    void recordCommit(Proposal proposal) {
        TransactionId id = proposal.transaction;
        if (id == null || keys.isEmpty()) {
            return;
        }
        for (Key key : proposal.reads.keys()) {
            Map<InstanceId, Conflicts> members = keys.get(key);
            if (members != null) {
                members.remove(id.member());
            }
        }
    }
}
