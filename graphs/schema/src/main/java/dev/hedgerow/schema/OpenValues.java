package dev.hedgerow.schema;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.value.OpenJson;
import dev.hedgerow.schema.value.TupleConverter;
import dev.hedgerow.store.TupleWriter;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The property values of open graphs. A value is read as it was written. Its Java type is Boolean,
 * Long, Double (also NaN and infinite), String, LocalDate, LocalTime, OffsetTime, LocalDateTime,
 * ZonedDateTime, {@link DurationValue}, {@link PointValue}, {@link Blob} or {@link VectorValue}, or
 * a List of values of one of these types except the last two.
 */
public final class OpenValues {
    /** The longest label, relationship type or property name, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 255;

    /** The names of the types in the schema language. */
    public static final List<String> TYPES =
            List.of(
                    "String",
                    "Bool",
                    "I64",
                    "F64",
                    "Date",
                    "LocalTime",
                    "Time",
                    "LocalDateTime",
                    "DateTime",
                    "Duration",
                    "Point");

    private static final int SHORT_MAX = 200;
    private static final int PREFIX = 40;

    private OpenValues() {}

    /**
     * The properties of an entity, sorted by name. Immutable, and shared from a statement to its
     * commit.
     */
    public abstract static class ByName extends AbstractMap<String, Object> {
        public static final ByName EMPTY = of(Map.of());

        /** Outside this file, only a {@link ColumnView} extends this class. */
        protected ByName() {}

        /** The properties themselves if they have this form. */
        public static ByName of(Map<String, ?> properties) {
            if (properties instanceof ByName sorted) {
                return sorted;
            }
            String[] names = properties.keySet().toArray(new String[0]);
            Arrays.sort(names);
            var values = new Object[names.length];
            Arrays.setAll(values, i -> Objects.requireNonNull(properties.get(names[i])));
            return new Decoded(names, values);
        }

        /** The first entries of two arrays, whose names are sorted and distinct. */
        public static Decoded ofSorted(String[] names, Object[] values, int size) {
            return new Decoded(Arrays.copyOf(names, size), Arrays.copyOf(values, size));
        }

        /** The properties with all their values in memory. */
        public abstract Decoded decoded();

        /** The names, in their order. */
        public abstract List<String> names();

        /** Appends each name and its value as they are stored. */
        public void write(Encoder out) {
            forEach((name, value) -> {
                out.name(name);
                out.value(value);
            });
        }

        /** The same names with other values; no copy if the function returns its arguments. */
        @SuppressWarnings("ReferenceEquality")
        public final ByName map(BiFunction<String, Object, Object> change) {
            Decoded all = decoded();
            Object[] changed = all.values;
            for (int i = 0; i < changed.length; i++) {
                Object value = change.apply(all.names[i], all.values[i]);
                if (value != all.values[i]) {
                    changed = changed == all.values ? changed.clone() : changed;
                    changed[i] = value;
                }
            }
            return changed == all.values ? all : new Decoded(all.names, changed);
        }

        @Override
        public int size() {
            return names().size();
        }

        @Override
        public boolean containsKey(@Nullable Object name) {
            return get(name) != null;
        }

        @Override
        public final List<Object> values() {
            return Collections.unmodifiableList(Arrays.asList(decoded().values));
        }

        @Override
        public final void forEach(BiConsumer<? super String, ? super Object> action) {
            Decoded all = decoded();
            for (int i = 0; i < all.names.length; i++) {
                action.accept(all.names[i], all.values[i]);
            }
        }

        @Override
        public final Set<Entry<String, Object>> entrySet() {
            Decoded all = decoded();
            return new AbstractSet<>() {
                @Override
                public int size() {
                    return all.size();
                }

                @Override
                public Iterator<Entry<String, Object>> iterator() {
                    return new Iterator<>() {
                        private int next;

                        @Override
                        public boolean hasNext() {
                            return next < all.size();
                        }

                        @Override
                        public Entry<String, Object> next() {
                            if (!hasNext()) {
                                throw new NoSuchElementException();
                            }
                            return Map.entry(all.name(next), all.value(next++));
                        }
                    };
                }
            };
        }

        @Override
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof ByName sorted)) {
                return super.equals(other);
            }
            Decoded own = decoded();
            Decoded others = sorted.decoded();
            return Arrays.equals(own.names, others.names)
                    && Arrays.equals(own.values, others.values);
        }

        @Override
        public int hashCode() {
            return super.hashCode();
        }
    }

    /**
     * Valid properties in their stored form. A load copies them into its rows, so they are decoded
     * only for other readers.
     */
    public static final class Encoded extends ByName {
        private final byte[] element;
        private @Nullable Decoded decoded;

        /**
         * @param element from {@link Values#encode}; it must not change afterwards
         */
        public Encoded(byte[] element) {
            this.element = element;
        }

        /** Appends the properties as one element. */
        public void copy(TupleWriter out) {
            out.encoded(element, 0, element.length);
        }

        @Override
        public void write(Encoder encoder) {
            // The caller writes the two bytes that enclose the element.
            encoder.out.encoded(element, 1, element.length - 1);
        }

        @Override
        public Decoded decoded() {
            if (decoded == null) {
                decoded = (Decoded) Values.decode(new ValueType.OpenMap(), element);
            }
            return decoded;
        }

        @Override
        public List<String> names() {
            return decoded().names();
        }

        @Override
        public @Nullable Object get(@Nullable Object name) {
            return decoded().get(name);
        }
    }

    /** Properties in two arrays. */
    public static final class Decoded extends ByName {
        private final String[] names;
        private final Object[] values;

        private Decoded(String[] names, Object[] values) {
            this.names = names;
            this.values = values;
        }

        /** The name at a position in the order of the names. */
        public String name(int position) {
            return names[position];
        }

        /** The value of {@link #name}. */
        public Object value(int position) {
            return values[position];
        }

        @Override
        public Decoded decoded() {
            return this;
        }

        @Override
        public List<String> names() {
            return List.of(names);
        }

        @Override
        public int size() {
            return names.length;
        }

        @Override
        public @Nullable Object get(@Nullable Object name) {
            int at = name instanceof String ? Arrays.binarySearch(names, name) : -1;
            return at < 0 ? null : values[at];
        }
    }

    /**
     * The value that a property has after it was set to this one. Integers in a list with floats
     * become floats.
     *
     * @throws IllegalArgumentException that completes "The property cannot be …"
     */
    public static Object stored(Object value) {
        if (!(value instanceof List<?> list)) {
            return single(value);
        }
        if (list instanceof FloatList || list.isEmpty()) {
            return list.isEmpty() ? List.of() : list;
        }
        if (list.stream().allMatch(each -> each instanceof Long || each instanceof Double)
                && list.stream().anyMatch(Double.class::isInstance)) {
            return new FloatList(
                    list.stream().mapToDouble(each -> ((Number) each).doubleValue()).toArray());
        }
        for (Object each : list) {
            if (each == null
                    || each instanceof List
                    || each instanceof Blob
                    || each instanceof VectorValue) {
                throw new IllegalArgumentException(
                        "a list that contains "
                                + (each == null ? "null" : "lists, bytes or vectors"));
            }
            if (single(each).getClass() != list.getFirst().getClass()) {
                throw new IllegalArgumentException(
                        "a list of %s and %s values".formatted(type(list.getFirst()), type(each)));
            }
        }
        return List.copyOf(list);
    }

    /**
     * {@link #stored} for a raw value of a table, which can be tagged JSON. It rounds no decimal.
     *
     * @throws IllegalArgumentException that completes "The property cannot be …"
     */
    public static Object ofCell(Object raw) {
        return OpenJson.cell(raw);
    }

    private static Object single(Object value) {
        if (value instanceof String text && !JsonTree.isWellFormed(text)) {
            throw new IllegalArgumentException("a string with an unpaired surrogate");
        }
        var _ = type(value);
        return value instanceof VectorValue vector ? vector.stored() : value;
    }

    /**
     * One of {@link #TYPES}, {@code Blob}, {@code Vector}, {@code [T]}, or {@code []} for the empty
     * list.
     */
    public static String type(Object value) {
        return switch (value) {
            case String _ -> "String";
            case Boolean _ -> "Bool";
            case Long _ -> "I64";
            case Double _ -> "F64";
            case LocalDate _ -> "Date";
            case LocalTime _ -> "LocalTime";
            case OffsetTime _ -> "Time";
            case LocalDateTime _ -> "LocalDateTime";
            case ZonedDateTime _ -> "DateTime";
            case DurationValue _ -> "Duration";
            case PointValue _ -> "Point";
            case Blob _ -> "Blob";
            case VectorValue _ -> "Vector";
            case List<?> list -> "[" + (list.isEmpty() ? "" : type(list.getFirst())) + "]";
            default -> throw new IllegalArgumentException("a map or an entity");
        };
    }

    /**
     * Why a text cannot be a label, a relationship type or the name of a property; empty if it can.
     */
    public static Optional<String> problemOfName(String name) {
        // Every name of every written row is checked, and nearly all are short and plain.
        boolean isPlain = !name.isEmpty() && name.length() <= NAME_BYTES_MAX / 3;
        for (int i = 0; isPlain && i < name.length(); i++) {
            isPlain = name.charAt(i) > 0 && name.charAt(i) < Character.MIN_SURROGATE;
        }
        if (isPlain) {
            return Optional.empty();
        }
        if (name.isEmpty() || name.indexOf('\0') >= 0 || !JsonTree.isWellFormed(name)) {
            return Optional.of(
                    "a name cannot be empty, or contain a null character or an unpaired surrogate");
        }
        return name.length() > NAME_BYTES_MAX / 3
                        && name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX
                ? Optional.of(
                        "the name '%s…' has more than %d bytes"
                                .formatted(prefix(name), NAME_BYTES_MAX))
                : Optional.empty();
    }

    /**
     * A short text that two values share exactly if Cypher takes them as equal, so 1 and 1.0 have
     * the same; only a byte array differs from the list of its bytes. It resembles their literal. A
     * long one ends with its SHA-256 instead.
     */
    public static String canonical(Object value) {
        String text = literal(value);
        return text.length() <= SHORT_MAX ? text : prefix(text) + "…#" + digest(text);
    }

    private static String prefix(String text) {
        return text.substring(0, text.offsetByCodePoints(0, PREFIX));
    }

    static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256")
                                    .digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String literal(Object value) {
        return switch (value) {
            case String text -> '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
            case Double number
                    when number == Math.rint(number) && number >= -0x1p63 && number < 0x1p63 ->
                    Long.toString(number.longValue());
            case Long _, Double _, Boolean _ -> value.toString();
            case List<?> list ->
                    list.stream()
                            .map(OpenValues::literal)
                            .collect(Collectors.joining(", ", "[", "]"));
            case DurationValue(long months, long days, long seconds, int nanoseconds) ->
                    "Duration" + List.<Object>of(months, days, seconds, nanoseconds);
            case PointValue(int srid, List<Double> coordinates) ->
                    "Point(%d, %s)".formatted(srid, literal(coordinates));
            case Blob(byte[] bytes) -> "Blob(" + HexFormat.of().formatHex(bytes) + ")";
            default -> type(value) + "(" + value + ")";
        };
    }

    /** Appends properties as they are stored, for modules that do not know the store. */
    public static final class Encoder {
        private final TupleWriter out;

        public Encoder(TupleWriter out) {
            this.out = out;
        }

        /** Begins a property. One of the other methods appends its value. */
        public void name(String name) {
            out.element(name);
        }

        public void text(byte[] utf8, int from, int to) {
            out.text(utf8, from, to);
        }

        public void integer(long number) {
            out.integer(number);
        }

        public void real(double number) {
            out.real(number);
        }

        /** Appends a value of any type. */
        public void value(Object value) {
            if (value instanceof Double number) {
                out.real(number);
            } else {
                out.element(
                        value instanceof String || value instanceof Long
                                ? value
                                : TupleConverter.openElement(value));
            }
        }
    }
}
