package dev.hedgerow.core;

import dev.hedgerow.api.NodeStatus.Backup;
import dev.hedgerow.api.NodeStatus.Backup.CreateBackup;
import dev.hedgerow.api.StorageEndpoints;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** REST route that backs up the node, {@code POST /v1/backup}. */
final class BackupRoute {
    private final StorageUseCases storage;
    private final Consumer<Path> check;

    /**
     * @param check rejects a folder that must not get a backup
     */
    BackupRoute(StorageUseCases storage, Consumer<Path> check) {
        this.check = check;
        this.storage = storage;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(StorageEndpoints.BACKUP, this::backup)
                        .needs(Privilege.ADMINISTER, "back up the node"));
    }

    private Backup backup(Call call, CreateBackup body) {
        return storage.backup(call.principal(), body.folder(), check, call.key());
    }
}
