package dev.hedgerow.imports.graph;

import dev.hedgerow.files.RealList;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.TextValues;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the values of files those that an open graph stores. */
final class PropertyValues {
    private PropertyValues() {}

    /** Maps, and lists that are not of one type, become their JSON text. */
    static Object stored(Object raw, Consumer<String> notes) {
        Object value = plain(raw, notes);
        try {
            return OpenValues.stored(value);
        } catch (IllegalArgumentException e) {
            if (!(raw instanceof Map || raw instanceof List)) {
                throw e;
            }
            notes.accept("Maps and mixed-type lists are stored as JSON strings.");
            return OpenValues.stored(RowWriter.json(raw));
        }
    }

    private static Object plain(Object raw, Consumer<String> notes) {
        return switch (raw) {
            case BigDecimal number -> {
                if (number.precision() > 17) {
                    notes.accept(
                            "Decimals are stored as floats, with at most 17 significant digits.");
                }
                yield number.doubleValue();
            }
            case BigInteger number -> {
                notes.accept("Integers of more than 64 bits are stored as strings.");
                yield number.toString();
            }
            case FloatList list -> list;
            case RealList list -> new FloatList(list.toDoubles());
            case List<?> list ->
                    list.stream()
                            .<@Nullable Object>map(each -> each == null ? null : plain(each, notes))
                            .toList();
            case Map<?, ?> map when map.get("crs") instanceof String crs -> point(crs, map);
            default -> raw;
        };
    }

    /** The point that APOC writes as a map, or else the map. */
    private static Object point(String crs, Map<?, ?> map) {
        Integer srid =
                Map.of("cartesian", 7203, "cartesian-3d", 9157, "wgs-84", 4326, "wgs-84-3d", 4979)
                        .get(crs);
        List<Double> coordinates =
                Stream.of("x", "y", "z", "longitude", "latitude", "height")
                        .map(map::get)
                        .filter(Number.class::isInstance)
                        .map(each -> ((Number) each).doubleValue())
                        .toList();
        return srid == null || map.size() > 4 || coordinates.size() != (crs.endsWith("3d") ? 3 : 2)
                ? map
                : new PointValue(srid, coordinates);
    }

    /** The values of a repeated attribute. Those of several types become strings. */
    static Object joined(Collection<Object> values) {
        if (values.size() == 1) {
            return values.iterator().next();
        }
        List<Object> all =
                values.stream()
                        .<Object>flatMap(each ->
                                each instanceof List<?> list ? list.stream() : Stream.of(each))
                        .toList();
        return all.stream().map(Object::getClass).distinct().count() == 1
                ? all
                : all.stream().map(String::valueOf).toList();
    }

    /** Parsing takes quadratic time, so a long one is a float at once. */
    static Number decimal(String text) {
        return text.length() > 100 ? (Number) Double.valueOf(text) : new BigDecimal(text);
    }

    /**
     * The types of the columns of a text table: one is what all of its values show, or else a
     * string.
     */
    static final class Columns {
        private final Map<Integer, TextValues.Column> types = new HashMap<>();

        void observe(List<? extends @Nullable String> fields) {
            for (int i = 0; i < fields.size(); i++) {
                String text = fields.get(i);
                if (text != null && !text.isEmpty()) {
                    type(i).observe(text);
                }
            }
        }

        private TextValues.Column type(int column) {
            return types.computeIfAbsent(column, _ -> new TextValues.Column(false));
        }

        /** The properties in some fields of a record. An empty field is none. */
        Map<String, Object> properties(
                List<? extends @Nullable String> header,
                List<? extends @Nullable String> fields,
                IntPredicate isWanted) {
            var properties = new HashMap<String, Object>();
            for (int i = 0; i < fields.size(); i++) {
                String text = fields.get(i);
                if (text != null && !text.isEmpty() && isWanted.test(i)) {
                    properties.put(Objects.toString(header.get(i), ""), type(i).value(text));
                }
            }
            return properties;
        }
    }
}
