package dev.hedgerow.connectors;

import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import java.util.List;

/** Raw values for properties of the type {@code Json}. */
public final class JsonCells {
    private static final Property JSON = Schemas.property("json", "Json");

    private JsonCells() {}

    /** As a raw value, a string that looks like a document would be parsed. */
    public static Object raw(Object tree) {
        if (tree instanceof String
                && Values.typed(JSON, List.of(tree), "")
                        instanceof Values.Typed(Json(String list))) {
            return new Json(list.substring(1, list.length() - 1));
        }
        return tree;
    }
}
