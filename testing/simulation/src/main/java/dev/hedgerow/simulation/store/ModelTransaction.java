package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/** A transaction on the model at the timestamp that it had in the store, without concurrency. */
final class ModelTransaction implements Transaction {
    private final Model model;
    private final CommitTimestamp commit;
    private final Reader before;
    private final TreeMap<Key, Optional<byte[]>> changes = new TreeMap<>();

    ModelTransaction(Model model, CommitTimestamp commit) {
        this.model = model;
        this.commit = commit;
        this.before = model.at(commit);
    }

    void commit() {
        model.commit(commit, changes);
    }

    @Override
    public CommitTimestamp stamp() {
        return commit;
    }

    @Override
    public Optional<Entry> get(Key key) {
        var own = changes.get(key);
        return own == null
                ? before.get(key)
                : own.map(value -> new Entry(key, value, CommitTimestamp.MAX));
    }

    @Override
    public List<Entry> scan(KeyRange range, int limit, Direction direction) {
        if (range.isEmpty()) {
            return List.of();
        }
        var seen = new TreeMap<Key, Boolean>();
        before.scan(range, Integer.MAX_VALUE, direction).forEach(e -> seen.put(e.key(), true));
        Model.within(changes, range, direction).keySet().forEach(key -> seen.put(key, true));
        return Model.within(seen, range, direction).keySet().stream()
                .flatMap(key -> get(key).stream())
                .limit(limit)
                .toList();
    }

    @Override
    public Reader asOf(KeyRange keys, CommitTimestamp at) {
        return model.at(at);
    }

    @Override
    public Reader snapshot() {
        return this;
    }

    @Override
    public void put(Key key, byte[] value) {
        changes.put(key, Optional.of(value));
    }

    @Override
    public void putVersionstamped(Subspace subspace, Tuple key, Tuple value) {
        put(Key.of(subspace, stamped(key)), stamped(value).encode());
    }

    private Tuple stamped(Tuple template) {
        return Tuple.ofAll(
                template.elements().stream().<@Nullable Object>map(this::filled).toList());
    }

    private @Nullable Object filled(@Nullable Object element) {
        return Tuple.COMMIT_STAMP.equals(element) ? commit : element;
    }

    @Override
    public void delete(Key key) {
        changes.put(key, Optional.empty());
    }

    @Override
    public void deleteRange(KeyRange range) {
        scan(range, Integer.MAX_VALUE, Direction.ASCENDING).forEach(e -> delete(e.key()));
    }

    @Override
    public void add(Key key, long delta) {
        combine(key, delta, Long::sum);
    }

    @Override
    public void add(Key key, long delta, long limit) {
        add(key, delta);
    }

    @Override
    public void max(Key key, long value) {
        combine(key, value, Math::max);
    }

    @Override
    public void min(Key key, long value) {
        combine(key, value, Math::min);
    }

    private void combine(Key key, long operand, LongBinaryOperator how) {
        long result =
                get(key).map(Transaction::counter)
                        .map(current -> how.applyAsLong(current, operand))
                        .orElse(operand);
        put(key, RandomTransaction.bytes(result));
    }

    @Override
    public void addReadConflict(KeyRange range) {}

    @Override
    public void addReadConflict(Key key) {}

    @Override
    public void addWriteConflict(Key key) {}

    @Override
    public void protect(Key name, KeyRange keys, CommitTimestamp at) {}

    @Override
    public void unprotect(Key name) {}

    @Override
    public void unprotect(KeyRange names) {}

    @Override
    public void discard(Key key, CommitTimestamp keptUpTo) {
        throw new UnsupportedOperationException("the history of the model is immutable");
    }

    @Override
    public void erase(Key key, CommitTimestamp upTo) {
        throw new UnsupportedOperationException("the history of the model is immutable");
    }

    @Override
    public void rewrite(Store.Version next) {
        throw new UnsupportedOperationException("the history of the model is immutable");
    }

    @Override
    public void publish(BulkLoad load) {
        throw new UnsupportedOperationException("the model writes the rows of a load itself");
    }

    @Override
    public void setIdempotentResult(byte[] receipt) {}

    @Override
    public Deadline deadline() {
        return new Deadline(Long.MAX_VALUE);
    }
}
