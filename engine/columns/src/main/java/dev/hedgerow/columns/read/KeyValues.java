package dev.hedgerow.columns.read;

import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Converts values of a query into keys of the graph. */
public final class KeyValues {
    private KeyValues() {}

    /** Whether ranges leave one value for each property of a key. */
    public static boolean isComplete(List<Property> key, Map<String, ValueRange> ranges) {
        for (Property property : key) {
            if (ranges.getOrDefault(property.name(), ValueRange.ALL).point() == null) {
                return false;
            }
        }
        return !key.isEmpty();
    }

    /**
     * The key, or an empty list when a value cannot be one of the property.
     *
     * @param ranges are {@linkplain #isComplete complete}
     */
    public static List<Object> of(List<Property> key, Map<String, ValueRange> ranges) {
        var typed = new ArrayList<Object>(key.size());
        for (Property property : key) {
            Object raw =
                    RawValues.of(
                            property.type(),
                            ranges.getOrDefault(property.name(), ValueRange.ALL).point());
            if (!(Values.typed(property, raw, "") instanceof Values.Typed(Object found))
                    || found == null) {
                return List.of();
            }
            typed.add(found);
        }
        return typed;
    }
}
