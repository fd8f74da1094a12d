package dev.hedgerow.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Paths in the checkout that contains the working directory. Tests must reach the checkout only
 * through this class: that is how the cache of passed tests knows that they depend on it.
 */
public final class Repository {
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

    private Repository() {}

    /** The nearest directory, from the working directory up, that has the build script. */
    public static Path root() {
        Path start = Path.of("").toAbsolutePath();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.isRegularFile(directory.resolve("hedgerow"))
                    && Files.isRegularFile(directory.resolve("pom.xml"))) {
                return directory;
            }
        }
        throw new IllegalStateException(start + " is not in a checkout of Hedgerow");
    }

    /** Resolves a path that is relative to the root, such as {@code docs/reference/cypher.md}. */
    public static Path file(String path) {
        return root().resolve(path);
    }

    /** The directories of all Maven modules, in the order of the root {@code pom.xml}. */
    public static List<Path> modules() {
        try {
            return MODULE.matcher(Files.readString(file("pom.xml")))
                    .results()
                    .map(module -> file(module.group(1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The main source file of a top-level class, given by its qualified name. */
    public static Path source(String className) {
        String path = "src/main/java/" + className.replace('.', '/') + ".java";
        return modules().stream()
                .map(module -> module.resolve(path))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no module has " + path));
    }
}
