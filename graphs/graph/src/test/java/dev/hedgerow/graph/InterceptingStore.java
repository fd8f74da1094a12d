package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.EntryBatches;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A store that runs a hook between the function of a transaction and its commit, or loses the
 * response.
 */
public final class InterceptingStore extends ForwardingStore {
    private final AtomicReference<@Nullable Runnable> beforeCommit = new AtomicReference<>();
    private final AtomicInteger runs = new AtomicInteger();
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger bulkLoads = new AtomicInteger();
    private final ReadCount accesses = new ReadCount();
    private volatile boolean countsAccesses;
    private volatile boolean losesReply;
    private volatile Runnable beforeSnapshot = () -> {};
    private volatile UnaryOperator<Transaction> wrapping = UnaryOperator.identity();

    InterceptingStore(Store store) {
        super(store);
    }

    /** Runs once, after the body of the next transaction ran for the first time. */
    public void beforeNextCommit(Runnable action) {
        beforeCommit.set(action);
        runs.set(0);
    }

    /** Runs before each snapshot of all keys. */
    void beforeSnapshots(Runnable action) {
        beforeSnapshot = action;
    }

    public void loseNextReply() {
        losesReply = true;
    }

    void wrap(UnaryOperator<Transaction> wrapper) {
        wrapping = wrapper;
    }

    /** The number of runs since the hook was set. */
    int runs() {
        return runs.get();
    }

    @Override
    public <T extends @Nullable Object> Outcome<T> transact(
            TransactionOptions options, Function<Transaction, T> function) {
        Outcome<T> outcome =
                super.transact(
                        options,
                        tx -> {
                            T value =
                                    function.apply(
                                            wrapping.apply(
                                                    countsAccesses ? accesses.counting(tx) : tx));
                            Runnable action = beforeCommit.getAndSet(null);
                            if (action != null) {
                                action.run();
                                runs.set(0);
                            }
                            runs.incrementAndGet();
                            return value;
                        });
        if (losesReply) {
            losesReply = false;
            throw HedgerowException.of(Failure.OUTCOME_UNKNOWN);
        }
        return outcome;
    }

    @Override
    public BulkLoad bulkLoad(List<KeyRange> ranges) {
        bulkLoads.incrementAndGet();
        return super.bulkLoad(ranges);
    }

    /** The number of bulk loads that have begun. */
    int bulkLoads() {
        return bulkLoads.get();
    }

    /** The number of entries that snapshots have read since the last call. */
    int takeReads() {
        return reads.getAndSet(0);
    }

    /** The reads of transactions and snapshots, as {@link ReadCount} counts them. */
    int accessesOf(Runnable work) {
        countsAccesses = true;
        work.run();
        countsAccesses = false;
        return accesses.take();
    }

    private Snapshot counted(Snapshot snapshot) {
        return countsAccesses ? accesses.counting(snapshot) : new Counted(snapshot);
    }

    @Override
    public Snapshot snapshot() {
        beforeSnapshot.run();
        return counted(super.snapshot());
    }

    @Override
    public Snapshot snapshot(KeyRange keys, CommitTimestamp at) {
        return counted(super.snapshot(keys, at));
    }

    /** A snapshot whose reads are counted. */
    private final class Counted implements Snapshot {
        private final Snapshot snapshot;

        Counted(Snapshot snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public CommitTimestamp stamp() {
            return snapshot.stamp();
        }

        @Override
        public Optional<Entry> get(Key key) {
            reads.incrementAndGet();
            return snapshot.get(key);
        }

        @Override
        public List<Entry> scan(KeyRange range, int limit, Direction direction) {
            List<Entry> entries = snapshot.scan(range, limit, direction);
            reads.addAndGet(entries.size());
            return entries;
        }

        @Override
        public List<KeyRange> split(KeyRange range, long bytesMin) {
            return snapshot.split(range, bytesMin);
        }

        @Override
        public EntryBatches blocks(KeyRange range, int bytes) {
            return snapshot.blocks(range, bytes);
        }

        @Override
        public void close() {
            snapshot.close();
        }
    }
}
