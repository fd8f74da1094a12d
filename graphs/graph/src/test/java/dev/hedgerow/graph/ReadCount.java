package dev.hedgerow.graph;

import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Counts the reads of transactions and snapshots: each access, each row of a scan, and each earlier
 * snapshot.
 */
final class ReadCount {
    private final AtomicInteger reads = new AtomicInteger();

    Transaction counting(Transaction tx) {
        return counting(Transaction.class, tx);
    }

    Store.Snapshot counting(Store.Snapshot snapshot) {
        reads.incrementAndGet();
        return counting(Store.Snapshot.class, snapshot);
    }

    private <T> T counting(Class<T> type, T reader) {
        return type.cast(
                Proxy.newProxyInstance(
                        ReadCount.class.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            // these read page by page, through the proxy
                            if (Set.of("stream", "appended").contains(method.getName())) {
                                return InvocationHandler.invokeDefault(proxy, method, arguments);
                            }
                            try {
                                return counted(method.getName(), method.invoke(reader, arguments));
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
    }

    private @Nullable Object counted(String method, @Nullable Object result) {
        reads.addAndGet(
                switch (result) {
                    case Reader.Slice slice -> Math.max(1, slice.entries().size());
                    case List<?> rows -> Math.max(1, rows.size());
                    case null, default -> Set.of("get", "asOf").contains(method) ? 1 : 0;
                });
        return result instanceof Reader other ? counting(Reader.class, other) : result;
    }

    int take() {
        return reads.getAndSet(0);
    }
}
