package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;

/**
 * A copy of a store in a separate folder, with all commits up to one timestamp.
 *
 * @param format the stored format
 * @param stamp the newest transaction in it
 * @param files of the backup, by name
 */
public record Backup(int format, CommitTimestamp stamp, List<StoredFile> files) {
    /**
     * A file at the time of the backup.
     *
     * @param size in bytes
     * @param sha256 in hexadecimal
     */
    public record StoredFile(String name, long size, String sha256) {}

    public Backup(int format, CommitTimestamp stamp, List<StoredFile> files) {
        this.format = format;
        this.stamp = stamp;
        this.files = List.copyOf(files);
    }

    /** The size of all files in bytes. */
    public long bytes() {
        return files.stream().mapToLong(StoredFile::size).sum();
    }
}
