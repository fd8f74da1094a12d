package dev.hedgerow.api;

import java.time.Instant;

/**
 * A backup on the node's machine, and the newest transaction in it.
 *
 * @param commit the newest transaction in the backup
 */
public record Backup(String folder, String commit, Instant at, long bytes) {

    /**
     * A request to create a backup.
     *
     * @param folder an absolute path that does not exist yet
     */
    public record CreateBackup(String folder) {}
}
