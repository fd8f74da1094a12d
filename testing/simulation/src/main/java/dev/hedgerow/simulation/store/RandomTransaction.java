package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The body of a random transaction. It does the same on the store and on the model if both return
 * the same values.
 */
sealed interface RandomTransaction
        permits BulkLoadStep,
                RandomTransaction.Open,
                RandomTransaction.Transfer,
                RandomTransaction.GoOffCall,
                RandomTransaction.GoOnCall,
                RandomTransaction.Count,
                RandomTransaction.Name,
                RandomTransaction.BookSeat,
                RandomTransaction.Append,
                RandomTransaction.Mixed,
                RandomTransaction.ReadOnly {
    /**
     * @param attempt the number of the transaction, for unique names
     */
    void run(int attempt, Transaction tx, ObservedReads observedReads);

    /** The first transaction of a run. */
    record Open() implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            for (int account = 0; account < TestKeys.ACCOUNTS; account++) {
                tx.put(TestKeys.account(account), bytes(TestKeys.OPENING_BALANCE));
            }
            for (int pair = 0; pair < TestKeys.PAIRS; pair++) {
                tx.put(TestKeys.onCall(pair, 0), bytes(1));
                tx.put(TestKeys.onCall(pair, 1), bytes(1));
            }
        }
    }

    /** Transfers money. The sum of all accounts never changes. */
    record Transfer(int from, int to, long amount) implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            long source = number(see(tx, TestKeys.account(from), observedReads));
            long target = number(see(tx, TestKeys.account(to), observedReads));
            if (from != to && source >= amount) {
                tx.put(TestKeys.account(from), bytes(source - amount));
                tx.put(TestKeys.account(to), bytes(target + amount));
            }
        }
    }

    /**
     * Ends the duty of one of two people if the other one stays. With write skew, both could leave.
     */
    record GoOffCall(int pair, int side) implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            long mine = number(see(tx, TestKeys.onCall(pair, side), observedReads));
            long theirs = number(see(tx, TestKeys.onCall(pair, 1 - side), observedReads));
            if (mine == 1 && theirs == 1) {
                tx.put(TestKeys.onCall(pair, side), bytes(0));
            }
        }
    }

    /** Starts the duty again. */
    record GoOnCall(int pair, int side) implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            tx.put(TestKeys.onCall(pair, side), bytes(1));
        }
    }

    /** Adds to a counter without a read. */
    record Count(int counter, long delta) implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            tx.add(TestKeys.counter(counter), delta);
        }
    }

    /** Takes or releases a unique name. */
    record Name(int name, boolean free) implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            Optional<Entry> owner = see(tx, TestKeys.name(name), observedReads);
            if (free) {
                tx.delete(TestKeys.name(name));
            } else if (owner.isEmpty()) {
                tx.put(TestKeys.name(name), bytes(attempt));
            }
        }
    }

    /** Takes a seat while the limit allows it. A phantom read would exceed the limit. */
    record BookSeat(int day) implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            List<Entry> taken = tx.scan(TestKeys.seats(day), 100, Direction.ASCENDING);
            observedReads.record("seats of " + day, taken);
            if (taken.size() < TestKeys.SEATS) {
                tx.put(TestKeys.seat(day, attempt), bytes(attempt));
            } else {
                tx.deleteRange(TestKeys.seats(day));
            }
        }
    }

    /** Appends to a log at the timestamp of the commit, without a read. */
    record Append(int log) implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            tx.putVersionstamped(
                    TestKeys.DATA,
                    Tuple.of("log", log, Tuple.COMMIT_STAMP, attempt),
                    Tuple.of(attempt, Tuple.COMMIT_STAMP));
        }
    }

    /** Random reads and writes on neighbouring keys. */
    record Mixed(long seed, Optional<CommitTimestamp> past) implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            new RandomOperations(seed).readAndWrite(attempt, tx, past, observedReads);
        }
    }

    /** Only reads. */
    record ReadOnly(long seed) implements RandomTransaction {
        @Override
        public void run(int attempt, Transaction tx, ObservedReads observedReads) {
            look(tx, observedReads);
        }

        void look(Reader reader, ObservedReads observedReads) {
            new RandomOperations(seed).read(reader, observedReads);
        }

        ObservedReads reads(Reader reader) {
            var observedReads = new ObservedReads();
            look(reader, observedReads);
            return observedReads;
        }
    }

    /** A random transaction. */
    static RandomTransaction draw(RandomGenerator random, Optional<CommitTimestamp> past) {
        return switch (random.nextInt(13)) {
            case 0, 1, 2 ->
                    new Transfer(
                            random.nextInt(TestKeys.ACCOUNTS),
                            random.nextInt(TestKeys.ACCOUNTS),
                            random.nextInt(60));
            case 3 -> new GoOffCall(random.nextInt(TestKeys.PAIRS), random.nextInt(2));
            case 4 ->
                    random.nextBoolean()
                            ? new GoOnCall(random.nextInt(TestKeys.PAIRS), random.nextInt(2))
                            : new GoOffCall(random.nextInt(TestKeys.PAIRS), random.nextInt(2));
            case 5 -> new Count(random.nextInt(TestKeys.COUNTERS), random.nextInt(-5, 10));
            case 6 -> new Name(random.nextInt(TestKeys.NAMES), random.nextInt(4) == 0);
            case 7 -> new BookSeat(random.nextInt(TestKeys.DAYS));
            case 8 -> new Append(random.nextInt(TestKeys.LOGS));
            case 9 -> new ReadOnly(random.nextLong());
            case 10 -> new BulkLoadStep(random.nextInt(2), random.nextLong());
            default -> new Mixed(random.nextLong(), past);
        };
    }

    private static Optional<Entry> see(Transaction tx, Key key, ObservedReads observedReads) {
        Optional<Entry> entry = tx.get(key);
        observedReads.record(key, entry);
        return entry;
    }

    /** The number in an entry; absent is zero. */
    static long number(Optional<Entry> entry) {
        return entry.map(Transaction::counter).orElse(0L);
    }

    static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}
