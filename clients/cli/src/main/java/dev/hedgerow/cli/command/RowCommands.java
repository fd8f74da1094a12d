package dev.hedgerow.cli.command;

import dev.hedgerow.api.Counts;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ChangeTable;
import dev.hedgerow.cli.terminal.CommitTable;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.Load;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code load}, {@code log} and {@code diff}. */
@Command
public final class RowCommands {
    private final Session session;

    public RowCommands(Session session) {
        this.session = session;
    }

    @Command(name = "load")
    int load(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(arity = "0..*", paramLabel = "FILE.jsonl|EXPORT") List<Path> files,
            @Option(names = "--node", paramLabel = "TYPE=FILE[:property=column,…]")
                    List<String> nodes,
            @Option(names = "--relationship", paramLabel = "TYPE=FILE:from=column,to=column[,…]")
                    List<String> edges,
            @Option(names = "--mode", paramLabel = "merge|replace|insert", defaultValue = "merge")
                    String mode,
            @Option(names = "--sync") boolean sync,
            @Option(names = "--dry-run") boolean preview,
            @Option(names = "--null", paramLabel = "WORD") List<String> nulls,
            @Option(names = "--by", paramLabel = "LABEL=PROPERTY") List<String> by,
            @Option(names = "--time-zone", paramLabel = "ZONE") Optional<String> zone,
            @Option(names = "--errors", paramLabel = "FILE") Optional<Path> errors,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT")
                    Optional<String> message,
            @Option(names = "--idempotency-key", paramLabel = "KEY") Optional<String> key)
            throws IOException {
        Load load =
                new Load(
                        graphAddress.branch(),
                        orNone(nodes),
                        orNone(edges),
                        orNone(files),
                        message.orElse(""),
                        key.orElse(null),
                        new Load.Options(
                                mode(mode, sync), orNone(nulls), preview, zone, orNone(by)));
        return load(graphAddress, load, errors);
    }

    private static String mode(String mode, boolean sync) {
        if (!List.of("merge", "replace", "insert").contains(mode)) {
            throw UsageErrors.of(
                    "--mode must be merge, replace or insert, got '%s'".formatted(mode));
        }
        if (sync && !mode.equals("merge")) {
            throw UsageErrors.of("Cannot combine --sync with " + ShellWords.of("--mode", mode));
        }
        return sync ? "sync" : mode;
    }

    private int load(GraphAddress graphAddress, Load load, Optional<Path> errors) {
        if (load.nodes().isEmpty() && load.edges().isEmpty() && load.rows().isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Nothing to load: name the graph first, and then JSONL files, or CSV files with --node and --relationship");
        }
        for (Path file : load.rows()) {
            String name = file.toString().replaceFirst("\\.gz$", "");
            if (name.endsWith(".csv")) {
                throw UsageErrors.of(
                        "%s is a CSV file: specify the type of its rows with %s or %s"
                                .formatted(
                                        file,
                                        ShellWords.of("--node", "TYPE=" + plain(file)),
                                        ShellWords.of(
                                                "--relationship",
                                                "TYPE=%s:from=COLUMN,to=COLUMN"
                                                        .formatted(plain(file)))));
            }
        }

        return session.answer(
                sent(graphAddress, load, errors),
                w -> {
                    printWritten(summary("Loaded", w), w, load.options().dryRun());
                    long changed = w.counts().values().stream().mapToLong(Counts::written).sum();
                    session.print(
                            "%s read, %s %s"
                                    .formatted(
                                            TextFormat.plural(w.read().orElse(0L), "row"),
                                            TextFormat.count(changed),
                                            load.options().dryRun() ? "to write" : "written"));
                });
    }

    /** The file of {@code TYPE=FILE}, which some write without an option. */
    private static String plain(Path argument) {
        return argument.toString().replaceFirst("^[\\p{L}\\p{N}_:]+=", "");
    }

    void printWritten(String summary, WriteResult writeResult, boolean preview) {
        if (preview) {
            writeResult.schema().orElse(List.of()).forEach(step -> session.print("Would " + step));
            writeResult.queries().orElse(List.of()).forEach(step -> session.print("Would " + step));
            session.print(
                    writeResult.counts().values().stream()
                                    .allMatch(each -> each.written() + each.deleted() == 0)
                            ? "Would write no rows"
                            : "Would write: " + CellFormat.changes(writeResult.counts()));
            listed(writeResult.diff().orElse(List.of()), writeResult.counts());
        } else {
            written(summary, writeResult);
        }
    }

    private WriteResult sent(GraphAddress graphAddress, Load load, Optional<Path> errors) {
        try {
            WriteResult written = sent(graphAddress, load);
            session.warn(written.warnings());
            return written;
        } catch (ClientException e) {
            if (errors.isPresent() && !e.violations().isEmpty()) {
                write(errors.get(), e.violations());
            }
            throw e;
        }
    }

    private WriteResult sent(GraphAddress graphAddress, Load load) {
        try (ProgressBar progressBar =
                new ProgressBar(session.terminal(), session.environment().clock())) {
            return session.server().graph(graphAddress.graph()).load(load, listener(progressBar));
        }
    }

    private static void write(Path file, List<Violation> violations) {
        try {
            Files.write(file, violations.stream().map(Violation::toString).toList());
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "Cannot write the problem report to %s: %s"
                            .formatted(file, TextFormat.plain(String.valueOf(e.getMessage()))));
        }
    }

    private static <T> List<T> orNone(@Nullable List<T> values) {
        return values == null ? List.of() : values;
    }

    public static Load.Listener listener(ProgressBar progressBar) {
        return new Load.Listener() {
            @Override
            public void sent(long bytes, long total) {
                String figures = TextFormat.bytes(bytes) + " of " + TextFormat.bytes(total);
                progressBar.show("sending", bytes, total, figures);
            }

            @Override
            public void working(Operation.Progress progress) {
                progressBar.show(progress);
            }
        };
    }

    private static String summary(String verb, WriteResult result) {
        return "%s %s in 1 commit: %s@%s at %s"
                .formatted(
                        verb,
                        result.counts().isEmpty()
                                ? "the schema"
                                : CellFormat.counts(result.counts()),
                        result.graph(),
                        result.branch(),
                        result.commit());
    }

    private void written(String summary, WriteResult writeResult) {
        if (writeResult.counts().isEmpty() && writeResult.schema().isEmpty()) {
            session.print(
                    "Nothing changed: %s@%s stays at %s"
                            .formatted(
                                    writeResult.graph(),
                                    writeResult.branch(),
                                    writeResult.commit()));
            return;
        }
        session.print(
                summary
                        + (writeResult.replayed()
                                ? " (already applied with this idempotency key)"
                                : ""));
        writeResult.schema().orElse(List.of()).forEach(step -> session.print("  schema: " + step));
        writeResult
                .queries()
                .orElse(List.of())
                .forEach(step -> session.print("  queries: " + step));
    }

    @Command(name = "log")
    int log(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Option(
                            names = {"-n", "--limit"},
                            paramLabel = "N",
                            defaultValue = "20")
                    int limit,
            @Option(names = "--no-fold") boolean isUnfolded) {
        GraphClient calls = session.server().graph(graphAddress.graph());
        String branch = graphAddress.branch();
        History.Log log = calls.log(branch, Optional.of(limit), Optional.empty());
        Function<String, History.Log> older =
                after -> calls.log(branch, Optional.of(CommitTable.PAGE), Optional.of(after));
        var folding = Optional.of(older).filter(_ -> !isUnfolded);
        return session.answer(
                log,
                _ -> session.table(CommitTable.of(log, folding, limit), "There are no commits."));
    }

    @Command(name = "diff")
    int diff(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "FROM") String from,
            @Parameters(paramLabel = "TO", arity = "0..1") Optional<String> to,
            @Option(
                            names = {"-n", "--limit"},
                            paramLabel = "N",
                            defaultValue = "100")
                    int limit) {
        GraphClient graph = session.server().graph(graphAddress.graph());
        // Git's FROM..TO
        boolean isRange = to.isEmpty() && from.matches(".*[^.]\\.\\.[^.].*");
        if (isRange && isVersion(graph, from)) {
            throw UsageErrors.of(
                    "'%s' is ambiguous, because a branch or tag has that name: give FROM and TO as two arguments"
                            .formatted(from));
        }
        String[] ends =
                isRange
                        ? from.split("\\.\\.", 2)
                        : new String[] {from, to.orElse(graphAddress.targetOf(from))};
        History.Diff diff = graph.diff(ends[0], ends[1], Optional.of(limit));
        return session.answer(
                diff,
                d -> {
                    if (d.counts().isEmpty()) {
                        session.print("No row differs.");
                        return;
                    }
                    session.print(
                            CellFormat.changes(d.counts()) + (d.counted() ? "" : ", and more"));
                    listed(d.changes(), d.counts());
                });
    }

    private static boolean isVersion(GraphClient graph, String name) {
        try {
            var _ = graph.log(name, Optional.of(1), Optional.empty());
            return true;
        } catch (ClientException _) {
            // The diff reports any failure that is not about the name.
            return false;
        }
    }

    /** Prints changed rows, and the number of rows that the list lacks. */
    private void listed(List<History.Change> changes, Map<String, Counts> counts) {
        if (!changes.isEmpty()) {
            ChangeTable.of(changes).print(session.terminal());
        }
        long total = counts.values().stream().mapToLong(Counts::all).sum();
        if (total > changes.size()) {
            session.print("… and %s more".formatted(TextFormat.count(total - changes.size())));
        }
    }
}
