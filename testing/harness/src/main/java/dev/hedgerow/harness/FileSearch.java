package dev.hedgerow.harness;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Searches all files of a directory for a text, also inside of the LZ4 blocks of RocksDB's tables.
 * It tries to decompress at every offset, so it also finds tombstones and obsolete files, which
 * RocksDB's own readers would skip. For small directories.
 */
public final class FileSearch {
    private static final int BLOCK_MAX = 2 << 20;

    /** RocksDB's code for LZ4, which follows each such block. */
    private static final byte LZ4 = 4;

    private final byte[] file;
    private final byte[] block = new byte[BLOCK_MAX];
    private int at;

    private FileSearch(byte[] file) {
        this.file = file;
    }

    /** The files below the directory that contain the text, which must be ASCII. */
    public static List<Path> filesWith(Path directory, String text) {
        return filesWithAny(directory, List.of(text));
    }

    /** The files that contain one of the texts. Each is decompressed only once. */
    public static List<Path> filesWithAny(Path directory, List<String> texts) {
        Predicate<String> matches = containsAny(texts);
        return below(directory).stream()
                .filter(path -> !Files.isDirectory(path) && contains(path, matches))
                .toList();
    }

    /** One pass over the content, with a filter on the first two characters of the texts. */
    private static Predicate<String> containsAny(List<String> texts) {
        if (texts.stream().anyMatch(text -> text.length() < 2)) {
            throw new IllegalArgumentException(
                    "Texts must have at least 2 characters, got " + texts);
        }
        var byPrefix = texts.stream().collect(Collectors.groupingBy(text -> prefix(text, 0)));
        var isPrefix = new boolean[1 << 16];
        byPrefix.keySet().forEach(prefix -> isPrefix[prefix] = true);
        return content -> {
            for (int i = 0; i + 1 < content.length(); i++) {
                int prefix = prefix(content, i);
                if (isPrefix[prefix]) {
                    for (String text : byPrefix.getOrDefault(prefix, List.of())) {
                        if (content.startsWith(text, i)) {
                            return true;
                        }
                    }
                }
            }
            return false;
        };
    }

    private static int prefix(String text, int index) {
        return (text.charAt(index) << 8 | text.charAt(index + 1)) & 0xffff;
    }

    /**
     * All files and directories below one. Unlike {@link Files#walk}, it does not fail if a running
     * server deletes some.
     */
    public static List<Path> below(Path directory) {
        var found = new ArrayList<Path>();
        File[] children = directory.toFile().listFiles();
        for (File child : children == null ? new File[0] : children) {
            found.add(child.toPath());
            found.addAll(below(child.toPath()));
        }
        return found;
    }

    private static boolean contains(Path path, Predicate<String> matches) {
        try {
            byte[] bytes = Files.readAllBytes(path);
            return matches.test(new String(bytes, StandardCharsets.ISO_8859_1))
                    || (path.toString().endsWith(".sst")
                            && new FileSearch(bytes).isInBlock(matches));
        } catch (NoSuchFileException _) {
            // a running server has deleted it
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isInBlock(Predicate<String> matches) {
        for (int start = 0; start < file.length; start++) {
            at = start;
            int size = decompress();
            if (size > 0 && matches.test(new String(block, 0, size, StandardCharsets.ISO_8859_1))) {
                return true;
            }
        }
        return false;
    }

    /** Reads a varint with the size, then LZ4's block format. Returns 0 if there is no block. */
    private int decompress() {
        int size = 0;
        for (int shift = 0, part = 0x80; part >= 0x80 && shift < 28; shift += 7) {
            part = next();
            size |= (part & 0x7f) << shift;
        }
        int done = 0;
        while (size <= BLOCK_MAX && at < file.length) {
            int token = next();
            int literals = length(token >> 4);
            if (literals > Math.min(size - done, file.length - at)) {
                return 0;
            }
            System.arraycopy(file, at, block, done, literals);
            at += literals;
            done += literals;
            if (done == size) {
                return next() == LZ4 ? size : 0;
            }
            int offset = next() | next() << 8;
            int end = done + 4 + length(token & 15);
            if (offset == 0 || offset > done || end > size) {
                return 0;
            }
            for (; done < end; done++) {
                block[done] = block[done - offset];
            }
        }
        return 0;
    }

    private int length(int nibble) {
        int length = nibble;
        for (int more = nibble == 15 ? 255 : 0; more == 255; length += more) {
            more = next();
        }
        return length;
    }

    private int next() {
        return at < file.length ? file[at++] & 0xff : 0;
    }
}
