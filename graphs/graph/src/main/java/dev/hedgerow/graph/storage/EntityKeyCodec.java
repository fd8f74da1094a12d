package dev.hedgerow.graph.storage;

import dev.hedgerow.schema.KeyCodec;
import dev.hedgerow.schema.Property;
import dev.hedgerow.store.Tuple;
import java.util.List;

/** Encodes the keys of nodes and relationships as values and as parts of store keys. */
public final class EntityKeyCodec {
    private EntityKeyCodec() {}

    /** Encodes the key. For a type without key properties, it is a generated id or nothing. */
    public static Tuple encode(List<Property> key, List<Object> values) {
        return key.isEmpty() ? Tuple.ofAll(values) : KeyCodec.encode(key, values);
    }

    /**
     * Decodes the values. For a type without key properties, they are a generated id or nothing.
     */
    public static List<Object> decode(List<Property> key, Tuple elements) {
        if (!key.isEmpty()) {
            return KeyCodec.decode(key, elements);
        }
        return elements.size() == 0 ? List.of() : List.of(elements.string(0));
    }
}
