package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.VectorSchema;
import dev.hedgerow.dynamodb.schema.VectorSchema.SearchAttribute;
import dev.hedgerow.dynamodb.value.Floats;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Utf8;
import dev.hedgerow.dynamodb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The entries of vector indexes. An entry has the projected attributes, and its vector as bytes
 * under the empty name, which no attribute can have.
 */
public final class VectorEntries {
    private static final String VECTOR = "";

    private VectorEntries() {}

    /**
     * Checks the attributes that vector indexes use.
     *
     * @param before the item before an update. What an update does not change is not checked: an
     *     item that is older than the index can have any value.
     */
    static void check(
            TableSchema table, Map<String, Value> item, Optional<Map<String, Value>> before) {
        for (IndexSchema index : table.maintainedIndexes()) {
            if (index.vector().isPresent()) {
                VectorSchema vector = index.vector().get();
                changed(vector.attribute(), item, before)
                        .flatMap(value -> fault(vector, index.name(), value))
                        .ifPresent(VectorEntries::refuse);
                for (SearchAttribute each : vector.search()) {
                    changed(each.name(), item, before)
                            .flatMap(value -> fault(each, index.name(), value, before.isPresent()))
                            .ifPresent(VectorEntries::refuse);
                }
            }
        }
    }

    private static void refuse(ApiException fault) {
        throw fault;
    }

    private static Optional<Value> changed(
            String name, Map<String, Value> item, Optional<Map<String, Value>> before) {
        return Optional.ofNullable(item.get(name))
                .filter(value -> !value.equals(before.map(old -> old.get(name)).orElse(null)));
    }

    private static Optional<ApiException> fault(VectorSchema vector, String index, Value value) {
        String name = vector.attribute();
        if (!(value instanceof Value.Sequence(List<Value> values))) {
            return Optional.of(VectorMessage.NO_LIST.refusal(name, index));
        }
        if (values.size() != vector.dimensions()) {
            return Optional.of(
                    VectorMessage.SIZE.refusal(name, vector.dimensions(), values.size(), index));
        }
        float[] floats = Floats.of(values);
        for (int i = 0; i < floats.length; i++) {
            Value element = values.get(i);
            if (Float.isNaN(floats[i])) {
                return Optional.of(
                        VectorMessage.ELEMENT_TYPE.refusal(name, i, element.type(), index));
            }
            if (Float.isInfinite(floats[i])) {
                String number = ((Value.Numeric) element).number().toString();
                return Optional.of(VectorMessage.ELEMENT_RANGE.refusal(name, i, number, index));
            }
        }
        return Optional.empty();
    }

    private static Optional<ApiException> fault(
            SearchAttribute attribute, String index, Value value, boolean updated) {
        Type type = attribute.attribute().type();
        if (value.type() != type) {
            return Optional.of(
                    VectorMessage.ATTRIBUTE_TYPE.refusal(
                            attribute.name(), type, value.type(), index));
        }
        if (attribute.hash() && SchemaValidation.isEmpty(value)) {
            String word = SchemaValidation.word(value);
            return Optional.of(
                    updated
                            ? ErrorMessage.INDEX_KEY_EMPTY_UPDATE.refusal(word)
                            : ErrorMessage.INDEX_KEY_EMPTY.refusal(word, index, attribute.name()));
        }
        return Optional.empty();
    }

    /** Whether the item has a valid vector and no attribute of a wrong type. */
    static boolean isIndexable(VectorSchema vector, Map<String, Value> item) {
        for (SearchAttribute each : vector.search()) {
            Value value = item.get(each.name());
            if (value != null && value.type() != each.attribute().type()) {
                return false;
            }
        }
        Value value = item.get(vector.attribute());
        return value != null && vector.accepts(value);
    }

    /** The entry of an item that {@link #isIndexable}. */
    static StoredItem entry(VectorSchema vector, Map<String, Value> projected, Value value) {
        var entry = new LinkedHashMap<String, Value>();
        entry.put(VECTOR, Floats.encode(Floats.of(((Value.Sequence) value).values())));
        entry.putAll(projected);
        entry.remove(vector.attribute());
        return StoredItem.of(entry);
    }

    /** The size of an entry as DynamoDB counts it. */
    public static int size(VectorSchema vector, StoredItem entry) {
        return entry.size() + Utf8.length(vector.attribute());
    }

    public static float[] vector(StoredItem entry) {
        return Floats.decode((Value.Binary) entry.attribute(VECTOR).orElseThrow());
    }

    /** The projected attributes. */
    public static Map<String, Value> attributes(StoredItem entry) {
        Map<String, Value> attributes = entry.attributes();
        attributes.remove(VECTOR);
        return attributes;
    }
}
