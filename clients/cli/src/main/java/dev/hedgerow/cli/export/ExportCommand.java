package dev.hedgerow.cli.export;

import dev.hedgerow.api.Graph;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.Export;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.files.MigrationLine;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code export}. */
@Command
public final class ExportCommand {
    /** Exported rows between two checks whether the output can be written. */
    private static final String MIGRATIONS = "{\"type\":\"%s\"".formatted(MigrationLine.TYPE);

    private static final int ROWS_PER_CHECK = 10_000;

    private final Session session;

    public ExportCommand(Session session) {
        this.session = session;
    }

    @Command(name = "export")
    int export(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Option(names = "--format", paramLabel = "jsonl|parquet|csv", defaultValue = "jsonl")
                    String format,
            @Option(names = "--to", paramLabel = "PATH") Optional<String> to,
            @Option(names = "--on-server") boolean onServer)
            throws IOException {
        boolean isRemote = onServer || to.filter(place -> place.contains("://")).isPresent();
        if (format.equals("jsonl")) {
            if (isRemote) {
                throw UsageErrors.of(
                        "Server-side export supports only Parquet and CSV: add --format parquet or --format csv");
            }
            if (to.filter(file -> file.matches("(?i).*\\.(csv|parquet)")).isPresent()) {
                throw UsageErrors.of(
                        "Cannot write JSONL to %s. CSV and Parquet have a file for each type: use --format csv or --format parquet, and --to DIRECTORY"
                                .formatted(to.get()));
            }
            return lines(graphAddress, to.map(Path::of));
        }
        if (!List.of("parquet", "csv").contains(format)) {
            throw UsageErrors.of(
                    "--format must be jsonl, parquet or csv, got '%s'".formatted(format));
        }
        Manifest.Format tables = Manifest.Format.parse(format);
        String place =
                to.orElseThrow(() ->
                        UsageErrors.of(
                                "This export format writes multiple files: add --to DIRECTORY"));
        if (isRemote) {
            var request = new Graph.StartExport(place, graphAddress.at(), Optional.of(format));
            return OperationCommands.watch(
                    session,
                    session.server().graph(graphAddress.graph()).startExport(request).id());
        }
        return session.answer(
                download(session, graphAddress.graph(), graphAddress.at(), tables, Path.of(place)),
                manifest ->
                        session.print(
                                "Exported %s of %s at %s to %s"
                                        .formatted(
                                                TextFormat.plural(manifest.rows(), "row"),
                                                manifest.graph(),
                                                manifest.commit(),
                                                place)));
    }

    /** Downloads a view with a progress bar. */
    public static Manifest download(
            Session session,
            String graph,
            Optional<String> at,
            Manifest.Format format,
            Path folder) {
        try (var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            var _ =
                    session.server()
                            .graph(graph)
                            .export(
                                    at,
                                    format.toString(),
                                    folder,
                                    bytes ->
                                            bar.show(
                                                    "exporting",
                                                    bytes,
                                                    0,
                                                    TextFormat.bytes(bytes)));
        }
        return Manifest.read(folder);
    }

    private int lines(GraphAddress graphAddress, Optional<Path> file) throws IOException {
        try (Export export =
                        session.server().graph(graphAddress.graph()).export(graphAddress.at());
                Writer target = target(file)) {
            long rows = 0;
            for (var row = export.next(); row.isPresent(); row = export.next()) {
                // the writer passes bytes, which the terminal does not escape
                target.write(TextFormat.plain(row.orElseThrow()));
                target.write('\n');
                if (rows > 0 || !row.orElseThrow().startsWith(MIGRATIONS)) {
                    rows++;
                }
                if (rows % ROWS_PER_CHECK == 0) {
                    target.flush();
                    session.terminal().check();
                }
            }
            target.flush();
            session.terminal().check();
            session.terminal()
                    .err()
                    .printf(
                            "Exported %s of %s at %s%n",
                            TextFormat.plural(rows, "row"), graphAddress.graph(), export.commit());
        } catch (IOException e) {
            throw named(e, file);
        }
        return 0;
    }

    /** The reason alone, such as a full disk, does not name the file. */
    private static IOException named(IOException exception, Optional<Path> file) {
        return file.isEmpty() || exception instanceof FileSystemException
                ? exception
                : new IOException(
                        "Cannot write %s: %s".formatted(file.orElseThrow(), exception.getMessage()),
                        exception);
    }

    private Writer target(Optional<Path> file) throws IOException {
        return file.isPresent()
                ? Files.newBufferedWriter(file.orElseThrow())
                : new BufferedWriter(
                        new OutputStreamWriter(session.terminal().out(), StandardCharsets.UTF_8));
    }
}
