package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.kernel.CacheBudget;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A cache with a value for each table. Reads do no bookkeeping, because every request makes one: it
 * is emptied when the bytes that were put exceed its budget. Thread-safe.
 */
final class TablesByName<V> {
    private static final long ENTRY_BYTES = 500;

    /** The heap of a definition for each stored byte. */
    private static final long EXPANSION = 8;

    private final Map<String, V> values = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    @Nullable V get(String name) {
        return values.get(name);
    }

    void put(String name, V value, TableSchema table) {
        long more = ENTRY_BYTES + EXPANSION * TableSchemaCodec.encode(table).encode().length;
        // A server has two of these caches.
        if (bytes.addAndGet(more) > CacheBudget.TABLES.bytes() / 2) {
            bytes.set(more);
            values.clear();
        }
        values.put(name, value);
    }
}
