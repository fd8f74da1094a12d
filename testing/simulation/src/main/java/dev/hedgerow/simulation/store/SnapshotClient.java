package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A client that opens snapshots, now or in the past, and checks that each is complete and does not
 * change.
 */
final class SnapshotClient {
    private final History history;
    private final HorizonCheck horizon;
    private final RandomGenerator random;

    SnapshotClient(History history, HorizonCheck horizon, RandomGenerator random) {
        this.history = history;
        this.horizon = horizon;
        this.random = random;
    }

    /** Reads snapshots until its thread ends. */
    void work(Store store, Environment environment) {
        while (true) {
            environment.clock().sleep(Duration.ofNanos(random.nextLong(8_000_000)));
            horizon.look(store);
            try {
                if (random.nextInt(4) == 0) {
                    history.earlier(random).ifPresent(at -> lookBack(store, at));
                } else {
                    look(store, environment);
                }
            } catch (HedgerowException _) {
                // the store is closed or its disk has failed, so there is nothing to check
            }
        }
    }

    private void look(Store store, Environment environment) {
        CommitTimestamp before = history.floor();
        CommitTimestamp visible = store.lastCommitted();
        try (var snapshot = store.snapshot()) {
            InvariantViolation.unless(
                    !visible.isAfter(snapshot.stamp()),
                    "a read at %s is older than %s, for which watches have fired on its server",
                    snapshot.stamp(),
                    visible);
            checkInvariants(snapshot);
            var readOnly = new RandomTransaction.ReadOnly(random.nextLong());
            ObservedReads first = readOnly.reads(snapshot);
            environment.clock().sleep(Duration.ofNanos(random.nextLong(5_000_000)));
            InvariantViolation.unless(
                    readOnly.reads(snapshot).isSameAs(first),
                    "a snapshot moved: %s",
                    snapshot.stamp());
            history.observed(readOnly, before, snapshot.stamp(), first);
        }
    }

    private void lookBack(Store store, CommitTimestamp at) {
        try (var snapshot = store.snapshot(at)) {
            history.observedPast(random.nextLong(), snapshot);
        } catch (HedgerowException e) {
            InvariantViolation.unless(
                    e.failure() != Failure.HISTORY_GONE || store.oldestReadable().isAfter(at),
                    "%s is gone and the horizon is %s",
                    at,
                    store.oldestReadable());
        }
    }

    /** Invariants that every transaction preserves and every snapshot must show. */
    static void checkInvariants(Reader reader) {
        long sum = 0;
        for (int account = 0; account < TestKeys.ACCOUNTS; account++) {
            sum += number(reader, TestKeys.account(account));
        }
        InvariantViolation.unless(
                sum == TestKeys.ACCOUNTS * TestKeys.OPENING_BALANCE,
                "the accounts hold %d together at %s",
                sum,
                reader.stamp());
        for (int pair = 0; pair < TestKeys.PAIRS; pair++) {
            InvariantViolation.unless(
                    number(reader, TestKeys.onCall(pair, 0))
                                    + number(reader, TestKeys.onCall(pair, 1))
                            > 0,
                    "pair %d has no member on call at %s",
                    pair,
                    reader.stamp());
        }
        for (int day = 0; day < TestKeys.DAYS; day++) {
            int taken = reader.scan(TestKeys.seats(day), 100, Reader.Direction.ASCENDING).size();
            InvariantViolation.unless(
                    taken <= TestKeys.SEATS,
                    "day %d has %d seats at %s",
                    day,
                    taken,
                    reader.stamp());
        }
    }

    private static long number(Reader reader, dev.hedgerow.store.Key key) {
        Optional<Reader.Entry> entry = reader.get(key);
        return RandomTransaction.number(entry);
    }
}
