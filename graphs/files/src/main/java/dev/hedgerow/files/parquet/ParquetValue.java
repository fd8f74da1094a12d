package dev.hedgerow.files.parquet;

import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RealList;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.Type;

/** Converts physical values to the raw values of a row (LogicalTypes.md of parquet-format). */
// Thrift calls every field nullable; a missing one is reported as damage
@SuppressWarnings("NullAway")
final class ParquetValue {
    /** The Julian day of 1970-01-01. */
    private static final long JULIAN_EPOCH = 2_440_588;

    private static final int DIGITS_MAX = 1_000;

    private static final int NANOS_PER_MICRO = 1_000;

    private ParquetValue() {}

    /** The conversion for a column of 32 or 64 bit integers. */
    static LongFunction<Object> ofInteger(Field field) {
        LogicalType logical = field.logical();
        if (isUnsigned(field)) {
            return field.element().getType() == Type.INT32
                    ? number -> Integer.toUnsignedLong((int) number)
                    : number ->
                            number >= 0
                                    ? (Object) number
                                    : new BigInteger(Long.toUnsignedString(number));
        }
        if (isDecimal(field)) {
            int scale = scale(field);
            return number -> scale == 0 ? (Object) number : BigDecimal.valueOf(number, scale);
        }
        if (logical.isSetDATE() || field.is(ConvertedType.DATE)) {
            return days -> field.time(LocalDate.ofEpochDay(days), Object::toString);
        }
        if (logical.isSetTIMESTAMP()
                || field.is(ConvertedType.TIMESTAMP_MILLIS, ConvertedType.TIMESTAMP_MICROS)) {
            ChronoUnit unit =
                    logical.isSetTIMESTAMP() ? unit(logical.getTIMESTAMP().getUnit()) : unit(field);
            return isLocalTime(field)
                    ? time ->
                            field.time(
                                    LocalDateTime.ofInstant(
                                            Instant.EPOCH.plus(time, unit), ZoneOffset.UTC),
                                    DateTimeFormatter.ISO_LOCAL_DATE_TIME::format)
                    : time -> field.time(Instant.EPOCH.plus(time, unit), Object::toString);
        }
        if (logical.isSetTIME() || field.is(ConvertedType.TIME_MILLIS, ConvertedType.TIME_MICROS)) {
            ChronoUnit unit = logical.isSetTIME() ? unit(logical.getTIME().getUnit()) : unit(field);
            return time ->
                    Duration.of(time, unit).equals(Duration.ofDays(1))
                            ? "24:00"
                            : field.time(
                                    LocalTime.ofNanoOfDay(Duration.of(time, unit).toNanos()),
                                    Object::toString);
        }
        return number -> number;
    }

    /** The conversion for a column of byte arrays. */
    static Function<byte[], Object> ofBytes(Field field) {
        LogicalType logical = field.logical();
        if (field.element().getType() == Type.INT96) {
            return bytes -> field.time(impalaTimestamp(bytes), Object::toString);
        }
        if (isString(field)) {
            return ParquetValue::text;
        }
        if (isDecimal(field)) {
            int scale = scale(field);
            return bytes -> decimal(bytes, scale);
        }
        if (logical.isSetUUID()) {
            return bytes ->
                    new UUID(
                                    ByteBuffer.wrap(bytes).getLong(),
                                    ByteBuffer.wrap(bytes).getLong(Long.BYTES))
                            .toString();
        }
        if (logical.isSetFLOAT16()) {
            return bytes ->
                    RealList.raw(RealList.widened(Float.float16ToFloat(little(bytes).getShort())));
        }
        if (field.is(ConvertedType.INTERVAL)) {
            return ParquetValue::interval;
        }
        return field.isExact()
                ? bytes -> Map.of("$bytes", Base64.getEncoder().encodeToString(bytes))
                : Base64.getEncoder()::encodeToString;
    }

    /** INT96 and the older annotations have no such flag. Their writers mean UTC. */
    private static boolean isLocalTime(Field field) {
        return field.isExact() && lacksZone(field);
    }

    private static boolean lacksZone(Field field) {
        return field.logical().isSetTIMESTAMP()
                && !field.logical().getTIMESTAMP().isIsAdjustedToUTC();
    }

    /** Like {@link #ofInteger}, without an object for the usual columns. */
    static ObjLongConsumer<RawVector> integerAppender(Field field) {
        LogicalType logical = field.logical();
        LongFunction<Object> raw = ofInteger(field);
        boolean isAnnotated =
                isUnsigned(field)
                        || isDecimal(field)
                        || logical.isSetDATE()
                        || logical.isSetTIME()
                        || logical.isSetTIMESTAMP()
                        || field.is(
                                ConvertedType.DATE,
                                ConvertedType.TIME_MILLIS,
                                ConvertedType.TIME_MICROS,
                                ConvertedType.TIMESTAMP_MILLIS,
                                ConvertedType.TIMESTAMP_MICROS);
        if (!isAnnotated) {
            return RawVector::addInteger;
        }
        if (logical.isSetDATE() && field.is(Type.INT32)) {
            return RawVector::addDate;
        }
        if (!logical.isSetTIMESTAMP() || isLocalTime(field)) {
            return (vector, number) -> vector.add(raw.apply(number));
        }
        long nanos = unit(logical.getTIMESTAMP().getUnit()).getDuration().toNanos();
        return (vector, time) -> {
            if (nanos == 1 && time % NANOS_PER_MICRO == 0) {
                vector.addInstant(time / NANOS_PER_MICRO);
            } else if (nanos > 1
                    && time == time * (nanos / NANOS_PER_MICRO) / (nanos / NANOS_PER_MICRO)) {
                vector.addInstant(time * (nanos / NANOS_PER_MICRO));
            } else {
                vector.add(raw.apply(time));
            }
        };
    }

    /** Like {@link #ofBytes}, without an object for a string of ASCII. */
    static BiConsumer<RawVector, byte[]> bytesAppender(Field field) {
        Function<byte[], Object> raw = ofBytes(field);
        boolean isText = isString(field) && !field.is(Type.INT96);
        return (vector, bytes) -> {
            if (isText && isAscii(bytes)) {
                vector.addText(bytes, 0, bytes.length);
            } else {
                vector.add(raw.apply(bytes));
            }
        };
    }

    private static boolean isAscii(byte[] bytes) {
        int all = 0;
        for (byte each : bytes) {
            all |= each;
        }
        return all >= 0;
    }

    /** The type in the schema language of a column whose values alone would suggest another. */
    static Optional<String> declaredType(Field field) {
        if (field.isGroup()) {
            return listType(field);
        }
        if (field.logical().isSetJSON() || field.is(ConvertedType.JSON)) {
            return Optional.of("Json");
        }
        if (lacksZone(field)) {
            return Optional.of(Parquet.LOCAL_TIMES);
        }
        if (field.logical().isSetUUID()) {
            return Optional.of("Uuid");
        }
        if (field.element().getType() == Type.DOUBLE) {
            return Optional.of("F64");
        }
        if (field.element().getType() == Type.FLOAT || field.logical().isSetFLOAT16()) {
            return Optional.of("F32");
        }
        if (isString(field)) {
            return Optional.of("String");
        }
        if ((field.is(Type.BYTE_ARRAY) || field.is(Type.FIXED_LEN_BYTE_ARRAY))
                && !isDecimal(field)
                && !field.is(ConvertedType.INTERVAL)) {
            return Optional.of("Blob");
        }
        if (isUnsigned(field) && field.element().getType() == Type.INT64) {
            return Optional.of("U64");
        }
        int precision =
                field.logical().isSetDECIMAL()
                        ? field.logical().getDECIMAL().getPrecision()
                        : field.element().getPrecision();
        return isDecimal(field) && precision > 0 && precision <= 38 && scale(field) <= precision
                ? Optional.of("Decimal(%d,%d)".formatted(precision, scale(field)))
                : Optional.empty();
    }

    /** The type of a list of floats or plain integers. */
    private static Optional<String> listType(Field list) {
        if (!(list.logical().isSetLIST() || list.is(ConvertedType.LIST))
                || list.children().size() != 1) {
            return Optional.empty();
        }
        Field repeated = list.children().getFirst();
        Field element = repeated.children().size() == 1 ? repeated.children().getFirst() : repeated;
        if (element.isGroup()) {
            return Optional.empty();
        }
        boolean isInteger =
                element.element().getType() == Type.INT32
                        || element.element().getType() == Type.INT64;
        return declaredType(element)
                .filter(type -> !type.equals(Parquet.LOCAL_TIMES))
                .or(() -> Optional.of("I64").filter(_ -> isInteger))
                .filter(type -> type.matches("[FI](32|64)"))
                .map("[%s]"::formatted);
    }

    private static boolean isString(Field field) {
        LogicalType logical = field.logical();
        return logical.isSetSTRING()
                || logical.isSetENUM()
                || logical.isSetJSON()
                || field.is(ConvertedType.UTF8, ConvertedType.ENUM, ConvertedType.JSON);
    }

    private static boolean isUnsigned(Field field) {
        return field.logical().isSetINTEGER()
                ? !field.logical().getINTEGER().isIsSigned()
                : field.is(
                        ConvertedType.UINT_8,
                        ConvertedType.UINT_16,
                        ConvertedType.UINT_32,
                        ConvertedType.UINT_64);
    }

    private static boolean isDecimal(Field field) {
        return field.logical().isSetDECIMAL() || field.is(ConvertedType.DECIMAL);
    }

    private static int scale(Field field) {
        int scale =
                field.logical().isSetDECIMAL()
                        ? field.logical().getDECIMAL().getScale()
                        : field.element().getScale();
        if (scale < 0 || scale > DIGITS_MAX) {
            throw new IllegalArgumentException(
                    "column '%s' has the unsupported scale %d (digits after the decimal point): write the column as strings or floats"
                            .formatted(field.name(), scale));
        }
        return scale;
    }

    private static Object decimal(byte[] bytes, int scale) {
        if (bytes.length > DIGITS_MAX) {
            throw new IllegalArgumentException(
                    "a decimal of %,d bytes is too large: write the column as strings or floats"
                            .formatted(bytes.length));
        }
        var number = new BigInteger(bytes);
        if (scale > 0) {
            return new BigDecimal(number, scale);
        }
        // As a decimal it would be no id and no date, and an open graph would round it to a float.
        return number.bitLength() < Long.SIZE ? (Object) number.longValue() : number;
    }

    private static ChronoUnit unit(TimeUnit unit) {
        return unit.isSetMILLIS()
                ? ChronoUnit.MILLIS
                : unit.isSetMICROS() ? ChronoUnit.MICROS : ChronoUnit.NANOS;
    }

    private static ChronoUnit unit(Field field) {
        return field.is(ConvertedType.TIME_MILLIS, ConvertedType.TIMESTAMP_MILLIS)
                ? ChronoUnit.MILLIS
                : ChronoUnit.MICROS;
    }

    private static Object text(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        try {
            return text.indexOf('\uFFFD') < 0
                    ? text
                    : StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("a string is not UTF-8", e);
        }
    }

    private static Instant impalaTimestamp(byte[] bytes) {
        long nanos = little(bytes).getLong();
        long day = little(bytes).getInt(Long.BYTES);
        return Instant.EPOCH.plus(day - JULIAN_EPOCH, ChronoUnit.DAYS).plusNanos(nanos);
    }

    /** Months, days and milliseconds as a duration of ISO 8601. */
    private static Object interval(byte[] bytes) {
        ByteBuffer parts = little(bytes);
        return "P%sM%sDT%sS"
                .formatted(
                        Integer.toUnsignedString(parts.getInt()),
                        Integer.toUnsignedString(parts.getInt()),
                        BigDecimal.valueOf(Integer.toUnsignedLong(parts.getInt()), 3)
                                .stripTrailingZeros()
                                .toPlainString());
    }

    private static ByteBuffer little(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
