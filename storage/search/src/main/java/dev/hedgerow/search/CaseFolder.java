package dev.hedgerow.search;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;

/** Removes the differences between spellings of one text. */
public final class CaseFolder {
    /** A character class of the scripts whose words need no space between them. */
    public static final String UNSPACED =
            "\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}\\p{IsThai}\\x{30FC}\\x{FF70}\\x{FF9E}\\x{FF9F}";

    /** In other scripts, a mark is a vowel or makes another consonant. */
    private static final Pattern ACCENTS =
            Pattern.compile("(?<=[\\p{IsLatin}\\p{IsGreek}\\p{IsCyrillic}])\\p{Mn}++");

    private static final int DOTLESS_I = 0x131;

    /** The longest result of {@link ASCIIFoldingFilter} for one character. */
    private static final int EXPANSION_MAX = 4;

    private CaseFolder() {}

    /** NFKC and full case folding, for compatibility caseless matching (Unicode 16, 3.13). */
    public static String caseless(String text) {
        if (isAscii(text)) {
            return text.toLowerCase(Locale.ROOT);
        }
        var folded = new StringBuilder();
        // The JDK has no case folding. These mappings give its classes, except for the dotless i.
        Normalizer.normalize(text, Normalizer.Form.NFKD)
                .codePoints()
                .forEach(letter -> {
                    String lower = Character.toString(Character.toLowerCase(letter));
                    (letter == DOTLESS_I ? lower : lower.toUpperCase(Locale.ROOT))
                            .codePoints()
                            .map(Character::toLowerCase)
                            .forEach(folded::appendCodePoint);
                });
        return Normalizer.normalize(folded, Normalizer.Form.NFKC);
    }

    /** {@link #caseless}, and without the accents of Latin, Greek and Cyrillic letters. */
    public static String unaccented(String text) {
        String caseless = caseless(text);
        if (isAscii(caseless)) {
            return caseless;
        }
        String bare =
                ACCENTS.matcher(Normalizer.normalize(caseless, Normalizer.Form.NFD)).replaceAll("");
        char[] letters = Normalizer.normalize(bare, Normalizer.Form.NFC).toCharArray();
        var ascii = new char[EXPANSION_MAX * letters.length];
        return new String(
                ascii, 0, ASCIIFoldingFilter.foldToASCII(letters, 0, ascii, 0, letters.length));
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(each -> each < 0x80);
    }
}
