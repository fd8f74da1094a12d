package dev.hedgerow.cli.session;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.TextDecoder;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the input files of commands. */
public final class InputFiles {
    private InputFiles() {}

    /** The text of a file. */
    public static String text(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw UsageErrors.of("%s is a directory, not a file".formatted(file));
        }
        try (InputStream bytes = Files.newInputStream(file)) {
            return text(bytes, file.toString());
        }
    }

    private static String text(InputStream bytes, String name) throws IOException {
        String text = TextDecoder.reader(bytes, name, Optional.empty()).readAllAsString();
        if (!JsonTree.isWellFormed(text)) {
            throw UsageErrors.of("%s is not valid UTF-8: convert it".formatted(name));
        }
        return text;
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
        return text(System.in, "The standard input");
    }
}
