package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphImport;
import dev.hedgerow.kernel.Ids;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The import of files that describe a graph. The node reads them, because a script needs a
 * database.
 */
record GraphFileImport(ImportContext context, List<Path> files, Optional<String> separator) {
    private static final int NAMES_MAX = 20;

    /**
     * @param written absent if nothing was
     */
    record Result(
            String graph,
            String schema,
            Import.ProposedGraph proposed,
            Optional<WriteResult> written) {}

    int run() throws IOException {
        Session session = context.session();
        String name = context.address().graph();
        try (GraphImport upload =
                session.node().beginImport(new Ids(session.environment()).body())) {
            GraphImport.Proposal proposal = propose(upload);
            Function<Optional<WriteResult>, Result> result =
                    written -> new Result(name, proposal.schema(), proposal.graph(), written);
            if (!session.json() || !context.rules().yes()) {
                var _ =
                        session.answer(
                                result.apply(Optional.empty()), _ -> print(proposal.graph()));
            }
            if (context.ask(
                            "Create the open graph %s? [Y]es, [n]o:".formatted(name),
                            "create the graph " + name)
                    != 'y') {
                session.print("Nothing was written.");
                return 1;
            }
            String names =
                    files.stream()
                            .map(file -> String.valueOf(file.getFileName()))
                            .collect(Collectors.joining(", "));
            WriteResult written =
                    upload.create(
                            name,
                            TextFormat.cut("import " + names, 200),
                            progress -> show("loading", progress));
            context.progressBar().close();
            return session.answer(
                    result.apply(Optional.of(written)),
                    _ ->
                            session.paragraph(
                                    "Created open graph %s with %s and %s"
                                            .formatted(
                                                    name,
                                                    TextFormat.plural(
                                                            proposal.graph().nodes(), "node"),
                                                    TextFormat.plural(
                                                            proposal.graph().relationships(),
                                                            "relationship"))));
        }
    }

    private GraphImport.Proposal propose(GraphImport upload) throws IOException {
        try (ProgressBar bar = context.progressBar()) {
            for (int i = 0; i < files.size(); i++) {
                bar.show("sending", i, files.size(), String.valueOf(files.get(i).getFileName()));
                upload.send(files.get(i));
            }
            var separators = new HashMap<String, String>();
            for (Path file : files) {
                separator.ifPresent(
                        each -> separators.put(String.valueOf(file.getFileName()), each));
            }
            return upload.propose(separators, progress -> show("reading", progress));
        }
    }

    private void show(String step, Operation.Progress progress) {
        context.progressBar()
                .show(step, progress.done(), progress.total().orElse(0L), progress.unit());
    }

    private void print(Import.ProposedGraph graph) {
        Session session = context.session();
        session.print("Read %s.".formatted(graph.format()));
        Table table = Table.of("NAME", "OF", "COUNT");
        add(table, graph.labels(), "nodes");
        add(table, graph.types(), "relationships");
        table.print(session.terminal());
        graph.notes().forEach(session::print);
    }

    private static void add(Table table, Map<String, Long> counts, String kind) {
        counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(NAMES_MAX)
                .forEach(each -> table.row(each.getKey(), kind, TextFormat.count(each.getValue())));
        if (counts.size() > NAMES_MAX) {
            table.row("and %d more".formatted(counts.size() - NAMES_MAX), kind, "");
        }
    }
}
