package dev.hedgerow.files;

/**
 * The position at which a row begins, for messages.
 *
 * @param file the name the user knows: a path, or a word such as {@code ops} for a request's list
 * @param line counted from 1; 0 for a place without lines
 */
public record SourceLocation(String file, long line) {
    /** The position with a column, counted in characters from 1. */
    public String column(long column) {
        return this + ":" + column;
    }

    @Override
    public String toString() {
        return line == 0 ? file : file + ":" + line;
    }
}
