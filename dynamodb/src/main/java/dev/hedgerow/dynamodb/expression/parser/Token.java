package dev.hedgerow.dynamodb.expression.parser;

/**
 * A token of an expression.
 *
 * @param text as written; empty at the end
 * @param from its start
 * @param to its end, exclusively
 */
record Token(Form form, String text, int from, int to) {
    /** The kind of a token. */
    enum Form {
        WORD,
        NAME_PLACEHOLDER,
        VALUE_PLACEHOLDER,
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
