package dev.hedgerow.api;

import dev.hedgerow.api.ChangeView.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The word diff of two texts of any length. It skips what they have in common, and aligns only a
 * window of words from each difference on. A deleted or inserted span starts where the texts
 * differ, because readers see only the beginning of a long one.
 */
public final class WordDiff {
    private static final String KEEP = "keep";
    private static final String DELETE = "delete";
    private static final String INSERT = "insert";
    private static final Pattern WORD = Pattern.compile("(?<=\\S)(?=\\s)");
    private static final int WINDOW_WORDS = 5_000;

    /** After so many spans, no further window is aligned, and the rest counts as replaced. */
    private static final int SPANS_MAX = 400;

    /** A shorter match between two changes is by chance, and only makes them hard to read. */
    private static final int CHANCE_MAX = 4;

    /** A word is split if more of its characters are the same, as in a text without spaces. */
    private static final int SHARED_MAX = 30;

    /** With a longer common prefix, the beginnings of two texts would not show their difference. */
    private static final int PREFIX_MAX = 100;

    /** A diff algorithm. */
    public interface Aligner {
        /** Spans that cover both lists of words; none if these differ too much. */
        List<Span> align(List<String> before, List<String> after);
    }

    private WordDiff() {}

    /**
     * Empty if the texts differ early, and have less than a third in common.
     *
     * @param escape is applied to each span
     */
    public static Optional<List<Span>> of(
            String before, String after, Aligner aligner, UnaryOperator<String> escape) {
        List<Span> spans = joined(aligned(before, after, aligner));
        List<Span> escaped =
                spans.stream().map(span -> new Span(span.op(), escape.apply(span.text()))).toList();
        boolean differsLate = text(escaped.stream().limit(1).toList(), KEEP).length() > PREFIX_MAX;
        long kept = text(spans, KEEP).length();
        return differsLate || 3 * kept > Math.min(before.length(), after.length())
                ? Optional.of(escaped)
                : Optional.empty();
    }

    private static List<Span> aligned(String before, String after, Aligner aligner) {
        var spans = new ArrayList<Span>();
        int end = suffix(before, after, prefix(before, after));
        String old = before.substring(0, before.length() - end);
        String now = after.substring(0, after.length() - end);
        while (spans.size() < SPANS_MAX) {
            int start = prefix(old, now);
            spans.add(new Span(KEEP, old.substring(0, start)));
            old = old.substring(start);
            now = now.substring(start);
            List<Span> window = aligner.align(words(old), words(now));
            int settled = window.stream().map(Span::op).toList().lastIndexOf(KEEP) + 1;
            if (settled == 0) {
                break;
            }
            spans.addAll(window.subList(0, settled));
            old = text(window.subList(settled, window.size()), DELETE);
            now = text(window.subList(settled, window.size()), INSERT);
        }
        spans.add(new Span(DELETE, old));
        spans.add(new Span(INSERT, now));
        spans.add(new Span(KEEP, before.substring(before.length() - end)));
        return merged(spans);
    }

    /** The last element has all that follows the window. */
    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(WORD.split(text, WINDOW_WORDS));
    }

    /** Makes one replacement of all changes between two matches that are not by chance. */
    private static List<Span> joined(List<Span> spans) {
        var joined = new ArrayList<Span>();
        var deleted = new StringBuilder();
        var inserted = new StringBuilder();
        for (int i = 0; i < spans.size(); i++) {
            Span span = spans.get(i);
            boolean isChance = i > 0 && i < spans.size() - 1 && span.text().length() <= CHANCE_MAX;
            if (span.op().equals(KEEP) && !isChance) {
                joined.addAll(replacement(deleted.toString(), inserted.toString()));
                joined.add(span);
                deleted.setLength(0);
                inserted.setLength(0);
            } else {
                deleted.append(span.op().equals(INSERT) ? "" : span.text());
                inserted.append(span.op().equals(DELETE) ? "" : span.text());
            }
        }
        joined.addAll(replacement(deleted.toString(), inserted.toString()));
        return merged(joined);
    }

    private static List<Span> replacement(String old, String now) {
        int start = prefix(old, now);
        int end = suffix(old, now, start);
        return List.of(
                new Span(KEEP, old.substring(0, start)),
                new Span(DELETE, old.substring(start, old.length() - end)),
                new Span(INSERT, now.substring(start, now.length() - end)),
                new Span(KEEP, old.substring(old.length() - end)));
    }

    /** Without empty spans, and with one span for neighbours of the same kind. */
    private static List<Span> merged(List<Span> spans) {
        var merged = new ArrayList<Span>();
        for (Span span : spans) {
            if (!merged.isEmpty() && merged.getLast().op().equals(span.op())) {
                Span last = merged.removeLast();
                merged.add(new Span(span.op(), last.text() + span.text()));
            } else if (!span.text().isEmpty()) {
                merged.add(span);
            }
        }
        return merged;
    }

    private static String text(List<Span> spans, String op) {
        return spans.stream()
                .filter(span -> span.op().equals(op))
                .map(Span::text)
                .collect(Collectors.joining());
    }

    /** The length of the common prefix. */
    private static int prefix(String one, String other) {
        int max = Math.min(one.length(), other.length());
        int same = 0;
        while (same < max && one.charAt(same) == other.charAt(same)) {
            same++;
        }
        for (int length = same; length >= same - SHARED_MAX; length--) {
            if (isBoundary(one, length) && isBoundary(other, length)) {
                return length;
            }
        }
        return Character.isHighSurrogate(one.charAt(same - 1)) ? same - 1 : same;
    }

    /** The length of the common suffix that does not overlap the prefix. */
    private static int suffix(String one, String other, int prefix) {
        int max = Math.min(one.length(), other.length()) - prefix;
        int same = 0;
        while (same < max
                && one.charAt(one.length() - same - 1) == other.charAt(other.length() - same - 1)) {
            same++;
        }
        for (int length = same; length >= same - SHARED_MAX; length--) {
            if (isBoundary(one, one.length() - length)
                    && isBoundary(other, other.length() - length)) {
                return length;
            }
        }
        return Character.isLowSurrogate(one.charAt(one.length() - same)) ? same - 1 : same;
    }

    private static boolean isBoundary(String text, int index) {
        return index == 0
                || index == text.length()
                || (!Character.isWhitespace(text.charAt(index - 1))
                        && Character.isWhitespace(text.charAt(index)));
    }
}
