package dev.hedgerow.schema.value;

import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import dev.hedgerow.store.Tuple;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Converts typed values to elements of tuples and back; see the package page. */
public final class TupleConverter {
    private static final long MICROS = 1_000_000;
    private static final int NANOS_PER_MICRO = 1_000;

    private TupleConverter() {}

    public static Object element(Object value) {
        return switch (value) {
            case BigDecimal decimal -> decimal.unscaledValue();
            case LocalDate date -> date.toEpochDay();
            case Instant instant ->
                    instant.getEpochSecond() * MICROS + instant.getNano() / NANOS_PER_MICRO;
            case Json(String text) -> text;
            case Blob(byte[] bytes) -> bytes;
            case VectorValue(float[] components, _) -> bytes(components);
            case List<?> list -> Tuple.ofAll(list.stream().map(TupleConverter::element).toList());
            case OpenValues.ByName properties -> OpenCodec.encode(properties.decoded());
            default -> value;
        };
    }

    /**
     * Decodes the result of {@link #element} for a value of the type. Fails with CORRUPT if it is
     * invalid.
     */
    public static Object value(ValueType type, Object element) {
        if (type instanceof Scalar scalar && isElement(scalar)) {
            return element;
        }
        try {
            return switch (type) {
                case ValueType.Decimal(_, int scale) -> new BigDecimal(integer(element), scale);
                case Scalar.DATE -> LocalDate.ofEpochDay((Long) element);
                case Scalar.DATE_TIME -> instant((Long) element);
                case Scalar.JSON -> new Json((String) element);
                case Scalar.BLOB -> new Blob((byte[]) element);
                case ValueType.VectorOf _ -> new VectorValue(floats((byte[]) element));
                case ValueType.ListOf(ValueType inner) -> list(inner, (Tuple) element);
                case ValueType.OpenMap _ -> OpenCodec.decode((Tuple) element);
                case Scalar _, ValueType.Enumeration _ -> element;
            };
        } catch (ClassCastException | DateTimeException | ArithmeticException e) {
            throw HedgerowException.corrupt(e, "A stored value is not of its type " + type);
        }
    }

    /** Encodes the value of one property of an open graph. */
    public static Object openElement(Object value) {
        return OpenCodec.element(value);
    }

    /** Decodes the value of one property of an open graph. */
    public static Object openValue(Object element) {
        return OpenCodec.value(element);
    }

    /** Whether values of the type are stored without a conversion. */
    private static boolean isElement(Scalar type) {
        return switch (type) {
            case STRING, BOOL, I32, I64, U32, U64, F32, F64, UUID -> true;
            case DATE, DATE_TIME, JSON, BLOB -> false;
        };
    }

    private static BigInteger integer(Object element) {
        return element instanceof Long number ? BigInteger.valueOf(number) : (BigInteger) element;
    }

    private static Instant instant(long micros) {
        return Instant.ofEpochSecond(
                Math.floorDiv(micros, MICROS), Math.floorMod(micros, MICROS) * NANOS_PER_MICRO);
    }

    private static List<Object> list(ValueType inner, Tuple elements) {
        var values = new ArrayList<Object>(elements.size());
        for (Object element : elements.elements()) {
            values.add(value(inner, Objects.requireNonNull(element)));
        }
        return Collections.unmodifiableList(values);
    }

    static byte[] bytes(float[] components) {
        var buffer = ByteBuffer.allocate(components.length * Float.BYTES);
        buffer.asFloatBuffer().put(components);
        return buffer.array();
    }

    static float[] floats(byte[] bytes) {
        var components = new float[bytes.length / Float.BYTES];
        ByteBuffer.wrap(bytes).asFloatBuffer().get(components);
        return components;
    }
}
