package dev.hedgerow.columns.chunk;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The form of a column's chunks in files: {@code [1 B kind][4 B rows][4 B words of the null
 * bitmap][bitmap][values]}. Integers are {@linkplain PackedIntegers packed}. Strings are their ends
 * and their bytes. Objects are {@code [4 B pages][their places]}, and then each value that is not
 * null: {@linkplain #encoded itself}, or {@code [1 B tag][2 B page][2 B index][4 B size]} for one
 * on an overflow page.
 *
 * @param dictionary of the column
 * @param encode gives the bytes of a value in an {@link ObjectChunk}
 * @param decode gives the value for these bytes
 */
public record ColumnFormat(
        Dictionary dictionary, Function<Object, byte[]> encode, Function<byte[], Object> decode)
        implements ChunkFormat<Chunk> {
    private static final int HEADER = 1 + 2 * Integer.BYTES;

    /** A value with more bytes in memory goes to an overflow page. */
    private static final int INLINE_MAX = 320;

    private static final byte LONG = 0;
    private static final byte INT = 1;
    private static final byte DOUBLE = 2;
    private static final byte CODE = 3;
    private static final byte TEXT = 4;
    private static final byte OBJECT = 5;
    private static final byte LONG_TEXT = 6;

    private static final byte STRING_TAG = 0;
    private static final byte ENCODED_TAG = 1;
    private static final byte OVERFLOW_TAG = 2;
    private static final int OVERFLOW = 1 + 2 * Short.BYTES + Integer.BYTES;

    @Override
    public ByteBuffer write(Chunk chunk) {
        int rows = chunk.rows();
        ByteBuffer bytes =
                switch (chunk) {
                    case LongChunk integers -> {
                        ByteBuffer into = begin(chunk, LONG, 2 * PackedIntegers.bytesMax(rows));
                        PackedIntegers.writeLongs(integers.values(), into);
                        yield into;
                    }
                    case IntChunk integers -> packed(chunk, INT, integers.values(), 0);
                    case DoubleChunk reals -> {
                        ByteBuffer into = begin(chunk, DOUBLE, Double.BYTES * rows);
                        into.asDoubleBuffer().put(reals.values());
                        yield into.position(into.limit());
                    }
                    case CodeChunk texts -> packed(chunk, CODE, texts.codes(), 0);
                    case TextChunk texts ->
                            packed(chunk, TEXT, texts.ends(), texts.length())
                                    .put(texts.utf8(), 0, texts.length());
                    case ObjectChunk objects -> objects(objects);
                };
        return bytes.flip();
    }

    private static ByteBuffer begin(Chunk chunk, byte kind, int valueBytes) {
        long[] nulls = chunk.nulls();
        int words = nulls == null ? 0 : nulls.length;
        ByteBuffer bytes = ByteBuffer.allocate(HEADER + Long.BYTES * words + valueBytes);
        bytes.put(kind).putInt(chunk.rows()).putInt(words);
        for (int i = 0; i < words && nulls != null; i++) {
            bytes.putLong(nulls[i]);
        }
        return bytes;
    }

    /**
     * @param more bytes that follow the integers
     */
    private static ByteBuffer packed(Chunk chunk, byte kind, int[] values, int more) {
        ByteBuffer bytes = begin(chunk, kind, PackedIntegers.bytesMax(values.length) + more);
        PackedIntegers.write(values, bytes);
        return bytes;
    }

    private ByteBuffer objects(ObjectChunk chunk) {
        var pages = new LinkedHashMap<StoredChunk<Object[]>, Integer>();
        var values = new ArrayList<ByteBuffer>();
        for (Object entry : chunk.entries()) {
            if (entry instanceof OverflowValue(StoredChunk<Object[]> page, int index, int size)) {
                pages.putIfAbsent(page, pages.size());
                values.add(
                        ByteBuffer.allocate(OVERFLOW)
                                .put(OVERFLOW_TAG)
                                .putShort(Objects.requireNonNull(pages.get(page)).shortValue())
                                .putShort((short) index)
                                .putInt(size)
                                .flip());
            } else if (entry != null) {
                values.add(encoded(entry));
            }
        }
        int length =
                Integer.BYTES
                        + StoredChunk.PLACE * pages.size()
                        + values.stream().mapToInt(ByteBuffer::remaining).sum();
        ByteBuffer bytes = begin(chunk, chunk.isText() ? LONG_TEXT : OBJECT, length);
        bytes.putInt(pages.size());
        pages.keySet().forEach(page -> page.writePlace(bytes));
        values.forEach(bytes::put);
        return bytes;
    }

    /** One object: {@code [1 B tag][4 B length][bytes]}. */
    ByteBuffer encoded(Object value) {
        byte[] bytes =
                value instanceof String text
                        ? text.getBytes(StandardCharsets.UTF_8)
                        : encode.apply(value);
        return ByteBuffer.allocate(1 + Integer.BYTES + bytes.length)
                .put(value instanceof String ? STRING_TAG : ENCODED_TAG)
                .putInt(bytes.length)
                .put(bytes)
                .flip();
    }

    /** Reads the next result of {@link #encoded}. */
    Object decoded(ByteBuffer bytes) {
        boolean isString = bytes.get() == STRING_TAG;
        var value = new byte[bytes.getInt()];
        bytes.get(value);
        return isString ? new String(value, StandardCharsets.UTF_8) : decode.apply(value);
    }

    @Override
    public Chunk read(ByteBuffer bytes, ChunkFile file) {
        byte kind = bytes.get();
        int rows = bytes.getInt();
        int words = bytes.getInt();
        long[] nulls = words == 0 ? null : longs(bytes, words);
        return switch (kind) {
            case LONG -> new LongChunk(PackedIntegers.readLongs(bytes), nulls);
            case INT -> new IntChunk(PackedIntegers.read(bytes), nulls);
            case DOUBLE -> {
                var values = new double[rows];
                bytes.asDoubleBuffer().get(values);
                yield new DoubleChunk(values, nulls);
            }
            case CODE -> new CodeChunk(PackedIntegers.read(bytes), dictionary, nulls);
            case TEXT -> {
                int[] ends = PackedIntegers.read(bytes);
                yield new TextChunk(rest(bytes), ends, nulls);
            }
            case OBJECT, LONG_TEXT ->
                    ObjectChunk.of(objects(bytes, rows, nulls, file), kind == LONG_TEXT);
            default -> throw new IllegalStateException("Unknown chunk kind " + kind);
        };
    }

    private static long[] longs(ByteBuffer bytes, int count) {
        var values = new long[count];
        bytes.asLongBuffer().get(values);
        bytes.position(bytes.position() + Long.BYTES * count);
        return values;
    }

    private static byte[] rest(ByteBuffer bytes) {
        var rest = new byte[bytes.remaining()];
        bytes.get(rest);
        return rest;
    }

    private @Nullable Object[] objects(
            ByteBuffer bytes, int rows, long @Nullable [] nulls, ChunkFile file) {
        var format = new OverflowFormat(this);
        var pages = new ArrayList<StoredChunk<Object[]>>();
        for (int left = bytes.getInt(); left > 0; left--) {
            pages.add(StoredChunk.readPlace(bytes, format, file));
        }
        var values = new @Nullable Object[rows];
        for (int row = 0; row < rows; row++) {
            if (nulls != null && (nulls[row >>> 6] >>> row & 1) != 0) {
                continue;
            }
            if (bytes.get(bytes.position()) == OVERFLOW_TAG) {
                bytes.position(bytes.position() + 1);
                values[row] =
                        new OverflowValue(
                                pages.get(bytes.getShort()), bytes.getShort(), bytes.getInt());
            } else {
                values[row] = decoded(bytes);
            }
        }
        return values;
    }

    @Override
    public Chunk withOverflow(Chunk chunk, ChunkFile file) {
        if (!(chunk instanceof ObjectChunk objects)) {
            return chunk;
        }
        @Nullable Object[] values = objects.entries();
        new OverflowFormat(this).move(values, INLINE_MAX, file);
        return ObjectChunk.of(values, objects.isText());
    }

    @Override
    public Chunk withoutOverflow(Chunk chunk) {
        if (!(chunk instanceof ObjectChunk objects) || chunk.overflowBytes() == 0) {
            return chunk;
        }
        var values = new @Nullable Object[chunk.rows()];
        for (int row = 0; row < values.length; row++) {
            values[row] = chunk.get(row);
        }
        return ObjectChunk.of(values, objects.isText());
    }

    @Override
    public long overflowBytes(Chunk chunk) {
        return chunk.overflowBytes();
    }

    @Override
    public long bytes(Chunk chunk) {
        return chunk.bytes();
    }
}
