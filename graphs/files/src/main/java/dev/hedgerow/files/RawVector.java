package dev.hedgerow.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.kernel.FloatList;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * The raw values of one column in a {@link RowBatch}. Texts, numbers and times need no object.
 *
 * <p>One thread appends the values; afterwards the vector is only read.
 */
@SuppressWarnings("EnumOrdinal") // a byte for each value
public final class RawVector {
    /** The bytes of a value without its text or object. */
    private static final int SLOT_BYTES = Long.BYTES + 1;

    private static final int OBJECT_BYTES = 32;

    /** The vector itself, the headers of its arrays, its name, and its place in a batch. */
    private static final int VECTOR_BYTES = 256;

    private static final Kind[] KINDS = Kind.values();

    /** How a value is held. */
    public enum Kind {
        NULL,
        /** Valid UTF-8 in {@link #text}. */
        TEXT,
        INTEGER,
        REAL,
        /** Days since 1970, as an {@link #integer}. */
        DATE,
        /** Microseconds since 1970, as an {@link #integer}. */
        INSTANT,
        /** Any other raw value, or one that has its property's type already. */
        OBJECT
    }

    private final String name;
    private byte[] kinds = new byte[16];

    /** Integers, the bits of doubles, the two offsets of texts, or positions in the objects. */
    private long[] slots = new long[16];

    private final List<Object> objects = new ArrayList<>();
    private byte[] text = {};
    private int textBytes;
    private long objectBytes;
    private int size;

    /**
     * @param name of the column in its file
     */
    public RawVector(String name) {
        this.name = name;
    }

    /** An empty vector with room for this many values and bytes of text. */
    public static RawVector withRoom(String name, int values, int textBytes) {
        var vector = new RawVector(name);
        vector.kinds = new byte[Math.max(1, values)];
        vector.slots = new long[Math.max(1, values)];
        vector.text = new byte[textBytes];
        return vector;
    }

    public String name() {
        return name;
    }

    public int size() {
        return size;
    }

    /** The estimated memory of the values. */
    public long bytes() {
        return (long) SLOT_BYTES * size + textBytes + objectBytes;
    }

    /** The estimated memory of the vector, with its room for further values. */
    long allocatedBytes() {
        return VECTOR_BYTES + (long) SLOT_BYTES * slots.length + text.length + objectBytes;
    }

    private void append(Kind kind, long slot) {
        if (size == slots.length) {
            kinds = Arrays.copyOf(kinds, 4 * size);
            slots = Arrays.copyOf(slots, 4 * size);
        }
        kinds[size] = (byte) kind.ordinal();
        slots[size++] = slot;
    }

    public void addNull() {
        append(Kind.NULL, 0);
    }

    /** Appends a copy of valid UTF-8. */
    public void addText(byte[] utf8, int from, int to) {
        int end = textBytes + to - from;
        if (end > text.length) {
            text = Arrays.copyOf(text, Math.max(end + 256, 2 * text.length));
        }
        System.arraycopy(utf8, from, text, textBytes, to - from);
        append(Kind.TEXT, (long) textBytes << Integer.SIZE | end);
        textBytes = end;
    }

    public void addInteger(long value) {
        append(Kind.INTEGER, value);
    }

    public void addReal(double value) {
        append(Kind.REAL, Double.doubleToRawLongBits(value));
    }

    public void addDate(long epochDay) {
        append(Kind.DATE, epochDay);
    }

    public void addInstant(long epochMicros) {
        append(Kind.INSTANT, epochMicros);
    }

    /** Appends any raw value, as {@link Row} describes them. */
    public void add(@Nullable Object raw) {
        if (raw == null) {
            addNull();
        } else if (raw instanceof Long number) {
            addInteger(number);
        } else if (raw instanceof String string && JsonTree.isWellFormed(string)) {
            byte[] utf8 = string.getBytes(UTF_8);
            addText(utf8, 0, utf8.length);
        } else {
            addObject(raw, bytes(raw));
        }
    }

    /**
     * Appends a value that is no text or number, without looking at it.
     *
     * @param bytes its estimated memory
     */
    public void addObject(Object raw, long bytes) {
        append(Kind.OBJECT, objects.size());
        objects.add(raw);
        objectBytes += bytes;
    }

    private static long bytes(@Nullable Object raw) {
        long bytes = OBJECT_BYTES;
        if (raw instanceof String string) {
            bytes += string.length();
        } else if (raw instanceof RealList || raw instanceof FloatList) {
            bytes += (long) Double.BYTES * ((List<?>) raw).size();
        } else if (raw instanceof Collection<?> elements) {
            for (Object element : elements) {
                bytes += bytes(element);
            }
        } else if (raw instanceof Map<?, ?> members) {
            bytes += bytes(members.values());
        }
        return bytes;
    }

    /** Appends a value of another vector. */
    public void add(RawVector other, int row) {
        switch (other.kind(row)) {
            case TEXT -> addText(other.text, other.textFrom(row), other.textTo(row));
            case OBJECT -> add(other.raw(row));
            case NULL, INTEGER, REAL, DATE, INSTANT -> append(other.kind(row), other.slots[row]);
        }
    }

    public Kind kind(int row) {
        return KINDS[kinds[row]];
    }

    public boolean isNull(int row) {
        return kinds[row] == Kind.NULL.ordinal();
    }

    public long integer(int row) {
        return slots[row];
    }

    public double real(int row) {
        return Double.longBitsToDouble(slots[row]);
    }

    /** The array with all texts, which the caller must not modify. */
    public byte[] text() {
        return text;
    }

    public int textFrom(int row) {
        return (int) (slots[row] >>> Integer.SIZE);
    }

    public int textTo(int row) {
        return (int) slots[row];
    }

    /** The value as a {@link Row} has it. Dates and instants become ISO 8601. */
    public @Nullable Object raw(int row) {
        return switch (kind(row)) {
            case NULL -> null;
            case TEXT -> new String(text, textFrom(row), textTo(row) - textFrom(row), UTF_8);
            case INTEGER -> slots[row];
            case REAL -> RealList.raw(real(row));
            case DATE -> LocalDate.ofEpochDay(slots[row]).toString();
            case INSTANT -> Instant.EPOCH.plus(slots[row], ChronoUnit.MICROS).toString();
            case OBJECT -> objects.get((int) slots[row]);
        };
    }

    void sum(Checksum sum) {
        var numbers = ByteBuffer.allocate(Long.BYTES * size);
        numbers.asLongBuffer().put(slots, 0, size);
        sum.update(numbers);
        sum.update(kinds, 0, size);
        sum.update(text, 0, textBytes);
        for (Object each : objects) {
            if (each instanceof RealList reals) {
                reals.sum(sum);
            } else {
                sum.update((each + "\0").getBytes(UTF_8));
            }
        }
    }
}
