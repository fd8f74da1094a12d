package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.command.RestoreText;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code backup create|check|restore|list|fetch}. */
@Command(
        name = "backup",
        description = {
            "Back up a server, its cell or one graph, and restore it",
            "To undo changes of one graph, use 'hedgerow revert --to' instead."
        })
public final class BackupCommands {
    private final Session session;

    public BackupCommands(Session session) {
        this.session = session;
    }

    @Command(
            name = "create",
            description =
                    "Back up a running server into a directory, or a graph or cell to the archive")
    int create(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "BACKUP",
                            description =
                                    "A new or empty directory on the server's machine, outside the data directory")
                    Optional<Path> directory,
            @Option(
                            names = "--graph",
                            paramLabel = "GRAPH",
                            description =
                                    "Back up this graph to the archive location, incrementally")
                    Optional<GraphAddress> graph,
            @Option(
                            names = "--cell",
                            description = "Back up the server's cell to the archive location")
                    boolean cell) {
        if (Collections.frequency(List.of(directory.isPresent(), graph.isPresent(), cell), true)
                != 1) {
            throw UsageErrors.of("Give exactly one of a directory, --graph and --cell");
        }
        if (directory.isEmpty()) {
            var graphs = session.node().graphs();
            Operation started =
                    graph.map(each -> graphs.backUp(each.graph())).orElseGet(graphs::backUpCell);
            return OperationCommands.watch(session, started.id());
        }
        String path = directory.get().toAbsolutePath().normalize().toString();
        return session.answer(
                session.node()
                        .call(
                                StorageEndpoints.BACK_UP_LOCALLY,
                                new ServerStatus.Backup.CreateBackup(path)),
                b ->
                        session.print(
                                "Backed up %s up to %s in %s"
                                        .formatted(
                                                TextFormat.bytes(b.bytes()),
                                                TextFormat.moment(b.at()),
                                                b.directory())));
    }

    @Command(
            name = "check",
            description = {
                "Read a backup completely, and verify its checksums",
                "With --graph or --cell, a running server reads it from the archive."
            })
    int check(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "BACKUP",
                            description =
                                    "Its directory. With --graph or --cell, its id; default: the newest")
                    Optional<String> backup,
            @Option(
                            names = "--graph",
                            paramLabel = "GRAPH",
                            description = "Check an archived backup of this graph")
                    Optional<GraphAddress> graph,
            @Option(names = "--cell", description = "Check an archived backup of the server's cell")
                    boolean cell) {
        if (graph.isPresent() ? cell : !cell && backup.isEmpty()) {
            throw UsageErrors.of("Give exactly one of a directory, --graph and --cell");
        }
        if (graph.isEmpty() && !cell) {
            return LauncherCommands.needsLauncher("backup check " + backup.orElseThrow());
        }
        return OperationCommands.watch(
                session,
                session.node().graphs().checkBackup(graph.map(GraphAddress::graph), backup).id());
    }

    @Command(
            name = "restore",
            description = {
                "Create a data directory from a backup, or a graph from the archive",
                "--data DIR names a new or empty directory. Then run 'hedgerow up --data DIR'.",
                "With --graph, a running server creates the graph, or replaces it with --in-place."
            })
    int restore(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "BACKUP",
                            description =
                                    "Its directory. With --graph, its id; default: the newest")
                    Optional<String> backup,
            @Option(
                            names = "--revoke-tokens",
                            description = "End all tokens and access keys of the backup")
                    boolean revokesTokens,
            @Mixin GraphRestore options) {
        if (options.graph.isEmpty()) {
            if (options.at.isPresent()
                    || options.name.isPresent()
                    || options.inPlace
                    || options.allowsErased) {
                throw UsageErrors.of("--as, --at, --in-place and --allow-erased need --graph");
            }
            return LauncherCommands.needsLauncher("backup restore");
        }
        if (revokesTokens) {
            throw UsageErrors.of("The backup of a graph has no tokens: leave out --revoke-tokens");
        }
        if (options.allowsErased && !options.inPlace) {
            throw UsageErrors.of("--allow-erased needs --in-place");
        }
        String graph = options.graph.get();
        String name = options.name.orElse(graph);
        var graphs = session.node().graphs();
        return session.answer(
                options.inPlace
                        ? graphs.restoreInPlace(
                                name,
                                new Graph.RestoreInPlace(
                                        backup,
                                        options.at,
                                        options.name.map(_ -> graph),
                                        Optional.of(options.allowsErased)))
                        : graphs.restoreBackup(
                                new Graph.RestoreBackup(graph, backup, options.at, name)),
                made -> {
                    session.print(
                            "Restored %s%s at %s"
                                    .formatted(
                                            made.name(),
                                            options.inPlace ? " in place" : "",
                                            made.commit()));
                    RestoreText.print(session, made);
                });
    }

    /** The options of {@code backup restore --graph}. */
    static final class GraphRestore {
        @Option(
                names = "--graph",
                paramLabel = "NAME",
                description = "Restore only the graph that had this name")
        Optional<String> graph = Optional.empty();

        @Option(
                names = "--as",
                paramLabel = "NAME",
                description =
                        "Another name for the new graph. With --in-place: the current name of a renamed graph")
        Optional<String> name = Optional.empty();

        @Option(
                names = "--at",
                paramLabel = "TIME",
                description =
                        "With --graph: return main to its state at this time, from the first backup after it")
        Optional<String> at = Optional.empty();

        @Option(
                names = "--in-place",
                description =
                        "Replace the existing graph, and keep its tokens, protections, schedules and webhooks")
        boolean inPlace;

        @Option(
                names = "--allow-erased",
                description =
                        "With --in-place: accept a backup that has data which was erased later")
        boolean allowsErased;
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
            name = "fetch",
            description = {
                "Download an archived backup of a cell, for 'backup restore'",
                "It needs no server, and takes the archive and s3 settings as 'hedgerow up' does."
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
}
