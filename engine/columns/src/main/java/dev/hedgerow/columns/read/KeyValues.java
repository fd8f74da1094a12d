package dev.hedgerow.columns.read;

import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Converts values of a query into keys of the graph. */
public final class KeyValues {
    private KeyValues() {}

    /** The key, or an empty list when a value cannot be one of the property. */
    public static List<Object> of(List<Property> key, Map<String, Object> values) {
        var typed = new ArrayList<Object>(key.size());
        for (Property property : key) {
            Object raw = RawValues.of(property.type(), values.get(property.name()));
            if (!(Values.typed(property, raw, "") instanceof Values.Typed(Object found))
                    || found == null) {
                return List.of();
            }
            typed.add(found);
        }
        return typed;
    }
}
