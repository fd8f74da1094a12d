package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.function.UnicodeConversions;
import dev.hedgerow.cypher.value.Budget;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The distances and similarities of {@code apoc.text}. */
final class StringMetrics {
    private static final String NAME = "apoc.text";
    private static final int PREFIX_MAX = 4;

    private StringMetrics() {}

    static void register(FunctionRegistry registry) {
        for (String name : List.of("distance", "levenshteinDistance")) {
            registry.add(
                    "apoc.text." + name + "(a: STRING, b: STRING): INTEGER",
                    "The Levenshtein distance.",
                    (c, a) -> distance(text(NAME, a[0]), text(NAME, a[1]), c.budget()));
        }
        registry.add(
                "apoc.text.levenshteinSimilarity(a: STRING, b: STRING): FLOAT",
                "1 minus the distance divided by the greater length.",
                (c, a) -> {
                    long longer =
                            Math.max(
                                    1,
                                    Math.max(text(NAME, a[0]).length(), text(NAME, a[1]).length()));
                    return (longer - distance(text(NAME, a[0]), text(NAME, a[1]), c.budget()))
                            / (double) longer;
                });

        registry.add(
                "apoc.text.jaroWinklerDistance(a: STRING, b: STRING): FLOAT",
                "1 minus the Jaro-Winkler similarity.",
                (c, a) -> 1 - jaroWinkler(text(NAME, a[0]), text(NAME, a[1]), c.budget()));
        registry.add(
                "apoc.text.sorensenDiceSimilarity(a: STRING, b: STRING, language?: STRING): FLOAT",
                "The share of pairs of adjacent letters that both have, whatever their case.",
                (c, a) -> {
                    Locale language =
                            Locale.forLanguageTag(optional(String.class, NAME, a, 2, "en"));
                    return dice(
                            UnicodeConversions.upper(text(NAME, a[0]), language, c.budget()),
                            UnicodeConversions.upper(text(NAME, a[1]), language, c.budget()),
                            c.budget());
                });
    }

    /** Wagner and Fischer (JACM 1974), with one row. */
    private static long distance(String from, String to, Budget budget) {
        budget.admit(4L * to.length());
        int[] row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 0; i < from.length(); i++) {
            budget.step(1 + (to.length() >>> 2));
            int diagonal = row[0]++;
            for (int j = 1; j < row.length; j++) {
                int replaced = diagonal + (from.charAt(i) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }

    /** Winkler, "String Comparator Metrics and Enhanced Decision Rules", 1990. */
    private static double jaroWinkler(String one, String other, Budget budget) {
        if (one.equals(other)) {
            return 1;
        }
        String shorter = one.length() <= other.length() ? one : other;
        String longer = one.length() <= other.length() ? other : one;
        int window = Math.max(0, longer.length() / 2 - 1);
        var taken = new BitSet();
        var matched = new StringBuilder();
        for (int i = 0; i < shorter.length(); i++) {
            budget.step(1 + (window >>> 2));
            for (int j = Math.max(0, i - window);
                    j < Math.min(longer.length(), i + window + 1);
                    j++) {
                if (!taken.get(j) && shorter.charAt(i) == longer.charAt(j)) {
                    taken.set(j);
                    matched.append(shorter.charAt(i));
                    break;
                }
            }
        }
        int[] places = taken.stream().toArray();
        double common = places.length;
        long transposed =
                IntStream.range(0, places.length)
                        .filter(i -> longer.charAt(places[i]) != matched.charAt(i))
                        .count();
        double jaro =
                common == 0
                        ? 0
                        : (common / one.length()
                                        + common / other.length()
                                        + (common - transposed / 2.0) / common)
                                / 3;
        long prefix =
                IntStream.range(0, Math.min(PREFIX_MAX, shorter.length()))
                        .takeWhile(i -> one.charAt(i) == other.charAt(i))
                        .count();
        return jaro < 0.7 ? jaro : jaro + 0.1 * prefix * (1 - jaro);
    }

    /** Dice (Ecology 1945), on the multisets of the bigrams in words. */
    private static double dice(String one, String other, Budget budget) {
        if (one.equals(other)) {
            return 1;
        }
        budget.admit(12L * (one.length() + other.length()));
        int[] left = bigrams(one);
        int[] right = bigrams(other);
        long common = 0;
        for (int i = 0, j = 0; i < left.length && j < right.length; ) {
            int order = Integer.compare(left[i], right[j]);
            common += order == 0 ? 1 : 0;
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
        return 2.0 * common / (left.length + right.length);
    }

    private static int[] bigrams(String text) {
        return IntStream.range(1, text.length())
                .filter(i ->
                        !Character.isWhitespace(text.charAt(i - 1))
                                && !Character.isWhitespace(text.charAt(i)))
                .map(i -> text.charAt(i - 1) << 16 | text.charAt(i))
                .sorted()
                .toArray();
    }
}
