package dev.hedgerow.query.compare;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.SameValue;
import dev.hedgerow.kernel.TableHash;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A row in a form that equals the same row of another version. There, nodes and relationships have
 * other numbers, and values can have wider types.
 *
 * @param identity nodes and relationships without their properties
 * @param values with all properties; the same object if the row is in that form already
 */
record RowContent(List<@Nullable Object> identity, List<@Nullable Object> values) {
    /**
     * A node or relationship. Its properties are read again for each comparison, because those of
     * all rows need not fit into memory.
     */
    private record Entity(String id, Supplier<Map<String, Object>> content, int hash) {
        static Entity of(String id, Supplier<Map<String, Object>> stored, boolean whole) {
            Supplier<Map<String, Object>> content =
                    whole ? () -> properties(stored.get()) : Map::of;
            return new Entity(
                    id, content, Long.hashCode(TableHash.ofValue(List.of(id, content.get()))));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Entity entity
                    && hash == entity.hash
                    && id.equals(entity.id)
                    && content.get().equals(entity.content.get());
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    static RowContent of(List<@Nullable Object> row) {
        if (row.stream().allMatch(RowContent::isPlain)) {
            return new RowContent(row, row);
        }
        return new RowContent(list(row, false), list(row, true));
    }

    /** Whether equal values are equal objects in all versions. */
    private static boolean isPlain(@Nullable Object value) {
        return switch (value) {
            case NodeValue _, RelationshipValue _, PathValue _ -> false;
            case List<?> _, Map<?, ?> _, Blob _, byte[] _, Double _, BigDecimal _ -> false;
            case null, default -> true;
        };
    }

    private static List<@Nullable Object> list(List<?> values, boolean whole) {
        var list = new ArrayList<@Nullable Object>(values.size());
        values.forEach(value -> list.add(value(value, whole)));
        return list;
    }

    private static @Nullable Object value(@Nullable Object value, boolean whole) {
        return switch (value) {
            case NodeValue node -> Entity.of(node.id(), node::properties, whole);
            case RelationshipValue edge -> Entity.of(edge.id(), edge::properties, whole);
            case PathValue path ->
                    List.of(list(path.nodes(), whole), list(path.relationships(), whole));
            case List<?> list -> list(list, whole);
            case Map<?, ?> map -> properties(map);
            case Blob(byte[] bytes) -> ByteBuffer.wrap(bytes);
            case byte[] bytes -> ByteBuffer.wrap(bytes);
            case null -> null;
            default -> SameValue.key(value);
        };
    }

    private static Map<String, Object> properties(Map<?, ?> map) {
        var properties = new LinkedHashMap<String, Object>();
        map.forEach((name, value) -> {
            Object content = value(value, true);
            properties.put(String.valueOf(name), content == null ? Absent.VALUE : content);
        });
        return properties;
    }

    /** Null as a member of a map. */
    private enum Absent {
        VALUE
    }
}
