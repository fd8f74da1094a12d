package dev.hedgerow.store.cluster;

import dev.hedgerow.consensus.ClockRange;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.commit.StoreClock;
import dev.hedgerow.store.log.EntryLog.Position;
import dev.hedgerow.store.replica.Replica;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the parts of one group share on this server.
 *
 * @param oracle the leader of the system group, as far as this server knows
 * @param machine with the wall clock of this machine
 */
record GroupContext(
        int number,
        ReplicatedLog log,
        Replica replica,
        Supplier<Optional<Leader>> oracle,
        StoreClock time,
        Environment machine) {

    /** The environment with the store's time. */
    Environment environment() {
        return machine.withTime(time);
    }

    /** Only the leader of the system group sets the time. */
    void onClocks(ClockRange clocks) {
        if (number == RaftGroups.SYSTEM) {
            time.lead(clocks, replica.state().newest().instant());
        }
    }

    Position applied() {
        return replica.applied(number);
    }
}
