package dev.hedgerow.bench;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Counts the point reads and scans of snapshots and transactions, while it is asked to. */
final class CountingStore extends ForwardingStore {
    private final AtomicLong reads = new AtomicLong();
    private volatile boolean isCounting;

    CountingStore(Store store) {
        super(store);
    }

    long readsOf(Runnable work) {
        isCounting = true;
        work.run();
        isCounting = false;
        return reads.getAndSet(0);
    }

    @Override
    public <T extends @Nullable Object> Outcome<T> transact(
            TransactionOptions options, Function<Transaction, T> function) {
        return super.transact(options, tx -> function.apply(counted(Transaction.class, tx)));
    }

    @Override
    public Snapshot snapshot() {
        return counted(Snapshot.class, super.snapshot());
    }

    @Override
    public Snapshot snapshot(KeyRange keys, CommitTimestamp at) {
        return counted(Snapshot.class, super.snapshot(keys, at));
    }

    private <R extends Reader> R counted(Class<R> type, R reader) {
        if (!isCounting) {
            return reader;
        }
        InvocationHandler counter =
                (_, method, arguments) -> {
                    if (method.getDeclaringClass() == Reader.class && arguments != null) {
                        reads.incrementAndGet();
                    }
                    Object result = method.invoke(reader, arguments);
                    return result instanceof Reader other ? counted(Reader.class, other) : result;
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, counter));
    }
}
