package dev.hedgerow.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.kernel.CommitTimestamp;

/** Rows with a text as their value. */
final class TestRows {
    static final Subspace SPACE = new Subspace(100, "test");

    private TestRows() {}

    /** Writes one row in a transaction. */
    static CommitTimestamp put(Store store, Key key, String value) {
        return store.transact(
                        TransactionOptions.DEFAULT,
                        tx -> {
                            tx.put(key, value.getBytes(UTF_8));
                            return true;
                        })
                .stamp();
    }

    static String text(Reader.Entry entry) {
        return new String(entry.value(), UTF_8);
    }
}
