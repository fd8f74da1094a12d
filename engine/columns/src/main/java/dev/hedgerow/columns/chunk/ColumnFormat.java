package dev.hedgerow.columns.chunk;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The form of a column's chunks in files: {@code [1 B kind][4 B rows][4 B words of the null
 * bitmap][bitmap][values]}. Texts and objects are their ends and their bytes.
 *
 * @param dictionary of the column
 * @param encode gives the bytes of a value in an {@link ObjectChunk}
 * @param decode gives the value for these bytes
 */
public record ColumnFormat(
        Dictionary dictionary, Function<Object, byte[]> encode, Function<byte[], Object> decode)
        implements ChunkFormat<Chunk> {
    private static final int HEADER = 1 + 2 * Integer.BYTES;
    private static final byte LONG = 0;
    private static final byte INT = 1;
    private static final byte DOUBLE = 2;
    private static final byte CODE = 3;
    private static final byte TEXT = 4;
    private static final byte OBJECT = 5;

    @Override
    public ByteBuffer write(Chunk chunk) {
        int rows = chunk.rows();
        ByteBuffer bytes =
                switch (chunk) {
                    case LongChunk integers -> {
                        ByteBuffer into = begin(chunk, LONG, Long.BYTES * rows);
                        into.asLongBuffer().put(integers.values());
                        yield into;
                    }
                    case IntChunk integers -> {
                        ByteBuffer into = begin(chunk, INT, Integer.BYTES * rows);
                        into.asIntBuffer().put(integers.values());
                        yield into;
                    }
                    case DoubleChunk reals -> {
                        ByteBuffer into = begin(chunk, DOUBLE, Double.BYTES * rows);
                        into.asDoubleBuffer().put(reals.values());
                        yield into;
                    }
                    case CodeChunk texts -> {
                        ByteBuffer into = begin(chunk, CODE, Integer.BYTES * rows);
                        into.asIntBuffer().put(texts.codes());
                        yield into;
                    }
                    case TextChunk texts -> texts(chunk, TEXT, texts.utf8(), texts.ends());
                    case ObjectChunk objects -> objects(objects);
                };
        return bytes.rewind();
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

    private static ByteBuffer texts(Chunk chunk, byte kind, byte[] values, int[] ends) {
        ByteBuffer bytes = begin(chunk, kind, Integer.BYTES * ends.length + values.length);
        bytes.asIntBuffer().put(ends);
        return bytes.position(bytes.position() + Integer.BYTES * ends.length).put(values);
    }

    private ByteBuffer objects(ObjectChunk chunk) {
        var values = new ByteArrayOutputStream();
        var ends = new int[chunk.rows()];
        for (int row = 0; row < ends.length; row++) {
            Object value = chunk.get(row);
            if (value != null) {
                values.writeBytes(encode.apply(value));
            }
            ends[row] = values.size();
        }
        return texts(chunk, OBJECT, values.toByteArray(), ends);
    }

    @Override
    public Chunk read(ByteBuffer bytes) {
        byte kind = bytes.get();
        int rows = bytes.getInt();
        int words = bytes.getInt();
        long[] nulls = words == 0 ? null : longs(bytes, words);
        return switch (kind) {
            case LONG -> new LongChunk(longs(bytes, rows), nulls);
            case INT -> new IntChunk(integers(bytes, rows), nulls);
            case DOUBLE -> {
                var values = new double[rows];
                bytes.asDoubleBuffer().get(values);
                yield new DoubleChunk(values, nulls);
            }
            case CODE -> new CodeChunk(integers(bytes, rows), dictionary, nulls);
            case TEXT -> {
                int[] ends = integers(bytes, rows);
                yield new TextChunk(rest(bytes), ends, nulls);
            }
            case OBJECT -> objects(bytes, rows, nulls);
            default -> throw new IllegalStateException("No kind of chunk " + kind);
        };
    }

    private static long[] longs(ByteBuffer bytes, int count) {
        var values = new long[count];
        bytes.asLongBuffer().get(values);
        bytes.position(bytes.position() + Long.BYTES * count);
        return values;
    }

    private static int[] integers(ByteBuffer bytes, int count) {
        var values = new int[count];
        bytes.asIntBuffer().get(values);
        bytes.position(bytes.position() + Integer.BYTES * count);
        return values;
    }

    private static byte[] rest(ByteBuffer bytes) {
        var rest = new byte[bytes.remaining()];
        bytes.get(rest);
        return rest;
    }

    private Chunk objects(ByteBuffer bytes, int rows, long @Nullable [] nulls) {
        int[] ends = integers(bytes, rows);
        var chunk = new ChunkBuilder(ChunkBuilder.Form.OBJECT, dictionary, false);
        int from = 0;
        for (int row = 0; row < rows; row++) {
            var value = new byte[ends[row] - from];
            bytes.get(value);
            from = ends[row];
            boolean missing = nulls != null && (nulls[row >>> 6] >>> row & 1) != 0;
            chunk.add(missing ? null : decode.apply(value));
        }
        return chunk.build();
    }

    @Override
    public long bytes(Chunk chunk) {
        return chunk.bytes();
    }
}
