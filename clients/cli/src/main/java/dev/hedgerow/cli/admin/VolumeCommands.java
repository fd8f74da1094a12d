package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Volume;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import picocli.CommandLine.Command;

/** The command {@code volume list}, which shows the disks that store graphs. */
@Command(name = "volume", description = "List the disks that store graphs")
public final class VolumeCommands {
    private final Session session;

    public VolumeCommands(Session session) {
        this.session = session;
    }

    @Command(name = "list", description = "List the volumes with their size and instance")
    int list() {
        List<Volume> volumes = session.node().fleet().volumes();
        Table table =
                Table.of(
                        "VOLUME",
                        "STATE",
                        "ZONE",
                        ">USED",
                        ">SIZE",
                        ">GRAPHS",
                        "INSTANCE",
                        "LAST OPERATION");
        for (Volume volume : volumes) {
            table.row(
                    volume.id(),
                    volume.state(),
                    volume.zone(),
                    TextFormat.bytes(volume.usedBytes().orElse(0L)),
                    TextFormat.bytes(volume.sizeBytes().orElse(0L)),
                    "%d of %d".formatted(volume.graphs(), volume.slots()),
                    volume.instance().orElse(""),
                    OperationCommands.summary(volume.lastOperation()));
        }
        return session.answer(volumes, v -> session.table(table, "There are no volumes."));
    }
}
