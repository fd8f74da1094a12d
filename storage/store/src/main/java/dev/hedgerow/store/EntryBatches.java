package dev.hedgerow.store;

/**
 * Reads a range of keys in ascending order, in batches. One thread uses it at a time; others can
 * read from the same reader. It must be closed before the reader.
 */
public interface EntryBatches extends AutoCloseable {
    /** The next batch, valid until the next call; empty at the end. */
    EntryBatch next();

    @Override
    void close();

    /** Batches of a reader that can only return entries. */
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
