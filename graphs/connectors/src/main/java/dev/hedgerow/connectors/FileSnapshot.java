package dev.hedgerow.connectors;

import dev.hedgerow.egress.Location;
import dev.hedgerow.files.Parts;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.imports.ImportOptions;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.Proposal;
import dev.hedgerow.imports.ProposedTable;
import dev.hedgerow.imports.RowProblem;
import dev.hedgerow.imports.SchemaEdit;
import dev.hedgerow.imports.TargetGraph;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A local copy of the files of a directory or S3 prefix, converted as {@code hedgerow import} does.
 */
public final class FileSnapshot implements AutoCloseable {
    private static final int FILES_MAX = 1_000;
    private static final long BYTES_MAX = 8L << 30;

    /**
     * The log of a Delta Lake, Hudi or Iceberg table below a hidden directory. Only such a log is
     * ignored; any other makes the source fail.
     */
    private static final Pattern IN_HIDDEN_TABLE =
            Pattern.compile("(.*/)?[._].*/(_delta_log|\\.hoodie|metadata)/.*");

    private static final Pattern ROWS =
            Pattern.compile("(?i).*?(\\.(csv|tsv|jsonl|ndjson|json|parquet|pq)(\\.gz)?)");

    private final Path folder;
    private final DiskClaim claim;
    private final Set<String> notes = new LinkedHashSet<>();
    private final List<RowSource> opened = new ArrayList<>();
    private final Proposal proposal;

    /**
     * @param previous what earlier files have declared; new files extend it
     * @param progress gets the bytes of the current file; an exception from it ends the work
     * @throws HedgerowException NOT_FOUND without files; ROWS_INVALID if values would be lost or
     *     guessed
     */
    public FileSnapshot(
            Location location, SourceSchema previous, Path temporary, LongConsumer progress) {
        try {
            folder = Files.createTempDirectory(Files.createDirectories(temporary), "source");
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e,
                    "The files of %s cannot be copied to the server's temporary directory"
                            .formatted(location));
        }
        claim = DiskClaim.of(ResourceAccount.current().owner(), folder);
        try {
            proposal = claim.bind(() -> read(location, previous, progress));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private Proposal read(Location location, SourceSchema previous, LongConsumer progress) {
        try {
            Proposal found = convert(copy(location, previous, progress), previous);
            claim.measure();
            return found;
        } catch (HedgerowException e) {
            throw FileSourceOptions.reworded(e);
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e,
                    "The files of %s cannot be copied to the server's temporary directory"
                            .formatted(location));
        }
    }

    private static List<Location.File> visible(List<Location.File> all) {
        return all.stream().filter(each -> !Parts.isHidden(each.name())).toList();
    }

    private List<InputFile> copy(Location location, SourceSchema previous, LongConsumer progress)
            throws IOException {
        List<Location.File> all = location.list();
        all.stream()
                .map(Location.File::name)
                .filter(name -> !IN_HIDDEN_TABLE.matcher(name).matches())
                .forEach(Parts::rejectLog);
        FileSourceOptions sourceOptions = FileSourceOptions.read(location, all);
        Parts.hiddenNote(
                        all.stream()
                                .map(Location.File::name)
                                .filter(name -> !name.equals(FileSourceOptions.FILE))
                                .toList())
                .ifPresent(notes::add);
        List<Location.File> listing = visible(all);
        if (listing.size() > FILES_MAX
                || listing.stream().mapToLong(Location.File::bytes).sum() > BYTES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "%s has more than %,d files or %d GiB: use 'hedgerow load'"
                            .formatted(location, FILES_MAX, BYTES_MAX >> 30));
        }
        var inputs = new ArrayList<InputFile>();
        for (Location.File file : listing) {
            Matcher rows = ROWS.matcher(file.name());
            if (!rows.matches()) {
                notes.add(file.name() + " is left out: it is not CSV, JSON or Parquet");
                continue;
            }
            String name = name(location, file.name(), inputs.size() + rows.group(1), previous);
            List<String> directories = Parts.otherDirectories(file.name());
            if (directories.size() > 1 && Parts.otherDirectories(name).isEmpty()) {
                notes.add(Parts.partitionNote(directories.getFirst()));
            }
            Path copy =
                    Files.createDirectories(folder.resolve("in" + inputs.size()))
                            .resolve(
                                    Platform.fileName(
                                            name.replaceFirst(".*/", "").replace(':', '_')));
            progress.accept(0);
            try (InputStream bytes = location.read(file.name());
                    OutputStream target = DiskClaim.create(copy)) {
                bytes.transferTo(target);
            }
            inputs.add(
                    sourceOptions
                            .input(copy, (_, bytes, _) -> progress.accept(bytes))
                            .named(name.contains("/") ? name : String.valueOf(copy.getFileName())));
        }
        if (inputs.isEmpty()) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND, "%s has no CSV, JSON or Parquet file".formatted(location));
        }
        if (!listing.equals(visible(location.list()))) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "The files of %s changed while they were read; try again".formatted(location));
        }
        return sourceOptions.withDateFormats(inputs);
    }

    /**
     * The name of a file, which decides its table. {@link Parts} are named as in an import, unless
     * the source already has a type for their top directory. Other files below one top directory
     * form one table.
     *
     * @param number makes the name unique, and ends with the file's extension
     */
    private static String name(
            Location location, String path, String number, SourceSchema previous) {
        String top = path.split("/", 2)[0];
        String shared = Parts.name(location.toString().replaceFirst("/?$", "/") + path);
        String own = top.equals(path) ? path : top + "-" + number;
        String type = InputFile.typeName(own);
        boolean isShared =
                Parts.isPart(path)
                        ? type.equals(InputFile.typeName(shared))
                                || !previous.names().containsKey(type)
                        : top.contains("=");
        return isShared
                ? shared
                : Stream.concat(Parts.partitions(path).stream(), Stream.of(own))
                        .collect(Collectors.joining("/"));
    }

    private Proposal convert(List<InputFile> inputs, SourceSchema previous) throws IOException {
        Path rows = Files.createDirectory(folder.resolve("rows"));
        // the files are complete, so they are compared with a graph without rows
        var update =
                new ImportOptions(
                        ImportOptions.RepeatedKeys.LAST,
                        ImportOptions.MissingNodes.CREATE,
                        true,
                        Optional.of(TargetGraph.NONE));
        Proposal found =
                previous.names().isEmpty()
                        ? Proposal.of(inputs, ImportOptions.DEFAULT, rows)
                        : Proposal.of(inputs, previous.declared(), update, rows);
        var losses = new ArrayList<>(found.losses());
        losses.addAll(found.unaccepted());
        if (!losses.isEmpty()) {
            RowProblem first = losses.getFirst();
            throw HedgerowException.of(
                    Failure.ROWS_INVALID,
                    "%s, such as %s: correct the file%s. A file in a subdirectory can be identified here by a number, assigned in file name order"
                            .formatted(
                                    described(first),
                                    first.examples(),
                                    found.losses().isEmpty()
                                            ? ", or " + FileSourceOptions.remedy(first)
                                            : ""));
        }
        found.problems().forEach(each -> notes.add(described(each)));
        found.notes().forEach(each -> notes.add(FileSourceOptions.reworded(each)));
        return found;
    }

    private static String described(RowProblem problem) {
        return "%s%s: %s in %,d rows"
                .formatted(
                        problem.table(),
                        problem.column().isEmpty() ? "" : ", column " + problem.column(),
                        switch (problem.kind()) {
                            case CREATED_NODE ->
                                    "a referenced node is missing, and is created with only its key,";
                            case NO_KEY, NO_END -> "a key is missing or invalid";
                            default ->
                                    problem.kind()
                                            .name()
                                            .toLowerCase(Locale.ROOT)
                                            .replace('_', ' ');
                        },
                        problem.rows());
    }

    /** The types and properties that these files have. */
    public SourceSchema schema() {
        var present = new HashMap<String, Set<String>>();
        for (ProposedTable table : proposal.tables()) {
            table.columns()
                    .forEach(column ->
                            present.computeIfAbsent(table.type(), _ -> new HashSet<>())
                                    .add(column.property()));
            present.putIfAbsent(table.type(), new HashSet<>());
            table.references()
                    .forEach(each -> {
                        present.putIfAbsent(each.edge(), new HashSet<>());
                        EdgeType edge = proposal.schema().edge(each.edge()).orElseThrow();
                        present.putIfAbsent(edge.from().name(), new HashSet<>());
                        present.putIfAbsent(edge.to().name(), new HashSet<>());
                    });
        }
        return new SourceSchema(
                SchemaEdit.of(
                        SourceSchema.only(
                                proposal.schema(), type -> present.containsKey(type.name())),
                        (type, properties) ->
                                properties.stream()
                                        .filter(each ->
                                                type.key().contains(each)
                                                        || present.getOrDefault(
                                                                        type.name(), Set.of())
                                                                .contains(each.name()))
                                        .toList()));
    }

    /** What was left out or made up. No note has a value of a row. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    public Iterator<Row> rows() {
        List<RowSource> sources = proposal.rows().get();
        opened.addAll(sources);
        return new FlatIterator<>(
                sources.iterator(),
                source ->
                        Stream.generate(source::next)
                                .takeWhile(Optional::isPresent)
                                .map(Optional::get)
                                .iterator());
    }

    @Override
    public void close() {
        opened.forEach(RowSource::close);
        try (claim) {
            DurableFiles.discard(folder);
        }
    }
}
