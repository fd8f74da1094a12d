package dev.hedgerow.graph.load.tables;

import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.TextValues;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The value of a key property, as Cypher compares it. A field of a text file has no type, so {@code
 * 7} finds both the string and the integer.
 *
 * @param canonical equal for all values that can match: a string counts as the value that it shows
 * @param text null unless the value is a string
 * @param isUntyped whether it is a field of a text file
 */
record KeyValue(String canonical, @Nullable String text, boolean isUntyped) {

    static KeyValue of(Object value, boolean isUntyped) {
        if (!(value instanceof String text)) {
            return new KeyValue(OpenValues.canonical(value), null, false);
        }
        Object shown = TextValues.guessed(text);
        return new KeyValue(
                OpenValues.canonical(shown instanceof List || shown instanceof Map ? text : shown),
                text,
                isUntyped);
    }

    byte[] encode() {
        byte[] own = canonical.getBytes(StandardCharsets.UTF_8);
        byte[] shown = text == null ? new byte[0] : text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 + Integer.BYTES + own.length + shown.length)
                .put((byte) (text == null ? 0 : 1))
                .put((byte) (isUntyped ? 1 : 0))
                .putInt(own.length)
                .put(own)
                .put(shown)
                .array();
    }

    static KeyValue decode(ByteBuffer in) {
        boolean hasText = in.get() == 1;
        boolean isUntyped = in.get() == 1;
        String canonical = text(in, in.getInt());
        return new KeyValue(canonical, hasText ? text(in, in.remaining()) : null, isUntyped);
    }

    private static String text(ByteBuffer in, int length) {
        var text = new byte[length];
        in.get(text);
        return new String(text, StandardCharsets.UTF_8);
    }

    /** The canonical form of the value itself, unless it {@link #isUntyped}. */
    String exact() {
        return text == null ? canonical : OpenValues.canonical(text);
    }

    /** Whether it finds an entity with a key of the same {@link #canonical} text. */
    boolean finds(KeyValue stored) {
        return stored.text == null ? text == null || isUntyped : stored.text.equals(text);
    }

    /** The {@linkplain OpenValues#canonical canonical} forms of the values that it finds. */
    List<String> spellings() {
        return text == null
                ? List.of(canonical)
                : Stream.of(OpenValues.canonical(text), canonical)
                        .limit(isUntyped ? 2 : 1)
                        .distinct()
                        .toList();
    }

    /**
     * The values that it finds, apart from equal numbers of another type. Empty if one cannot be
     * restored from its canonical form, like a list.
     */
    List<Object> values() {
        if (text != null && (!isUntyped || canonical.equals(exact()))) {
            return List.of(text);
        }
        // A date has the form Date(2020-01-01).
        int open = canonical.endsWith(")") ? canonical.indexOf('(') : -1;
        Object shown =
                TextValues.guessed(
                        open < 0
                                ? canonical
                                : canonical.substring(open + 1, canonical.length() - 1));
        if (shown instanceof List
                || shown instanceof Map
                || !OpenValues.canonical(shown).equals(canonical)) {
            return List.of();
        }
        return text == null ? List.of(shown) : List.of(text, shown);
    }

    /** For messages, in which rows with the same problem differ only between single quotes. */
    @Override
    public String toString() {
        return "'%.100s'".formatted(text == null ? canonical : text);
    }
}
