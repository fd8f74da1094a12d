package dev.hedgerow.schema.language;

/**
 * A token of a schema.
 *
 * @param text as written; for {@link Kind#TEXT} and {@link Kind#QUOTED} without quotes and escapes
 * @param line from 1
 * @param column in characters from 1
 */
record Token(Kind kind, String text, int line, int column) {
    enum Kind {
        /** A word that begins with an underscore or a letter other than an ASCII capital. */
        NAME,
        /** A word that begins with an ASCII capital. */
        TYPE,
        /** A name in backticks. */
        QUOTED,
        /** A word that begins with a digit and is not a number. */
        WORD,
        NUMBER,
        TEXT,
        SYMBOL,
        END
    }

    /** Whether it can be the name of a type or property. */
    boolean isName() {
        return kind == Kind.NAME || kind == Kind.TYPE || kind == Kind.QUOTED;
    }

    boolean is(String symbol) {
        return kind == Kind.SYMBOL && text.equals(symbol);
    }

    /** The token as messages show it. */
    @Override
    public String toString() {
        return switch (kind) {
            case END -> "the end of the file";
            case TEXT -> "a string";
            case NAME, TYPE, QUOTED, WORD, NUMBER, SYMBOL ->
                    "`" + (text.length() > 64 ? text.substring(0, 64) + "…" : text) + "`";
        };
    }
}
