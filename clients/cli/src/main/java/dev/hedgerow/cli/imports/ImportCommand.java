package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.ScopeOptions;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.connectors.Connectors;
import dev.hedgerow.files.Parts;
import dev.hedgerow.imports.GraphFormat;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.ZipArchive;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code import}. */
@Command
public final class ImportCommand {
    /** The values of {@code --decimal-mark}. */
    enum DecimalMark {
        POINT,
        COMMA
    }

    private final Session session;

    public ImportCommand(Session session) {
        this.session = session;
    }

    @Command(name = "import")
    int run(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(arity = "0..*", paramLabel = "FILE[:property=column,…]")
                    @Nullable List<String> arguments,
            @Option(names = "--yes") boolean yes,
            @Option(names = "--dry-run") boolean dryRun,
            @Option(names = "--missing", paramLabel = "create|skip")
                    Optional<Import.MissingNode> missing,
            @Option(names = "--repeated", paramLabel = "last|first")
                    Optional<Import.RepeatedKey> repeated,
            @Option(names = "--decimal-mark", paramLabel = "point|comma")
                    @Nullable DecimalMark mark,
            @Option(names = "--null", paramLabel = "WORD") @Nullable List<String> nulls,
            @Mixin MergeOptions merge,
            @Mixin ScopeOptions scopes,
            @Mixin DatabaseOptions database,
            @Mixin FileOptions fileOptions)
            throws IOException {
        List<String> files = arguments == null ? List.of() : arguments;
        List<TypedFile> typed = fileOptions.typedFiles();
        if (new File(graphAddress.graph()).isFile() && !exists(graphAddress)) {
            InputFiles.requireNoFile(session, "import", graphAddress.graph(), files);
        }
        if (files.isEmpty() && typed.isEmpty()) {
            throw UsageErrors.of(
                    "Nothing to import: name the graph first, and then files or a database URL");
        }
        database.requireFor(files.isEmpty() ? typed.getFirst().file() : files.getFirst());
        boolean hasOptions = repeated.isPresent() || mark != null || nulls != null;
        hasOptions |= missing.isPresent() || fileOptions.isGivenBesidesSeparator();
        if (files.stream().anyMatch(ImportCommand::isDatabase)) {
            if (dryRun) {
                throw UsageErrors.of(
                        "Cannot use --dry-run with a database URL: only file imports have a preview");
            }
            hasOptions |= merge.isGiven() || fileOptions.isGiven() || scopes.isGiven();
            return copy(graphAddress, files, database, exists(graphAddress), hasOptions);
        }
        try (var folder = new TemporaryFolder();
                var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            List<String> paths = unpacked(expanded(files), folder.path(), merge.sync);
            List<InputFile> inputs = inputs(paths, typed, nulls == null ? List.of() : nulls, mark);
            var rules =
                    new ImportContext.Rules(
                            yes,
                            dryRun,
                            merge,
                            missing,
                            repeated,
                            fileOptions.by,
                            fileOptions.captions);
            Function<List<InputFile>, ImportContext> of =
                    given -> new ImportContext(session, graphAddress, given, rules, bar);
            return files(of, inputs, scopes, fileOptions, hasOptions);
        }
    }

    private int files(
            Function<List<InputFile>, ImportContext> of,
            List<InputFile> inputs,
            ScopeOptions scopes,
            FileOptions fileOptions,
            boolean hasOptions)
            throws IOException {
        ImportContext context = of.apply(inputs);
        if (MemoryImport.takes(inputs, scopes)) {
            return new MemoryImport(context, scopes.scope(session))
                    .run(hasOptions || context.rules().merge().isGiven() || fileOptions.isGiven());
        }
        boolean exists = exists(context.address());
        Optional<GraphFormat> format = fileOptions.format(inputs);
        var separator = Optional.ofNullable(fileOptions.separator);
        return format.isPresent()
                ? graph(context, format.get(), exists, hasOptions, separator)
                : tables(of.apply(fileOptions.apply(inputs)), exists);
    }

    private static int tables(ImportContext context, boolean exists) throws IOException {
        try (var upload = new TableUpload(context)) {
            return exists ? upload.update() : new GraphCreation(context, upload).run();
        }
    }

    private static int graph(
            ImportContext context,
            GraphFormat format,
            boolean exists,
            boolean hasOptions,
            Optional<String> separator)
            throws IOException {
        List<Path> paths = context.files().stream().map(InputFile::path).toList();

        if (hasOptions
                || (separator.isPresent() && !format.takesSeparator(paths))
                || context.files().stream()
                        .anyMatch(file -> !file.targets().isEmpty() || !file.leftOut().isEmpty())) {
            throw UsageErrors.of(
                    "Cannot use table options or mappings with %s: this format is imported unchanged"
                            .formatted(format.title()));
        }
        if (!exists && context.address().at().isPresent()) {
            throw UsageErrors.of(
                    "Graph %s does not exist: to create it, omit the branch"
                            .formatted(context.address().graph()));
        }
        if (paths.stream().map(Path::getFileName).distinct().count() < paths.size()) {
            throw UsageErrors.of("Two of the files have the same name: rename one");
        }
        return new GraphFileImport(context, paths, separator, exists).run();
    }

    /** A directory stands for the files below it, except hidden ones and documents. */
    private List<String> expanded(List<String> arguments) throws IOException {
        var files = new ArrayList<String>();
        var leftOut = new ArrayList<String>();
        for (String each : arguments) {
            if (!new File(each).isDirectory()) {
                files.add(each);
                continue;
            }
            try (Stream<Path> found = Files.walk(Path.of(each), FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : found.filter(Files::isRegularFile).sorted().toList()) {
                    Parts.rejectLog(Platform.withSlashes(file));
                    String below = Platform.withSlashes(Path.of(each).relativize(file));
                    if (ZipArchive.isLeftOut(below)) {
                        leftOut.add(below);
                    } else {
                        files.add(file.toString());
                    }
                }
            }
        }
        Parts.hiddenNote(leftOut).ifPresent(this::warn);
        if (files.isEmpty() && !arguments.isEmpty()) {
            throw UsageErrors.of("No files to import in %s".formatted(arguments.getFirst()));
        }
        return files;
    }

    private void warn(String note) {
        session.warn(Optional.of(List.of(note)));
    }

    /** A ZIP archive stands for its files, and a file of rejected rows for those rows. */
    private List<String> unpacked(List<String> files, Path folder, boolean sync)
            throws IOException {
        var all = new ArrayList<String>();
        for (String each : files) {
            Path target = folder.resolve("archives").resolve(Integer.toString(all.size()));
            if (each.endsWith(RejectedRows.SUFFIX)) {
                if (sync) {
                    throw UsageErrors.of(
                            "Cannot use --sync with %s: it would delete all other rows. Omit --sync"
                                    .formatted(each));
                }
                RejectedRows.unpack(Path.of(each), target)
                        .forEach(file -> all.add(file.toString()));
            } else if (ZipArchive.isArchive(each)) {
                ZipArchive.unpack(Path.of(each), target, ZipArchive.BYTES_MAX, this::warn, () -> {})
                        .forEach(file -> all.add(file.toString()));
            } else {
                all.add(each);
            }
        }
        return all;
    }

    private static List<InputFile> inputs(
            List<String> files,
            List<TypedFile> typed,
            List<String> nulls,
            @Nullable DecimalMark mark) {
        Function<String, InputFile> parser =
                file -> InputFile.parse(file, nulls, InputFile.Progress.NONE);
        var inputs = new ArrayList<>(files.stream().map(parser).toList());
        typed.forEach(each -> each.addTo(inputs, parser.apply(each.file())));
        return inputs.stream()
                .map(file ->
                        file.named(
                                Parts.name(
                                        Platform.withSlashes(
                                                file.path().toAbsolutePath().normalize()))))
                .map(file ->
                        mark == null
                                ? file
                                : file.withDecimalMark(mark == DecimalMark.COMMA ? ',' : '.'))
                .toList();
    }

    private int copy(
            GraphAddress graphAddress,
            List<String> sources,
            DatabaseOptions database,
            boolean exists,
            boolean hasOptions)
            throws IOException {
        if (sources.size() > 1 || hasOptions) {
            throw UsageErrors.of("Cannot combine a database URL with files or file options");
        }
        if (exists || graphAddress.at().isPresent()) {
            throw UsageErrors.of(
                    "A database can be imported only into a new graph: choose an unused name, without a branch");
        }
        return Connectors.isPostgres(sources.getFirst())
                ? new PostgresImport(session, sources.getFirst(), database)
                        .run(graphAddress.graph())
                : new Neo4jImport(session, sources.getFirst()).run(graphAddress.graph());
    }

    private boolean exists(GraphAddress graphAddress) {
        try {
            session.server().graphs().show(graphAddress.graph());
            return true;
        } catch (ClientException e) {
            if (e.failure().filter(Failure.GRAPH_NOT_FOUND::equals).isPresent()) {
                return false;
            }
            throw e;
        }
    }

    private static boolean isDatabase(String argument) {
        return Neo4jImport.isAddress(argument) || Connectors.isPostgres(argument);
    }
}
