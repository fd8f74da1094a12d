package dev.hedgerow.kernel.regex;

import java.util.BitSet;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes out the code points that a pattern for one character matches in Java.
 *
 * <p>Java and RE2 disagree on {@code .}, {@code \s}, case folding, nested classes and Unicode
 * versions. So Java's matcher decides, on single characters, where it cannot backtrack. Membership
 * changes only at known boundaries, and one test for each interval suffices.
 */
final class CharacterSets {
    private static final Pattern NUMBER =
            Pattern.compile("\\\\(?:x\\{(\\p{XDigit}{1,6})}|u(\\p{XDigit}{4}))");

    /**
     * Properties whose boundaries {@link Unicode} lacks, and escapes that {@link #NUMBER} does not
     * read.
     */
    private static final Pattern UNSUPPORTED =
            Pattern.compile(
                    "\\\\(?:N|u[dD][89a-fA-F]|x\\{\\p{XDigit}{7}|[pP]\\{(?:In|java|(?i:blk|block|is(?:emoji|extended|nonchar))))");

    /** Above Latin-1, the members of {@code \h} and {@code \v}, and the joiners of {@code \w}. */
    private static final String SPECIAL =
            "\u1680\u180e\u2000\u200a\u200c\u200d\u2028\u2029\u202f\u205f\u3000";

    private CharacterSets() {}

    /**
     * Where the category, script or a binary property changes, and around each letter with a case.
     */
    private static final class Unicode {
        static final BitSet BOUNDARIES = boundaries();

        private static BitSet boundaries() {
            var boundaries = new BitSet();
            int before = -1;
            for (int point = 0; point <= Character.MAX_CODE_POINT; point++) {
                int type = Character.getType(point);
                int traits =
                        type == Character.UNASSIGNED || type == Character.PRIVATE_USE
                                ? type
                                : type | (traits(point) << 8);
                boundaries.set(
                        point,
                        traits != before
                                || Character.isLowerCase(point)
                                || Character.isUpperCase(point)
                                || Character.isTitleCase(point)
                                || type == Character.NON_SPACING_MARK);
                before = traits;
            }
            return boundaries;
        }

        private static int traits(int point) {
            return (Character.UnicodeScript.of(point).name().hashCode() << 4)
                    | (Character.isAlphabetic(point) ? 1 : 0)
                    | (Character.isIdeographic(point) ? 2 : 0)
                    | (Character.isLowerCase(point) ? 4 : 0)
                    | (Character.isUpperCase(point) ? 8 : 0);
        }
    }

    /**
     * A character class of RE2.
     *
     * @param flags those of {@link Pattern}
     * @param work gets the cost of each test
     */
    static String of(String atom, int flags, LongConsumer work) {
        if (UNSUPPORTED.matcher(atom).find()) {
            throw new IllegalArgumentException(
                    atom + " is not supported; use categories, scripts or \\x{…}");
        }
        Matcher member = Pattern.compile(atom, flags).matcher("");
        BitSet boundaries = boundaries(atom, flags);
        var ranges = new StringBuilder();
        int first = -1;
        for (int point = 0; point >= 0; point = boundaries.nextSetBit(point + 1)) {
            work.accept(atom.length());
            boolean matches =
                    point <= Character.MAX_CODE_POINT
                            && member.reset(Character.toString(point)).matches();
            if (matches && first < 0) {
                first = point;
            } else if (!matches && first >= 0) {
                ranges.append(escaped(first)).append('-').append(escaped(point - 1));
                first = -1;
            }
        }
        return ranges.isEmpty() ? "[^\\x00-\\x{10ffff}]" : "[" + ranges + "]";
    }

    static String escaped(int point) {
        return "\\x{" + Integer.toHexString(point) + "}";
    }

    private static BitSet boundaries(String atom, int flags) {
        var boundaries = new BitSet();
        boundaries.set(0, 257);
        boundaries.set(Character.MAX_CODE_POINT + 1);
        (atom + SPECIAL).codePoints().forEach(point -> boundaries.set(point, point + 2));
        for (Matcher number = NUMBER.matcher(atom); number.find(); ) {
            int point = Integer.parseInt(number.group(number.group(1) == null ? 2 : 1), 16);
            boundaries.set(point, point + 2);
        }
        if ((flags & Pattern.UNICODE_CASE) != 0
                || (flags & Pattern.UNICODE_CHARACTER_CLASS) != 0
                || atom.contains("\\p")
                || atom.contains("\\P")) {
            boundaries.or(Unicode.BOUNDARIES);
        }
        return boundaries;
    }
}
