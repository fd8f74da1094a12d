package dev.hedgerow.kernel;

/** Quotes the arguments of printed commands for a POSIX shell. */
public final class ShellWords {
    private ShellWords() {}

    /**
     * Returns the word unchanged if no shell would interpret it, and otherwise in single quotes.
     */
    public static String quoted(String word) {
        return word.matches("\\w[\\w./=-]*") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
