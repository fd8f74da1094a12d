package dev.hedgerow.schema.value;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RawVector.Kind;
import dev.hedgerow.files.RealList;
import dev.hedgerow.files.Utf8Literals;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.store.TupleWriter;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the usual spellings of a type's values straight from a vector. It accepts only what
 * {@link ValueParser} accepts, with the same result, and leaves everything else to it.
 */
final class PlainValues {
    private static final long FIRST_DAY = LocalDate.of(1, 1, 1).toEpochDay();
    private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();
    private static final long MICROS_PER_DAY = 86_400_000_000L;

    /** Up to these magnitudes, every integer is exact. */
    private static final double F64_EXACT = 0x1p53;

    private static final double F32_EXACT = 0x1p24;

    private PlainValues() {}

    /** Appends the element of a value, or returns false. */
    static boolean write(ValueType type, RawVector raw, int row, TupleWriter out) {
        if (type instanceof ValueType.OpenMap
                && raw.raw(row) instanceof OpenValues.Encoded encoded) {
            encoded.copy(out);
            return true;
        }
        if (type instanceof ValueType.VectorOf vector) {
            float[] components =
                    raw.kind(row) != Kind.TEXT
                            ? null
                            : Utf8Literals.vector(
                                    raw.text(),
                                    raw.textFrom(row),
                                    raw.textTo(row),
                                    vector.dimensions());
            return element(components == null ? null : TupleConverter.bytes(components), out);
        }
        return type instanceof ValueType.Scalar scalar
                && switch (scalar) {
                    case STRING -> text(raw, row, out);
                    case I32 ->
                            within(integer(raw, row), Integer.MIN_VALUE, Integer.MAX_VALUE, out);
                    case U32 -> within(integer(raw, row), 0, 0xffff_ffffL, out);
                    case I64 -> within(integer(raw, row), -Long.MAX_VALUE, Long.MAX_VALUE, out);
                    case U64 -> within(integer(raw, row), 0, Long.MAX_VALUE, out);
                    case F32 -> real(f32(raw, row), out);
                    case F64 -> real(f64(raw, row), out);
                    case DATE -> within(day(raw, row), FIRST_DAY, LAST_DAY, out);
                    case DATE_TIME ->
                            within(
                                    micros(raw, row),
                                    FIRST_DAY * MICROS_PER_DAY,
                                    (LAST_DAY + 1) * MICROS_PER_DAY - 1,
                                    out);
                    case UUID -> element(uuid(raw, row), out);
                    case BOOL, JSON, BLOB -> false;
                };
    }

    private static boolean element(@Nullable Object element, TupleWriter out) {
        if (element != null) {
            out.element(element);
        }
        return element != null;
    }

    private static boolean text(RawVector raw, int row, TupleWriter out) {
        if (raw.kind(row) != Kind.TEXT) {
            return false;
        }
        out.text(raw.text(), raw.textFrom(row), raw.textTo(row));
        return true;
    }

    /** {@link Utf8Literals#NONE} is below every minimum. */
    private static boolean within(long number, long min, long max, TupleWriter out) {
        if (number < min || number > max) {
            return false;
        }
        out.integer(number);
        return true;
    }

    private static boolean real(double number, TupleWriter out) {
        if (!Double.isFinite(number)) {
            return false;
        }
        out.real(number);
        return true;
    }

    private static long integer(RawVector raw, int row) {
        return switch (raw.kind(row)) {
            case INTEGER -> raw.integer(row);
            case TEXT -> Utf8Literals.integer(raw.text(), raw.textFrom(row), raw.textTo(row));
            default -> Utf8Literals.NONE;
        };
    }

    private static long day(RawVector raw, int row) {
        return switch (raw.kind(row)) {
            case DATE -> raw.integer(row);
            case TEXT -> Utf8Literals.epochDay(raw.text(), raw.textFrom(row), raw.textTo(row));
            default -> Utf8Literals.NONE;
        };
    }

    private static long micros(RawVector raw, int row) {
        return switch (raw.kind(row)) {
            case INSTANT -> raw.integer(row);
            case TEXT -> Utf8Literals.epochMicros(raw.text(), raw.textFrom(row), raw.textTo(row));
            default -> Utf8Literals.NONE;
        };
    }

    private static double f64(RawVector raw, int row) {
        if (raw.kind(row) == Kind.REAL) {
            return raw.real(row);
        }
        double number =
                switch (raw.kind(row)) {
                    case INTEGER -> (double) raw.integer(row);
                    case TEXT -> Utf8Literals.real(raw.text(), raw.textFrom(row), raw.textTo(row));
                    default -> Double.NaN;
                };
        return Math.abs(number) < F64_EXACT ? number : Double.NaN;
    }

    /** A zero can be an underflow, which is refused. */
    private static double f32(RawVector raw, int row) {
        float number =
                switch (raw.kind(row)) {
                    case REAL ->
                            RealList.widened((float) raw.real(row)) == raw.real(row)
                                    ? (float) raw.real(row)
                                    : Float.NaN;
                    case TEXT ->
                            Utf8Literals.single(raw.text(), raw.textFrom(row), raw.textTo(row));
                    default -> Float.NaN;
                };
        return number != 0 && Math.abs(number) < F32_EXACT ? RealList.widened(number) : Double.NaN;
    }

    private static @Nullable UUID uuid(RawVector raw, int row) {
        if (raw.kind(row) == Kind.TEXT) {
            return Utf8Literals.uuid(raw.text(), raw.textFrom(row), raw.textTo(row));
        }
        return raw.raw(row) instanceof UUID uuid ? uuid : null;
    }
}
