package dev.hedgerow.kernel;

import java.util.Optional;

/** Formats printed commands for a POSIX shell, or on Windows for PowerShell. */
public final class ShellWords {
    private ShellWords() {}

    /**
     * A command line of {@code hedgerow}.
     *
     * @param arguments shell words
     * @param directory of a managed server, which a command finds only by {@code --open}
     */
    public static String command(String arguments, Optional<String> directory) {
        return "hedgerow "
                + arguments
                + directory.map(path -> " --open " + quoted(path)).orElse("");
    }

    /** Returns the word unchanged if no shell would interpret it, and otherwise in quotes. */
    public static String quoted(String word) {
        if (word.matches("\\w[\\w./=-]*")) {
            return word;
        }
        if (!Platform.IS_WINDOWS) {
            return "'" + word.replace("'", "'\\''") + "'";
        }
        // Only double quotes also work in cmd.exe, but PowerShell expands some characters in them.
        return word.matches("[^\"“”„$`%]*[^\"“”„$`%\\\\]")
                ? '"' + word + '"'
                : "'" + word.replaceAll("['‘’‚‛]", "$0$0") + "'";
    }
}
