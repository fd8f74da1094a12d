package dev.hedgerow.imports.batch;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RealList;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A reusable buffer that encodes or decodes one chunk. Numbers are base-128 varints, as in Protocol
 * Buffers. A value begins with a varint of its kind and, for a text, its length.
 */
@SuppressWarnings("EnumOrdinal") // a file ends with its process
final class Chunk {
    private static final RawVector.Kind[] KINDS = RawVector.Kind.values();
    private static final int KIND_BITS = 3;
    private static final int NUMBER_BYTES_MAX = 10;

    /** How an object is encoded. */
    private enum Tag {
        NULL,
        FALSE,
        TRUE,
        LONG,
        DOUBLE,
        BIG_INTEGER,
        DECIMAL,
        STRING,
        FLOATS,
        DOUBLES,
        LIST,
        MAP,
        JSON
    }

    private static final Tag[] TAGS = Tag.values();

    private byte[] bytes = new byte[256];
    private int at;

    /** Writes what was put, and begins the next chunk. */
    void writeTo(DataOutputStream target) throws IOException {
        target.writeInt(at);
        target.writeInt(checksum(at));
        target.write(bytes, 0, at);
        at = 0;
    }

    /** Reads the chunk at the position of a file of this size. */
    void readFrom(FileChannel source, long size) throws IOException {
        ByteBuffer header = header(source);
        int length = header.getInt(0);
        if (length < 0 || length > size) {
            throw new IOException(
                    "the temporary file is damaged: check the disk, and import again");
        }
        at = 0;
        room(length);
        fill(source, ByteBuffer.wrap(bytes, 0, length));
        if (checksum(length) != header.getInt(Integer.BYTES)) {
            throw new IOException("checksum mismatch");
        }
    }

    static void skip(FileChannel source) throws IOException {
        long length = Integer.toUnsignedLong(header(source).getInt(0));
        source.position(source.position() + length);
    }

    private static ByteBuffer header(FileChannel source) throws IOException {
        var header = ByteBuffer.allocate(2 * Integer.BYTES);
        fill(source, header);
        return header;
    }

    private static void fill(FileChannel source, ByteBuffer target) throws IOException {
        while (target.hasRemaining()) {
            if (source.read(target) < 0) {
                throw new IOException(
                        "the temporary file is truncated: check the disk, and import again");
            }
        }
    }

    private int checksum(int length) {
        var sum = new CRC32C();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }

    private void room(int more) {
        if (bytes.length - at < more) {
            bytes = Arrays.copyOf(bytes, Math.max(at + more, 2 * bytes.length));
        }
    }

    /** Appends a number in zigzag encoding. */
    void putNumber(long number) {
        room(NUMBER_BYTES_MAX);
        long rest = (number << 1) ^ (number >> 63);
        for (; rest >>> 7 != 0; rest >>>= 7) {
            bytes[at++] = (byte) (rest | 0x80);
        }
        bytes[at++] = (byte) rest;
    }

    long number() {
        long bits = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[at++];
            bits |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (bits >>> 1) ^ -(bits & 1);
            }
        }
    }

    int count() {
        return (int) number();
    }

    /** Appends UTF-16, because a JSON string can have a lone surrogate. */
    void putString(String text) {
        putNumber(text.length());
        for (int i = 0; i < text.length(); i++) {
            putNumber(text.charAt(i));
        }
    }

    String string() {
        var text = new char[count()];
        for (int i = 0; i < text.length; i++) {
            text[i] = (char) number();
        }
        return new String(text);
    }

    void putVector(RawVector vector) {
        int last = vector.size() - 1;
        while (last >= 0 && vector.kind(last) != RawVector.Kind.TEXT) {
            last--;
        }
        putNumber(last < 0 ? 0 : vector.textTo(last));
        for (int row = 0; row < vector.size(); row++) {
            RawVector.Kind kind = vector.kind(row);
            int length =
                    kind == RawVector.Kind.TEXT ? vector.textTo(row) - vector.textFrom(row) : 0;
            putNumber((long) length << KIND_BITS | kind.ordinal());
            switch (kind) {
                case NULL -> {}
                case TEXT -> {
                    room(length);
                    System.arraycopy(vector.text(), vector.textFrom(row), bytes, at, length);
                    at += length;
                }
                case INTEGER, DATE, INSTANT -> putNumber(vector.integer(row));
                case REAL -> putNumber(Double.doubleToRawLongBits(vector.real(row)));
                case OBJECT -> putObject(vector.raw(row));
            }
        }
    }

    RawVector vector(String name, int rows) {
        var vector = RawVector.withRoom(name, rows, count());
        for (int row = 0; row < rows; row++) {
            long head = number();
            switch (KINDS[(int) head & ((1 << KIND_BITS) - 1)]) {
                case NULL -> vector.addNull();
                case TEXT -> {
                    int from = at;
                    at += (int) (head >> KIND_BITS);
                    vector.addText(bytes, from, at);
                }
                case INTEGER -> vector.addInteger(number());
                case DATE -> vector.addDate(number());
                case INSTANT -> vector.addInstant(number());
                case REAL -> vector.addReal(Double.longBitsToDouble(number()));
                case OBJECT -> vector.add(object());
            }
        }
        return vector;
    }

    private void put(Tag tag) {
        putNumber(tag.ordinal());
    }

    private void putObject(@Nullable Object value) {
        switch (value) {
            case null -> put(Tag.NULL);
            case Boolean truth -> put(truth ? Tag.TRUE : Tag.FALSE);
            case Long number -> {
                put(Tag.LONG);
                putNumber(number);
            }
            case Double number -> {
                put(Tag.DOUBLE);
                putNumber(Double.doubleToRawLongBits(number));
            }
            case BigInteger number -> {
                put(Tag.BIG_INTEGER);
                putInteger(number);
            }
            case BigDecimal number -> {
                put(Tag.DECIMAL);
                putInteger(number.unscaledValue());
                putNumber(number.scale());
            }
            case String text -> {
                put(Tag.STRING);
                putString(text);
            }
            case JsonTree(String text) -> {
                put(Tag.JSON);
                putString(text);
            }
            case RealList reals -> putReals(reals);
            case List<?> list -> {
                put(Tag.LIST);
                putNumber(list.size());
                list.forEach(this::putObject);
            }
            case Map<?, ?> map -> {
                put(Tag.MAP);
                putNumber(map.size());
                map.forEach((name, member) -> {
                    putString(String.valueOf(name));
                    putObject(member);
                });
            }
            default ->
                    throw new IllegalArgumentException(
                            "Internal error, report it as a bug: an import cannot store a value of "
                                    + value.getClass());
        }
    }

    private @Nullable Object object() {
        return switch (TAGS[count()]) {
            case NULL -> null;
            case FALSE -> false;
            case TRUE -> true;
            case LONG -> number();
            case DOUBLE -> RealList.raw(Double.longBitsToDouble(number()));
            case BIG_INTEGER -> integer();
            case DECIMAL -> new BigDecimal(integer(), count());
            case STRING -> string();
            case JSON -> new JsonTree(string());
            case FLOATS -> reals(true);
            case DOUBLES -> reals(false);
            case LIST -> {
                var list = new ArrayList<@Nullable Object>();
                for (int left = count(); left > 0; left--) {
                    list.add(object());
                }
                yield list;
            }
            case MAP -> {
                var map = new LinkedHashMap<String, @Nullable Object>();
                for (int left = count(); left > 0; left--) {
                    map.put(string(), object());
                }
                yield map;
            }
        };
    }

    private void putInteger(BigInteger number) {
        byte[] digits = number.toByteArray();
        putNumber(digits.length);
        room(digits.length);
        next(digits.length).put(digits);
    }

    private BigInteger integer() {
        int length = count();
        at += length;
        return new BigInteger(bytes, at - length, length);
    }

    private void putReals(RealList reals) {
        put(reals.isSingle() ? Tag.FLOATS : Tag.DOUBLES);
        putNumber(reals.size());
        room(Double.BYTES * reals.size());
        if (reals.isSingle()) {
            next(Float.BYTES * reals.size()).asFloatBuffer().put(reals.toFloats());
        } else {
            next(Double.BYTES * reals.size()).asDoubleBuffer().put(reals.toDoubles());
        }
    }

    private RealList reals(boolean isSingle) {
        var values = new double[count()];
        ByteBuffer encoded = next(values.length * (isSingle ? Float.BYTES : Double.BYTES));
        for (int i = 0; i < values.length; i++) {
            values[i] = isSingle ? encoded.getFloat() : encoded.getDouble();
        }
        return new RealList(values, isSingle);
    }

    /** A view of the next bytes, which count as written or read. */
    private ByteBuffer next(int length) {
        at += length;
        return ByteBuffer.wrap(bytes, at - length, length);
    }
}
