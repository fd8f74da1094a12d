package dev.hedgerow.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAccessor;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A column of numbers or times in JSON, which neither side formats or parses value by value: {@code
 * {"type": "micros", "zone": "Europe/Berlin", "data": "…", "nulls": "…"}}.
 *
 * <p>{@code data} is the base64 of eight little-endian bytes for each row, as in a buffer of Arrow
 * or NumPy. {@code nulls} has one byte for each row, which is 1 for a null; it is absent if there
 * is none. Times count from 1970 in UTC, and are local times if there is no {@code zone}.
 */
public final class PackedColumn {
    private static final Set<String> FIELDS = Set.of("type", "zone", "data", "nulls");
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int NANOS_PER_MICRO = 1_000;
    private static final int LAST_YEAR = 9_999;

    /** What the eight bytes of a row are. */
    public enum Type {
        INTEGER,
        FLOAT,
        DATE,
        MICROS,
        NANOS
    }

    private final Type type;
    private final @Nullable ZoneId zone;
    private final long[] numbers;
    private final byte @Nullable [] nulls;

    private PackedColumn(
            Type type, @Nullable ZoneId zone, long[] numbers, byte @Nullable [] nulls) {
        this.type = type;
        this.zone = zone;
        this.numbers = numbers;
        this.nulls = nulls;
    }

    /** Packs values of queries; empty unless they have one type and zone that this form holds. */
    public static Optional<PackedColumn> of(@Nullable Object[] values) {
        Object first = null;
        for (int row = 0; row < values.length && first == null; row++) {
            first = values[row];
        }
        try {
            if (first instanceof Long || first instanceof Double) {
                return numbers(values, first instanceof Long);
            } else if (first instanceof LocalDate) {
                return times(values, Type.DATE, first);
            } else if (first instanceof ZonedDateTime || first instanceof LocalDateTime) {
                return times(values, hasNanos(values) ? Type.NANOS : Type.MICROS, first);
            }
            return Optional.empty();
        } catch (ArithmeticException _) {
            return Optional.empty();
        }
    }

    /** One loop without calls, because a large result is often the first one of its process. */
    private static Optional<PackedColumn> numbers(@Nullable Object[] values, boolean isInteger) {
        var numbers = new long[values.length];
        boolean hasNull = false;
        for (int row = 0; row < values.length; row++) {
            Object value = values[row];
            if (isInteger && value instanceof Long number) {
                numbers[row] = number;
            } else if (!isInteger && value instanceof Double number) {
                numbers[row] = Double.doubleToRawLongBits(number);
            } else if (value == null) {
                hasNull = true;
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(
                new PackedColumn(
                        isInteger ? Type.INTEGER : Type.FLOAT,
                        null,
                        numbers,
                        hasNull ? nulls(values) : null));
    }

    private static byte[] nulls(@Nullable Object[] values) {
        var nulls = new byte[values.length];
        for (int row = 0; row < values.length; row++) {
            nulls[row] = (byte) (values[row] == null ? 1 : 0);
        }
        return nulls;
    }

    private static boolean hasNanos(@Nullable Object[] values) {
        for (Object value : values) {
            if ((value instanceof ZonedDateTime || value instanceof LocalDateTime)
                    && ((TemporalAccessor) value).get(ChronoField.NANO_OF_SECOND) % NANOS_PER_MICRO
                            != 0) {
                return true;
            }
        }
        return false;
    }

    private static Optional<PackedColumn> times(
            @Nullable Object[] values, Type type, Object first) {
        ZoneId zone = zone(first);
        var numbers = new long[values.length];
        boolean hasNull = false;
        for (int row = 0; row < values.length; row++) {
            Object value = values[row];
            if (value == null) {
                hasNull = true;
            } else if (first.getClass().isInstance(value)
                    && isCommon((Temporal) value)
                    && Objects.equals(zone, zone(value))) {
                numbers[row] = number(value, type);
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(new PackedColumn(type, zone, numbers, hasNull ? nulls(values) : null));
    }

    /** Whether every client has a value for it, in any zone. Python's years end with 9999. */
    private static boolean isCommon(Temporal time) {
        return time.get(ChronoField.YEAR) > 1 && time.get(ChronoField.YEAR) < LAST_YEAR;
    }

    private static @Nullable ZoneId zone(Object value) {
        return value instanceof ZonedDateTime time ? time.getZone() : null;
    }

    private static long number(Object value, Type type) {
        if (value instanceof LocalDate date) {
            return date.toEpochDay();
        }
        Instant time =
                value instanceof ZonedDateTime zoned
                        ? zoned.toInstant()
                        : ((LocalDateTime) value).toInstant(ZoneOffset.UTC);
        int unit = type == Type.NANOS ? 1 : NANOS_PER_MICRO;
        return Math.addExact(
                Math.multiplyExact(time.getEpochSecond(), NANOS_PER_SECOND / unit),
                time.getNano() / unit);
    }

    /** The members of the JSON object. A writer of JSON turns the byte arrays into base64. */
    public Map<String, Object> json() {
        var json = new LinkedHashMap<String, Object>();
        json.put("type", type.name().toLowerCase(Locale.ROOT));
        if (zone != null) {
            json.put("zone", zone.getId());
        }
        var data = ByteBuffer.allocate(Long.BYTES * numbers.length).order(ByteOrder.LITTLE_ENDIAN);
        data.asLongBuffer().put(numbers);
        json.put("data", data.array());
        if (nulls != null) {
            json.put("nulls", nulls);
        }
        return json;
    }

    /**
     * Parses the JSON object of a column with this many rows.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public static PackedColumn parse(Map<?, ?> json, int rows) {
        if (!FIELDS.containsAll(json.keySet())) {
            throw new IllegalArgumentException(
                    "a packed column may have only the fields 'type', 'zone', 'data' and 'nulls'");
        }
        Type type =
                switch (String.valueOf(json.get("type"))) {
                    case "integer" -> Type.INTEGER;
                    case "float" -> Type.FLOAT;
                    case "date" -> Type.DATE;
                    case "micros" -> Type.MICROS;
                    case "nanos" -> Type.NANOS;
                    default ->
                            throw new IllegalArgumentException(
                                    "the 'type' of a packed column must be 'integer', 'float', 'date', 'micros' or 'nanos'");
                };
        if (json.containsKey("zone") && !List.of(Type.MICROS, Type.NANOS).contains(type)) {
            throw new IllegalArgumentException(
                    "only a column of type 'micros' or 'nanos' may have the field 'zone'");
        }
        byte[] data = bytes(json, "data", (long) Long.BYTES * rows);
        var numbers = new long[rows];
        ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().get(numbers);
        try {
            var column =
                    new PackedColumn(
                            type,
                            json.containsKey("zone")
                                    ? ZoneId.of(String.valueOf(json.get("zone")))
                                    : null,
                            numbers,
                            json.containsKey("nulls") ? bytes(json, "nulls", rows) : null);
            // Only days can be out of range, and a later reader must not fail.
            for (int row = 0; type == Type.DATE && row < rows; row++) {
                var _ = column.value(row);
            }
            return column;
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("%.200s".formatted(e.getMessage()), e);
        }
    }

    /**
     * Decodes a member that must have this many bytes in base64.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public static byte[] bytes(Map<?, ?> json, String name, long length) {
        if (json.get(name) instanceof String text) {
            byte[] bytes = Base64.getDecoder().decode(text);
            if (bytes.length == length) {
                return bytes;
            }
        }
        throw new IllegalArgumentException(
                "'%s' must be the base64 encoding of %d bytes".formatted(name, length));
    }

    public Type type() {
        return type;
    }

    public boolean hasZone() {
        return zone != null;
    }

    public boolean isNull(int row) {
        return nulls != null && nulls[row] != 0;
    }

    /** The eight bytes of a row. */
    public long number(int row) {
        return numbers[row];
    }

    /** The value as a query has it. */
    public @Nullable Object value(int row) {
        if (isNull(row)) {
            return null;
        }
        long number = numbers[row];
        return switch (type) {
            case INTEGER -> number;
            case FLOAT -> Double.longBitsToDouble(number);
            case DATE -> LocalDate.ofEpochDay(number);
            case MICROS -> time(Instant.EPOCH.plus(number, ChronoUnit.MICROS));
            case NANOS -> time(Instant.EPOCH.plusNanos(number));
        };
    }

    private Object time(Instant instant) {
        return zone == null
                ? LocalDateTime.ofInstant(instant, ZoneOffset.UTC)
                : instant.atZone(zone);
    }
}
