package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Compares the outcomes that clients got with the content of the store. */
final class SerializabilityChecker {
    private record Row(ClientTransaction attempt, long hash) {}

    private final History history;

    SerializabilityChecker(History history) {
        this.history = history;
    }

    /**
     * Checks that every acknowledged transaction exists at its timestamp, and no refused one does.
     */
    void checkAcknowledged(Reader reader) {
        long found = 0;
        for (ClientTransaction clientTransaction : history.attempts()) {
            if (clientTransaction.onlyReads()) {
                continue;
            }
            var stamp = reader.get(TestKeys.ledger(clientTransaction.number())).map(Entry::stamp);
            switch (clientTransaction.state()) {
                case ACKNOWLEDGED -> {
                    InvariantViolation.unless(
                            stamp.equals(clientTransaction.stamp()),
                            "%s was acknowledged at %s and is in the store at %s",
                            clientTransaction,
                            clientTransaction.stamp(),
                            stamp);
                    found++;
                }
                case REFUSED ->
                        InvariantViolation.unless(
                                stamp.isEmpty(),
                                "%s was refused and is in the store at %s",
                                clientTransaction,
                                stamp);
                case OPEN -> {}
            }
        }
        history.counts().recover(found);
    }

    /** Replays the ledger on a model and compares every step and the end. */
    void replay(Reader reader) {
        var model = new Model();
        ledger(reader).forEach((commitTimestamp, row) -> replay(model, commitTimestamp, row));
        for (var observation : history.observations()) {
            ObservedReads expected = observation.look().reads(model.at(observation.stamp()));
            InvariantViolation.unless(
                    expected.isSameAs(observation.reads()),
                    "%s at %s saw%n%s%nbut the model has%n%s",
                    observation.look(),
                    observation.stamp(),
                    observation.reads(),
                    expected);
        }
        for (Direction direction : Direction.values()) {
            var all = KeyRange.all(TestKeys.DATA);
            assertSame(
                    Model.all(model.at(CommitTimestamp.MAX), all, direction),
                    Model.all(reader, all, direction));
        }
    }

    private NavigableMap<CommitTimestamp, Row> ledger(Reader reader) {
        var ledger = new TreeMap<CommitTimestamp, Row>();
        for (Entry entry : reader.stream(KeyRange.all(TestKeys.LEDGER))) {
            var tuple = entry.tuple();
            CommitTimestamp commitTimestamp = tuple.stamp(0);
            InvariantViolation.unless(
                    commitTimestamp.equals(entry.stamp()),
                    "%s says it was written at %s",
                    entry,
                    commitTimestamp);
            int number = Math.toIntExact(entry.key().tuple().number(0));
            var clientTransaction = history.attempts().get(number);
            var before = ledger.put(commitTimestamp, new Row(clientTransaction, tuple.number(1)));
            InvariantViolation.unless(
                    before == null, "two transactions have the stamp %s", commitTimestamp);
        }
        return ledger;
    }

    private static void replay(Model model, CommitTimestamp commitTimestamp, Row row) {
        var clientTransaction = row.attempt();
        InvariantViolation.unless(
                commitTimestamp.isAfter(clientTransaction.floor()),
                "%s has the stamp %s, and %s had been acknowledged before it began",
                clientTransaction,
                commitTimestamp,
                clientTransaction.floor());
        ObservedReads reads = run(model, commitTimestamp, clientTransaction);
        if (reads.hash() != row.hash()) {
            throw new InvariantViolation(
                    "%s at %s saw%n%s%nbut in the order of stamps it sees%n%s"
                            .formatted(
                                    clientTransaction,
                                    commitTimestamp,
                                    clientTransaction.seen(row.hash()),
                                    reads));
        }
    }

    private static ObservedReads run(
            Model model, CommitTimestamp commitTimestamp, ClientTransaction clientTransaction) {
        var transaction = new ModelTransaction(model, commitTimestamp);
        var observedReads = new ObservedReads();
        clientTransaction.program().run(clientTransaction.number(), transaction, observedReads);
        transaction.commit();
        return observedReads;
    }

    private static void assertSame(List<Entry> model, List<Entry> store) {
        ObservedReads expected = reads(model);
        ObservedReads found = reads(store);
        InvariantViolation.unless(
                expected.isSameAs(found),
                "the store ends with%n%s%nand the model with%n%s",
                found,
                expected);
    }

    private static ObservedReads reads(List<Entry> entries) {
        var observedReads = new ObservedReads();
        observedReads.record("all", entries);
        return observedReads;
    }
}
