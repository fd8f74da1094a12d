package dev.hedgerow.cli.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.Load;
import dev.hedgerow.imports.ImportOptions.MissingNodes;
import dev.hedgerow.imports.ImportOptions.RepeatedKeys;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.Proposal;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** One run of {@code import}: its arguments, and what all kinds of imports do. */
record ImportContext(
        Session session,
        GraphAddress address,
        List<InputFile> files,
        Rules rules,
        ProgressBar progressBar) {
    private static final String MESSAGE = "import ";

    /**
     * The options of the command.
     *
     * @param chosen the value of {@code --repeated}, if it is given
     */
    record Rules(boolean yes, boolean sync, MissingNodes missing, Optional<RepeatedKeys> chosen) {
        RepeatedKeys repeated() {
            return chosen.orElse(RepeatedKeys.LAST);
        }
    }

    GraphClient graph() {
        return session.node().graph(address.graph());
    }

    /** The file with the schema, in the current folder. */
    Path schemaFile() {
        return Path.of(address.graph().replace('/', '-') + ".pg");
    }

    /**
     * Writes the skipped rows beside the schema file. Its name does not end with .csv, so that no
     * later import takes it.
     */
    void keepRejected(Proposal proposal) throws IOException {
        Path file = Path.of(address.graph().replace('/', '-') + ".rejected");
        if (proposal.rejected().isPresent()) {
            Files.copy(proposal.rejected().get(), file, StandardCopyOption.REPLACE_EXISTING);
            session.terminal().err().println("The rows that cannot be read are in " + file);
        }
    }

    /** The schema of the file, if there is one. */
    Optional<Schema> editedSchema() throws IOException {
        Path file = schemaFile();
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
        if (!session.terminal().live() || session.json()) {
            throw UsageErrors.of("Nothing was written: add --yes to " + action);
        }
        session.terminal().out().printf("%n%s ", question);
        session.terminal().out().flush();
        String typed = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
        String answer = typed == null ? "n" : typed.strip().toLowerCase(Locale.ROOT);
        return answer.isEmpty() ? 'y' : answer.charAt(0);
    }

    /** Loads the rows of the proposal into a branch, or shows what would change. */
    WriteResult load(Proposal proposal, String branch, Path folder, boolean preview) {
        var options = new Load.Options(rules.sync() ? "sync" : "merge", List.of(), preview);
        String names = String.join(", ", files.stream().map(InputFile::name).toList());
        var load =
                new Load(
                        branch,
                        List.of(),
                        List.of(),
                        proposal.rows(),
                        TextFormat.cut(MESSAGE + names, 200),
                        null,
                        options);
        try {
            return graph().load(load, listener(progressBar));
        } catch (ClientException e) {
            throw ConvertedFiles.named(e, folder);
        } finally {
            progressBar.close();
        }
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
