package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.Import.ColumnChoice;
import dev.hedgerow.api.Import.FileChoice;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.client.GraphImport;
import dev.hedgerow.files.Parts;
import dev.hedgerow.imports.Dialect;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.InputFile.TableColumn;
import dev.hedgerow.imports.RowProblem;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.schema.Schema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The tables of an import on the server. They are sent as they are, with the options of the command
 * as choices.
 */
final class TableUpload implements AutoCloseable {
    private final ImportContext context;
    private final GraphImport upload;

    TableUpload(ImportContext context) {
        this.context = context;
        var files = new ArrayList<GraphImport.Upload>();
        // files of different directories can have one name, so each gets a number
        for (InputFile file : context.files()) {
            String given = Platform.withSlashes(file.path());
            files.add(
                    new GraphImport.Upload(
                            file.path(),
                            Integer.toString(files.size()),
                            Optional.of(
                                    Parts.name(given).equals(file.name()) ? given : file.name())));
        }
        upload = context.begin(files);
    }

    /**
     * Sends the files, and writes nothing.
     *
     * @param exists whether the graph does
     * @param edited the schema to use
     */
    FileProposal propose(boolean exists, Optional<Schema> edited) throws IOException {
        List<InputFile> files = context.files();
        var choices = new HashMap<String, FileChoice>();
        files.forEach(file -> choices.put(Integer.toString(choices.size()), choice(file)));
        return context.propose(upload, exists, choices, edited);
    }

    private static FileChoice choice(InputFile file) {
        var names = new HashMap<String, String>();
        file.targets()
                .forEach((property, column) -> {
                    if (names.put(column, property) != null) {
                        throw UsageErrors.of(
                                "The column '%s' of %s is mapped to two properties: keep one, or use 'hedgerow load'"
                                        .formatted(column, file.name()));
                    }
                });
        Map<String, TableColumn> references = file.choice().references();
        var columns = new HashMap<String, ColumnChoice>();
        Stream.of(
                        names.keySet(),
                        file.leftOut(),
                        references.keySet(),
                        file.choice().types().keySet())
                .flatMap(Set::stream)
                .forEach(column ->
                        columns.put(
                                column,
                                new ColumnChoice(
                                        Optional.ofNullable(names.get(column)),
                                        Optional.ofNullable(file.choice().types().get(column)),
                                        Optional.empty(),
                                        Optional.ofNullable(references.get(column))
                                                .map(TableColumn::text),
                                        Optional.of(true)
                                                .filter(_ -> file.leftOut().contains(column)))));
        Dialect dialect = file.dialect();
        return new FileChoice(
                file.choice().type(),
                Optional.of(true).filter(_ -> file.choice().isNode()),
                Optional.of(file.choice().key()).filter(key -> !key.isEmpty()),
                Optional.of(file.choice().ends()).filter(ends -> !ends.isEmpty()),
                Optional.of(columns).filter(_ -> !columns.isEmpty()).map(Map::copyOf),
                dialect.encoding().map(Charset::name),
                dialect.separator().map(String::valueOf),
                dialect.header(),
                dialect.dayFirst().map(isDayFirst -> isDayFirst ? "dmy" : "mdy"),
                Optional.of(true).filter(_ -> dialect.skipBadRows()),
                Optional.of(dialect.columns()).filter(all -> !all.isEmpty()),
                Optional.of(true).filter(_ -> dialect.padShortRows()),
                dialect.skipLines(),
                dialect.skipTotals(),
                Optional.of(dialect.dateFormats()).filter(all -> !all.isEmpty()),
                dialect.timeZone().map(ZoneId::getId));
    }

    /**
     * Writes the skipped rows beside the schema file. Its name does not end with .csv, so that no
     * later import of *.csv takes it.
     */
    void keepRejected(FileProposal proposal) throws IOException {
        Path file =
                Path.of(
                        Platform.fileName(
                                context.address().graph().replace('/', '-') + RejectedRows.SUFFIX));
        if (!context.rules().dryRun()
                && proposal.problems().stream()
                        .anyMatch(each -> each.kind() == RowProblem.Kind.BAD_ROW)) {
            try (InputStream rows = upload.skipped()) {
                Files.copy(rows, file, StandardCopyOption.REPLACE_EXISTING);
            }
            context.session()
                    .terminal()
                    .err()
                    .println("The rows that cannot be read are in " + file);
        }
    }

    /**
     * Creates the graph, and loads the rows. A load with {@code create} would bypass the placement
     * of a fleet, and use the cell that has the files.
     */
    Import.LoadedImport create(String schema) {
        var graphs = context.session().server().graphs();
        graphs.create(context.address().graph(), schema, context.schemaFile().toString(), null);
        try {
            return context.load(upload, ImportContext.Action.COMMIT);
        } catch (RuntimeException e) {
            // An empty graph would make the next run an update, whose schema cannot change freely.
            graphs.delete(context.address().graph());
            throw e;
        }
    }

    /** Merges the tables with a graph that exists, and returns the exit code. */
    int update() throws IOException {
        FileProposal proposal = propose(true, Optional.empty());
        keepRejected(proposal);
        if (!context.session().json()) {
            new ProposalText(context.session()).printUpdate(proposal);
        }
        var result = ImportResult.of(context.address().graph(), proposal, List.of());
        return new GraphUpdate(context, upload, result).run();
    }

    @Override
    public void close() {
        upload.close();
    }
}
