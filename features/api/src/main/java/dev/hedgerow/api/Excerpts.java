package dev.hedgerow.api;

import dev.hedgerow.api.ChangeView.Span;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Long texts and word diffs, cut to fit on a line. */
public final class Excerpts {
    /** The limit for a check or a stored query, which is never cut. */
    public static final int WHOLE = Integer.MAX_VALUE;

    /** The characters at each end of an unchanged part. */
    private static final int CONTEXT = 30;

    private static final Pattern MARKER = Pattern.compile("\\[-|-]|\\{\\+|\\+}");

    private Excerpts() {}

    /** At most so many code points, and an ellipsis in place of the others. */
    public static String cut(String text, int max) {
        return text.codePointCount(0, text.length()) <= max
                ? text
                : text.substring(0, text.offsetByCodePoints(0, max)) + "…";
    }

    /** A note on what {@link #cut} leaves out, if anything. */
    public static String unread(String text, int max) {
        return note(excess(text, max));
    }

    /** A note on the changed characters that {@link #line} leaves out, if any. */
    public static String unread(List<Span> words, int max) {
        return note(
                words.stream()
                        .filter(span -> !span.op().equals("keep"))
                        .mapToLong(span -> excess(span.text(), max))
                        .sum());
    }

    private static long excess(String text, int max) {
        return Math.max(0, text.codePointCount(0, text.length()) - max);
    }

    private static String note(long characters) {
        return characters == 0
                ? ""
                : String.format(Locale.ROOT, " (%,d more characters)", characters);
    }

    /** With the markers of {@code git diff --word-diff}. */
    public static String line(List<Span> words, int max) {
        var line = new StringBuilder();
        for (Span span : words) {
            String text =
                    MARKER.matcher(span.op().equals("keep") ? span.text() : cut(span.text(), max))
                            .replaceAll(found ->
                                    found.group().charAt(0) + "\\\\" + found.group().charAt(1));
            int length = text.codePointCount(0, text.length());
            line.append(
                    switch (span.op()) {
                        case "delete" -> "[-" + text + "-]";
                        case "insert" -> "{+" + text + "+}";
                        default ->
                                length <= 2 * CONTEXT || max == WHOLE
                                        ? text
                                        : cut(text, CONTEXT)
                                                + text.substring(
                                                        text.offsetByCodePoints(
                                                                0, length - CONTEXT));
                    });
        }
        return line.toString();
    }
}
