package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.ChunkBuilder.Form;
import dev.hedgerow.columns.chunk.ColumnFormat;
import dev.hedgerow.columns.chunk.Dictionary;
import dev.hedgerow.columns.vector.ComputedVectors;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts values of a property between the graph, the chunks and queries. */
public record ColumnType(ValueType type) {
    /**
     * The type of a {@linkplain Column#sparse sparse} column. Its chunks have the values that
     * queries see.
     */
    public static final ColumnType ANY = new ColumnType(new ValueType.OpenMap());

    /** The type of a sparse column that has only computed vectors, of any dimension. */
    public static final ColumnType COMPUTED = new ColumnType(new ValueType.VectorOf(0));

    /**
     * In a file, a single value of a sparse column is a map with this name, which no property has.
     */
    private static final String SINGLE = "";

    private static final long SECOND = 1_000_000;

    /** The form of the values in chunks. */
    Form form() {
        return switch (type) {
            case ValueType.Scalar scalar ->
                    switch (scalar) {
                        case BOOL, I32, I64, U32, DATE, DATE_TIME -> Form.NUMBER;
                        case F32, F64 -> Form.REAL;
                        case STRING, JSON, UUID -> Form.TEXT;
                        case U64, BLOB -> Form.OBJECT;
                    };
            case ValueType.Enumeration _ -> Form.TEXT;
            case ValueType.Decimal _,
                    ValueType.VectorOf _,
                    ValueType.ListOf _,
                    ValueType.OpenMap _ ->
                    Form.OBJECT;
        };
    }

    /** The form of a column's chunks in files. */
    ColumnFormat format(Dictionary dictionary) {
        if (type instanceof ValueType.VectorOf) {
            return new ColumnFormat(dictionary, ComputedVectors::encode, ComputedVectors::decode);
        }
        return new ColumnFormat(
                dictionary,
                stored -> Values.encode(typed(stored)),
                bytes -> stored(Values.decode(type, bytes)));
    }

    /** Whether queries see the numbers of the chunks as they are. */
    boolean isInteger() {
        return type == ValueType.Scalar.I32
                || type == ValueType.Scalar.I64
                || type == ValueType.Scalar.U32;
    }

    /** Whether queries see the texts of the chunks as they are. */
    boolean isText() {
        return type == ValueType.Scalar.STRING
                || type == ValueType.Scalar.UUID
                || type instanceof ValueType.Enumeration;
    }

    /** Whether a key of this type can be hashed without an object for it. */
    boolean isSimpleKey() {
        return isInteger()
                || type == ValueType.Scalar.STRING
                || type instanceof ValueType.Enumeration;
    }

    /** The form of storage for a value of the graph, as {@link ValueType} names its Java type. */
    Object stored(Object typed) {
        return switch (typed) {
            case OpenValues.ByName all ->
                    Objects.requireNonNullElse(all.get(SINGLE), all.decoded());
            case Boolean truth -> truth ? 1L : 0L;
            case LocalDate date -> date.toEpochDay();
            case Instant time -> ChronoUnit.MICROS.between(Instant.EPOCH, time);
            case UUID id -> id.toString();
            case Json json -> json.text();

            case BigInteger number -> new BigDecimal(number);
            case List<?> list -> {
                var element = new ColumnType(((ValueType.ListOf) type).element());
                var values = new ArrayList<Object>(list.size());
                for (Object each : list) {
                    values.add(isJsonList() ? element.stored(each) : element.visible(each));
                }
                yield List.copyOf(values);
            }
            default -> typed;
        };
    }

    /** The value of the graph for one in the form of storage. */
    Object typed(Object stored) {
        return switch (type) {
            case ValueType.ListOf(ValueType element) -> {
                var each = new ColumnType(element);
                yield ((List<?>) stored)
                        .stream().map(isJsonList() ? each::typed : each::typedElement).toList();
            }
            case ValueType.VectorOf _ -> ((VectorValue) stored).stored();
            case ValueType.Scalar scalar ->
                    switch (scalar) {
                        case BOOL -> ((Long) stored) != 0;
                        case DATE -> LocalDate.ofEpochDay((Long) stored);
                        case DATE_TIME -> time((Long) stored);
                        case UUID -> UUID.fromString((String) stored);
                        case JSON -> new Json((String) stored);
                        case U64 ->
                                stored instanceof BigDecimal number
                                        ? number.toBigIntegerExact()
                                        : stored;
                        default -> stored;
                    };
            case ValueType.OpenMap _ ->
                    OpenValueMapper.typed(
                            stored instanceof Map<?, ?> all ? all : Map.of(SINGLE, stored));
            case ValueType.Decimal _, ValueType.Enumeration _ -> stored;
        };
    }

    /** Such a list keeps the texts of its elements, because what queries see of JSON is rounded. */
    private boolean isJsonList() {
        return type instanceof ValueType.ListOf(ValueType element)
                && element == ValueType.Scalar.JSON;
    }

    /** Other lists have their elements in the form that queries see. */
    private Object typedElement(Object visible) {
        return switch (visible) {
            case ZonedDateTime time -> time.toInstant();
            case String text when type == ValueType.Scalar.UUID -> UUID.fromString(text);
            case BigDecimal number when type == ValueType.Scalar.U64 -> number.toBigIntegerExact();
            default -> visible;
        };
    }

    private static Instant time(long microseconds) {
        return Instant.ofEpochSecond(
                Math.floorDiv(microseconds, SECOND), Math.floorMod(microseconds, SECOND) * 1_000);
    }

    /** What queries see of a value of the graph. */
    public Object visible(Object typed) {
        return value(stored(typed));
    }

    /** The value that queries see. */
    Object value(Object stored) {
        if (!(type instanceof ValueType.Scalar scalar)) {
            return isJsonList()
                    ? ((List<?>) stored)
                            .stream().map(new ColumnType(ValueType.Scalar.JSON)::value).toList()
                    : stored;
        }
        return switch (scalar) {
            case BOOL -> ((Long) stored) != 0;
            case DATE -> LocalDate.ofEpochDay((Long) stored);
            case DATE_TIME -> time((Long) stored).atZone(ZoneOffset.UTC);
            case JSON -> plain(Values.toJson(new Json((String) stored), false), stored);
            default -> stored;
        };
    }

    /** Numbers of JSON as queries know them. */
    private static Object plain(@Nullable Object json, Object otherwise) {
        return switch (json) {
            case null -> otherwise;
            case Integer number -> number.longValue();
            case BigInteger number -> new BigDecimal(number);
            case BigDecimal number -> number.doubleValue();
            case List<?> list -> {
                var values = new ArrayList<@Nullable Object>(list.size());
                list.forEach(each -> values.add(each == null ? null : plain(each, each)));
                yield values;
            }
            case Map<?, ?> map -> {
                var values = new LinkedHashMap<String, @Nullable Object>();
                map.forEach((key, each) ->
                        values.put(String.valueOf(key), each == null ? null : plain(each, each)));
                yield values;
            }
            default -> json;
        };
    }
}
