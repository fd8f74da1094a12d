package dev.hedgerow.server.mcp;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON Schemas of the types of parameters. */
final class TypeSchemas {
    private TypeSchemas() {}

    /**
     * The schema of a type of the schema language, as a new map. An invalid type allows anything,
     * so that its query fails and not the list of tools.
     */
    static Map<String, Object> of(String type) {
        Property property;
        try {
            property = Schemas.property("value", type);
        } catch (HedgerowException _) {
            return new LinkedHashMap<>();
        }
        var schema = new LinkedHashMap<String, Object>(of(property.type()));
        if (property.nullable()) {
            schema.computeIfPresent("type", (_, known) -> with(known, "null"));
            schema.computeIfPresent("enum", (_, known) -> with(known, null));
        }
        return schema;
    }

    private static List<@Nullable Object> with(Object known, @Nullable String added) {
        var all =
                new ArrayList<@Nullable Object>(
                        known instanceof List<?> list ? list : List.of(known));
        all.add(added);
        return all;
    }

    private static Map<String, Object> of(ValueType type) {
        return switch (type) {
            case Scalar.STRING -> Map.of("type", "string");
            case Scalar.BOOL -> Map.of("type", "boolean");
            case Scalar.I32, Scalar.I64 -> Map.of("type", "integer");
            case Scalar.U32, Scalar.U64 -> Map.of("type", "integer", "minimum", 0);
            case Scalar.F32, Scalar.F64 -> Map.of("type", "number");
            case Scalar.DATE -> Map.of("type", "string", "format", "date");
            case Scalar.DATE_TIME -> Map.of("type", "string", "format", "date-time");
            case Scalar.UUID -> Map.of("type", "string", "format", "uuid");
            case Scalar.BLOB -> Map.of("type", "string", "contentEncoding", "base64");
            case Scalar.JSON -> Map.of("description", "Any JSON value");
            case ValueType.OpenMap _ -> Map.of("type", "object");
            case ValueType.Decimal decimal ->
                    Map.of(
                            "type",
                            List.of("string", "number"),
                            "description",
                            "An exact number: " + decimal);
            case ValueType.Enumeration(List<String> words) ->
                    Map.of("type", "string", "enum", words);
            case ValueType.VectorOf(int size) ->
                    Map.of(
                            "type",
                            "array",
                            "items",
                            of(Scalar.F32),
                            "minItems",
                            size,
                            "maxItems",
                            size);
            case ValueType.ListOf(ValueType element) ->
                    Map.of("type", "array", "items", of(element));
        };
    }
}
