package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Dictionary;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Dictionary encoding of the label sets of nodes, or of the types of relationships. All versions of
 * a table share it. Thread-safe.
 */
final class LabelSets {
    private static final String END = "\0";

    private final Dictionary dictionary;
    private final Map<Integer, Labels> decoded = new ConcurrentHashMap<>();

    /** Each label is one string, in however many sets it is. */
    private final Map<String, String> names = new ConcurrentHashMap<>();

    /** A node has few labels, and a hash set would need twenty times the memory for each. */
    private static final class Labels extends AbstractSet<String> {
        private final List<String> names;

        Labels(List<String> names) {
            this.names = names;
        }

        @Override
        public Iterator<String> iterator() {
            return names.iterator();
        }

        @Override
        public boolean contains(@Nullable Object name) {
            return names.contains(name);
        }

        @Override
        public int size() {
            return names.size();
        }
    }

    LabelSets(Dictionary dictionary) {
        this.dictionary = dictionary;
    }

    int code(List<String> labels) {
        return dictionary.code(labels.isEmpty() ? "" : String.join(END, labels) + END);
    }

    /** The code of the labels that were {@linkplain #append appended} to a buffer. */
    int code(ByteBuffer labels) {
        int from = labels.arrayOffset();
        return dictionary.code(labels.array(), from, from + labels.position());
    }

    /** Returns the buffer, or a larger one, with one more label. */
    static ByteBuffer append(ByteBuffer labels, byte[] utf8, int from, int to) {
        int length = to - from;
        ByteBuffer room =
                labels.remaining() > length
                        ? labels
                        : ByteBuffer.allocate(2 * labels.position() + length + 1)
                                .put(labels.flip());
        return room.put(utf8, from, length).put((byte) END.charAt(0));
    }

    /** The labels in their order. */
    List<String> names(int code) {
        return decoded(code).names;
    }

    /** The same as a set. */
    Set<String> labels(int code) {
        return decoded(code);
    }

    private Labels decoded(int code) {
        Labels known = decoded.get(code);
        if (known == null) {
            String all = new String(dictionary.utf8(code), StandardCharsets.UTF_8);
            List<String> parts = List.of(all.split(END, -1));
            known =
                    new Labels(
                            parts.subList(0, parts.size() - 1).stream()
                                    .map(name -> names.computeIfAbsent(name, _ -> name))
                                    .collect(Collectors.toUnmodifiableList()));
            decoded.put(code, known);
        }
        return known;
    }

    Dictionary dictionary() {
        return dictionary;
    }
}
