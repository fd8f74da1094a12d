package dev.hedgerow.schema;

import dev.hedgerow.schema.value.TupleConverter;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts typed values to elements of store keys and back. Elements sort like the values. */
public final class KeyCodec {
    /** The maximum size of an encoded node or relationship key, and of one unique value. */
    public static final int BYTES_MAX = 1024;

    /**
     * The maximum number of characters of a text in an index entry. Longer texts with the same
     * start share an entry.
     */
    public static final int INDEX_TEXT_MAX = 128;

    private KeyCodec() {}

    /** Encodes the values, one for each property, none of them null. */
    public static Tuple encode(List<Property> properties, List<Object> values) {
        if (properties.size() != values.size()) {
            throw new IllegalArgumentException(
                    "Internal error: a key has %d values for %d properties; report this as a bug"
                            .formatted(values.size(), properties.size()));
        }
        if (values.size() == 1) {
            return Tuple.of(element(values.getFirst()));
        }
        return Tuple.ofAll(values.stream().map(KeyCodec::element).toList());
    }

    /** Decodes the result of {@link #encode}. */
    public static List<Object> decode(List<Property> properties, Tuple elements) {
        if (properties.size() == 1) {
            return List.of(value(properties.getFirst(), elements.get(0)));
        }
        var values = new ArrayList<Object>(properties.size());
        for (int i = 0; i < properties.size(); i++) {
            values.add(value(properties.get(i), elements.get(i)));
        }
        return values;
    }

    private static Object value(Property property, @Nullable Object element) {
        return TupleConverter.value(property.type(), Objects.requireNonNull(element));
    }

    /**
     * The values in an index entry: nulls are allowed and long texts are cut. Readers must compare
     * the rows that they find.
     */
    public static Tuple index(List<? extends @Nullable Object> values) {
        List<@Nullable Object> elements = new ArrayList<>(values.size());
        for (Object value : values) {
            elements.add(
                    value instanceof String text && text.length() > INDEX_TEXT_MAX
                            ? cut(text)
                            : value == null ? null : element(value));
        }
        return Tuple.ofAll(elements);
    }

    private static String cut(String text) {
        boolean halves = Character.isHighSurrogate(text.charAt(INDEX_TEXT_MAX - 1));
        return text.substring(0, halves ? INDEX_TEXT_MAX - 1 : INDEX_TEXT_MAX);
    }

    /** Equal numbers have equal elements: a key has no negative zero. */
    private static Object element(Object value) {
        return value instanceof Double d && d == 0 ? (Object) 0.0 : TupleConverter.element(value);
    }
}
