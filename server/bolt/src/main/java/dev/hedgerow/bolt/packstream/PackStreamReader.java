package dev.hedgerow.bolt.packstream;

import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.PointValue;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one message. A byte can become a hundred in memory, so every value is accounted for
 * before it is allocated.
 */
public final class PackStreamReader {
    private static final int DEPTH_MAX = 64;
    private static final int OBJECT_BYTES = 24;
    private static final int ENTRY_BYTES = 56;
    private static final int REFERENCE_BYTES = 8;
    private static final Map<Long, Integer> DIMENSIONS =
            Map.of(4326L, 2, 7203L, 2, 4979L, 3, 9157L, 3);

    private final ByteBuffer in;
    private final LongConsumer memory;

    private PackStreamReader(byte[] message, LongConsumer memory) {
        this.in = ByteBuffer.wrap(message);
        this.memory = memory;
    }

    /**
     * Decodes a message.
     *
     * @param memory gets the bytes of each allocation, and can refuse them with an exception
     * @throws HedgerowException INVALID_REQUEST
     */
    public static Structure read(byte[] message, LongConsumer memory) {
        var reader = new PackStreamReader(message, memory);
        try {
            int marker = reader.unsigned();
            if ((marker & 0xF0) != Markers.STRUCTURE) {
                throw invalid("expected a structure");
            }
            var structure = new Structure(reader.unsigned(), reader.list(marker & 0x0F, 0));
            if (reader.in.hasRemaining()) {
                throw invalid("unexpected trailing bytes");
            }
            return structure;
        } catch (BufferUnderflowException _) {
            throw invalid("a value is truncated");
        } catch (DateTimeException | ArithmeticException _) {
            throw invalid("a temporal value is out of range, or has an unknown time zone");
        }
    }

    private static HedgerowException invalid(String problem) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "The message is not valid PackStream: " + problem,
                Map.of("detail", "InvalidFormat"));
    }

    private int unsigned() {
        return in.get() & 0xFF;
    }

    private @Nullable Object value(int depth) {
        if (depth > DEPTH_MAX) {
            throw invalid("its values are nested more than %d levels deep".formatted(DEPTH_MAX));
        }
        int marker = unsigned();
        if (marker < Markers.TINY_STRING || marker >= 0xF0) {
            return (long) (byte) marker;
        }
        memory.accept(OBJECT_BYTES);
        int size = marker & 0x0F;
        return switch (marker & 0xF0) {
            case Markers.TINY_STRING -> string(size);
            case Markers.TINY_LIST -> list(size, depth);
            case Markers.TINY_MAP -> map(size, depth);
            case Markers.STRUCTURE -> structure(unsigned(), list(size, depth));
            default -> sized(marker, depth);
        };
    }

    private @Nullable Object sized(int marker, int depth) {
        return switch (marker) {
            case Markers.NULL -> null;
            case Markers.FLOAT -> in.getDouble();
            case Markers.FALSE -> false;
            case Markers.TRUE -> true;
            case Markers.INTEGER -> (long) in.get();
            case Markers.INTEGER + 1 -> (long) in.getShort();
            case Markers.INTEGER + 2 -> (long) in.getInt();
            case Markers.INTEGER + 3 -> in.getLong();
            case Markers.BYTES, Markers.BYTES + 1, Markers.BYTES + 2 -> bytes(size(marker));
            case Markers.STRING, Markers.STRING + 1, Markers.STRING + 2 -> string(size(marker));
            case Markers.LIST, Markers.LIST + 1, Markers.LIST + 2 -> longList(size(marker), depth);
            case Markers.MAP, Markers.MAP + 1, Markers.MAP + 2 -> map(size(marker), depth);
            default -> throw invalid("unknown marker 0x%02X".formatted(marker));
        };
    }

    /** Every element needs at least one byte. */
    private int size(int marker) {
        int size =
                switch (marker & 3) {
                    case 0 -> unsigned();
                    case 1 -> in.getShort() & 0xFFFF;
                    default -> in.getInt();
                };
        if (size < 0 || size > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return size;
    }

    private Blob bytes(int size) {
        memory.accept(size);
        var bytes = new byte[size];
        in.get(bytes);
        return new Blob(bytes);
    }

    private String string(int size) {
        if (size > in.remaining()) {
            throw new BufferUnderflowException();
        }
        memory.accept(OBJECT_BYTES + (long) size);
        int start = in.position();
        in.position(start + size);
        var text = new String(in.array(), start, size, StandardCharsets.UTF_8);
        if (text.indexOf('\uFFFD') >= 0
                && !ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))
                        .equals(in.slice(start, size))) {
            throw invalid("a string is not UTF-8");
        }
        return text;
    }

    /** Packed if all elements are floats, each of which has a marker and eight bytes. */
    private List<?> longList(int size, int depth) {
        int stride = 1 + Double.BYTES;
        boolean areFloats = size > 0 && size <= in.remaining() / stride;
        for (int i = 0; i < size && areFloats; i++) {
            areFloats = (in.get(in.position() + i * stride) & 0xFF) == Markers.FLOAT;
        }
        if (!areFloats) {
            return list(size, depth);
        }
        memory.accept(2L * OBJECT_BYTES + (long) Double.BYTES * size);
        var values = new double[size];
        for (int i = 0; i < size; i++) {
            values[i] = in.getDouble(in.position() + i * stride + 1);
        }
        in.position(in.position() + size * stride);
        return new FloatList(values);
    }

    private List<@Nullable Object> list(int size, int depth) {
        memory.accept(OBJECT_BYTES + (long) REFERENCE_BYTES * size);
        var list = new ArrayList<@Nullable Object>(size);
        for (int i = 0; i < size; i++) {
            list.add(value(depth + 1));
        }
        return list;
    }

    private Map<String, @Nullable Object> map(int size, int depth) {
        memory.accept(ENTRY_BYTES * (size + 1L));
        Map<String, @Nullable Object> map = LinkedHashMap.newLinkedHashMap(size);
        for (int i = 0; i < size; i++) {
            if (!(value(depth + 1) instanceof String name)) {
                throw invalid("map keys must be strings");
            }
            map.put(name, value(depth + 1));
        }
        return map;
    }

    private static Object structure(int tag, List<@Nullable Object> values) {
        var fields = new Fields(values.iterator());
        Object value =
                switch (tag) {
                    case Markers.DATE -> LocalDate.ofEpochDay(fields.integer());
                    case Markers.LOCAL_TIME -> LocalTime.ofNanoOfDay(fields.integer());
                    case Markers.TIME ->
                            OffsetTime.of(LocalTime.ofNanoOfDay(fields.integer()), fields.offset());
                    case Markers.LOCAL_DATE_TIME ->
                            LocalDateTime.ofInstant(fields.instant(), ZoneOffset.UTC);
                    case Markers.DATE_TIME -> fields.instant().atZone(fields.offset());
                    case Markers.DATE_TIME_ZONE_ID ->
                            fields.instant().atZone(ZoneId.of(fields.next(String.class)));
                    case Markers.DURATION ->
                            DurationValue.of(
                                    fields.integer(),
                                    fields.integer(),
                                    fields.integer(),
                                    fields.integer());
                    case Markers.POINT_2D -> fields.point(2);
                    case Markers.POINT_3D -> fields.point(3);
                    default ->
                            throw invalid(
                                    "a structure with the tag 0x%02X cannot be a parameter"
                                            .formatted(tag));
                };
        if (fields.rest().hasNext()) {
            throw invalid("a structure has too many fields");
        }
        return value;
    }

    private record Fields(Iterator<@Nullable Object> rest) {
        <T> T next(Class<T> type) {
            Object field = rest.hasNext() ? rest.next() : null;
            if (field == null || !type.isInstance(field)) {
                throw invalid("a structure field is missing or has the wrong type");
            }
            return type.cast(field);
        }

        long integer() {
            return next(Long.class);
        }

        Instant instant() {
            return Instant.ofEpochSecond(integer(), integer());
        }

        ZoneOffset offset() {
            return ZoneOffset.ofTotalSeconds(Math.toIntExact(integer()));
        }

        PointValue point(int dimensions) {
            long srid = integer();
            if (DIMENSIONS.getOrDefault(srid, 0) != dimensions) {
                throw invalid(
                        "unknown SRID %d for a point with %d dimensions"
                                .formatted(srid, dimensions));
            }
            return new PointValue(
                    (int) srid,
                    IntStream.range(0, dimensions).mapToObj(_ -> next(Double.class)).toList());
        }
    }
}
