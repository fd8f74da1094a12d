package dev.hedgerow.imports.graph;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RealList;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.schema.OpenValues;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the values of files those that an open graph stores. */
final class PropertyValues {
    private static final int DIGITS_MAX = 19;
    private static final Pattern FLOAT =
            Pattern.compile("-?(0|[1-9][0-9]{0,40})(\\.[0-9]{1,60})?([eE][-+]?[0-9]{1,3})?");
    private static final Pattern DAY = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}.{0,80}");
    private static final Pattern OFFSET = Pattern.compile("(:[0-9.]+[-+][0-9]{2})([0-9]{2})?$");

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
            notes.accept("Maps, and lists of several types, are strings with their JSON.");
            return OpenValues.stored(RowWriter.json(raw));
        }
    }

    private static Object plain(Object raw, Consumer<String> notes) {
        return switch (raw) {
            case BigDecimal number -> {
                if (number.precision() > 17) {
                    notes.accept("Decimals are floats, which have 17 digits at most.");
                }
                yield number.doubleValue();
            }
            case BigInteger number -> {
                notes.accept("Integers of more than 64 bits are strings.");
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
                : new OpenValues.Point(srid, coordinates);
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

    /**
     * The value that a text shows: a number, a boolean, a date or time in ISO 8601, JSON, or else
     * itself.
     */
    static Object guessed(String text) {
        try {
            if (isInteger(text)) {
                return Long.valueOf(text);
            }
            if (FLOAT.matcher(text).matches() && !text.matches("-?[0-9]+")) {
                return Double.valueOf(text);
            }
            if (DAY.matcher(text).matches()) {
                return temporal(text);
            }
        } catch (NumberFormatException | DateTimeException _) {
            return text;
        }
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        return text.startsWith("[") || text.startsWith("{\"crs\"")
                ? JsonTree.parse(text).map(JsonTree::root).orElse(text)
                : text;
    }

    /** Whether the text is {@code 0|-?[1-9][0-9]{0,18}}. */
    private static boolean isInteger(String text) {
        int first = text.startsWith("-") ? 1 : 0;
        if (text.length() == first
                || text.length() - first > DIGITS_MAX
                || text.charAt(first) == '0') {
            return text.equals("0");
        }
        for (int i = first; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    /** Parsing takes quadratic time, so a long one is a float at once. */
    static Number decimal(String text) {
        return text.length() > 100 ? (Number) Double.valueOf(text) : new BigDecimal(text);
    }

    /** Also with a space before the time, and with an offset that has no colon or minutes. */
    static Temporal temporal(String text) {
        if (text.length() <= "0000-00-00".length()) {
            return LocalDate.parse(text);
        }
        String iso =
                OFFSET.matcher(text.replace(' ', 'T'))
                        .replaceFirst(found ->
                                found.group(1) + ":" + Objects.toString(found.group(2), "00"));
        return (Temporal)
                DateTimeFormatter.ISO_DATE_TIME.parseBest(
                        iso, ZonedDateTime::from, LocalDateTime::from);
    }

    /**
     * The types of the columns of a text table: one is what all of its values show, or else a
     * string.
     */
    static final class Columns {
        private final Map<Integer, Class<?>> types = new HashMap<>();

        void observe(List<? extends @Nullable String> fields) {
            for (int i = 0; i < fields.size(); i++) {
                String text = fields.get(i);
                if (text != null && !text.isEmpty() && types.get(i) != String.class) {
                    Object value = guessed(text);
                    types.merge(
                            i,
                            value instanceof List ? List.class : value.getClass(),
                            (one, other) ->
                                    one.equals(other)
                                                    || Set.of(one, other)
                                                            .equals(
                                                                    Set.of(
                                                                            Long.class,
                                                                            Double.class))
                                            ? one
                                            : String.class);
                }
            }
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
                    properties.put(
                            Objects.toString(header.get(i), ""),
                            types.get(i) == String.class ? text : guessed(text));
                }
            }
            return properties;
        }
    }
}
