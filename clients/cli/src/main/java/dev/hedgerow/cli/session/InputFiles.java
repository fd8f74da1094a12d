package dev.hedgerow.cli.session;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the input files of commands. */
public final class InputFiles {
    private InputFiles() {}

    /** The text of a file. */
    public static String text(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw UsageErrors.of("%s is a directory, not a file".formatted(file));
        }
        try {
            return Files.readString(file);
        } catch (CharacterCodingException e) {
            throw UsageErrors.of("%s is not valid UTF-8: convert it".formatted(file));
        }
    }

    /** The complete standard input. */
    public static String standard() throws IOException {
        return new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
    }
}
