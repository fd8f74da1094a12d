package dev.hedgerow.simulation.cluster;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulation.InvariantViolation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks what Raft guarantees: a term has one leader, and every server applies the same entries in
 * the same order.
 */
final class GroupInvariants {
    private final Map<Long, InstanceId> leaders = new HashMap<>();
    private final List<RaftEntry> entries = new ArrayList<>();

    void elected(long term, InstanceId server) {
        var other = leaders.putIfAbsent(term, server);
        InvariantViolation.unless(
                other == null, "term %d has two leaders: %s, %s", term, other, server);
    }

    void applied(long index, RaftEntry entry, InstanceId server) {
        if (index == entries.size() + 1) {
            entries.add(entry);
        }
        InvariantViolation.unless(
                index <= entries.size() && entries.get((int) index - 1).equals(entry),
                "%s applied another entry %d than other servers",
                server,
                index);
    }
}
