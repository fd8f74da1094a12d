package dev.hedgerow.graph;

import dev.hedgerow.kernel.TableHash;
import java.util.List;

/**
 * The identity of a node or a relationship within its graph. Its hash code has a secret seed,
 * because callers choose keys, and differs between processes.
 */
public sealed interface EntityKey {
    /** The name of the node or relationship type. */
    String type();

    /**
     * The identity of a node.
     *
     * @param key the values of the type's key, or its generated id
     */
    record NodeKey(String type, List<Object> key) implements EntityKey {
        public NodeKey {
            key = List.copyOf(key);
        }

        public static NodeKey of(String type, Object... key) {
            return new NodeKey(type, List.of(key));
        }

        @Override
        public int hashCode() {
            return Long.hashCode(hash(TableHash.ofValue(type), key));
        }

        @Override
        public String toString() {
            return type + parts(key);
        }
    }

    /**
     * The identity of a relationship.
     *
     * @param key the key among parallel relationships: the values of the type's key, a generated id
     *     for a {@code @multi} type, else nothing
     */
    record EdgeKey(String type, List<Object> from, List<Object> to, List<Object> key)
            implements EntityKey {
        public EdgeKey {
            from = List.copyOf(from);
            to = List.copyOf(to);
            key = List.copyOf(key);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(hash(hash(hash(TableHash.ofValue(type), from), to), key));
        }

        @Override
        public String toString() {
            return type + parts(from) + "->" + parts(to) + (key.isEmpty() ? "" : parts(key));
        }
    }

    private static long hash(long before, List<Object> values) {
        return TableHash.next(before, TableHash.ofValue(values));
    }

    private static String parts(List<Object> values) {
        var text = new StringBuilder("[");
        for (Object value : values) {
            text.append(text.length() == 1 ? "" : ", ").append(value);
        }
        return text.append(']').toString();
    }
}
