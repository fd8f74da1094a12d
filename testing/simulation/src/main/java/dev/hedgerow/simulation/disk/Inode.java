package dev.hedgerow.simulation.disk;

import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A file or folder without a name: its current content, and the durable one. */
sealed interface Inode {
    /** The content. After a power failure, unsynced bytes are random. */
    final class File implements Inode {
        byte[] live = new byte[0];
        byte[] durable = new byte[0];

        /** The processes with unsynced writes. */
        @Nullable Mount writer;
    }

    /** A folder with its names. */
    final class Folder implements Inode {
        final TreeMap<String, Inode> live = new TreeMap<>();
        final TreeMap<String, Inode> durable = new TreeMap<>();
    }
}
