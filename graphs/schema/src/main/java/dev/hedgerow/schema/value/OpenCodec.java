package dev.hedgerow.schema.value;

import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of the properties of an open graph's entity: {@code (name, value, name, value
 * …)}, sorted by name. Booleans, integers, floats and strings are elements of the tuple layer, and
 * other values are tuples that begin with a tag.
 */
final class OpenCodec {
    private static final int LIST = 1;
    private static final int FLOATS = 2;
    private static final int DOUBLES = 3;
    private static final int DATE = 4;
    private static final int LOCAL_TIME = 5;
    private static final int TIME = 6;
    private static final int LOCAL_DATE_TIME = 7;
    private static final int DATE_TIME = 8;
    private static final int DURATION = 9;
    private static final int POINT = 10;
    private static final int BYTES = 11;
    private static final int VECTOR = 12;

    private OpenCodec() {}

    static Tuple encode(OpenValues.Decoded properties) {
        var elements = new Object[2 * properties.size()];
        for (int i = 0; i < properties.size(); i++) {
            elements[2 * i] = properties.name(i);
            elements[2 * i + 1] = element(properties.value(i));
        }
        return Tuple.of(elements);
    }

    static OpenValues.ByName decode(Tuple stored) {
        var names = new String[stored.size() / 2];
        var values = new Object[names.length];
        for (int i = 0; i < names.length; i++) {
            names[i] = stored.string(2 * i);
            values[i] = value(stored.get(2 * i + 1));
        }
        return OpenValues.ByName.ofSorted(names, values, names.length);
    }

    static Object element(Object value) {
        return switch (value) {
            case String _, Long _, Double _, Boolean _ -> value;
            case FloatList floats -> packed(floats);
            case List<?> list ->
                    Tuple.of(LIST, Tuple.ofAll(list.stream().map(OpenCodec::element).toList()));
            case LocalDate date -> Tuple.of(DATE, date.toEpochDay());
            case LocalTime time -> Tuple.of(LOCAL_TIME, time.toNanoOfDay());
            case OffsetTime time ->
                    Tuple.of(
                            TIME,
                            time.toLocalTime().toNanoOfDay(),
                            time.getOffset().getTotalSeconds());
            case LocalDateTime time ->
                    Tuple.of(
                            LOCAL_DATE_TIME,
                            time.toLocalDate().toEpochDay(),
                            time.toLocalTime().toNanoOfDay());
            case ZonedDateTime time ->
                    Tuple.of(
                            DATE_TIME,
                            time.toEpochSecond(),
                            time.getNano(),
                            time.getZone().getId());
            case DurationValue(long months, long days, long seconds, int nanoseconds) ->
                    Tuple.of(DURATION, months, days, seconds, nanoseconds);
            case PointValue(int srid, List<Double> coordinates) ->
                    Tuple.of(POINT, srid, Tuple.ofAll(coordinates));
            case Blob(byte[] bytes) -> Tuple.of(BYTES, bytes);
            case VectorValue(float[] components, _) ->
                    Tuple.of(VECTOR, TupleConverter.bytes(components));
            default ->
                    throw new IllegalArgumentException(
                            "Internal error, report it as a bug: cannot store a value of "
                                    + value.getClass());
        };
    }

    private static Tuple packed(FloatList floats) {
        var bytes = ByteBuffer.allocate((int) floats.bytes());
        floats.writeTo(bytes);
        return Tuple.of(floats.width() == Float.BYTES ? FLOATS : DOUBLES, bytes.array());
    }

    static Object value(@Nullable Object element) {
        if (!(element instanceof Tuple tagged)) {
            return Objects.requireNonNull(element);
        }
        return switch ((int) tagged.number(0)) {
            case LIST -> tagged.tuple(1).elements().stream().map(OpenCodec::value).toList();
            case FLOATS -> FloatList.of(ByteBuffer.wrap(tagged.bytes(1)), Float.BYTES);
            case DOUBLES -> FloatList.of(ByteBuffer.wrap(tagged.bytes(1)), Double.BYTES);
            case DATE -> LocalDate.ofEpochDay(tagged.number(1));
            case LOCAL_TIME -> LocalTime.ofNanoOfDay(tagged.number(1));
            case TIME ->
                    LocalTime.ofNanoOfDay(tagged.number(1))
                            .atOffset(ZoneOffset.ofTotalSeconds((int) tagged.number(2)));
            case LOCAL_DATE_TIME ->
                    LocalDate.ofEpochDay(tagged.number(1))
                            .atTime(LocalTime.ofNanoOfDay(tagged.number(2)));
            case DATE_TIME ->
                    Instant.ofEpochSecond(tagged.number(1), tagged.number(2))
                            .atZone(ZoneId.of(tagged.string(3)));
            case DURATION ->
                    new DurationValue(
                            tagged.number(1),
                            tagged.number(2),
                            tagged.number(3),
                            (int) tagged.number(4));
            case POINT ->
                    new PointValue(
                            (int) tagged.number(1),
                            tagged.tuple(2).elements().stream()
                                    .map(each -> (Double) Objects.requireNonNull(each))
                                    .toList());
            case BYTES -> new Blob(tagged.bytes(1));
            case VECTOR -> new VectorValue(TupleConverter.floats(tagged.bytes(1)));
            default ->
                    throw HedgerowException.corrupt(
                            "A stored value is corrupt: it has the unknown tag "
                                    + tagged.number(0));
        };
    }
}
