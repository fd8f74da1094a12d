package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ResultTable;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The first import, which creates the graph. */
final class GraphCreation {
    private static final int QUERIES = 3;
    private static final int ROWS = 3;

    private final ImportContext context;
    private final TableUpload upload;
    private final Session session;

    GraphCreation(ImportContext context, TableUpload upload) {
        this.upload = upload;
        this.context = context;
        this.session = context.session();
    }

    int run() throws IOException {
        if (context.address().at().isPresent()) {
            throw UsageErrors.of(
                    "Graph %s does not exist: to create it, omit the branch"
                            .formatted(context.address().graph()));
        }
        var rules = context.rules();
        Optional<Schema> edited = context.editedSchema();
        // Name the schema file first, because an error of the proposal can ask to edit it.
        if (edited.isPresent() && !session.json()) {
            session.terminal()
                    .out()
                    .printf("Using the schema of %s%n%n", context.schemaFile())
                    .flush();
        }
        FileProposal proposal = upload.propose(false, edited);
        upload.keepRejected(proposal);
        if (!session.json()) {
            new ProposalText(session).print(proposal);
        } else if (rules.showsPreview()) {
            var result = ImportResult.of(context.address().graph(), proposal, List.of());
            var _ = session.answer(result, _ -> {});
        }
        return rules.dryRun() ? context.endDryRun() : answered(proposal, edited.isPresent());
    }

    private int answered(FileProposal proposal, boolean edited) throws IOException {
        String name = context.address().graph();
        Path file = context.schemaFile();
        String text = proposal.schema();
        char answer =
                context.ask(
                        "Create the graph %s and load these rows? [Y]es, [n]o, [e]dit %s first:"
                                .formatted(name, file),
                        "create the graph " + name);
        if (answer == 'e' && !edited) {
            Files.writeString(file, text);
        }
        if (answer == 'e') {
            session.print("Edit %s, and run the same command again.".formatted(file));
            return 0;
        }
        if (answer != 'y') {
            session.print("Nothing was written.");
            return 1;
        }
        if (!edited) {
            Files.writeString(file, text);
        }
        Import.LoadedImport loaded;
        try {
            loaded = upload.create(text);
        } catch (RuntimeException e) {
            // The next run would take the generated file for the user's schema, and reject another
            // --key.
            if (!edited) {
                Files.deleteIfExists(file);
            }
            throw e;
        }
        if (session.json()) {
            var result = ImportResult.of(name, proposal, List.copyOf(queries(proposal).keySet()));
            return session.answer(result.with(loaded), _ -> {});
        }
        session.paragraph(
                "Created graph %s with %s; its schema is in %s"
                        .formatted(name, CellFormat.counts(loaded.written().counts()), file));
        session.terminal().out().flush();
        print(queries(proposal));
        return 0;
    }

    /** The first queries that have rows. The import has succeeded, whatever becomes of them. */
    private Map<String, QueryResult> queries(FileProposal proposal) {
        Map<String, QueryResult> answered = new LinkedHashMap<>();
        for (String cypher : proposal.queries()) {
            if (answered.size() < QUERIES) {
                QueryResult result;
                try {
                    result = context.graph().query(Query.of(cypher));
                } catch (ClientException e) {
                    session.terminal()
                            .err()
                            .println(
                                    "The rows are committed, but a sample query has failed: "
                                            + TextFormat.cut(e.detail(), 200));
                    break;
                }
                if (!result.rows().isEmpty()) {
                    answered.put(cypher, result);
                }
            }
        }
        return answered;
    }

    private void print(Map<String, QueryResult> queries) {
        queries.forEach((cypher, result) -> {
            session.paragraph(
                    "  " + ShellWords.of("hedgerow query", context.address().graph(), cypher));
            ResultTable.table(result, ROWS).print(session.terminal());
        });
    }
}
