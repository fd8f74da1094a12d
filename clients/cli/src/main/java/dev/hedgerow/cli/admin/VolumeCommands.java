package dev.hedgerow.cli.admin;

import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Volume;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for the disks that store graphs. */
@Command(name = "volume")
public final class VolumeCommands {
    private final Session session;

    public VolumeCommands(Session session) {
        this.session = session;
    }

    @Command(name = "list")
    int list(@Option(names = "--provider") boolean ofProvider) {
        if (ofProvider) {
            return session.answer(session.server().call(FleetEndpoints.SHOW_PROVIDER), this::print);
        }
        List<Volume.Page> pages = session.server().pages(FleetEndpoints.LIST_VOLUMES, page -> page);
        List<Volume> volumes = pages.stream().flatMap(page -> page.volumes().stream()).toList();
        pages.stream()
                .flatMap(page -> page.silentCells().orElse(List.of()).stream())
                .distinct()
                .forEach(cell ->
                        session.terminal()
                                .err()
                                .printf(
                                        "The cell %s does not answer, so its volumes are missing; add --provider to ask the provider instead%n",
                                        cell));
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

    private void print(Volume.Provider provider) {
        Table table =
                Table.of("VOLUME", "CELL", "ZONE", ">GIB", ">EPOCH", "INSTANCE", "LAST OPERATION");
        for (Volume.Disk each : provider.volumes()) {
            table.row(
                    each.id(),
                    each.cell().orElse(""),
                    each.zone(),
                    Integer.toString(each.gibibytes()),
                    Long.toString(each.epoch()),
                    each.instance().orElse(""),
                    OperationCommands.summary(each.lastOperation()));
        }
        session.table(table, "The provider has no volumes.");
        for (Volume.Disk disk : provider.volumes()) {
            for (Volume.Snapshot each : disk.snapshots()) {
                session.print(
                        "Snapshot %s of %s, %s, %s: %s"
                                .formatted(
                                        each.name(),
                                        disk.id(),
                                        TextFormat.moment(Optional.of(each.createdAt())),
                                        each.state(),
                                        each.handle()));
            }
        }
        provider.problems().forEach(session::print);
    }

    @Command(name = "create")
    int create(
            @Parameters(paramLabel = "INSTANCE") String instance,
            @Option(names = "--size", required = true, paramLabel = "SIZE") String size) {
        return OperationCommands.watch(
                session,
                session.server()
                        .call(
                                FleetEndpoints.START_PROVIDER_TASK,
                                Volume.ProviderTask.sized(
                                        "create-volume", instance, OptionUnits.gibibytes(size)))
                        .id());
    }

    @Command(name = "grow")
    int grow(
            @Parameters(paramLabel = "VOLUME") String volume,
            @Option(names = "--size", required = true, paramLabel = "SIZE") String size) {
        return OperationCommands.watch(
                session,
                session.server()
                        .call(
                                FleetEndpoints.START_PROVIDER_TASK,
                                Volume.ProviderTask.sized(
                                        "grow-volume", volume, OptionUnits.gibibytes(size)))
                        .id());
    }

    @Command(name = "snapshot")
    int snapshot(
            @Parameters(paramLabel = "VOLUME") String volume,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--delete") boolean deletes) {
        var task =
                Volume.ProviderTask.named(
                        deletes ? "delete-snapshot" : "snapshot-volume", volume, name);
        return OperationCommands.watch(
                session, session.server().call(FleetEndpoints.START_PROVIDER_TASK, task).id());
    }
}
