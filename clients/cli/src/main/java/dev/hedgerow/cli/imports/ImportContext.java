package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.Operation;
import dev.hedgerow.cli.session.Conflicts;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.GraphImport;
import dev.hedgerow.client.Load;
import dev.hedgerow.files.Parts;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One run of {@code import}: its arguments, and what all kinds of imports do. */
record ImportContext(
        Session session,
        GraphAddress address,
        List<InputFile> files,
        Rules rules,
        ProgressBar progressBar) {

    /**
     * The options of the command. Only given ones are sent, because a dataset remembers earlier
     * ones.
     */
    record Rules(
            boolean yes,
            boolean dryRun,
            MergeOptions merge,
            Optional<Import.MissingNode> missing,
            Optional<Import.RepeatedKey> repeated,
            Map<String, String> by,
            Map<String, String> captions) {
        boolean showsPreview() {
            return dryRun || !yes;
        }
    }

    GraphClient graph() {
        return session.server().graph(address.graph());
    }

    /** The file with the schema, in the current folder. */
    Path schemaFile() {
        return Path.of(Platform.fileName(address.graph().replace('/', '-') + ".pg"));
    }

    /** The schema of the file, if there is one. */
    Optional<Schema> editedSchema() throws IOException {
        Path file = schemaFile();
        // The import also writes this file, and a cloned repository could point it anywhere.
        if (Files.isSymbolicLink(file)) {
            throw UsageErrors.of(
                    "%s must not be a symbolic link: replace it with a file, or delete it"
                            .formatted(file));
        }
        return Files.exists(file)
                ? Optional.of(Schemas.parse(file.toString(), InputFiles.text(file)))
                : Optional.empty();
    }

    /**
     * Asks a question on a terminal, and returns the first letter of the answer: {@code y} for
     * none.
     *
     * @param action what {@code --yes} does, for a reader without a terminal
     */
    char ask(String question, String action) throws IOException {
        if (rules.yes()) {
            return 'y';
        }
        if (!session.canAsk()) {
            throw UsageErrors.of("Nothing was written: add --yes to " + action);
        }
        String answer = session.ask(question).orElse("n");
        return answer.isEmpty() ? 'y' : answer.charAt(0);
    }

    /** Ends a dry run after its preview, and returns the exit code. */
    int endDryRun() {
        if (!session.json()) {
            session.paragraph("Dry run: nothing was written.");
        }
        return 0;
    }

    /** The request for a proposal, with the options of the command. */
    private Import.ImportChoices choices(
            boolean exists, Map<String, Import.FileChoice> byFile, Optional<Schema> edited) {
        InputFile first = files.getFirst();
        return new Import.ImportChoices(
                Optional.of(address.graph()).filter(_ -> exists),
                Optional.of(byFile),
                rules.repeated(),
                rules.missing(),
                Optional.of(address.branch()).filter(_ -> exists),
                edited.map(Schemas::print),
                Optional.of(rules.merge().sync),
                Optional.of(List.copyOf(first.nulls())).filter(words -> !words.isEmpty()),
                first.decimalMark()
                        .map(mark ->
                                mark == ',' ? Import.DecimalMark.COMMA : Import.DecimalMark.POINT),
                Optional.of(files.size()),
                Optional.of(rules.by()),
                rules.merge().dataset,
                Optional.of(rules.captions()),
                Optional.of(rules.merge().answersBySubject()));
    }

    /**
     * Returns the proposal. On a terminal, it asks the server's questions, and otherwise prints
     * them.
     */
    FileProposal propose(
            GraphImport upload,
            boolean exists,
            Map<String, Import.FileChoice> byFile,
            Optional<Schema> edited)
            throws IOException {
        while (true) {
            try (progressBar) {
                return upload.propose(choices(exists, byFile, edited), FileProposal.class);
            } catch (ClientException e) {
                boolean isAnswered = !e.questions().isEmpty() && !session.json();
                boolean asks = session.canAsk() && !rules.yes();
                for (Import.ImportQuestion question :
                        session.json() ? List.<Import.ImportQuestion>of() : e.questions()) {
                    isAnswered &= answer(question, asks && isAnswered);
                }
                if (!isAnswered) {
                    throw e;
                }
            }
        }
    }

    /** Prints a question, and returns whether the user has answered it. */
    private boolean answer(Import.ImportQuestion question, boolean asks) throws IOException {
        List<Import.ImportAnswer> answers = question.answers();
        session.paragraph(question.text());
        for (int i = 0; i < answers.size(); i++) {
            session.print("  %d. %s".formatted(i + 1, answers.get(i).text()));
            session.print("     " + answers.get(i).option());
        }
        String typed =
                asks
                        ? session.ask("Enter the number of an answer, or nothing to stop:")
                                .orElse("")
                        : "";
        int number = typed.matches("[0-9]{1,4}") ? Integer.parseInt(typed) : 0;
        if (number < 1 || number > answers.size()) {
            return false;
        }
        rules.merge().add(answers.get(number - 1));
        return true;
    }

    /** What {@link #load} does with the rows. */
    enum Action {
        CREATE,
        PREVIEW,
        COMMIT
    }

    /** Loads the rows of the proposal, and prints the conflicts that prevent it. */
    Import.LoadedImport load(GraphImport upload, Action action) {
        MergeOptions merge = rules.merge();
        Import.LoadedImport loaded;
        try (progressBar) {
            loaded =
                    upload.load(
                            new Import.LoadImport(
                                    address.graph(),
                                    Optional.of(action == Action.CREATE),
                                    Optional.of(message()),
                                    Optional.of(address.branch())
                                            .filter(_ -> action != Action.CREATE),
                                    Optional.of(action == Action.PREVIEW),
                                    Optional.of(merge.overwrite),
                                    merge.take,
                                    Optional.of(Conflicts.parsed(merge.resolve))
                                            .filter(all -> !all.isEmpty())));
        } catch (ClientException e) {
            if (!session.json() && !e.conflicts().isEmpty()) {
                session.paragraph("The graph (ours) and the files (theirs) are in conflict:");
            }
            Conflicts.printInFull(session, e);
            throw e;
        }
        session.warn(loaded.written().warnings());
        return loaded;
    }

    /** The message of the commit. */
    String message() {
        return TextFormat.cut(
                "import " + Parts.tables(files.stream().map(InputFile::name).toList()), 200);
    }

    /** Begins an import on the server, whose progress the bar shows. */
    GraphImport begin(List<GraphImport.Upload> uploads) {
        Load.Listener load = listener(progressBar);
        var shown =
                new GraphImport.Listener() {
                    @Override
                    public void sent(long bytes, long total) {
                        load.sent(bytes, total);
                    }

                    @Override
                    public void proposing(Operation.Progress progress) {
                        String figures =
                                (progress.text().isEmpty() ? "" : progress.text() + ", ")
                                        + TextFormat.bytes(progress.done());
                        progressBar.show(
                                "reading " + progress.unit(),
                                progress.done(),
                                progress.total().orElse(0L),
                                figures);
                    }

                    @Override
                    public void working(Operation.Progress progress) {
                        load.working(progress);
                    }
                };
        return session.server().beginImport(new Ids(session.environment()).body(), uploads, shown);
    }

    static Load.Listener listener(ProgressBar progressBar) {
        return new Load.Listener() {
            @Override
            public void sent(long bytes, long total) {
                progressBar.show("sending", bytes, total, TextFormat.bytes(bytes));
            }

            @Override
            public void working(Operation.Progress progress) {
                String figures = TextFormat.count(progress.done()) + " " + progress.unit();
                progressBar.show("loading", progress.done(), progress.total().orElse(0L), figures);
            }
        };
    }
}
