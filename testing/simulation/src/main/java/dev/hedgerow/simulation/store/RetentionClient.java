package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A client that protects past timestamps and checks that they stay readable. It records only what
 * is certain.
 */
final class RetentionClient {
    private static final int NAMES = 3;

    private final History history;
    private final RandomGenerator random;
    private final TreeMap<Integer, CommitTimestamp> kept = new TreeMap<>();

    RetentionClient(History history, RandomGenerator random) {
        this.history = history;
        this.random = random;
    }

    /** Changes and checks protections until its thread ends. */
    void work(Store store, Environment environment) {
        while (true) {
            environment.clock().sleep(Duration.ofNanos(random.nextLong(8_000_000)));
            try {
                switch (random.nextInt(4)) {
                    case 0 ->
                            history.earlier(random)
                                    .ifPresent(at -> protect(store, random.nextInt(NAMES), at));
                    case 1 -> unprotect(store, random.nextInt(NAMES));
                    default -> check(store);
                }
            } catch (HedgerowException _) {
                // the store is closed or its disk has failed
            }
        }
    }

    private void protect(Store store, int name, CommitTimestamp at) {
        change(
                store,
                name,
                tx -> tx.protect(TestKeys.DATA.key("protected", name), KeyRange.ALL, at));
        kept.put(name, at);
    }

    private void unprotect(Store store, int name) {
        change(store, name, tx -> tx.unprotect(TestKeys.DATA.key("protected", name)));
    }

    /**
     * Changes a protection. Until the outcome is known, the set of protected timestamps is unknown.
     */
    private void change(Store store, int name, Consumer<Transaction> how) {
        var before = kept.remove(name);
        try {
            store.transact(tx -> {
                how.accept(tx);
                return name;
            });
        } catch (HedgerowException e) {
            if (e.failure() == Failure.HISTORY_GONE && before != null) {
                kept.put(name, before);
            }
            throw e;
        }
    }

    /** Checks that each protected timestamp still has the same rows. */
    void check(Store store) {
        List<CommitTimestamp> moments = new ArrayList<>(kept.values());
        for (CommitTimestamp at : moments) {
            try (var snapshot = store.snapshot(at)) {
                history.observedPast(random.nextLong(), snapshot);
            } catch (HedgerowException e) {
                boolean stillKept = kept.containsValue(at);
                InvariantViolation.unless(
                        !stillKept || e.failure() != Failure.HISTORY_GONE,
                        "%s is protected and gone",
                        at);
            }
        }
    }
}
