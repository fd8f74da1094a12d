package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.value.Value;
import java.util.Arrays;
import java.util.Optional;

/** Computes the end of the range of values with a common prefix. */
final class PrefixRanges {
    private PrefixRanges() {}

    /** The first string or binary value after all with this prefix; empty if there is none. */
    static Optional<Value> after(Value prefix) {
        return switch (prefix) {
            case Value.Text(String text, _) -> after(text).map(Value.Text::new);
            case Value.Binary(byte[] bytes) -> after(bytes).map(Value.Binary::new);
            case Value.Numeric _, Value.Bool _, Value.Null _ ->
                    throw new IllegalArgumentException(
                            "type does not support prefixes: " + prefix.type());
            case Value.Set _, Value.Sequence _, Value.Document _ ->
                    throw new IllegalArgumentException(
                            "type does not support prefixes: " + prefix.type());
        };
    }

    private static Optional<String> after(String text) {
        int end = text.length();
        while (end > 0) {
            int last = text.codePointBefore(end);
            end -= Character.charCount(last);
            if (last < Character.MAX_CODE_POINT) {
                // no text contains an unpaired surrogate
                int next =
                        last + 1 == Character.MIN_SURROGATE
                                ? Character.MAX_SURROGATE + 1
                                : last + 1;
                return Optional.of(text.substring(0, end) + Character.toString(next));
            }
        }
        return Optional.empty();
    }

    private static Optional<byte[]> after(byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == (byte) 0xff) {
            end--;
        }
        if (end == 0) {
            return Optional.empty();
        }
        byte[] next = Arrays.copyOf(bytes, end);
        next[end - 1]++;
        return Optional.of(next);
    }
}
