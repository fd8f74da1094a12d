package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.TransactionId;
import dev.hedgerow.store.range.SystemKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A transaction in the queue of the sequencer, with the callback for its outcome. */
public final class Proposal {
    private static final System.Logger LOG = System.getLogger(Proposal.class.getName());

    /**
     * A write whose key or value contains the timestamp of the commit: bytes with their offsets.
     */
    public record StampedPut(byte[] key, int[] keyOffsets, Change.PutStamped value) {
        /** The interval in which the key lies if the transaction commits after this timestamp. */
        public KeyRange keysAfter(CommitTimestamp stamp) {
            return new KeyRange(
                    Key.wrap(EntryBuilder.filled(key, keyOffsets, stamp)),
                    Key.wrap(EntryBuilder.filled(key, keyOffsets, CommitTimestamp.MAX)));
        }
    }

    /**
     * What a group does with a proposal. The key of its record identifies a transaction across
     * groups.
     */
    public sealed interface Phase {
        Phase COMMIT = new Commit();

        /** Validates and writes. */
        record Commit() implements Phase {}

        /** Validates, and places an {@link Intent}. */
        record Prepare(Key record) implements Phase {}

        /** Removes an intent, and writes its changes if the transaction has committed. */
        record Resolve(Key record, Optional<CommitTimestamp> commit) implements Phase {}
    }

    /** The keys and ranges that must not have changed since the timestamp. */
    public record Reads(CommitTimestamp stamp, Set<Key> keys, List<KeyRange> ranges) {
        public static final Reads NONE = new Reads(CommitTimestamp.ZERO, Set.of(), List.of());

        boolean areNone() {
            return keys.isEmpty() && ranges.isEmpty();
        }
    }

    /**
     * The writes of a transaction.
     *
     * @param conflicts keys that count as written without a write
     * @param loaded rows of bulk loads that are under way, which have no other writes
     */
    public record Writes(
            Map<Key, Change> changes,
            List<StampedPut> stamped,
            Set<Key> conflicts,
            List<Versioned> loaded,
            long bytes,
            Phase phase) {
        static final Writes NONE = new Writes(Map.of(), List.of(), Set.of(), List.of(), 0);

        /** Writes that commit at once. */
        public Writes(
                Map<Key, Change> changes,
                List<StampedPut> stamped,
                Set<Key> conflicts,
                List<Versioned> loaded,
                long bytes) {
            this(changes, stamped, conflicts, loaded, bytes, Phase.COMMIT);
        }

        /** The request to resolve an intent. */
        public static Writes resolve(Key record, Optional<CommitTimestamp> commit) {
            return new Writes(
                    Map.of(), List.of(), Set.of(), List.of(), 0, new Phase.Resolve(record, commit));
        }

        /** Whether a row changes that {@linkplain SystemKeys#isGlobal all groups need}. */
        public boolean areGlobal() {
            for (Key key : changes.keySet()) {
                if (SystemKeys.isGlobal(key)) {
                    return true;
                }
            }
            for (StampedPut put : stamped) {
                if (SystemKeys.isGlobal(Key.wrap(put.key()))) {
                    return true;
                }
            }
            return false;
        }
    }

    /** The outcome of a proposal. */
    public sealed interface Verdict {
        record Accepted(CommitTimestamp stamp) implements Verdict {}

        /**
         * A concurrent transaction has written something that this one read. Nothing was written.
         */
        record Conflicted(@Nullable Key key) implements Verdict {}

        /**
         * The group does not own a key, or did not own it at the read timestamp. Nothing was
         * written. The next read timestamp brings the new catalog.
         */
        record RangeMoved(Key key) implements Verdict {}

        record Failed(HedgerowException failure) implements Verdict {}
    }

    final Reads reads;
    final Writes writes;
    final @Nullable TransactionId transaction;
    private final Consumer<Verdict> callback;
    private final AtomicBoolean decided = new AtomicBoolean();

    /**
     * @param callback called exactly once with the verdict, on the sequencer's thread; must not
     *     block
     */
    public Proposal(Reads reads, Writes writes, Consumer<Verdict> callback) {
        this(reads, writes, null, callback);
    }

    /**
     * @param transaction if the function ran on another server
     */
    public Proposal(
            Reads reads,
            Writes writes,
            @Nullable TransactionId transaction,
            Consumer<Verdict> callback) {
        this.reads = reads;
        this.writes = writes;
        this.transaction = transaction;
        this.callback = callback;
    }

    /** A transaction without effect. Its verdict comes after those of all earlier transactions. */
    public static Proposal barrier(Consumer<Verdict> callback) {
        return new Proposal(Reads.NONE, Writes.NONE, callback);
    }

    boolean isBarrier() {
        return writes.equals(Writes.NONE) && reads.areNone();
    }

    public Reads reads() {
        return reads;
    }

    public Writes writes() {
        return writes;
    }

    public Optional<TransactionId> transaction() {
        return Optional.ofNullable(transaction);
    }

    /**
     * Reports the verdict to the caller. The first verdict is final: a failure of the entry does
     * not change the verdict of a transaction that was already rejected.
     */
    public void decide(Verdict outcome) {
        if (!decided.compareAndSet(false, true)) {
            return;
        }
        try {
            callback.accept(outcome);
        } catch (RuntimeException | Error e) {
            // the other transactions of the entry still need their verdicts
            LOG.log(System.Logger.Level.ERROR, "The callback of a transaction failed", e);
        }
    }
}
