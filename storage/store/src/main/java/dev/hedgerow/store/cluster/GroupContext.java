package dev.hedgerow.store.cluster;

import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.log.EntryLog.Position;
import dev.hedgerow.store.replica.Replica;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the parts of one group share on this node.
 *
 * @param oracle the leader of the system group, as far as this node knows
 */
record GroupContext(
        int number,
        ReplicatedLog log,
        Replica replica,
        Supplier<Optional<Leader>> oracle,
        Environment environment) {
    Position applied() {
        return replica.applied(number);
    }
}
