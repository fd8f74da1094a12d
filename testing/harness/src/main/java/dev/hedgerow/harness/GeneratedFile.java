package dev.hedgerow.harness;

import java.io.IOException;
import java.lang.StackWalker.Option;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a committed file equal to what the code generates. */
public final class GeneratedFile {
    private GeneratedFile() {}

    /**
     * Fails unless the committed file has this content. With {@code -Dgenerate}, writes it instead.
     *
     * @param path relative to the root, such as {@code docs/reference/functions.md}
     */
    public static void assertCurrent(String path, String content) throws IOException {
        Path file = Repository.file(path);
        if (System.getProperty("generate") != null) {
            Files.writeString(file, content);
        } else if (!Files.exists(file) || !Files.readString(file).equals(content)) {
            Class<?> test = StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE).getCallerClass();
            throw new AssertionError(
                    "%s differs from the code. Update it with: ./hedgerow test %s -Dgenerate"
                            .formatted(path, test.getSimpleName()));
        }
    }
}
