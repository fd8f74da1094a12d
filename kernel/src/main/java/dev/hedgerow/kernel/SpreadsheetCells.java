package dev.hedgerow.kernel;

import java.util.regex.Pattern;

/**
 * Keeps a spreadsheet from running a text in a CSV file as a formula (CWE-1236), with an apostrophe
 * before it. A negative number needs none. The console's {@code export.ts} has the same rule.
 */
public final class SpreadsheetCells {
    /** Apostrophes before a formula get one more, so that escaping can be undone. */
    private static final Pattern FORMULA =
            Pattern.compile("(?!-\\d+(\\.\\d+)?([eE][-+]?\\d+)?\\z)['\\s\\p{Z}]*+[-=+@＝＋－＠]");

    private SpreadsheetCells() {}

    public static String escaped(String text) {
        // Most cells begin with a letter or a digit, and need no matcher.
        boolean isPlain = text.isEmpty() || Character.isLetterOrDigit(text.charAt(0));
        return !isPlain && FORMULA.matcher(text).lookingAt() ? "'" + text : text;
    }

    /** The reverse of {@link #escaped}, only for files that it has written. */
    public static String unescaped(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell.substring(1)).lookingAt()
                ? cell.substring(1)
                : cell;
    }
}
