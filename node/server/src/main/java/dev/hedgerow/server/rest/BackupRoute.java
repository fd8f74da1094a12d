package dev.hedgerow.server.rest;

import dev.hedgerow.api.NodeStatus.Backup;
import dev.hedgerow.api.NodeStatus.Backup.CreateBackup;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.node.NodeFiles;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import java.nio.file.Path;
import java.util.List;

/** REST route that backs up the node, {@code POST /v1/backup}. */
final class BackupRoute {
    private final RestContext restContext;
    private final Path data;

    BackupRoute(RestContext restContext, Path data) {
        this.data = data;
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(Route.post("/v1/backup", this::backup));
    }

    private Reply backup(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "back up the node");
        CreateBackup body = call.body(CreateBackup.class);
        var createdBackup =
                restContext
                        .useCases()
                        .storage()
                        .backup(
                                principal,
                                body.folder(),
                                target -> NodeFiles.requireOutsideData(target, data),
                                call.key());
        return Reply.json(
                201,
                new Backup(
                        createdBackup.folder(),
                        createdBackup.stamp().toString(),
                        ResponseFormats.time(createdBackup.stamp().instant()),
                        createdBackup.bytes()));
    }
}
