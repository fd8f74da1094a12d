package dev.hedgerow.kernel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Paths that a user gives for directories which Hedgerow creates. */
public final class LocalPaths {

    private LocalPaths() {}

    /**
     * Rejects {@code s3://bucket/name}, {@code host:/name} and the like. They are valid relative
     * paths, so data that was meant for another machine would stay on this one.
     *
     * @throws HedgerowException INVALID_REQUEST
     */
    public static Path requireLocal(Path path) {
        for (Path part : path) {
            String name = part.toString();
            if (name.endsWith(":")) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "'%s' looks like the start of a URL or a remote path, but only directories of the server's machine are supported; use a local directory, and copy it with another tool"
                                .formatted(name));
            }
        }
        return path;
    }

    /** The absolute path without symbolic links. Its last names need not exist. */
    public static Path real(Path path) {
        Path absolute = path.toAbsolutePath();
        Path parent = absolute.getParent();
        try {
            return absolute.toRealPath();
        } catch (IOException e) {
            if (parent != null && (e instanceof NoSuchFileException || !Files.exists(absolute))) {
                return real(parent)
                        .resolve(absolute.getName(absolute.getNameCount() - 1))
                        .normalize();
            }
            throw HedgerowException.ofFile(e, "%s could not be resolved".formatted(path));
        }
    }
}
