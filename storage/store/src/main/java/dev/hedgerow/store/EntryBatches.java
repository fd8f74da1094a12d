package dev.hedgerow.store;

/**
 * Reads a range of keys in ascending order, in batches. Only one thread may use an instance at a
 * time, but other threads can use the same reader. Close the instance before its reader.
 */
public interface EntryBatches extends AutoCloseable {
    /** Returns the next batch, which is valid until the next call, and empty at the end. */
    EntryBatch next();

    @Override
    void close();

    /** Builds batches from {@link Reader#scan}, for a reader that has no faster way. */
    static EntryBatches of(Reader reader, KeyRange range) {
        return new EntryBatches() {
            private KeyRange rest = range;

            @Override
            public EntryBatch next() {
                EntryBatch entryBatch =
                        EntryBatch.of(reader.scan(rest, Reader.PAGE, Reader.Direction.ASCENDING));
                rest = entryBatch.size() == 0 ? rest : entryBatch.rest(rest);
                return entryBatch;
            }

            @Override
            public void close() {}
        };
    }
}
