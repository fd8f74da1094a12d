package dev.hedgerow.cli.command;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.History;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.admin.PlacementOptions;
import dev.hedgerow.cli.imports.GraphConversion;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.Export;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.Reason;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code graph …}. */
@Command(name = "graph")
public final class GraphCommands implements PlainCommand.Group {
    private final Session session;

    public GraphCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("compact", StorageEndpoints.COMPACT_GRAPH)
                        .then(started -> OperationCommands.watch(session, started.id())),
                PlainCommand.of("hibernate", ArchiveEndpoints.HIBERNATE_GRAPH)
                        .then(started -> OperationCommands.watch(session, started.id())),
                PlainCommand.of("wake", ArchiveEndpoints.WAKE_GRAPH)
                        .saying(graph -> graph.name() + " is awake"));
    }

    @Command(name = "create")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(arity = "0..1", paramLabel = "FILE.pg") Optional<Path> schema,
            @Mixin PlacementOptions where)
            throws IOException {
        if (schema.isEmpty() && name.endsWith(".pg")) {
            InputFiles.requireNoFile(session, "graph create", name, List.of());
        }
        var graphs = session.server().graphs();

        Optional<String> text =
                schema.isEmpty() ? Optional.empty() : Optional.of(InputFiles.text(schema.get()));
        Graph graph =
                graphs.create(
                        new Graph.CreateGraph(
                                name,
                                text,
                                schema.map(path -> path.getFileName().toString()),
                                where.requirements()));
        return session.answer(
                graph,
                g -> {
                    session.print(
                            "Created %sgraph %s (%s), branch %s at %s"
                                    .formatted(
                                            schema.isEmpty() ? "open " : "",
                                            g.name(),
                                            g.id(),
                                            g.branch(),
                                            g.commit()));
                    warnAboutKeys(session.server().graph(g.name()).schema(Optional.empty()));
                });
    }

    @Command(name = "convert")
    int convert(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Parameters(paramLabel = "NEW") String name,
            @Option(names = "--dry-run") boolean preview)
            throws IOException {
        return new GraphConversion(session, graphAddress).run(name, preview);
    }

    /** Warns about types without a key, because a key cannot be added later. */
    private void warnAboutKeys(Schema schema) {
        for (Schema.NodeType node : schema.nodes()) {
            List<String> edges =
                    schema.edges().stream()
                            .filter(edge -> List.of(edge.from(), edge.to()).contains(node.name()))
                            .map(Schema.EdgeType::name)
                            .toList();
            if (node.key().isEmpty() && !edges.isEmpty()) {
                session.print(
                        "%s has no @key: rows of %s can refer to its nodes only by generated ids. Adding a key later copies all rows and blocks writes to the branch."
                                .formatted(node.name(), String.join(", ", edges)));
            }
        }
    }

    @Command(name = "list")
    int list(
            @Parameters(arity = "0..1", paramLabel = "PATTERN") Optional<String> pattern,
            @Option(names = "--deleted") boolean deleted) {
        if (deleted) {
            return listDeleted(pattern);
        }
        Graph.Page all = session.server().graphs().whole(pattern);
        all.offline().map(GraphStatusFormat::offline).ifPresent(session.terminal().err()::println);
        return session.answer(
                all,
                _ ->
                        session.table(
                                GraphStatusFormat.table(all.graphs()),
                                pattern.map("No graph matches '%s'."::formatted)
                                        .orElse("There are no graphs.")));
    }

    private int listDeleted(Optional<String> pattern) {
        if (pattern.isPresent()) {
            throw UsageErrors.of(
                    "Cannot combine --deleted with a pattern: it lists all deleted graphs");
        }
        List<Graph.Deleted> graphs = session.server().graphs().deleted();
        Table table = Table.of("GRAPH", "ID", "DELETED", "KEPT UNTIL");
        graphs.forEach(each ->
                table.row(
                        each.name(),
                        each.id(),
                        TextFormat.moment(each.deletedAt()),
                        TextFormat.moment(each.expiresAt())));
        return session.answer(
                new Graph.DeletedGraphPage(graphs, Optional.empty()),
                _ -> session.table(table, "There are no deleted graphs."));
    }

    @Command(name = "show")
    int show(@Parameters(paramLabel = "GRAPH") GraphAddress graphAddress) {
        Graph graph = session.server().graph(graphAddress.graph()).show();
        if (graph.hibernated()) {
            return session.answer(
                    graph, _ -> session.table(GraphStatusFormat.table(List.of(graph)), ""));
        }
        List<String> hidden =
                session.server()
                        .call(AccessEndpoints.SHOW_HIDDEN_PROPERTIES, new OfGraph(graph.id()))
                        .properties();
        var shown =
                new Shown(graph, storage(graph), Optional.of(hidden).filter(all -> !all.isEmpty()));
        return session.answer(shown, this::print);
    }

    /** Empty for a caller who may not read hidden properties, since the sizes include them. */
    private Optional<Graph.Storage> storage(Graph graph) {
        try {
            return Optional.of(session.server().graphs().storage(graph.id()));
        } catch (ClientException e) {
            return Reason.MASKED
                    .in(e.context())
                    .map(_ -> Optional.<Graph.Storage>empty())
                    .orElseThrow(() -> e);
        }
    }

    /** The JSON of {@code graph show}. */
    record Shown(
            @JsonUnwrapped Graph graph,
            Optional<Graph.Storage> storage,
            Optional<List<String>> hidden) {}

    private void print(Shown shown) {
        Graph graph = shown.graph();
        Table table = Table.of("GRAPH", graph.name());
        table.row("id", graph.id());
        table.row("tenant", graph.tenant());
        table.row("created", TextFormat.moment(graph.createdAt()));
        table.row("schema version", Long.toString(graph.schemaVersion()));
        table.row("head", graph.branch() + " at " + graph.commit());
        table.row("holds", CellFormat.totals(graph.counts()));
        table.row("freshness", graph.freshness().map(GraphStatusFormat::freshness).orElse(""));
        shown.hidden().ifPresent(all -> table.row("hidden", String.join(", ", all)));
        shown.storage()
                .ifPresent(storage -> {
                    table.row("retention", retention(storage));
                    table.row("state", TextFormat.bytes(storage.stateBytes()));
                    table.row("history", TextFormat.bytes(storage.historyBytes()));
                    table.row("on disk", "about " + TextFormat.bytes(storage.diskBytes()));
                });
        graph.lastOperation().ifPresent(o -> table.row("last operation", describe(o)));
        table.print(session.terminal());
    }

    private static String retention(Graph.Storage storage) {
        return storage.retentionDays()
                        .map(days -> TextFormat.plural(days, "day"))
                        .orElse("unlimited")
                + storage.readableSince()
                        .map(since -> ", readable since " + TextFormat.moment(since))
                        .orElse("");
    }

    @Command(name = "retention")
    int retention(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(arity = "0..1", paramLabel = "DURATION|unlimited") Optional<String> days) {
        var graphs = session.server().graphs();
        Graph.Storage storage =
                days.isEmpty()
                        ? graphs.storage(graphAddress.graph())
                        : graphs.retain(
                                graphAddress.graph(),
                                days.filter(text -> !text.equals("unlimited"))
                                        .map(OptionUnits::days));
        return session.answer(
                storage,
                s -> session.print("The retention of %s is %s".formatted(s.graph(), retention(s))));
    }

    @Command(name = "move")
    int move(
            @Parameters(paramLabel = "GRAPH") GraphAddress address,
            @Option(names = "--to", required = true, paramLabel = "CELL") String cell,
            @Option(names = "--dry-run") boolean isDryRun) {
        var graphs = session.server().graphs();
        if (!isDryRun) {
            return OperationCommands.watch(session, graphs.move(address.graph(), cell).id());
        }
        Graph.MovePlan plan = graphs.dryRunMove(address.graph(), cell);
        String what = String.join(", ", plan.graphs()) + ": " + TextFormat.bytes(plan.bytes());
        String text = "%s would move from %s to %s".formatted(what, plan.from(), plan.to());
        return session.answer(plan, _ -> session.print(text));
    }

    @Command(name = "warm")
    int warm(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Option(names = "--no-wait") boolean noWait) {
        Operation started = session.server().graph(graphAddress.graph()).warm();
        return noWait
                ? session.answer(started, o -> session.print("Started %s".formatted(o.id())))
                : OperationCommands.watch(session, started.id());
    }

    private static String describe(Operation operation) {
        return "%s %s (%s)".formatted(operation.kind(), operation.state(), operation.id());
    }

    @Command(name = "fork")
    int fork(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String name) {
        WriteResult result;
        try (var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            result =
                    session.server()
                            .graph(graphAddress.graph())
                            .fork(
                                    new History.Fork(name, graphAddress.at()),
                                    MergeCommands.shown(bar, "copying"));
        }
        return session.answer(
                result,
                r ->
                        session.print(
                                "Forked %s as %s at %s: %s"
                                        .formatted(
                                                graphAddress,
                                                name,
                                                r.commit(),
                                                MergeCommands.rows(r.counts()))));
    }

    @Command(name = "dump")
    int dump(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "FILE") Path file)
            throws IOException {
        // an earlier dump stays until the new one is complete
        Path partial = file.resolveSibling(file.getFileName() + ".part");
        try {
            try (Export dump = session.server().graph(graphAddress.graph()).dump();
                    Writer target = Files.newBufferedWriter(partial);
                    var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
                long bytes = 0;
                for (var line = dump.next(); line.isPresent(); line = dump.next()) {
                    target.append(line.orElseThrow()).append('\n');
                    bytes += line.orElseThrow().length();
                    bar.show("dumping", bytes, 0, TextFormat.bytes(bytes));
                }
            }
            Platform.sync(partial);
            Platform.rename(partial, file);
        } finally {
            Files.deleteIfExists(partial);
        }
        long size = Files.size(file);
        return session.answer(
                Map.of("graph", graphAddress.graph(), "file", file.toString(), "bytes", size),
                _ ->
                        session.print(
                                "Dumped %s to %s (%s)"
                                        .formatted(
                                                graphAddress.graph(),
                                                file,
                                                TextFormat.bytes(size))));
    }

    @Command(name = "load-dump")
    int loadDump(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FILE") Path file)
            throws IOException {
        return session.answer(
                session.server().graph(name).loadDump(file),
                g -> {
                    session.print(
                            "Loaded %s as %s (%s), %s at %s: %s"
                                    .formatted(
                                            file,
                                            g.name(),
                                            g.id(),
                                            g.branch(),
                                            g.commit(),
                                            CellFormat.totals(g.counts())));
                    RestoreText.print(session, g);
                });
    }

    @Command(name = "rename")
    int rename(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String next) {
        Graph graph = session.server().graphs().rename(graphAddress.graph(), next);
        return session.answer(
                graph,
                g ->
                        session.print(
                                "Renamed %s to %s (%s)"
                                        .formatted(graphAddress.graph(), g.name(), g.id())));
    }

    @Command(name = "undelete")
    int undelete(
            @Parameters(paramLabel = "GRAPH") String graph,
            @Option(names = "--as", paramLabel = "NAME") Optional<String> name) {
        return session.answer(
                session.server().graphs().undelete(graph, name),
                g -> session.print("Undeleted graph %s (%s)".formatted(g.name(), g.id())));
    }

    @Command(name = "delete")
    int delete(
            @Parameters(paramLabel = "GRAPH") String name,
            @Option(names = "--purge") boolean purge,
            @Option(names = "--yes") boolean yes)
            throws IOException {
        if (!yes && !purge) {
            // A misspelt name fails before the question. A purge can name a deleted graph.
            var _ = session.server().graph(name).show();
        }
        if (!yes
                && !Confirmation.given(
                        session,
                        name,
                        purge ? "all its history, permanently" : "all its history")) {
            return 1;
        }
        if (purge) {
            return OperationCommands.watch(session, session.server().graphs().purge(name).id());
        }
        Operation operation = session.server().graphs().delete(name);
        return session.answer(
                operation,
                _ ->
                        session.print(
                                "Deleted graph %s; 'graph undelete' brings it back within seven days"
                                        .formatted(name)));
    }
}
