package dev.hedgerow.cypher.value;

/**
 * Substring search in linear time. {@link String#indexOf} can need the product of both lengths; for
 * long texts, this needs their sum (Knuth, Morris and Pratt).
 */
public final class TextSearch {
    private static final long SIMPLE_MAX = 1 << 20;
    private static final int[] NONE = {};

    private final String part;
    private final Budget budget;
    private int[] borders = NONE;

    /**
     * @param part not empty
     */
    public TextSearch(String part, Budget budget) {
        this.part = part;
        this.budget = budget;
    }

    /** The first place from an index on, or -1. */
    public int find(String text, int from) {
        if ((long) text.length() * part.length() <= SIMPLE_MAX) {
            int at = text.indexOf(part, from);
            budget.step(Math.max(1L, (at < 0 ? text.length() : at) - from) * part.length() / 256);
            return at;
        }
        if (borders.length == 0) {
            budget.admit(4L * part.length());
            borders = borders();
        }
        int matched = 0;
        for (int i = from; i < text.length(); i++) {
            budget.step();
            matched = next(matched, text.charAt(i));
            if (matched == part.length()) {
                return i + 1 - matched;
            }
        }
        return -1;
    }

    /** How many characters match after one more. */
    private int next(int matched, char character) {
        int length = matched;
        while (length > 0 && part.charAt(length) != character) {
            length = borders[length - 1];
        }
        return part.charAt(length) == character ? length + 1 : length;
    }

    /** For each beginning of the part, the longest end of it that is a beginning too. */
    private int[] borders() {
        var lengths = new int[part.length()];
        int length = 0;
        for (int i = 1; i < lengths.length; i++) {
            budget.step();
            while (length > 0 && part.charAt(length) != part.charAt(i)) {
                length = lengths[length - 1];
            }
            if (part.charAt(length) == part.charAt(i)) {
                length++;
            }
            lengths[i] = length;
        }
        return lengths;
    }
}
