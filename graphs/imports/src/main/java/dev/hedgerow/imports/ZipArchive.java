package dev.hedgerow.imports;

import dev.hedgerow.files.Parts;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/**
 * Unpacks a ZIP archive (PKWARE's APPNOTE) of an import.
 *
 * <p>A file gets the {@linkplain Parts#name name} of its entry, which cannot leave the folder. The
 * limits count the bytes that come out, not those that the archive declares. The entries are
 * streamed, because the central directory of a hostile archive does not fit the heap.
 */
public final class ZipArchive {
    /** The most files of an import. */
    public static final int FILES_MAX = 200;

    /** The most bytes of its files together. */
    public static final long BYTES_MAX = 4L << 30;

    /** The most characters of a file's name. */
    public static final int NAME_MAX = 100;

    private static final int ENTRIES_MAX = 10_000;

    private static final long BYTES_FREE = 256L << 20;
    private static final int EXPANSION_MAX = 100;
    private static final int END_BYTES = 22;
    private static final int COMMENT_MAX = 0xffff;

    /** The documents that come with published data, and the rejected rows of an import. */
    private static final Pattern LEFT_OUT =
            Pattern.compile(
                    "(?is)(.*/)?(.*\\.rejected|(?!.*\\.(csv|tsv|json|jsonl|parquet)(\\.gz|\\.zst)?$)([^/]*readme[^/]*|(licen[cs]e|copying|citation)(\\.[^/]*)?))");

    private final Path archive;
    private final Runnable checkpoint;
    private final long bytesMax;
    private final byte[] buffer = new byte[1 << 16];
    private long bytes;

    private ZipArchive(Path archive, long room, Runnable checkpoint) {
        this.archive = archive;
        this.checkpoint = checkpoint;
        this.bytesMax =
                Math.min(room, Math.max(BYTES_FREE, EXPANSION_MAX * archive.toFile().length()));
    }

    /**
     * Whether an archive or a directory stands for its files without the one at this relative path.
     */
    public static boolean isLeftOut(String path) {
        return Parts.isHidden(path) || LEFT_OUT.matcher(path).matches();
    }

    /** Spreadsheets are ZIP archives too, so the name decides. */
    public static boolean isArchive(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    /**
     * Returns the files, sorted by name. After a failure, the caller deletes the folder.
     *
     * @param folder a new one
     * @param room the most bytes of the files
     * @param notes gets a note if hidden files with rows are left out
     * @param checkpoint called often; an exception ends the work
     * @throws HedgerowException ROWS_INVALID; LIMIT_EXCEEDED
     */
    public static List<Path> unpack(
            Path archive, Path folder, long room, Consumer<String> notes, Runnable checkpoint) {
        var zip = new ZipArchive(archive, room, checkpoint);
        try {
            return zip.unpack(Files.createDirectories(folder), notes);
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw zip.refused(
                    Failure.ROWS_INVALID,
                    "it is damaged, encrypted, or of an unusual kind (%.100s)"
                            .formatted(e.getMessage()));
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot unpack " + archive.getFileName());
        }
    }

    private List<Path> unpack(Path folder, Consumer<String> notes) throws IOException {
        var files = new ArrayList<Path>();
        int hidden = 0;
        String example = "";
        int entries = 0;
        try (var zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(archive)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String path = entry.getName().replace('\\', '/').replaceFirst("^\\./", "");
                String name = path.substring(path.lastIndexOf('/') + 1);
                if (++entries > ENTRIES_MAX) {
                    throw refused(
                            Failure.LIMIT_EXCEEDED,
                            "it has more than %,d entries".formatted(ENTRIES_MAX));
                }
                if (path.startsWith("/")
                        || ("/" + path + "/").contains("/../")
                        || path.chars().anyMatch(c -> c < ' ' || c == ':')) {
                    throw refused(
                            Failure.ROWS_INVALID,
                            "the entry '%.100s' is not a valid path inside the archive"
                                    .formatted(path));
                }
                Parts.rejectLog(path);
                if (name.isEmpty() || isLeftOut(path)) {
                    if (Parts.isHiddenData(path) && hidden++ == 0) {
                        example = path;
                    }
                    copy(zip, OutputStream.nullOutputStream());
                } else {
                    files.add(write(zip, target(folder, path), files));
                }
            }
        }
        requireEnd(entries);
        if (files.isEmpty()) {
            throw refused(Failure.ROWS_INVALID, "it has no files with data");
        }
        if (hidden > 0) {
            notes.accept(archive.getFileName() + ": " + Parts.hiddenNote(hidden, example));
        }
        return files.stream().sorted().toList();
    }

    /** Parts without a directory are named after the archive. */
    private Path target(Path folder, String entry) throws IOException {
        String stem = String.valueOf(archive.getFileName()).replaceFirst("(?i)\\.zip$", "");
        Path file = folder;
        for (String segment : Parts.name(stem + "/" + entry).split("/", -1)) {
            file = Files.createDirectories(file).resolve(Platform.fileName(segment));
        }
        return file;
    }

    private Path write(InputStream content, Path file, List<Path> before) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (before.size() == FILES_MAX || name.length() > NAME_MAX) {
            throw refused(
                    Failure.LIMIT_EXCEEDED,
                    "an import must have at most %d files, with names of at most %d characters"
                            .formatted(FILES_MAX, NAME_MAX));
        }
        if (Files.exists(file)
                || before.stream()
                        .anyMatch(other -> file.toString().equalsIgnoreCase(other.toString()))) {
            throw refused(Failure.ROWS_INVALID, "it has two files with the name " + name);
        }
        try (OutputStream out = DiskClaim.create(file, StandardOpenOption.CREATE_NEW)) {
            copy(content, out);
        }
        return file;
    }

    private void copy(InputStream content, OutputStream out) throws IOException {
        for (int read = content.read(buffer); read >= 0; read = content.read(buffer)) {
            checkpoint.run();
            bytes += read;
            if (bytes > bytesMax) {
                throw refused(
                        Failure.LIMIT_EXCEEDED,
                        "it expands to more than %,d MiB".formatted(bytesMax >> 20));
            }
            out.write(buffer, 0, read);
        }
    }

    /**
     * The stream takes a damaged or missing header for the end, but the end record counts the
     * entries.
     */
    private void requireEnd(int entries) throws IOException {
        String tail;
        try (InputStream file = Files.newInputStream(archive)) {
            file.skipNBytes(Math.max(0, Files.size(archive) - END_BYTES - COMMENT_MAX));
            tail = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
        int end = tail.lastIndexOf("PK\5\6", tail.length() - END_BYTES);
        int declared = end < 0 ? -1 : tail.charAt(end + 10) | (tail.charAt(end + 11) << 8);
        // ZIP64 can have the number elsewhere
        if (declared != entries && declared != 0xffff) {
            throw new ZipException("entries are missing");
        }
    }

    private HedgerowException refused(Failure failure, String reason) {
        return HedgerowException.of(
                failure,
                "Cannot unpack the ZIP archive %s: %s. Check its contents with a ZIP tool; you can also import unpacked files"
                        .formatted(archive.getFileName(), reason));
    }
}
