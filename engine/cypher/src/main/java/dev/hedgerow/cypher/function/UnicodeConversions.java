package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.Budget;
import java.text.Normalizer;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * Case mapping and normalization in linear time. The JDK needs quadratic time for characters that
 * expand (ß), for sigmas in a long word and for runs of combining marks, so it gets short pieces.
 */
public final class UnicodeConversions {
    private static final int PIECE = 256;

    /** Characters on each side of a piece that decide whether a sigma ends its word. */
    private static final int CONTEXT = 32;

    /** Unicode's stream-safe text (UAX 15) has at most 30. */
    private static final int MARKS_MAX = 1_000;

    private UnicodeConversions() {}

    public static String upper(String text, Locale language, Budget budget) {
        return mapped(text, piece -> piece.toUpperCase(language), budget);
    }

    public static String lower(String text, Budget budget) {
        return mapped(
                text,
                piece -> {
                    // the JDK searches the word of each sigma
                    budget.step(
                            piece.indexOf('Σ') < 0 ? 0 : (long) piece.length() * piece.length());
                    return piece.toLowerCase(Locale.ROOT);
                },
                budget);
    }

    private static String mapped(String text, UnaryOperator<String> mapping, Budget budget) {
        if (text.length() <= PIECE) {
            charge(text.length(), budget);
            return mapping.apply(text);
        }
        var result = new StringBuilder();
        for (int from = 0, to; from < text.length(); from = to) {
            to = boundary(text, from + PIECE);
            String before = text.substring(boundary(text, from - CONTEXT), from);
            String after = text.substring(to, boundary(text, to + CONTEXT));
            String piece = mapping.apply(before + text.substring(from, to) + after);
            // context changes letters, but never their number
            result.append(
                    piece,
                    mapping.apply(before).length(),
                    piece.length() - mapping.apply(after).length());
            charge(piece.length(), budget);
            budget.admit(result.length());
        }
        return result.toString();
    }

    /**
     * A normalization form of the text.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for a very long run of marks
     */
    public static String normalized(String text, Normalizer.Form form, Budget budget) {
        var result = new StringBuilder();
        for (int from = 0, to; from < text.length(); from = to) {
            to = boundary(text, from + PIECE);
            for (int marks = 0; to < text.length() && combines(text.codePointAt(to)); marks++) {
                if (marks == MARKS_MAX) {
                    throw CypherError.INVALID_ARGUMENT_VALUE.of(
                            "A string with more than %,d combining marks in a row cannot be normalized."
                                    .formatted(MARKS_MAX));
                }
                to = text.offsetByCodePoints(to, 1);
            }
            result.append(Normalizer.normalize(text.substring(from, to), form));
            charge(to - from, budget);
            budget.admit(result.length());
        }
        return result.toString();
    }

    /** Whether normalization might join a character with the one before it, or swap the two. */
    private static boolean combines(int point) {
        int first =
                Normalizer.normalize(Character.toString(point), Normalizer.Form.NFKD)
                        .codePointAt(0);
        return switch (Character.getType(first)) {
            case Character.NON_SPACING_MARK, Character.COMBINING_SPACING_MARK -> true;
            // Hangul's vowels and final consonants, and a vowel of Kirat Rai, are letters
            default -> (first >= 0x1160 && first <= 0x11FF) || first == 0x16D67;
        };
    }

    /** The nearest index in the text that splits no surrogate pair. */
    private static int boundary(String text, int index) {
        int at = Math.clamp(index, 0, text.length());
        return at > 0 && Character.isSupplementaryCodePoint(text.codePointAt(at - 1)) ? at + 1 : at;
    }

    private static void charge(long length, Budget budget) {
        budget.step(length * length / 64);
    }
}
