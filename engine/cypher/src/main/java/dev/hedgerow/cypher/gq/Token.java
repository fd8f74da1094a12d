package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.kernel.HedgerowException;

/**
 * A token. Tokens at different positions are equal, so syntax trees compare by structure.
 *
 * @param text of a variable without {@code $}, of a string without quotes and escapes
 */
record Token(Kind kind, String text, Position position) {
    private static final int SHOWN_MAX = 64;

    enum Kind {
        /** A word that begins with a small letter or an underscore. */
        NAME,
        /** A word that begins with a capital. */
        TYPE,
        VARIABLE,
        /** A word after {@code @}, including that character. */
        META,
        STRING,
        INTEGER,
        FLOAT,
        SYMBOL,
        END
    }

    /** Whether it is this keyword, annotation or symbol. */
    boolean is(String word) {
        return (kind == Kind.NAME || kind == Kind.SYMBOL || kind == Kind.META) && text.equals(word);
    }

    /** An error of a name or a type at this token. */
    @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a dependency of the module
    HedgerowException error(CypherError error, String format, Object... arguments) {
        return error.at(position, format.formatted(arguments));
    }

    /** The error for a construct of the next edition. */
    HedgerowException ofEdition3(String construct, String remedy) {
        return error(
                CypherError.UNSUPPORTED,
                "GQ 3 is not supported, and GQ 2 has no %s. %s",
                construct,
                remedy);
    }

    /** The token as messages show it. */
    @Override
    public String toString() {
        String shown = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "…" : text;
        return switch (kind) {
            case END -> "the end of the input";
            case STRING -> "\"" + shown + "\"";
            case VARIABLE -> shown.startsWith("#") ? "$_" : "$" + shown;
            case NAME, TYPE, META, INTEGER, FLOAT, SYMBOL -> "'" + shown + "'";
        };
    }
}
