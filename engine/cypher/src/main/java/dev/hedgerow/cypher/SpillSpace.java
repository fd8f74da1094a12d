package dev.hedgerow.cypher;

/**
 * The temporary files of one query, for rows that exceed its memory (docs/internals/queries.md).
 */
public interface SpillSpace {
    /** For a query that fails instead. */
    SpillSpace NONE =
            new SpillSpace() {
                @Override
                public long threshold() {
                    return Long.MAX_VALUE;
                }

                @Override
                public RunFile create() {
                    throw new IllegalStateException("no query reaches the threshold");
                }
            };

    /** Operators spill while the query holds more bytes than this. */
    long threshold();

    /** An empty file. The query closes it. */
    RunFile create();

    /** Records in runs. Methods and iterators fail with DISK_FULL, CORRUPT or CANCELLED. */
    interface RunFile extends AutoCloseable {
        /** Appends to the current run. */
        void add(byte[] record);

        /** Ends the current run, which can then be read any number of times. */
        Iterable<byte[]> endRun();

        @Override
        void close();
    }
}
