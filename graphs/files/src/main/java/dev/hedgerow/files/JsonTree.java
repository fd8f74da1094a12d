package dev.hedgerow.files;

import dev.hedgerow.files.text.JsonTreeParser;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value as String, Boolean, Long, BigInteger, BigDecimal, List and Map. A negative zero is a
 * Double.
 *
 * @param root null for the JSON value {@code null}
 */
public record JsonTree(@Nullable Object root) {
    /** The maximum number of nested arrays and objects. */
    public static final int DEPTH_MAX = 64;

    /** Parses a text that is exactly one JSON value; empty if it is invalid or above a limit. */
    public static Optional<JsonTree> parse(String text) {
        return JsonTreeParser.value(text);
    }

    /** Whether the text has no unpaired surrogates. */
    public static boolean isWellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                boolean isPair =
                        i + 1 < text.length()
                                && Character.isSurrogatePair(text.charAt(i), text.charAt(i + 1));
                if (!isPair) {
                    return false;
                }
                i++;
            }
        }
        return true;
    }
}
