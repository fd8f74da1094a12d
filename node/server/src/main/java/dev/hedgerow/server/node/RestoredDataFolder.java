package dev.hedgerow.server.node;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.store.Backup;
import dev.hedgerow.store.Backups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A data folder that was restored from a backup. It contains only the store. At the first start,
 * the node creates its volume. The file {@code restored} marks that this is not done yet.
 */
public final class RestoredDataFolder {
    private static final String MARK = "restored";

    private final Path mark;

    RestoredDataFolder(Path data) {
        this.mark = data.resolve(MARK);
    }

    /**
     * Creates a data folder from a backup.
     *
     * @param data an empty or new folder
     * @throws HedgerowException NOT_FOUND if there is no complete backup, CORRUPT if a file has
     *     changed, ALREADY_EXISTS if the data folder is not empty
     */
    public static Backup restore(Path backup, Path data) {
        try {
            if (!PrivateFolders.isEmpty(data)) {
                throw HedgerowException.of(
                        Failure.ALREADY_EXISTS,
                        "%s is not empty: restore needs a new or empty directory".formatted(data));
            }
            var _ = PrivateFolders.make(data);
            Backup found = Backups.restore(backup, data.resolve("store"));
            Files.writeString(data.resolve(MARK), "up to " + found.stamp() + "\n");
            return found;
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e, Failure.INPUT_OUTPUT, "%s cannot be restored from a backup".formatted(data));
        }
    }

    /** Whether the registry still has the volumes of the original node. */
    boolean isDue() {
        return Files.exists(mark);
    }

    /** Removes the mark after the volume was created. The next start is an ordinary one. */
    void complete() {
        try {
            Files.delete(mark);
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e, Failure.INPUT_OUTPUT, "%s cannot be deleted".formatted(mark));
        }
    }
}
