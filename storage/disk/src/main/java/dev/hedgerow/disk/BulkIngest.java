package dev.hedgerow.disk;

import java.util.Iterator;
import java.util.List;

/**
 * Sorts a large number of rows outside the map before they are added to it. A crash discards them.
 */
public interface BulkIngest extends RunStorage, AutoCloseable {
    /**
     * Adds sorted rows without repeated keys to the map. They are durable when the method returns.
     * After a failure or a crash, the map can have any part of them.
     *
     * @throws RuntimeException with the code DISK_FULL or INPUT_OUTPUT
     */
    void ingest(Iterator<KeyedBytes> ascending);

    /** Starts a lane: rows that arrive in the order of their keys. There can be several lanes. */
    Lane lane();

    /** Deletes all temporary files. */
    @Override
    void close();

    /** Rows in ascending key order, in files outside the map until they are ingested. */
    interface Lane extends AutoCloseable {
        /**
         * Adds rows. Their keys ascend and follow those of earlier calls.
         *
         * @throws RuntimeException with the code DISK_FULL or INPUT_OUTPUT
         */
        void add(List<KeyedBytes> ascending);

        /**
         * Adds all rows of the lane to the map, like {@link BulkIngest#ingest}. Nothing can be
         * added afterwards.
         */
        void ingest();

        @Override
        void close();
    }
}
