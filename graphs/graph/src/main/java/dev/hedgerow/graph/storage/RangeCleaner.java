package dev.hedgerow.graph.storage;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.Iterator;

/** Deletes unreachable rows in small transactions that can be repeated. */
public final class RangeCleaner {
    private static final int BATCH = 2_000;

    private RangeCleaner() {}

    public static void all(Store store, KeyRange range) {
        int deleted = BATCH;
        while (deleted == BATCH) {
            deleted = store.transact(tx -> batch(tx, range));
        }
    }

    private static int batch(Transaction tx, KeyRange range) {
        // only the keys are kept, because the values can be large
        var keys = new ArrayList<Key>();
        Iterator<Entry> entries = tx.snapshot().stream(range).iterator();
        while (keys.size() < BATCH && entries.hasNext()) {
            keys.add(entries.next().key());
        }
        keys.forEach(tx::delete);
        return keys.size();
    }
}
