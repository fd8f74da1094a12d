package dev.hedgerow.kernel;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Folders that only their owner can enter. They hold data and secrets, which other users of the
 * machine must not read.
 *
 * <p>On a file system without POSIX permissions nothing is changed.
 */
public final class PrivateFolders {
    private static final Set<PosixFilePermission> FOLDER =
            PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE =
            PosixFilePermissions.fromString("rw-------");

    /** The files that Git's users and macOS put into folders that are otherwise empty. */
    public static final Set<String> PLACEHOLDERS = Set.of(".gitkeep", ".gitignore", ".DS_Store");

    private PrivateFolders() {}

    /**
     * Creates the folder with mode 0700, or changes an existing folder and everything in it to 0700
     * and 0600.
     *
     * @return whether other users could enter it before
     */
    public static boolean make(Path folder) {
        try {
            if (!Files.isDirectory(folder)) {
                create(folder);
                return false;
            }
            if (!isEntered(folder)) {
                return false;
            }
            Files.walkFileTree(folder, new PermissionVisitor());
            return true;
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "directory %s could not be made private".formatted(folder));
        }
    }

    private static void create(Path folder) throws IOException {
        if (hasPermissions(folder.getFileSystem().supportedFileAttributeViews())) {
            // new parent folders become private too: they contain nothing else
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(FOLDER));
        } else {
            Files.createDirectories(folder);
        }
    }

    private static boolean hasPermissions(Set<String> views) {
        return views.contains("posix");
    }

    /** Whether other users may list or enter the folder. */
    public static boolean isOpen(Path folder) {
        try {
            return isEntered(folder);
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "permissions of %s could not be read".formatted(folder));
        }
    }

    private static boolean isEntered(Path folder) throws IOException {
        var view = Files.getFileAttributeView(folder, PosixFileAttributeView.class);
        return view != null && !FOLDER.containsAll(view.readAttributes().permissions());
    }

    /** Whether the folder is empty or does not exist. */
    public static boolean isEmpty(Path folder) {
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return true;
        }
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> content = Files.list(folder)) {
            return content.findAny().isEmpty();
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "directory %s could not be listed".formatted(folder));
        }
    }

    /** Whether the folder does not exist, or has only {@link #PLACEHOLDERS}. */
    public static boolean isUnused(Path folder) {
        return isEmpty(folder)
                || (Files.isDirectory(folder)
                        && PLACEHOLDERS.containsAll(DurableFiles.names(folder)));
    }

    /** Follows no links, and skips files that are deleted meanwhile. */
    private static final class PermissionVisitor extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
                throws IOException {
            Files.setPosixFilePermissions(folder, FOLDER);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
            if (attributes.isRegularFile()) {
                Files.setPosixFilePermissions(file, FILE);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
