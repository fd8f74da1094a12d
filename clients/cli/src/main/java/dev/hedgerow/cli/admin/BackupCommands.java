package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Graph;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code backup create|check|restore}. */
@Command(
        name = "backup",
        description = {
            "Back up all data of a server, and restore it",
            "To undo changes of one graph, use 'hedgerow graph restore' instead."
        })
public final class BackupCommands {
    private final Session session;

    public BackupCommands(Session session) {
        this.session = session;
    }

    @Command(
            name = "create",
            description = "Back up a running server into a directory on its machine")
    int create(
            @Parameters(
                            paramLabel = "BACKUP",
                            description = "A new or empty directory outside the data directory")
                    Path directory) {
        String path = directory.toAbsolutePath().normalize().toString();
        return session.answer(
                session.node().node().backup(path),
                b ->
                        session.print(
                                "Backed up %s up to %s in %s"
                                        .formatted(
                                                TextFormat.bytes(b.bytes()),
                                                TextFormat.moment(b.at()),
                                                b.folder())));
    }

    @Command(name = "check", description = "Check the files of a backup against their checksums")
    int check(@Parameters(paramLabel = "BACKUP") Path backup) {
        return LauncherCommands.needsLauncher("backup check " + backup);
    }

    @Command(
            name = "restore",
            description = {
                "Create a data directory from a backup",
                "--data DIR names a new or empty directory. Then run 'hedgerow up --data DIR'."
            })
    int restore(
            @Parameters(paramLabel = "BACKUP") Path backup,
            @Option(
                            names = "--revoke-tokens",
                            description = "End all tokens and access keys of the backup")
                    boolean revokesTokens) {
        return LauncherCommands.needsLauncher(
                "backup restore " + backup + (revokesTokens ? " --revoke-tokens" : ""));
    }

    @Command(
            name = "graph",
            description = "Back up one graph to the archive location, incrementally")
    int graph(@Parameters(paramLabel = "GRAPH") GraphAddress address) {
        return OperationCommands.watch(
                session, session.node().graphs().backUp(address.graph()).id());
    }

    @Command(
            name = "list",
            description = "List the archived backups of a graph, or of the server's cell")
    int list(@Parameters(arity = "0..1", paramLabel = "GRAPH") Optional<String> graph) {
        Graph.ArchivedBackups all = session.node().graphs().backups(graph);
        Table table = Table.of("BACKUP", "TIME");
        all.backups().forEach(each -> table.row(each.id(), TextFormat.moment(each.at())));
        return session.answer(all, _ -> session.table(table, "There are no backups."));
    }

    @Command(
            name = "restore-graph",
            description = "Create a graph from its backup in the archive location")
    int restoreGraph(
            @Parameters(paramLabel = "GRAPH", description = "Its name at that time") String graph,
            @Option(names = "--backup", paramLabel = "ID", description = "Default: the newest")
                    Optional<String> backup,
            @Option(
                            names = "--as",
                            paramLabel = "NAME",
                            description = "Another name for the new graph")
                    Optional<String> name) {
        return session.answer(
                session.node()
                        .graphs()
                        .restoreBackup(new Graph.RestoreBackup(graph, backup, name.orElse(graph))),
                made -> session.print("Restored %s at %s".formatted(made.name(), made.commit())));
    }

    @Command(
            name = "fetch",
            description = {
                "Download an archived backup of a cell, for 'backup restore'",
                "It needs no server, and takes archive-location and the s3 settings as 'hedgerow up' does."
            })
    int fetch(
            @Parameters(
                            paramLabel = "CELL[/ID]",
                            description =
                                    "The cell's name, 'control' without a fleet. Default ID: the newest")
                    String backup,
            @Parameters(paramLabel = "BACKUP", description = "A new or empty directory")
                    Path directory) {
        return LauncherCommands.needsLauncher("backup fetch " + backup + " " + directory);
    }

    @Command(name = "cell", description = "Back up the server's cell to the archive location now")
    int cell() {
        return OperationCommands.watch(session, session.node().graphs().backUpCell().id());
    }
}
