package dev.hedgerow.disk;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * An ordered map of bytes with atomic, durable batches. Keys sort as unsigned bytes. Stored data
 * has checksums; after a wrong one, every call fails with CORRUPT.
 */
public interface Storage extends AutoCloseable {
    Optional<byte[]> read(byte[] key);

    /**
     * What {@link #read} would return after a crash. Without a write-ahead log, the storage loses
     * its newest writes then, in their reverse order.
     */
    default Optional<byte[]> readDurable(byte[] key) {
        return read(key);
    }

    /**
     * Fails if the storage is closed or damaged, as every call does. For responses that need no
     * other call.
     */
    void check();

    /** A cursor that sees every batch written before its creation. */
    Cursor cursor();

    /**
     * A cursor for the keys below {@code end}; it may report later keys too. A seek of an unbounded
     * cursor steps over all deletion markers up to the next live key, however far that is.
     */
    default Cursor cursorBefore(byte[] end) {
        return cursor();
    }

    /**
     * A cursor that can give up a move over many deletion markers, which {@link Cursor#missed}
     * reports.
     */
    default Cursor shortCursor() {
        return cursor();
    }

    /** A cursor for large scans. It does not replace cached blocks. */
    default Cursor sequentialCursor() {
        return cursor();
    }

    /**
     * A cursor for a thread that must not block. It reads only from memory, and {@link
     * Cursor#missed} reports whether data on disk was needed.
     */
    Cursor cursorInMemory();

    /**
     * A key in the middle of the data between two keys; empty if there are fewer than this many
     * bytes.
     */
    Optional<byte[]> middle(byte[] from, byte[] to, long bytesMin);

    /**
     * Writes a batch atomically. It is durable when the method returns.
     *
     * @throws RuntimeException with the code DISK_FULL: the outcome is unknown until a later write
     *     succeeds, and readable afterwards; INPUT_OUTPUT: the outcome is unknown until the storage
     *     is opened again; CORRUPT: the storage is damaged, and every call fails
     */
    void write(Batch batch);

    /**
     * Whether there is space for writes. It is checked before each write, so that a full disk
     * leaves no write in doubt. A write can still fail because of missing space.
     */
    boolean hasRoom();

    /**
     * Creates a folder to sort rows for a bulk load.
     *
     * @param name must be new
     */
    BulkIngest stage(String name);

    /** Rewrites the files without obsolete data. The readable content does not change. */
    void compact();

    /** Makes all writes durable, also without a write-ahead log. */
    void flush();

    /**
     * Rewrites the files that have obsolete data of an interval, without it. Open cursors can keep
     * the old files.
     */
    void compact(byte[] from, byte[] to);

    /**
     * Drops every other trace of what was obsolete before the last {@link #compact(byte[],
     * byte[])}: in logs, metadata and files that cursors hold.
     *
     * @return says whether all of these files are gone
     */
    BooleanSupplier dropObsoleteFiles();

    /** Copies all files at one point in time into a new folder. */
    void checkpoint(Path folder);

    /** The approximate size on disk. */
    long bytes();

    /** The approximate size of the entries from one key up to another one. */
    long bytes(byte[] from, byte[] to);

    /** Waits for open cursors, then closes the files. */
    @Override
    void close();

    /** A position in the map. One thread at a time uses it. */
    interface Cursor extends AutoCloseable {
        /** Moves to the first key at or after this one. */
        void seek(byte[] key);

        /** Moves to the last key at or before this one. */
        void seekBack(byte[] key);

        void next();

        void previous();

        /** Whether the cursor is on an entry. */
        boolean valid();

        /** Whether the cursor has no entry because the next one may be on disk, or far away. */
        boolean missed();

        byte[] key();

        byte[] value();

        /**
         * Copies the key into the array from an offset on, as far as there is space.
         *
         * @return its complete length
         */
        int key(byte[] into, int at);

        /** Copies the value likewise. */
        int value(byte[] into, int at);

        /** The first byte of the value. This is cheaper than the complete value. */
        byte valueHead();

        @Override
        void close();
    }
}
