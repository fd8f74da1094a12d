package dev.hedgerow.simulation.cluster;

import dev.hedgerow.kernel.InstanceId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An entry of a simulated log. The first entry of each term is empty.
 *
 * @param term of the leader that appended it
 * @param command for the state machine
 * @param voters the configuration that is in force from this entry on, the newer set first; empty
 *     if the entry does not change it
 */
record RaftEntry(long term, Optional<byte[]> command, List<Set<InstanceId>> voters) {
    static RaftEntry first(long term) {
        return new RaftEntry(term, Optional.empty(), List.of());
    }

    static RaftEntry command(long term, byte[] command) {
        return new RaftEntry(term, Optional.of(command), List.of());
    }

    static RaftEntry configuration(long term, List<Set<InstanceId>> voters) {
        return new RaftEntry(term, Optional.empty(), voters);
    }
}
