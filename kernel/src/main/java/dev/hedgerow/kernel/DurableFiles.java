package dev.hedgerow.kernel;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Crash-safe changes of directories and small files, by atomic rename and fsync (Pillai et al.,
 * "All File Systems Are Not Created Equal", OSDI 2014). Every failure names the path.
 */
public final class DurableFiles {
    private static final String TEMPORARY = ".tmp";

    private DurableFiles() {}

    /**
     * Replaces a file atomically and durably: after a crash it has either its old or its new
     * content.
     */
    public static void write(Path file, byte[] content) {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY);
        try {
            Files.write(
                    temporary,
                    content,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DSYNC);
            Platform.rename(temporary, file);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "file %s could not be written".formatted(file));
        }
        sync(parent(file));
    }

    /** Creates a folder and its parents durably. */
    public static void make(Path folder) {
        try {
            var missing = new ArrayList<Path>();
            for (Path at = folder; !Files.isDirectory(at); at = parent(at)) {
                missing.add(at);
            }
            Files.createDirectories(folder);
            missing.reversed().forEach(made -> sync(parent(made)));
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "directory %s could not be created".formatted(folder));
        }
    }

    /**
     * Deletes a folder and its content. The folder may be missing, or be deleted concurrently.
     * Links are not followed.
     */
    public static void delete(Path folder) {
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            discard(folder);
            sync(parent(folder));
        }
    }

    /** Like {@link #delete}, for temporary files, which a crash may bring back. */
    public static void discard(Path folder) {
        try {
            Files.walkFileTree(folder, new Deletion());
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "directory %s could not be deleted".formatted(folder));
        }
    }

    /** The sorted names in a folder; empty if it does not exist. */
    public static List<String> names(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        var names = new ArrayList<String>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            entries.forEach(entry -> names.add(parentless(entry)));
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "directory %s could not be listed".formatted(folder));
        }
        Collections.sort(names);
        return names;
    }

    private static void sync(Path folder) {
        try {
            Platform.sync(folder);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "directory %s could not be synced".formatted(folder));
        }
    }

    private static Path parent(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        return parent == null ? path : parent;
    }

    private static String parentless(Path path) {
        Path name = path.getFileName();
        return name == null ? "" : name.toString();
    }

    /** Another process may delete the same file first. */
    private static final class Deletion extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            if (failure instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw failure;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
            Platform.delete(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure)
                throws IOException {
            if (failure != null && !(failure instanceof NoSuchFileException)) {
                throw failure;
            }
            Platform.deleteEmptied(folder);
            return FileVisitResult.CONTINUE;
        }
    }
}
