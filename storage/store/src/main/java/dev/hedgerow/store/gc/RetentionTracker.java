package dev.hedgerow.store.gc;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions.Token;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.version.ProtectedTimestamps;
import dev.hedgerow.store.version.Scopes;
import java.time.Duration;

/**
 * Advances the horizon, the oldest timestamp that can be read. At intervals the tracker records the
 * newest visible timestamp together with the time for which the store has been open, over all its
 * runs. The horizon moves to a recorded timestamp when its record is older than the retention. So
 * the wall clock has no influence, and time while the store is closed does not count.
 */
public final class RetentionTracker implements Retention {
    private static final Subspace HISTORY = new Subspace(3, "history");
    private static final Duration NOTE_EVERY = Duration.ofMinutes(5);

    /** Twice the validity of a token, so a token is refused long before its row is deleted. */
    private static final Duration TOKENS_KEPT = Token.VALID.multipliedBy(2);

    private final Store store;
    private final Clock clock;
    private final RetentionMarks versions;
    private final RetentionMarks tokens;
    private final long openedNanos;
    private final long before;
    private volatile CommitTimestamp tokensBefore = CommitTimestamp.ZERO;

    public RetentionTracker(Store store, Clock clock, Duration retention) {
        this.store = store;
        this.clock = clock;
        Duration often = retention.dividedBy(64);
        versions =
                new RetentionMarks(
                        "seen", retention, often.compareTo(NOTE_EVERY) < 0 ? often : NOTE_EVERY);
        tokens = new RetentionMarks("tokens", TOKENS_KEPT, Duration.ofHours(1));
        openedNanos = clock.nanos();
        try (var now = store.snapshot()) {
            before = versions.newest(now);
        }
    }

    Duration retention() {
        return Duration.ofNanos(versions.keptNanos);
    }

    /** The time for which the store has been open, in nanoseconds. */
    private long age() {
        return before + clock.nanos() - openedNanos;
    }

    @Override
    public CommitTimestamp advance() {
        Scopes.advance(store, KeyRange.ALL);
        return versions.isDue(age()) ? store.transact(this::advance) : store.oldestReadable();
    }

    /** Stores the time for which the store has been open, so that it is not lost. */
    @Override
    public void close() {
        versions.last = Long.MIN_VALUE;
        advance();
    }

    private CommitTimestamp advance(Transaction tx) {
        // the age is read after the timestamp, so the timestamp was visible at this age
        long age = age();
        tokensBefore = tokens.note(tx, age);
        CommitTimestamp oldest = versions.note(tx, age);
        if (oldest.isAfter(ProtectedTimestamps.oldest(tx))) {
            ProtectedTimestamps.moveOldest(tx, oldest);
        }
        return ProtectedTimestamps.oldest(tx);
    }

    /** What {@link #tokensBefore} was when the last record was written, on any server. */
    static CommitTimestamp tokensBefore(Reader reader) {
        return new RetentionMarks("tokens", TOKENS_KEPT, Duration.ofHours(1)).passed(reader);
    }

    @Override
    public CommitTimestamp tokensBefore() {
        return tokensBefore;
    }

    /** Visible timestamps with the time for which the store had been open. */
    private static final class RetentionMarks {
        private final Tuple prefix;
        private final long keptNanos;
        private final long everyNanos;
        private long last = Long.MIN_VALUE;

        RetentionMarks(String name, Duration kept, Duration every) {
            prefix = Tuple.of(name);
            keptNanos = kept.toNanos();
            everyNanos = every.toNanos();
        }

        private KeyRange all() {
            return KeyRange.below(HISTORY, prefix);
        }

        private static long age(Reader.Entry note) {
            return note.key().tuple().number(1);
        }

        long newest(Reader reader) {
            var notes = reader.scan(all(), 1, Direction.DESCENDING);
            return notes.isEmpty() ? 0 : age(notes.getFirst());
        }

        /** The newest recorded timestamp that is older than the period. */
        CommitTimestamp passed(Reader reader) {
            long limit = newest(reader) - keptNanos;
            CommitTimestamp passed = CommitTimestamp.ZERO;
            for (var note : reader.stream(all())) {
                if (age(note) > limit) {
                    break;
                }
                passed = note.tuple().stamp(0);
            }
            return passed;
        }

        boolean isDue(long age) {
            return last == Long.MIN_VALUE || age - last >= everyNanos;
        }

        /**
         * Records the visible timestamp. Returns the one that was visible before the retention
         * period.
         */
        CommitTimestamp note(Transaction tx, long age) {
            if (isDue(age)) {
                tx.put(Key.of(HISTORY, prefix.with(age)), Tuple.of(tx.stamp()));
                last = age;
            }
            Reader.Entry found = null;
            for (var note : tx.stream(all())) {
                if (age(note) > age - keptNanos) {
                    break;
                }
                if (found != null) {
                    tx.delete(found.key());
                }
                found = note;
            }
            return found == null ? CommitTimestamp.ZERO : found.tuple().stamp(0);
        }
    }
}
