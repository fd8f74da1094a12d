package dev.hedgerow.dynamodb.partiql;

/**
 * A token of a statement.
 *
 * @param text without quotes
 * @param place its position as {@code line:column:length}, both counted from 1
 */
record Token(Form form, String text, String place) {
    /** The kind of a token. */
    enum Form {
        /** A keyword, or a name without quotes. */
        WORD,
        /** A name in double quotes. */
        NAME,
        /** A text in single quotes. */
        TEXT,
        NUMBER,
        SYMBOL,
        END
    }

    boolean is(String symbol) {
        return form == Form.SYMBOL && text.equals(symbol);
    }

    boolean isWord(String word) {
        return form == Form.WORD && text.equalsIgnoreCase(word);
    }
}
