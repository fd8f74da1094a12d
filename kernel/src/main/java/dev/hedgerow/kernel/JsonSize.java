package dev.hedgerow.kernel;

/**
 * Estimates the memory of a JSON text before it is parsed. A text of 16 MiB can contain 8 million
 * values, and each needs many times its length, so the length alone is no estimate.
 */
public final class JsonSize {
    /** The heap for a value and its entry in a list or map. */
    private static final int VALUE_BYTES = 48;

    private JsonSize() {}

    /** The approximate number of values and names, never too low. Also for invalid texts. */
    public static int values(byte[] json) {
        int values = 1;
        for (int i = 0; i < json.length; i++) {
            switch (json[i]) {
                case '"' -> i = closingQuote(json, i + 1);
                case ',', ':', '[', '{' -> values++;
                default -> {}
            }
        }
        return values;
    }

    /** The index of the quote that ends a string, or one behind the text. */
    private static int closingQuote(byte[] json, int from) {
        int at = from;
        while (at < json.length && json[at] != '"') {
            at += json[at] == '\\' ? 2 : 1;
        }
        return at;
    }

    /** The heap that parsed values need in addition to their text. */
    public static long memory(int values) {
        return (long) values * VALUE_BYTES;
    }
}
