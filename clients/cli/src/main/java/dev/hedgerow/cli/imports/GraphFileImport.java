package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphImport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The import of files that describe a graph. */
record GraphFileImport(
        ImportContext context, List<Path> files, Optional<String> separator, boolean exists) {
    private static final int NAMES_MAX = 20;

    int run() throws IOException {
        Session session = context.session();
        String name = context.address().graph();
        List<GraphImport.Upload> uploads =
                files.stream()
                        .map(file ->
                                new GraphImport.Upload(
                                        file, String.valueOf(file.getFileName()), Optional.empty()))
                        .toList();
        try (GraphImport upload = context.begin(uploads)) {
            FileProposal proposal = propose(upload);
            Import.ProposedGraph graph = proposal.graph().orElseThrow();
            var result = ImportResult.of(name, proposal, List.of());
            if (!session.json() || (!exists && context.rules().showsPreview())) {
                var _ = session.answer(result, _ -> print(graph));
            }
            if (exists) {
                return new GraphUpdate(context, upload, result).run();
            }
            if (context.rules().dryRun()) {
                return context.endDryRun();
            }
            if (context.ask(
                            "Create the open graph %s? [Y]es, [n]o:".formatted(name),
                            "create the graph " + name)
                    != 'y') {
                session.print("Nothing was written.");
                return 1;
            }
            return session.answer(
                    result.with(context.load(upload, ImportContext.Action.CREATE)),
                    _ ->
                            session.paragraph(
                                    "Created open graph %s with %s and %s"
                                            .formatted(
                                                    name,
                                                    TextFormat.plural(graph.nodes(), "node"),
                                                    TextFormat.plural(
                                                            graph.relationships(),
                                                            "relationship"))));
        }
    }

    private FileProposal propose(GraphImport upload) throws IOException {
        var separators = new HashMap<String, Import.FileChoice>();
        for (Path file : files) {
            separator.ifPresent(each ->
                    separators.put(
                            String.valueOf(file.getFileName()),
                            Import.FileChoice.separatedBy(each)));
        }
        return context.propose(upload, exists, separators, Optional.empty());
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
