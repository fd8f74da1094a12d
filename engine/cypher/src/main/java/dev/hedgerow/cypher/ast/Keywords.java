package dev.hedgerow.cypher.ast;

import java.util.Locale;

/**
 * Folds the case of a user's word before it is looked up. The JDK can need quadratic time for that,
 * so a word that is longer than any keyword stays as it is, and matches none.
 */
public final class Keywords {
    private static final int LENGTH_MAX = 64;

    private Keywords() {}

    public static String lower(String word) {
        return word.length() > LENGTH_MAX ? word : word.toLowerCase(Locale.ROOT);
    }

    public static String upper(String word) {
        return word.length() > LENGTH_MAX ? word : word.toUpperCase(Locale.ROOT);
    }
}
