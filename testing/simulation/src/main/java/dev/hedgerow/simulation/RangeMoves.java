package dev.hedgerow.simulation;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Moves random ranges between Raft groups.
 *
 * @param groups how many the store gets; with one, nothing moves
 * @param bounds of the ranges, in ascending order
 */
public record RangeMoves(int groups, List<Key> bounds, RandomGenerator random) {
    private static final long PAUSE_MAX = Duration.ofSeconds(4).toNanos();

    /** Gives the ranges between the bounds to the groups in turn. The cluster has no faults. */
    public void spread(Store store) {
        for (int group = 1; group < groups; group++) {
            var ranges = new ArrayList<KeyRange>();
            for (int from = group; from + 1 < bounds.size(); from += groups) {
                ranges.add(new KeyRange(bounds.get(from), bounds.get(from + 1)));
            }
            store.move(ranges, group);
        }
    }

    /** Moves ranges until the process ends. Groups that do not exist yet are created. */
    public void start(Store store, Environment environment) {
        if (groups > 1) {
            environment.threads().start("moves", () -> work(store, environment.clock()));
        }
    }

    private void work(Store store, Clock clock) {
        while (true) {
            clock.sleep(Duration.ofNanos(random.nextLong(PAUSE_MAX)));
            int from = random.nextInt(bounds.size() - 1);
            int to = Math.min(from + random.nextInt(1, 4), bounds.size() - 1);
            try {
                store.move(
                        List.of(new KeyRange(bounds.get(from), bounds.get(to))),
                        random.nextInt(groups));
            } catch (HedgerowException _) {
                // the clients must not notice whether it has happened
            }
        }
    }
}
