package dev.hedgerow.cli.session;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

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

    /** The schema file from the argument or from {@code --schema}. */
    public static Path schema(Optional<Path> argument, Optional<Path> option) {
        if (argument.isPresent() == option.isPresent()) {
            throw UsageErrors.of("Name one schema file, such as shop.pg or --schema shop.pg");
        }
        return argument.or(() -> option).orElseThrow();
    }

    /** The complete standard input. */
    public static String standard() throws IOException {
        return new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
    }
}
