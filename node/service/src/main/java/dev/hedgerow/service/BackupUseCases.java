package dev.hedgerow.service;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.LocalPaths;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.service.access.IdempotentExecutor;
import dev.hedgerow.store.Backup;
import java.lang.System.Logger.Level;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates backups of the store, which contains all data of a node. */
public final class BackupUseCases {
    private static final System.Logger LOG = System.getLogger(BackupUseCases.class.getName());

    private final ServiceDependencies serviceDependencies;
    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;

    BackupUseCases(
            ServiceDependencies serviceDependencies,
            Authorizer authorizer,
            IdempotentExecutor idempotentExecutor) {
        this.serviceDependencies = serviceDependencies;
        this.authorizer = authorizer;
        this.idempotentExecutor = idempotentExecutor;
    }

    /**
     * A completed backup.
     *
     * @param folder on the node's machine
     * @param stamp the newest transaction in it
     */
    public record CreatedBackup(String folder, CommitTimestamp stamp, long bytes) {}

    /**
     * Backs up the store at one timestamp into a folder of the node's machine, while the node runs.
     *
     * @param folder an absolute path; empty or new
     * @param checkPlace throws if the node would not keep a backup in that directory
     * @throws HedgerowException INVALID_REQUEST, ALREADY_EXISTS, DISK_FULL, INPUT_OUTPUT
     */
    public CreatedBackup backup(
            Principal principal, String folder, Consumer<Path> checkPlace, Optional<String> key) {
        authorizer.checkTenant(principal, AccessLevel.ADMINISTER, "back up the node");
        String act = "backup " + folder;
        Optional<String> earlier = idempotentExecutor.previousResult(principal, key, act);
        if (earlier.isPresent()) {
            return decode(folder, earlier.orElseThrow());
        }
        Path target = path(folder);
        checkPlace.accept(target);
        serviceDependencies.store().catchUp();
        if (PrivateFolders.isEmpty(target)) {
            // a backup has all secrets of the store
            var _ = PrivateFolders.make(target);
        }
        Backup backup = serviceDependencies.store().backup(target);
        LOG.log(
                Level.INFO,
                "backup up to {0} in {1} created by {2}",
                backup.stamp(),
                folder,
                principal.actor());
        IdempotentExecutor.IdempotentResult idempotentResult =
                idempotentExecutor.execute(
                        principal, key, act, _ -> backup.stamp() + " " + backup.bytes());
        return decode(folder, idempotentResult.text());
    }

    private static CreatedBackup decode(String folder, String result) {
        int space = result.indexOf(' ');
        return new CreatedBackup(
                folder,
                GraphUseCases.commit(result.substring(0, space)),
                Long.parseLong(result.substring(space + 1)));
    }

    private static Path path(String folder) {
        try {
            Path path = Path.of(folder);
            if (path.isAbsolute()) {
                return LocalPaths.requireLocal(path.normalize());
            }
        } catch (InvalidPathException e) {
            // reported below, like a path that is not absolute
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "'%s' is not an absolute path of a directory on the node's machine"
                        .formatted(folder));
    }
}
