package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.WriteResult;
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
import java.util.function.Function;

/** The import of files that describe a graph. */
record GraphFileImport(
        ImportContext context, List<Path> files, Optional<String> separator, boolean exists) {
    private static final int NAMES_MAX = 20;

    /**
     * @param written absent if nothing was
     */
    record Result(
            String graph,
            String schema,
            Import.ProposedGraph proposed,
            Optional<WriteResult> written) {}

    /** The fields of a proposal that such files have. */
    record Proposal(String schema, Import.ProposedGraph graph) {}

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
            Proposal proposal = propose(upload);
            Function<Optional<WriteResult>, Result> result =
                    written -> new Result(name, proposal.schema(), proposal.graph(), written);
            if (exists) {
                return update(upload, proposal, result);
            }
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
            WriteResult written =
                    upload.load(
                            new Import.LoadImport(
                                    name,
                                    Optional.of(true),
                                    Optional.of(context.message()),
                                    Optional.empty(),
                                    Optional.empty()));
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

    private int update(
            GraphImport upload, Proposal proposal, Function<Optional<WriteResult>, Result> result)
            throws IOException {
        Session session = context.session();
        // Only a reader needs the preview, which costs as much as the load.
        if (!context.rules().yes()) {
            WriteResult preview = context.load(upload, true);
            var _ =
                    session.answer(
                            result.apply(Optional.of(preview)),
                            _ -> {
                                print(proposal.graph());
                                new ProposalText(session).changes(preview);
                            });
            if (preview.counts().isEmpty()) {
                return 0;
            }
            if (!context.confirmsChange()) {
                return 1;
            }
        } else if (!session.json()) {
            print(proposal.graph());
        }
        WriteResult written = context.load(upload, false);
        return session.answer(
                result.apply(Optional.of(written)), _ -> context.printWritten(written));
    }

    private Proposal propose(GraphImport upload) {
        var separators = new HashMap<String, Import.FileChoice>();
        for (Path file : files) {
            separator.ifPresent(each ->
                    separators.put(
                            String.valueOf(file.getFileName()),
                            Import.FileChoice.separatedBy(each)));
        }
        var choices =
                new Import.ImportChoices(
                        Optional.of(context.address().graph()).filter(_ -> exists),
                        Optional.of(separators),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(context.address().branch()).filter(_ -> exists),
                        Optional.empty(),
                        Optional.of(exists && context.rules().sync()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(files.size()),
                        Optional.of(context.rules().by()),
                        Optional.of(context.rules().source()));
        try {
            return upload.propose(choices, Proposal.class);
        } finally {
            context.progressBar().close();
        }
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
