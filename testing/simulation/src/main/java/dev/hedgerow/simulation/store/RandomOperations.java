package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Optional;
import java.util.SplittableRandom;

/** Executes random reads and writes in a simulated transaction. */
final class RandomOperations {
    /** Versions of a row with it are stored as deltas. */
    private static final String LARGE = "large ".repeat(200);

    private static final int STEPS_MAX = 8;

    private record Scan(KeyRange range, Direction direction, int limit) {}

    private final SplittableRandom random;

    RandomOperations(long seed) {
        random = new SplittableRandom(seed);
    }

    void read(Reader reader, ObservedReads observedReads) {
        for (int left = random.nextInt(1, STEPS_MAX); left > 0; left--) {
            if (random.nextBoolean()) {
                get(reader, observedReads);
            } else {
                scan(reader, observedReads);
            }
        }
    }

    void readAndWrite(
            int attempt,
            Transaction tx,
            Optional<CommitTimestamp> past,
            ObservedReads observedReads) {
        for (int left = random.nextInt(1, STEPS_MAX); left > 0; left--) {
            switch (random.nextInt(8)) {
                case 0, 1 -> get(tx, observedReads);
                case 2 -> scan(tx, observedReads);
                case 3 -> past.ifPresent(at -> scan(tx.asOf(at), observedReads));
                case 4 -> count(tx);
                default -> write(attempt, tx);
            }
        }
    }

    private Key mixed() {
        return TestKeys.MIXED.get(random.nextInt(TestKeys.MIXED.size()));
    }

    private void get(Reader reader, ObservedReads observedReads) {
        Key key =
                switch (random.nextInt(5)) {
                    case 0 -> TestKeys.counter(random.nextInt(TestKeys.COUNTERS));
                    case 1 -> TestKeys.account(random.nextInt(TestKeys.ACCOUNTS));
                    case 2 ->
                            BulkLoadStep.key(random.nextInt(2), random.nextInt(BulkLoadStep.ROWS));
                    default -> mixed();
                };
        observedReads.record(key, reader.get(key));
    }

    private void scan(Reader reader, ObservedReads observedReads) {
        KeyRange range =
                switch (random.nextInt(5)) {
                    case 0 -> KeyRange.prefix(TestKeys.DATA, mixed().tuple());
                    case 3 -> BulkLoadStep.range(random.nextInt(2));
                    case 1 -> KeyRange.below(TestKeys.DATA, Tuple.of("mixed"));
                    case 2 -> new KeyRange(mixed(), mixed());
                    default -> KeyRange.all(TestKeys.DATA);
                };
        Direction direction = random.nextBoolean() ? Direction.ASCENDING : Direction.DESCENDING;
        int limit = random.nextBoolean() ? random.nextInt(4) : random.nextInt(600);
        observedReads.record(
                new Scan(range, direction, limit), reader.scan(range, limit, direction));
    }

    private void count(Transaction tx) {
        Key key = TestKeys.counter(random.nextInt(TestKeys.COUNTERS));
        long operand = random.nextLong(-10, 10);
        switch (random.nextInt(6)) {
            case 0 -> tx.max(key, operand);
            case 1 -> tx.min(key, operand);
            case 2 -> tx.put(key, RandomTransaction.bytes(operand));
            case 3 -> tx.delete(key);
            default -> tx.add(key, operand);
        }
    }

    private void write(int attempt, Transaction tx) {
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> tx.delete(mixed());
            case 4 -> tx.deleteRange(KeyRange.prefix(TestKeys.DATA, mixed().tuple()));
            case 5 -> tx.addReadConflict(KeyRange.single(mixed()));
            case 6 -> tx.addWriteConflict(mixed());
            case 7 ->
                    tx.put(
                            BulkLoadStep.key(random.nextInt(2), random.nextInt(BulkLoadStep.ROWS)),
                            RandomTransaction.bytes(attempt));
            case 8, 9 -> tx.put(mixed(), Tuple.of(attempt, LARGE, random.nextInt(100)));
            default -> tx.put(mixed(), Tuple.of(attempt, random.nextInt(100)));
        }
    }
}
