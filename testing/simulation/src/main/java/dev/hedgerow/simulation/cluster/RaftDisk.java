package dev.hedgerow.simulation.cluster;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.InstanceId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The term, the vote and the log that a server has stored. A crash loses what was not synced. */
final class RaftDisk {
    private static final long LATENCY = Duration.ofMillis(1).toNanos();
    private static final long LONG_LATENCY = Duration.ofMillis(40).toNanos();

    /** The content of the disk. */
    record State(long term, Optional<InstanceId> vote, List<RaftEntry> log) {}

    private final RandomGenerator random;
    private final boolean syncLies;
    private State synced;

    /**
     * @param log the first entries, which are of term 1
     * @param syncLies whether the disk reports syncs that did not happen
     */
    RaftDisk(List<RaftEntry> log, boolean syncLies, RandomGenerator random) {
        this.random = random;
        this.syncLies = syncLies;
        synced = new State(1, Optional.empty(), log);
    }

    State read() {
        return synced;
    }

    /** Writes and syncs. A crash before it returns can lose the write or keep it. */
    void write(State state, Clock clock) {
        if (!syncLies && random.nextBoolean()) {
            synced = state;
        }
        long latency = random.nextLong(random.nextInt(32) == 0 ? LONG_LATENCY : LATENCY);
        clock.sleep(Duration.ofNanos(latency));
        if (!syncLies || random.nextInt(8) == 0) {
            synced = state;
        }
    }
}
