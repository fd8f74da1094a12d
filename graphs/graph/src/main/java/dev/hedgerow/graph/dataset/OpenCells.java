package dev.hedgerow.graph.dataset;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.TextValues;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses the cells of files into the values of an open graph.
 *
 * @param violations receives the invalid ones, which are left out
 */
record OpenCells(TypeRowCodec nodes, Violations violations) {
    /** The properties in a stored row of a graph file. */
    OpenValues.ByName properties(Row row, Map<String, @Nullable Object> values) {
        Property property = nodes.type().shape().property(OpenRow.PROPERTIES);
        Object raw = values.get(property.name());
        return (raw instanceof OpenValues.ByName ? raw : value(property, raw, row::place))
                        instanceof OpenValues.ByName typed
                ? typed
                : OpenValues.ByName.EMPTY;
    }

    static EntityType typeOf(RowBatch batch, Schema tables) {
        return batch.isOfEdges()
                ? tables.edge(batch.type()).orElseThrow()
                : tables.node(batch.type()).orElseThrow();
    }

    static List<Property> columnsOf(RowBatch batch, EntityType type) {
        return batch.values().keySet().stream()
                .map(name -> type.property(name).orElseThrow())
                .toList();
    }

    /** The values of one row of a table, by property name. */
    Map<String, Object> of(
            RowBatch batch, int row, List<Property> properties, List<RawVector> vectors) {
        var values = new HashMap<String, Object>();
        for (int i = 0; i < properties.size(); i++) {
            Object value =
                    value(
                            properties.get(i),
                            vectors.get(i).raw(row),
                            () -> new SourceLocation(batch.file(), batch.lines()[row]));
            if (value != null) {
                values.put(properties.get(i).name(), value);
            }
        }
        return values;
    }

    /** Parses a cell as a typed graph would. Null for no value, and after a violation. */
    private @Nullable Object value(
            Property property, @Nullable Object raw, Supplier<SourceLocation> location) {
        // An open graph stores a UUID as its text.
        if (property.type() == ValueType.Scalar.UUID && raw instanceof String text) {
            return text.toLowerCase(Locale.ROOT);
        }
        try {
            return raw == null
                    ? null
                    : switch (Values.typed(property, raw, "")) {
                        // A vector would round the numbers to 32 bits.
                        case Values.Typed(VectorValue _) ->
                                OpenValues.ofCell(
                                        raw instanceof String text
                                                ? TextValues.guessed(text)
                                                : raw);
                        case Values.Typed(Object typed) -> typed == null ? null : open(typed);
                        case Values.Refused(Violation violation) -> {
                            violations.add(
                                    location.get().toString(),
                                    violation.problem(),
                                    violation.fix());
                            yield null;
                        }
                    };
        } catch (IllegalArgumentException e) {
            violations.add(
                    location.get().toString(),
                    "the column `%s` cannot be %s".formatted(property.name(), e.getMessage()),
                    "convert it, or leave it out");
            return null;
        }
    }

    private static Object open(Object typed) {
        return switch (typed) {
            case Instant instant -> instant.atZone(ZoneOffset.UTC);
            case UUID _, Json _ -> typed.toString();
            case Long _, Double _ -> typed;
            case Number _ -> OpenValues.ofCell(typed);
            case List<?> list -> OpenValues.stored(list.stream().map(OpenCells::open).toList());
            default -> typed;
        };
    }
}
