package dev.hedgerow.uploads;

import dev.hedgerow.api.Import.LoadedImport;
import dev.hedgerow.files.Parts;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.imports.ConvertedBytes;
import dev.hedgerow.imports.GraphFormat;
import dev.hedgerow.imports.Proposal;
import dev.hedgerow.imports.ZipArchive;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of one import and its last proposal. One request at a time uses them.
 *
 * <p>{@link #close} ends the running request at its next report of progress.
 */
final class ImportFolder implements AutoCloseable {
    static final int FILES_MAX = 1_000;
    private static final int NAME_MAX = ZipArchive.NAME_MAX;
    private static final long BYTES_MAX = 16L << 30;
    private static final int BUFFER = 1 << 16;

    private final Path path;
    private final DiskClaim claim;

    /** Matches the directory of a stored file. */
    private final Pattern directories;

    private final Clock clock;
    private final BooleanSupplier isValid;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Long> files = new LinkedHashMap<>();

    /** For each file that came in an archive, the name of that. */
    private final Map<String, String> archives = new HashMap<>();

    /** By archive, which of its files are left out. */
    private final Map<String, String> notes = new TreeMap<>();

    /** For each file that came with one, its path at the caller. */
    private final Map<String, String> origins = new HashMap<>();

    /** The bytes of each file or archive as it arrived. */
    private final Map<String, Long> received = new HashMap<>();

    private Optional<Converted> proposal = Optional.empty();
    private Optional<Path> skipped = Optional.empty();
    private Optional<LoadedImport> loaded = Optional.empty();
    private String loadedInto = "";
    private volatile boolean ended;
    private volatile long usedAt;

    /**
     * @param isValid whether the token of the import is still valid
     */
    ImportFolder(Path path, String account, Clock clock, BooleanSupplier isValid) {
        this.claim = DiskClaim.of(account, path);
        this.path = path;
        this.directories =
                Pattern.compile(
                        Pattern.quote(path.toString())
                                + "/(?:files|paths/([^/]+))/"
                                        .replace("/", Pattern.quote(File.separator)));
        this.isValid = isValid;
        this.clock = clock;
        this.usedAt = clock.nanos();
    }

    /**
     * What a load needs of a proposal. The rest holds much memory.
     *
     * @param schema that the graph is to have
     * @param refusals why the files cannot be loaded
     * @param base the schema that the branch had, if the proposal is for a graph that exists
     */
    record Converted(
            Schema schema,
            Optional<Schema> base,
            ImportRequest.Files files,
            List<Violation> refusals,
            ImportCaptions captions) {
        Converted with(ImportCaptions proposed) {
            return new Converted(schema, base, files, refusals, proposed);
        }
    }

    static HedgerowException missing() {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "The server no longer has the files of this import: send them again");
    }

    /** Does a part of the import, after the parts that run. */
    public <T> T use(Supplier<T> part) {
        lock.lock();
        try {
            if (ended) {
                throw missing();
            }
            usedAt = clock.nanos();
            return claim.bind(part);
        } catch (HedgerowException e) {
            throw ended && e.failure() != Failure.NOT_FOUND ? cancelled() : e;
        } finally {
            usedAt = clock.nanos();
            lock.unlock();
        }
    }

    /**
     * Does a part that writes or deletes files. The account is then charged for those that are
     * left.
     */
    private <T> T change(Supplier<T> part) {
        return use(() -> {
            try {
                return part.get();
            } finally {
                try {
                    claim.measure();
                } catch (IOException _) {
                    // the files exist already, and the next one is refused
                }
            }
        });
    }

    private static HedgerowException cancelled() {
        return HedgerowException.of(
                Failure.CANCELLED, "The import was cancelled, and nothing was written");
    }

    boolean isCancelled() {
        return ended;
    }

    /** Fails if the import was cancelled. Long parts call it often. */
    public void checkOpen() {
        if (ended) {
            throw cancelled();
        }
    }

    /**
     * Receives a file, which replaces one with the same name. A ZIP archive stands for its files.
     *
     * @param origin its path at the caller
     * @return the number of its bytes
     */
    public long receive(String name, Optional<String> origin, InputStream content) {
        boolean plain =
                !name.isBlank()
                        && name.length() <= NAME_MAX
                        && !name.startsWith(".")
                        && name.chars().noneMatch(c -> c < ' ' || c == '/' || c == '\\');
        if (!plain) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "An import file name must be at most %d characters long, and must not contain directories"
                            .formatted(NAME_MAX));
        }
        origin.ifPresent(each -> checkOrigin(name, each));
        return change(() -> {
            requireRoom(files.containsKey(name) ? 0 : 1);
            requireDistinctCase(
                    name, Stream.concat(files.keySet().stream(), received.keySet().stream()));
            remove(name);
            loaded = Optional.empty();
            long others = files.values().stream().mapToLong(Long::longValue).sum();
            origin.ifPresent(each -> origins.put(name, each));
            Path file = stored(name);
            try {
                Files.createDirectories(file.resolveSibling(""));
                long bytes = copy(content, file, BYTES_MAX - others);
                if (ZipArchive.isArchive(name)) {
                    unpack(name, Math.min(ZipArchive.BYTES_MAX, BYTES_MAX - others));
                } else {
                    files.put(name, bytes);
                }
                received.put(name, bytes);
                return bytes;
            } catch (IOException e) {
                DurableFiles.delete(file);
                throw HedgerowException.ofFile(
                        e, "The upload of the file %s failed".formatted(name));
            } catch (RuntimeException | Error e) {
                DurableFiles.delete(file);
                throw e;
            }
        });
    }

    private static void checkOrigin(String name, String origin) {
        Parts.rejectLog(origin);
        if (ZipArchive.isArchive(name)
                || origin.indexOf(0) >= 0
                || Set.of("", ".", "..").contains(lastPart(origin))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The path given for %s must end with a file name, and cannot be given for an archive"
                            .formatted(name));
        }
    }

    private static String lastPart(String origin) {
        return origin.substring(origin.lastIndexOf('/') + 1);
    }

    /** A file with a path keeps the last part of that, in a directory of its own. */
    private Path stored(String name) {
        String origin = origins.get(name);
        return origin == null
                ? path.resolve("files").resolve(Platform.fileName(name))
                : path.resolve("paths")
                        .resolve(Platform.fileName(name))
                        .resolve(Platform.fileName(lastPart(origin)));
    }

    /** The name under which one of the {@link #paths} was sent. */
    String nameOf(Path file) {
        return files.keySet().stream()
                .filter(name -> stored(name).equals(file))
                .findFirst()
                .orElseGet(() -> String.valueOf(file.getFileName()));
    }

    /** The name of one of the {@link #paths} in a proposal. */
    String proposedName(Path file) {
        String name = Parts.name(origins.getOrDefault(nameOf(file), ""));
        return name.contains("/") ? name : String.valueOf(file.getFileName());
    }

    /** Fails unless this many files and archives have arrived. */
    void requireReceived(int count) {
        if (use(received::size) != count) {
            throw missing();
        }
    }

    private void requireRoom(int more) {
        if (files.size() + more > FILES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "An import must have at most %d files: import the others later"
                            .formatted(FILES_MAX));
        }
    }

    /** Where case is ignored, as on macOS, the second file would replace the first. */
    private static void requireDistinctCase(String name, Stream<String> others) {
        others.filter(other ->
                        Platform.fileName(other).equalsIgnoreCase(Platform.fileName(name))
                                && !other.equals(name))
                .findFirst()
                .ifPresent(other -> {
                    throw HedgerowException.of(
                            Failure.INVALID_REQUEST,
                            "The file names %s and %s differ only by case, or by characters that Windows reserves: rename one"
                                    .formatted(other, name));
                });
    }

    /** Removes a file, or those of an archive. */
    private void remove(String name) {
        received.remove(name);
        notes.remove(name);
        for (String each : List.copyOf(files.keySet())) {
            if (each.equals(name) || name.equals(archives.get(each))) {
                files.remove(each);
                archives.remove(each);
                DurableFiles.delete(stored(each));
            }
        }
        origins.remove(name);
    }

    private void unpack(String sent, long room) throws IOException {
        Path archive = stored(sent);
        Path folder = path.resolve("unpacked");
        try {
            List<Path> unpacked =
                    ZipArchive.unpack(
                            archive, folder, room, note -> notes.put(sent, note), this::checkOpen);
            requireRoom(unpacked.size());
            var names = new LinkedHashMap<String, Path>();
            for (Path each : unpacked) {
                String name = Platform.withSlashes(folder.relativize(each)).replace('/', '-');
                requireDistinctCase(name, files.keySet().stream());
                if (files.containsKey(name) || names.put(name, each) != null) {
                    throw HedgerowException.of(
                            Failure.INVALID_REQUEST,
                            "%s contains the file %s, but the import already has a file with that name: rename one"
                                    .formatted(sent, name));
                }
            }
            for (var each : names.entrySet()) {
                String name = each.getKey();
                String origin = Platform.withSlashes(folder.relativize(each.getValue()));
                origins.compute(name, (_, _) -> origin.contains("/") ? origin : null);
                Files.createDirectories(stored(name).resolveSibling(""));
                files.put(name, Files.size(Files.move(each.getValue(), stored(name))));
                archives.put(name, sent);
            }
        } finally {
            DurableFiles.delete(folder);
            DurableFiles.delete(archive);
        }
    }

    /** Which files of the archives are left out. */
    List<String> notes() {
        return use(() -> List.copyOf(notes.values()));
    }

    /** The name of the archive in which a file came. */
    Optional<String> archiveOf(String file) {
        return use(() -> Optional.ofNullable(archives.get(file)));
    }

    private long copy(InputStream content, Path file, long bytesMax) throws IOException {
        long bytes = 0;
        try (OutputStream output = DiskClaim.create(file)) {
            var buffer = new byte[BUFFER];
            for (int read = content.read(buffer); read >= 0; read = content.read(buffer)) {
                checkOpen();
                bytes += read;
                if (bytes > bytesMax) {
                    throw HedgerowException.of(
                            Failure.REQUEST_TOO_LARGE,
                            "The files of this import exceed the total limit of %d GiB: use 'hedgerow load'"
                                    .formatted(BYTES_MAX >> 30));
                }
                output.write(buffer, 0, read);
            }
        }
        return bytes;
    }

    /**
     * Makes a proposal for tables, which takes the place of the one before.
     *
     * @param reader gets the files, and a folder for the rows
     */
    Proposal propose(
            BiFunction<List<Path>, Path, Proposal> reader, Function<Proposal, Converted> load) {
        Proposal made = proposeAny(reader, load);
        skipped = made.rejected();
        return made;
    }

    /** The format of the files, unless they are tables. */
    Optional<GraphFormat> format() {
        return use(() -> {
            try {
                return GraphFormat.of(paths());
            } catch (HedgerowException e) {
                throw named(e);
            }
        });
    }

    /** Like {@link #propose}, also for files with a {@link #format}. */
    <T> T proposeAny(BiFunction<List<Path>, Path, T> reader, Function<T, Converted> load) {
        return convert(rows -> {
            T made = reader.apply(paths(), rows);
            proposal = Optional.of(load.apply(made));
            return made;
        });
    }

    /** The schema that the last proposal gives the graph. */
    String schema() {
        return preview(made -> Schemas.print(made.schema()));
    }

    /** A digest of the names and contents of the files. */
    String digest() {
        MessageDigest all = Digests.sha256();
        for (Path file : paths().stream().sorted().toList()) {
            checkOpen();
            try (var content = new DigestInputStream(Files.newInputStream(file), all)) {
                all.update(
                        "%s/%d/"
                                .formatted(nameOf(file), Files.size(file))
                                .getBytes(StandardCharsets.UTF_8));
                var _ = content.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw HedgerowException.ofFile(
                        e, "Cannot read the file %s again".formatted(nameOf(file)));
            }
        }
        return HexFormat.of().formatHex(all.digest());
    }

    /** The files, without the documents that come with data. */
    List<Path> paths() {
        List<String> data =
                files.keySet().stream()
                        .filter(name ->
                                name.startsWith("_")
                                        || Parts.isHiddenData(name)
                                        || !ZipArchive.isLeftOut(name))
                        .toList();
        return (data.isEmpty() ? files.keySet() : data).stream().map(this::stored).toList();
    }

    private <T> T convert(Function<Path, T> conversion) {
        return change(() -> {
            if (files.isEmpty()) {
                throw missing();
            }
            Path rows = path.resolve("rows");
            DurableFiles.delete(rows);
            proposal = Optional.empty();
            skipped = Optional.empty();
            long bytes = received.values().stream().mapToLong(Long::longValue).sum();
            try {
                Files.createDirectories(rows);
                return ConvertedBytes.forUpload(bytes).bind(() -> conversion.apply(rows));
            } catch (IOException e) {
                throw HedgerowException.ofFile(
                        e, "Cannot write the import's temporary files to the server's disk");
            } catch (HedgerowException e) {
                throw named(e);
            } finally {
                if (proposal.isEmpty()) {
                    DurableFiles.delete(rows);
                }
            }
        });
    }

    /**
     * Loads the last proposal, and deletes the files. A repetition returns the first result.
     *
     * @param target describes what gets the rows, and tells a repetition from another load
     */
    LoadedImport load(String target, Function<Converted, LoadedImport> action) {
        return change(() -> {
            if (loaded.isPresent() && !target.equals(loadedInto)) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "This import was loaded into %s already: send the files again to load them into %s"
                                .formatted(loadedInto, target));
            }
            if (loaded.isEmpty()) {
                loaded = Optional.of(action.apply(proposal.orElseThrow(ImportFolder::missing)));
                loadedInto = target;
                proposal = Optional.empty();
                skipped = Optional.empty();
                files.clear();
                origins.clear();
                archives.clear();
                notes.clear();
                received.clear();
                DurableFiles.delete(path);
            }
            return loaded.orElseThrow();
        });
    }

    /** Uses the last proposal, which stays. */
    <T> T preview(Function<Converted, T> action) {
        return use(() -> action.apply(proposal.orElseThrow(ImportFolder::missing)));
    }

    /** Opens the CSV file of the rows that the last proposal has skipped. */
    InputStream skipped() {
        return change(() ->
                preview(_ -> skipped.map(this::withNames).orElseGet(InputStream::nullInputStream)));
    }

    private InputStream withNames(Path rows) {
        Path copy = rows.resolveSibling("skipped.csv");
        // an earlier request can still be reading it
        DurableFiles.delete(copy);
        try (BufferedReader source = Files.newBufferedReader(rows);
                Writer target =
                        new BufferedWriter(
                                new OutputStreamWriter(
                                        DiskClaim.create(copy), StandardCharsets.UTF_8))) {
            for (String line = source.readLine(); line != null; line = source.readLine()) {
                target.write(named(line, directory -> directory.replace("\"", "\"\"")) + "\n");
            }
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "Cannot read the import's report of skipped rows from the server's disk");
        }
        return RowSource.bytes(copy);
    }

    /** The same failure with the names of the files instead of their paths on the server. */
    private HedgerowException named(HedgerowException failure) {
        if (failure.failure() == Failure.ANSWER_REQUIRED) {
            return failure;
        }
        List<Violation> violations =
                failure.violations().stream()
                        .map(v -> v.at(named(v.place())).reworded(named(v.problem()), v.fix()))
                        .toList();
        return HedgerowException.refused(
                failure.failure(), named(String.valueOf(failure.getMessage())), violations);
    }

    private String named(String text) {
        return named(text, UnaryOperator.identity());
    }

    private String named(String text, UnaryOperator<String> escape) {
        return directories
                .matcher(text)
                .replaceAll(found -> {
                    String origin = origins.getOrDefault(found.group(1), "");
                    return Matcher.quoteReplacement(
                            escape.apply(origin.substring(0, origin.lastIndexOf('/') + 1)));
                });
    }

    /** Whether a request is using the files. */
    private boolean isBusy() {
        return lock.isLocked();
    }

    /** Whether the import had no request for this time, or its access token has ended. */
    boolean isLeft(Duration idle) {
        boolean isIdle = !isBusy() && clock.nanos() - usedAt > idle.toNanos();
        return isIdle || !isValid.getAsBoolean();
    }

    @Override
    public void close() {
        ended = true;
        lock.lock();
        try (claim) {
            DurableFiles.delete(path);
        } finally {
            lock.unlock();
        }
    }
}
