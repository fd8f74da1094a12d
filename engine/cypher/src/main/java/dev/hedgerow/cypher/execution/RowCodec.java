package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.EntityReader;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.RangeList;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one spill file as bytes: the number of values, then each with a tag. What has no
 * encoding stays in memory, and the file has its number.
 */
final class RowCodec {
    private enum Tag {
        NULL,
        FALSE,
        TRUE,
        INTEGER,
        FLOAT,
        LATIN1,
        UTF16,
        DECIMAL,
        LIST,
        FLOATS,
        MAP,
        NODE,
        RELATIONSHIP,
        PATH,
        VECTOR,
        DATE,
        DATETIME,
        LOCAL_DATETIME,
        TIME,
        LOCAL_TIME,
        DURATION,
        POINT,
        IN_MEMORY
    }

    private static final Tag[] TAGS = Tag.values();

    private final Reservation memory;
    private final List<Object> inMemory = new ArrayList<>();
    private final IdentityHashMap<Object, Integer> numbers = new IdentityHashMap<>();
    private ByteBuffer out = ByteBuffer.allocate(256);

    RowCodec(Reservation memory) {
        this.memory = memory;
    }

    byte[] encode(@Nullable Object[] row) {
        out.clear().putInt(row.length);
        for (Object value : row) {
            write(value);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    @Nullable Object[] decode(byte[] record) {
        var in = ByteBuffer.wrap(record);
        @Nullable Object[] row = new Object[in.getInt()];
        for (int i = 0; i < row.length; i++) {
            row[i] = read(in);
        }
        return row;
    }

    /** Begins a value, with room for 32 bytes and so many more. */
    @SuppressWarnings("EnumOrdinal") // a file ends with its process
    private ByteBuffer begin(Tag tag, long more) {
        memory.budget().step(1 + (more >>> 8));
        long needed = out.position() + 1 + 32 + more;
        if (needed > out.capacity()) {
            memory.budget().admit(needed);
            out = ByteBuffer.allocate((int) (needed + needed / 2)).put(out.flip());
        }
        return out.put((byte) tag.ordinal());
    }

    private ByteBuffer begin(Tag tag) {
        return begin(tag, 0);
    }

    private void write(@Nullable Object value) {
        switch (value) {
            case null -> begin(Tag.NULL);
            case Long integer -> begin(Tag.INTEGER).putLong(integer);
            case String text -> write(text);
            case Double number -> begin(Tag.FLOAT).putDouble(number);
            case Boolean truth -> begin(truth ? Tag.TRUE : Tag.FALSE);
            case NodeValue node ->
                    begin(Tag.NODE).putInt(number(node.graph())).putLong(node.number());
            case RelationshipValue edge ->
                    begin(Tag.RELATIONSHIP).putInt(number(edge.graph())).putLong(edge.number());
            case FloatList floats -> {
                begin(Tag.FLOATS, floats.bytes()).put((byte) floats.width()).putInt(floats.size());
                floats.writeTo(out);
            }
            case List<?> list when !(list instanceof RangeList) -> writeAll(Tag.LIST, list);
            case Map<?, ?> map -> {
                begin(Tag.MAP).putInt(map.size());
                map.forEach((key, each) -> {
                    write(key);
                    write(each);
                });
            }
            case PathValue path -> writeAll(Tag.PATH, List.of(path.nodes(), path.relationships()));
            case VectorValue vector -> {
                begin(Tag.VECTOR, 4L * vector.dimensions())
                        .putLong(vector.computedBy())
                        .putInt(vector.dimensions());
                for (int i = 0; i < vector.dimensions(); i++) {
                    out.putFloat(vector.get(i));
                }
            }
            case BigDecimal number -> writeAll(Tag.DECIMAL, List.of(number.toString()));
            case LocalDate date -> begin(Tag.DATE).putLong(date.toEpochDay());
            case LocalTime time -> begin(Tag.LOCAL_TIME).putLong(time.toNanoOfDay());
            case OffsetTime time ->
                    begin(Tag.TIME)
                            .putLong(time.toLocalTime().toNanoOfDay())
                            .putInt(time.getOffset().getTotalSeconds());
            case LocalDateTime time ->
                    begin(Tag.LOCAL_DATETIME)
                            .putLong(time.toLocalDate().toEpochDay())
                            .putLong(time.toLocalTime().toNanoOfDay());
            case ZonedDateTime time -> {
                begin(Tag.DATETIME).putLong(time.toEpochSecond()).putInt(time.getNano());
                write(time.getZone().getId());
            }
            case DurationValue(long months, long days, long seconds, int nanoseconds) ->
                    begin(Tag.DURATION)
                            .putLong(months)
                            .putLong(days)
                            .putLong(seconds)
                            .putInt(nanoseconds);
            case PointValue point ->
                    writeAll(Tag.POINT, List.of((long) point.srid(), point.coordinates()));
            default -> begin(Tag.IN_MEMORY).putInt(number(value));
        }
    }

    private void writeAll(Tag tag, List<?> values) {
        begin(tag).putInt(values.size());
        values.forEach(this::write);
    }

    /** Not as UTF-8, which would lose unpaired surrogates. */
    private void write(String text) {
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            bits |= text.charAt(i);
        }
        if (bits <= 0xFF) {
            begin(Tag.LATIN1, text.length())
                    .putInt(text.length())
                    .put(text.getBytes(StandardCharsets.ISO_8859_1));
        } else {
            begin(Tag.UTF16, 2L * text.length()).putInt(text.length());
            text.chars().forEach(unit -> out.putChar((char) unit));
        }
    }

    private int number(Object value) {
        return numbers.computeIfAbsent(
                value,
                _ -> {
                    memory.reserve(ValueSizes.ENTRY + ValueSizes.of(value));
                    inMemory.add(value);
                    return inMemory.size() - 1;
                });
    }

    private @Nullable Object read(ByteBuffer in) {
        return switch (TAGS[in.get()]) {
            case NULL -> null;
            case FALSE -> false;
            case TRUE -> true;
            case INTEGER -> in.getLong();
            case FLOAT -> in.getDouble();
            case LATIN1 -> {
                ByteBuffer text = slice(in, in.getInt());
                yield new String(
                        text.array(),
                        text.arrayOffset(),
                        text.limit(),
                        StandardCharsets.ISO_8859_1);
            }
            case UTF16 -> slice(in, 2 * in.getInt()).asCharBuffer().toString();
            case DECIMAL -> new BigDecimal(String.valueOf(list(in).getFirst()));
            case LIST -> list(in);
            case FLOATS -> {
                int width = in.get();
                yield FloatList.of(slice(in, width * in.getInt()), width);
            }
            case MAP -> map(in);
            case NODE -> new NodeValue((EntityReader) inMemory.get(in.getInt()), in.getLong());
            case RELATIONSHIP ->
                    new RelationshipValue((EntityReader) inMemory.get(in.getInt()), in.getLong());
            case PATH -> {
                ListValue parts = list(in);
                yield new PathValue(
                        all(parts.getFirst(), NodeValue.class),
                        all(parts.getLast(), RelationshipValue.class));
            }
            case VECTOR -> {
                long computedBy = in.getLong();
                yield new VectorValue(
                        FloatList.of(slice(in, Float.BYTES * in.getInt()), Float.BYTES).toFloats(),
                        computedBy);
            }
            case DATE -> LocalDate.ofEpochDay(in.getLong());
            case LOCAL_TIME -> LocalTime.ofNanoOfDay(in.getLong());
            case TIME ->
                    LocalTime.ofNanoOfDay(in.getLong())
                            .atOffset(ZoneOffset.ofTotalSeconds(in.getInt()));
            case LOCAL_DATETIME ->
                    LocalDate.ofEpochDay(in.getLong()).atTime(LocalTime.ofNanoOfDay(in.getLong()));
            case DATETIME ->
                    Instant.ofEpochSecond(in.getLong(), in.getInt())
                            .atZone(ZoneId.of(String.valueOf(read(in))));
            case DURATION ->
                    new DurationValue(in.getLong(), in.getLong(), in.getLong(), in.getInt());
            case POINT -> {
                ListValue parts = list(in);
                yield new PointValue(
                        ((Long) Objects.requireNonNull(parts.getFirst())).intValue(),
                        all(parts.getLast(), Double.class));
            }
            case IN_MEMORY -> inMemory.get(in.getInt());
        };
    }

    private static ByteBuffer slice(ByteBuffer in, int length) {
        ByteBuffer slice = in.slice(in.position(), length);
        in.position(in.position() + length);
        return slice;
    }

    private ListValue list(ByteBuffer in) {
        var list = new ListValue();
        for (int left = in.getInt(); left > 0; left--) {
            list.append(read(in), memory.budget());
        }
        return list;
    }

    private MapValue map(ByteBuffer in) {
        var map = new MapValue();
        for (int left = in.getInt(); left > 0; left--) {
            map.put(String.valueOf(read(in)), read(in), memory.budget());
        }
        return map;
    }

    private static <T> List<T> all(@Nullable Object list, Class<T> type) {
        return ((List<?>) Objects.requireNonNull(list)).stream().map(type::cast).toList();
    }
}
