package dev.hedgerow.kernel;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Folders that only their owner can enter. They hold data and secrets, which other users of the
 * machine must not read.
 */
public final class PrivateFolders {
    /** The files that Git's users and macOS put into folders that are otherwise empty. */
    public static final Set<String> PLACEHOLDERS = Set.of(".gitkeep", ".gitignore", ".DS_Store");

    private PrivateFolders() {}

    /**
     * Creates the folder, or closes an existing one and everything in it to other users.
     *
     * @return whether other users could enter it before
     */
    public static boolean make(Path folder) {
        try {
            if (!Files.isDirectory(folder)) {
                Platform.createPrivateFolder(folder);
                return false;
            }
            boolean wasExposed = Platform.isExposed(folder);
            if (!Platform.isRestricted(folder)) {
                Files.walkFileTree(folder, new PermissionVisitor());
            }
            return wasExposed;
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "directory %s could not be made private".formatted(folder));
        }
    }

    /** Whether other users may list or enter the folder. */
    public static boolean isOpen(Path folder) {
        try {
            return Platform.isExposed(folder);
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "permissions of %s could not be read".formatted(folder));
        }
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
            Platform.restrict(folder);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
            if (attributes.isRegularFile()) {
                Platform.restrict(file);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
