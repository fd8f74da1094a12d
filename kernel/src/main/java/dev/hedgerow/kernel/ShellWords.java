package dev.hedgerow.kernel;

import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the commands and options that a user may paste, for a POSIX shell, or on Windows for
 * PowerShell. Keys, names and paths come from others, so a shell must never interpret them. {@code
 * PrintedCommandsTest} rejects other ways to put a value into a command.
 */
public final class ShellWords {
    private static final Pattern PLAIN = Pattern.compile("-[a-z-]?|(--)?[\\w…][\\w…./:@=-]*");

    private ShellWords() {}

    /**
     * A command line, or a part of one.
     *
     * @param literal the first words, which stay as they are, such as {@code review show}
     * @param arguments a word for each, quoted if necessary; a collection stands for its elements
     */
    public static String of(String literal, Object... arguments) {
        Stream<String> words =
                Stream.of(arguments)
                        .<Object>flatMap(each ->
                                each instanceof Collection<?> all ? all.stream() : Stream.of(each))
                        .map(each -> quoted(each.toString()));
        return Stream.concat(Stream.of(literal), words).collect(Collectors.joining(" ")).strip();
    }

    /** {@link #of} within a sentence. */
    public static String cited(String literal, Object... arguments) {
        return inQuotes(of(literal, arguments));
    }

    /** Sets a command off from its sentence, with quotes that differ from those of its words. */
    public static String inQuotes(String command) {
        return (command.contains("'") ? "`%s`" : "'%s'").formatted(command);
    }

    /** Returns the word unchanged if no shell would interpret it, and otherwise in quotes. */
    public static String quoted(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        if (!Platform.IS_WINDOWS) {
            return word.contains("'") && word.matches("[^\"$`!\\\\]*")
                    ? '"' + word + '"'
                    : "'" + word.replace("'", "'\\''") + "'";
        }
        // Only double quotes also work in cmd.exe, but PowerShell expands some characters in them.
        return word.matches("[^\"“”„$`%]*[^\"“”„$`%\\\\]")
                ? '"' + word + '"'
                : "'" + word.replaceAll("['‘’‚‛]", "$0$0") + "'";
    }
}
