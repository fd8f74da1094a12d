package dev.hedgerow.store.storage;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.PrivateFolders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.UUID;

/**
 * The names by which RocksDB finds files. Its binding passes them in the modified UTF-8 of JNI,
 * which has other bytes than the file system for characters beyond U+FFFF, such as emoji. A folder
 * with such a name is reached through a link, in a private folder among the temporary files.
 */
final class NativePaths {
    private NativePaths() {}

    static String of(Path path) {
        for (Path part = path; part != null; part = part.getParent()) {
            if (String.valueOf(part.getFileName())
                    .chars()
                    .anyMatch(c -> Character.isSurrogate((char) c))) {
                try {
                    return link(part.toAbsolutePath()).resolve(part.relativize(path)).toString();
                } catch (IOException e) {
                    throw HedgerowException.causedBy(
                            e,
                            Failure.INPUT_OUTPUT,
                            "The store needs a temporary link to %s because of its name (%s): rename it, or repair the directory for temporary files"
                                    .formatted(part, e.getMessage()));
                }
            }
        }
        return path.toString();
    }

    /** Every process uses the same link for a target, so killed ones leave nothing more behind. */
    private static Path link(Path target) throws IOException {
        if (Platform.IS_WINDOWS) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "On Windows, the store cannot use %s, whose name has an emoji or another character beyond U+FFFF: choose another directory"
                            .formatted(target));
        }
        Path probe = Files.createTempDirectory("hedgerow");
        UserPrincipal user = Files.getOwner(probe);
        Path links = probe.resolveSibling("hedgerow-links-" + user.getName());
        try {
            Files.move(probe, links);
        } catch (FileSystemException _) {
            Files.delete(probe);
        }
        if (!Files.getOwner(links, LinkOption.NOFOLLOW_LINKS).equals(user)
                || PrivateFolders.isOpen(links)) {
            throw new IOException("other users can change " + links);
        }
        Path link =
                links.resolve(
                        UUID.nameUUIDFromBytes(target.toString().getBytes(StandardCharsets.UTF_8))
                                .toString());
        try {
            return Files.createSymbolicLink(link, target);
        } catch (FileAlreadyExistsException _) {
            return link;
        }
    }
}
