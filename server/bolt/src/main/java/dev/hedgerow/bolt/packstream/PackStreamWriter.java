package dev.hedgerow.bolt.packstream;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes messages into the chunks of Bolt. It passes on its buffer whenever that is full, so a
 * value of any size needs a fixed amount of memory. Decimals become strings, and vectors lists. One
 * thread uses it.
 */
public final class PackStreamWriter {
    private static final int BUFFER_MAX = 32 << 10;
    private static final int BUFFER_MIN = 512;
    private static final int HEADER = 2;

    /** A marker with a number, the end of a message, and the header of the next chunk. */
    private static final int SPARE = 16;

    private final Consumer<byte[]> sink;
    private ByteBuffer out = ByteBuffer.allocate(BUFFER_MIN);

    /** The position of the header of the open chunk; negative between messages. */
    private int chunk = -1;

    private boolean isPartlySent;
    private boolean omitsElementIds;

    /**
     * @param sink gets whole chunks, and can block
     */
    public PackStreamWriter(Consumer<byte[]> sink) {
        this.sink = sink;
    }

    /** Bolt 4.4 has no element ids, which are the last fields of nodes and relationships. */
    public void omitElementIds(boolean omits) {
        omitsElementIds = omits;
    }

    /** Writes a message. If that fails, none of it is sent, unless {@link #isBroken}. */
    public void message(int tag, @Nullable Object... fields) {
        room();
        isPartlySent = false;
        openChunk();
        boolean isWritten = false;
        try {
            structure(tag, fields);
            room();
            closeChunk();
            out.putShort((short) 0);
            if (isPartlySent) {
                // no keep-alive chunk can be sent before the rest
                flush();
            }
            isPartlySent = false;
            isWritten = true;
        } finally {
            if (!isWritten && chunk >= 0) {
                out.position(chunk);
                chunk = -1;
            }
        }
    }

    /**
     * Whether a message has failed after a part of it was sent, so that the connection must be
     * closed.
     */
    public boolean isBroken() {
        return isPartlySent;
    }

    /** Whether some whole chunks end before their last message does. */
    public static boolean endsInMessage(byte[] chunks) {
        int size = 0;
        for (var in = ByteBuffer.wrap(chunks);
                in.hasRemaining();
                in.position(in.position() + size)) {
            size = in.getShort() & 0xFFFF;
        }
        return size > 0;
    }

    /** Sends what is buffered. */
    public void flush() {
        if (out.position() > 0) {
            byte[] bytes = Arrays.copyOf(out.array(), out.position());
            out.clear();
            sink.accept(bytes);
        }
    }

    private void openChunk() {
        chunk = out.position();
        out.position(chunk + HEADER);
    }

    /** A chunk without bytes would end the message. */
    private void closeChunk() {
        int size = out.position() - chunk - HEADER;
        if (size == 0) {
            out.position(chunk);
        } else {
            out.putShort(chunk, (short) size);
        }
        chunk = -1;
    }

    private void room() {
        if (out.remaining() > SPARE) {
            return;
        }
        if (out.capacity() < BUFFER_MAX) {
            out = ByteBuffer.allocate(4 * out.capacity()).put(out.flip());
        } else if (chunk < 0) {
            flush();
        } else {
            closeChunk();
            isPartlySent = true;
            flush();
            openChunk();
        }
    }

    private void marker(int marker) {
        room();
        out.put((byte) marker);
    }

    private void structure(int tag, @Nullable Object... fields) {
        int ids =
                tag == Markers.RELATIONSHIP
                        ? 3
                        : tag == Markers.NODE || tag == Markers.UNBOUND_RELATIONSHIP ? 1 : 0;
        int count = fields.length - (omitsElementIds ? ids : 0);
        marker(Markers.STRUCTURE + count);
        out.put((byte) tag);
        for (int i = 0; i < count; i++) {
            value(fields[i]);
        }
    }

    private void value(@Nullable Object value) {
        switch (value) {
            case null -> marker(Markers.NULL);
            case String text -> string(text);
            case Long number -> integer(number);
            case Integer number -> integer(number);
            case Double number -> {
                marker(Markers.FLOAT);
                out.putDouble(number);
            }
            case Boolean truth -> marker(truth ? Markers.TRUE : Markers.FALSE);
            case Collection<?> list -> {
                size(Markers.TINY_LIST, Markers.LIST, list.size());
                list.forEach(this::value);
            }
            case Map<?, ?> map -> {
                size(Markers.TINY_MAP, Markers.MAP, map.size());
                map.forEach((name, each) -> {
                    string(String.valueOf(name));
                    value(each);
                });
            }
            case NodeValue node ->
                    structure(
                            Markers.NODE,
                            node.numericId(),
                            node.labels(),
                            node.properties(),
                            node.id());
            case RelationshipValue relationship -> relationship(relationship);
            case PathValue path -> path(path);
            case Structure(int tag, List<@Nullable Object> fields) ->
                    structure(tag, fields.toArray());
            default -> scalar(value);
        }
    }

    private void scalar(Object value) {
        switch (value) {
            case LocalDate date -> structure(Markers.DATE, date.toEpochDay());
            case LocalTime time -> structure(Markers.LOCAL_TIME, time.toNanoOfDay());
            case OffsetTime time ->
                    structure(
                            Markers.TIME,
                            time.toLocalTime().toNanoOfDay(),
                            time.getOffset().getTotalSeconds());
            case LocalDateTime time ->
                    structure(
                            Markers.LOCAL_DATE_TIME,
                            time.toEpochSecond(ZoneOffset.UTC),
                            time.get(ChronoField.NANO_OF_SECOND));
            case ZonedDateTime time when time.getZone() instanceof ZoneOffset offset ->
                    structure(
                            Markers.DATE_TIME,
                            time.toEpochSecond(),
                            time.get(ChronoField.NANO_OF_SECOND),
                            offset.getTotalSeconds());
            case ZonedDateTime time ->
                    structure(
                            Markers.DATE_TIME_ZONE_ID,
                            time.toEpochSecond(),
                            time.get(ChronoField.NANO_OF_SECOND),
                            time.getZone().getId());
            case DurationValue(long months, long days, long seconds, int nanoseconds) ->
                    structure(Markers.DURATION, months, days, seconds, nanoseconds);
            case PointValue(int srid, List<Double> coordinates) ->
                    structure(
                            coordinates.size() == 2 ? Markers.POINT_2D : Markers.POINT_3D,
                            Stream.concat(Stream.of(srid), coordinates.stream()).toArray());
            case VectorValue vector ->
                    value(
                            IntStream.range(0, vector.dimensions())
                                    .mapToObj(i -> (double) vector.get(i))
                                    .toList());
            case BigDecimal number -> string(number.toPlainString());
            case Blob(byte[] bytes) -> {
                size(Markers.BYTES, bytes.length);
                raw(bytes);
            }
            default ->
                    throw new IllegalArgumentException(
                            "Internal error, please report it: Bolt cannot encode a value of "
                                    + value.getClass());
        }
    }

    private void relationship(RelationshipValue relationship) {
        NodeValue source = relationship.source();
        NodeValue target = relationship.target();
        structure(
                Markers.RELATIONSHIP,
                relationship.numericId(),
                source.numericId(),
                target.numericId(),
                relationship.type(),
                relationship.properties(),
                relationship.id(),
                source.id(),
                target.id());
    }

    /**
     * Each entity once, then for each step its relationship, counted from 1 and negative against
     * its direction, and its node.
     */
    private void path(PathValue path) {
        Map<NodeValue, Integer> nodes = new LinkedHashMap<>(Map.of(path.nodes().getFirst(), 0));
        Map<RelationshipValue, Integer> relationships = new LinkedHashMap<>();
        var steps = new ArrayList<Integer>();
        for (int i = 0; i < path.relationships().size(); i++) {
            RelationshipValue relationship = path.relationships().get(i);
            int index = relationships.computeIfAbsent(relationship, _ -> relationships.size() + 1);
            steps.add(relationship.source().equals(path.nodes().get(i)) ? index : -index);
            steps.add(nodes.computeIfAbsent(path.nodes().get(i + 1), _ -> nodes.size()));
        }
        List<Structure> unbound =
                relationships.keySet().stream()
                        .map(each ->
                                new Structure(
                                        Markers.UNBOUND_RELATIONSHIP,
                                        List.of(
                                                each.numericId(),
                                                each.type(),
                                                each.properties(),
                                                each.id())))
                        .toList();
        structure(Markers.PATH, nodes.keySet(), unbound, steps);
    }

    private void integer(long number) {
        if (number >= -16 && number <= Byte.MAX_VALUE) {
            marker((int) number);
        } else if (number == (byte) number) {
            marker(Markers.INTEGER);
            out.put((byte) number);
        } else if (number == (short) number) {
            marker(Markers.INTEGER + 1);
            out.putShort((short) number);
        } else if (number == (int) number) {
            marker(Markers.INTEGER + 2);
            out.putInt((int) number);
        } else {
            marker(Markers.INTEGER + 3);
            out.putLong(number);
        }
    }

    private void string(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        size(Markers.TINY_STRING, Markers.STRING, bytes.length);
        raw(bytes);
    }

    private void size(int tiny, int marker, int size) {
        if (size < 16) {
            marker(tiny + size);
        } else {
            size(marker, size);
        }
    }

    private void size(int marker, int size) {
        if (size <= 0xFF) {
            marker(marker);
            out.put((byte) size);
        } else if (size <= 0xFFFF) {
            marker(marker + 1);
            out.putShort((short) size);
        } else {
            marker(marker + 2);
            out.putInt(size);
        }
    }

    private void raw(byte[] bytes) {
        int at = 0;
        while (at < bytes.length) {
            room();
            int count = Math.min(bytes.length - at, out.remaining() - SPARE);
            out.put(bytes, at, count);
            at += count;
        }
    }
}
