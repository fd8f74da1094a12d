package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.load.LoadClaims;
import dev.hedgerow.store.log.EntryLog.Entry;
import dev.hedgerow.store.log.EntryLog.RemoteCommit;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.log.TransactionId;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.version.VersionEdit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts accepted transactions to the writes of one log entry. */
public final class EntryBuilder {
    private final Replica replica;
    private final int group;
    private final LoadClaims claims;
    private final ConflictWindow window;
    private final List<Intent> prepared = new ArrayList<>();
    private final Set<Key> resolved = new LinkedHashSet<>();
    private final List<Versioned> writes = new ArrayList<>();

    /** The first writes by their keys. Only counters need it, so it is filled on demand. */
    private final Map<Key, byte[]> written = new HashMap<>();

    private int indexed;
    private final List<RemoteCommit> transactions = new ArrayList<>();

    EntryBuilder(Replica replica, int group, LoadClaims claims, ConflictWindow window) {
        this.group = group;
        this.window = window;
        this.replica = replica;
        this.claims = claims;
    }

    /**
     * The entry with everything that was added.
     *
     * @param previous the index of the entry before it
     * @param last the newest timestamp
     */
    Entry build(long previous, CommitTimestamp last) {
        return new Entry(previous, last, writes, transactions, prepared, List.copyOf(resolved));
    }

    /**
     * Adds the writes of the transaction at its timestamp, and updates the conflict window. It
     * refuses the whole transaction if a counter overflows, is invalid or is above its limit, or if
     * a load owns a key.
     */
    boolean add(Proposal proposal, CommitTimestamp commitTimestamp) {
        try {
            Optional<Key> full = aboveLimit(proposal.writes);
            if (full.isPresent()) {
                proposal.decide(new Proposal.Verdict.Conflicted(full.get()));
                return false;
            }
            switch (proposal.writes.phase()) {
                case Proposal.Phase.Commit _ -> commit(proposal.writes, commitTimestamp);
                case Proposal.Phase.Prepare(Key record) ->
                        prepare(record, proposal, commitTimestamp);
                case Proposal.Phase.Resolve(Key record, var commit) -> resolve(record, commit);
            }
        } catch (HedgerowException e) {
            proposal.decide(new Proposal.Verdict.Failed(e));
            return false;
        }

        TransactionId transaction = proposal.transaction;
        if (transaction != null) {
            transactions.add(new RemoteCommit(transaction, commitTimestamp));
        }
        return true;
    }

    /** An imported version has its own timestamp, and names its load in its value. */
    private static CommitTimestamp load(Versioned row) {
        return StorageFormat.isImported(row.value()[0])
                ? StorageFormat.importedBy(row.value(), row.value().length)
                : row.stamp();
    }

    private void commit(Proposal.Writes proposed, CommitTimestamp stamp) {
        List<Versioned> decided = decide(proposed, stamp);
        claims.check(decided);
        proposed.loaded().forEach(row -> claims.checkOpen(load(row)));
        write(decided, proposed.conflicts(), stamp);
        writes.addAll(proposed.loaded());
    }

    /**
     * Everything that can fail happens here. Counters get their values, because the intent locks
     * them.
     */
    private void prepare(Key record, Proposal proposal, CommitTimestamp stamp) {
        Proposal.Writes proposed = proposal.writes;
        claims.check(decide(proposed, stamp));
        var changes = new TreeMap<>(proposed.changes());
        changes.replaceAll((key, change) ->
                change instanceof Change.InPlace(var counter, long operand, _)
                        ? new Change.Put(counterBytes(combined(key, counter, operand)))
                        : change);
        prepared.add(
                new Intent(
                        record,
                        stamp,
                        proposal.reads,
                        new Proposal.Writes(
                                changes,
                                proposed.stamped(),
                                proposed.conflicts(),
                                List.of(),
                                proposed.bytes())));
    }

    /** Several servers can resolve the same intent. */
    private void resolve(Key record, Optional<CommitTimestamp> commit) {
        Intent intent = replica.state().group(group).intents().get(record);
        if (intent != null && resolved.add(record) && commit.isPresent()) {
            write(decide(intent.writes(), commit.get()), intent.writes().conflicts(), commit.get());
        }
    }

    private void write(List<Versioned> decided, Set<Key> conflicts, CommitTimestamp stamp) {
        writes.addAll(decided);
        decided.forEach(write -> window.wrote(write.key(), stamp));
        conflicts.forEach(key -> window.wrote(key, stamp));
        claims.accept(decided).forEach(range -> window.wrote(range, stamp));
    }

    /** A counter that the transaction would raise above its limit. */
    private Optional<Key> aboveLimit(Proposal.Writes proposed) {
        for (var entry : proposed.changes().entrySet()) {
            if (entry.getValue() instanceof Change.InPlace(var counter, long operand, long limit)
                    && limit != Change.InPlace.NO_LIMIT
                    && combined(entry.getKey(), counter, operand) > limit) {
                return Optional.of(entry.getKey());
            }
        }
        return Optional.empty();
    }

    /** The stored values. Of two for the same key, the later one counts. */
    private List<Versioned> decide(Proposal.Writes proposed, CommitTimestamp stamp) {
        var decided =
                new ArrayList<Versioned>(proposed.changes().size() + proposed.stamped().size());
        proposed.changes()
                .forEach((key, change) ->
                        decided.add(new Versioned(key, stamp, stored(key, change, stamp))));
        for (var put : proposed.stamped()) {
            Key key = Key.wrap(filled(put.key(), put.keyOffsets(), stamp));
            decided.add(new Versioned(key, stamp, stored(key, put.value(), stamp)));
        }
        return decided;
    }

    private byte[] stored(Key key, Change change, CommitTimestamp commitTimestamp) {
        return switch (change) {
            case Change.Put(byte[] value) -> StorageFormat.value(value);
            case Change.Delete(var keptUpTo) -> StorageFormat.deleted(keptUpTo);
            case Change.Edit(List<byte[]> edits) -> VersionEdit.stored(edits);
            case Change.PutStamped(byte[] value, int[] offsets) ->
                    StorageFormat.value(filled(value, offsets, commitTimestamp));
            case Change.InPlace(var counter, long operand, _) ->
                    StorageFormat.value(counterBytes(combined(key, counter, operand)));
        };
    }

    private long combined(Key key, Change.Counter counter, long operand) {
        try {
            return counter.combine(current(key), operand);
        } catch (ArithmeticException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.LIMIT_EXCEEDED,
                    "Cannot update a stored counter: it would overflow a 64-bit integer");
        }
    }

    private @Nullable Long current(Key key) {
        for (; indexed < writes.size(); indexed++) {
            Versioned write = writes.get(indexed);
            if (!StorageFormat.isLoaded(write.value()) && !StorageFormat.isEdit(write.value())) {
                written.put(write.key(), write.value());
            }
        }
        byte[] inEntry = written.get(key);
        byte[] value =
                inEntry == null
                        ? replica.latest(group, key).orElse(null)
                        : StorageFormat.isDeleted(inEntry) ? null : StorageFormat.payload(inEntry);
        return value == null ? null : counterValue(value);
    }

    static byte[] counterBytes(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    static long counterValue(byte[] value) {
        if (value.length != Long.BYTES) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Internal error, please report it: cannot increment a value that is not a counter");
        }
        return ByteBuffer.wrap(value).getLong();
    }

    static byte[] filled(byte[] template, int[] offsets, CommitTimestamp commitTimestamp) {
        byte[] bytes = template.clone();
        for (int offset : offsets) {
            ByteBuffer.wrap(bytes).putLong(offset, commitTimestamp.value());
        }
        return bytes;
    }
}
