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
@Command(name = "backup")
public final class BackupCommands {
    private final Session session;

    public BackupCommands(Session session) {
        this.session = session;
    }

    @Command(name = "create")
    int create(
            @Parameters(arity = "0..1", paramLabel = "BACKUP") Optional<Path> directory,
            @Option(names = "--graph", paramLabel = "GRAPH") Optional<GraphAddress> graph,
            @Option(names = "--cell") boolean cell) {
        if (Collections.frequency(List.of(directory.isPresent(), graph.isPresent(), cell), true)
                != 1) {
            throw UsageErrors.of("Specify exactly one of a directory, --graph or --cell");
        }
        if (directory.isEmpty()) {
            var graphs = session.server().graphs();
            Operation started =
                    graph.map(each -> graphs.backUp(each.graph())).orElseGet(graphs::backUpCell);
            return OperationCommands.watch(session, started.id());
        }
        String path = directory.get().toAbsolutePath().normalize().toString();
        return session.answer(
                session.server()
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

    @Command(name = "check")
    int check(
            @Parameters(arity = "0..1", paramLabel = "BACKUP") Optional<String> backup,
            @Option(names = "--graph", paramLabel = "GRAPH") Optional<GraphAddress> graph,
            @Option(names = "--cell") boolean cell) {
        if (graph.isPresent() ? cell : !cell && backup.isEmpty()) {
            throw UsageErrors.of("Specify exactly one of a directory, --graph or --cell");
        }
        if (graph.isEmpty() && !cell) {
            return LauncherCommands.needsLauncher("backup check " + backup.orElseThrow());
        }
        return OperationCommands.watch(
                session,
                session.server().graphs().checkBackup(graph.map(GraphAddress::graph), backup).id());
    }

    @Command(name = "restore")
    int restore(
            @Parameters(arity = "0..1", paramLabel = "BACKUP") Optional<String> backup,
            @Option(names = "--revoke-tokens") boolean revokesTokens,
            @Option(names = "--keep-tokens") boolean keepsTokens,
            @Mixin GraphRestore options) {
        if (options.graph.isEmpty()) {
            if (options.at.isPresent()
                    || options.name.isPresent()
                    || options.inPlace
                    || options.allowsErased) {
                throw UsageErrors.of("--as, --at, --in-place and --allow-erased require --graph");
            }
            return LauncherCommands.needsLauncher("backup restore");
        }
        if (revokesTokens || keepsTokens) {
            throw UsageErrors.of(
                    "Cannot use %s with a graph backup, which contains no tokens"
                            .formatted(revokesTokens ? "--revoke-tokens" : "--keep-tokens"));
        }
        if (options.allowsErased && !options.inPlace) {
            throw UsageErrors.of("--allow-erased requires --in-place");
        }
        String graph = options.graph.get();
        String name = options.name.orElse(graph);
        var graphs = session.server().graphs();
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
        @Option(names = "--graph", paramLabel = "NAME")
        Optional<String> graph = Optional.empty();

        @Option(names = "--as", paramLabel = "NAME")
        Optional<String> name = Optional.empty();

        @Option(names = "--at", paramLabel = "TIME")
        Optional<String> at = Optional.empty();

        @Option(names = "--in-place")
        boolean inPlace;

        @Option(names = "--allow-erased")
        boolean allowsErased;
    }

    @Command(name = "list")
    int list(@Parameters(arity = "0..1", paramLabel = "GRAPH") Optional<String> graph) {
        Graph.ArchivedBackups all = session.server().graphs().backups(graph);
        Table table = Table.of("BACKUP", "TIME");
        all.backups().forEach(each -> table.row(each.id(), TextFormat.moment(each.at())));
        return session.answer(all, _ -> session.table(table, "There are no backups."));
    }

    @Command(name = "fetch")
    int fetch(
            @Parameters(paramLabel = "CELL[/ID]") String backup,
            @Parameters(paramLabel = "BACKUP") Path directory) {
        return LauncherCommands.needsLauncher("backup fetch " + backup + " " + directory);
    }
}
