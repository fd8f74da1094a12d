package dev.hedgerow.cli.session;

import java.io.File;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

    /**
     * Rejects a file as the name of a new graph. Names can contain dots, so the server would accept
     * it.
     *
     * @param command the words before the name
     * @param rest the arguments after it
     */
    public static void requireNoFile(
            Session session, String command, String name, List<String> rest) {
        var file = new File(name);
        int dot = file.getName().indexOf('.');
        if (dot > 0 && file.isFile()) {
            var words = new ArrayList<>(List.of(name));
            words.addAll(rest);
            // The name may have been given last, as the destination of cp is.
            boolean isSwapped =
                    words.getLast().matches("[\\w-]+") && !new File(words.getLast()).exists();
            words.addFirst(isSwapped ? words.removeLast() : file.getName().substring(0, dot));
            throw UsageErrors.of(
                    "The first argument must be a name for the graph, got the file %s. For example: %s"
                            .formatted(
                                    name,
                                    session.command("", List.of(command.split(" ", -1)), words)));
        }
    }

    /** The complete standard input. */
    public static String standard() throws IOException {
        return new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
    }
}
