package dev.hedgerow.columns.chunk;

import dev.hedgerow.kernel.HeapSize;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the values of one chunk at a time, and chooses their most compact encoding. Confined to
 * one thread.
 */
public final class ChunkBuilder {
    /** The forms of values in storage. */
    public enum Form {
        NUMBER,
        REAL,
        TEXT,
        OBJECT;

        /** The most compact form for a value. */
        public static Form of(Object value) {
            return switch (value) {
                case Long _ -> NUMBER;
                case Double _ -> REAL;
                case String _ -> TEXT;
                default -> OBJECT;
            };
        }
    }

    /** A column with more distinct texts than this share of its rows gets no dictionary. */
    private static final double DISTINCT_MAX = 0.25;

    private static final int CODES_MIN = 256;

    /** Larger dictionaries save little, and always stay in memory. */
    private static final int CODES_MAX = 1 << 16;

    /** A dictionary with more bytes gets no more texts. */
    private static final int DICTIONARY_BYTES_MAX = 8 << 20;

    /** A chunk with a text of more bytes keeps its texts as objects. */
    static final int PACKED_MAX = 256;

    /** An unfinished chunk keeps only values that are hardly larger than a reference to them. */
    private static final int UNFINISHED_INLINE_MAX = 64;

    private final Form columnForm;

    /** That of the column, or {@code OBJECT} after a long text in this chunk. */
    private Form form;

    private final Dictionary dictionary;
    private final int textBytesMax;
    private final long[] numbers;
    private final double[] reals;
    private @Nullable Object[] objects;
    private byte[] utf8 = new byte[0];
    private int[] ends = new int[0];
    private boolean coded;
    private long rowsBefore;
    private long[] nulls = new long[Chunk.ROWS / 64];
    private boolean hasNulls;
    private long objectBytes;
    private int rows;

    /**
     * @param dictionary for texts; shared by all versions of the column
     * @param coded whether texts get codes; a column with many distinct texts stops using them
     */
    public ChunkBuilder(Form form, Dictionary dictionary, boolean coded) {
        this(form, dictionary, coded, Integer.MAX_VALUE);
    }

    /**
     * @param textBytesMax beyond it, the texts of a chunk become objects, which can {@link
     *     #overflow} before the chunk is finished
     */
    public ChunkBuilder(Form form, Dictionary dictionary, boolean coded, int textBytesMax) {
        this.textBytesMax = textBytesMax;
        this.columnForm = form;
        this.form = form;
        this.dictionary = dictionary;
        this.coded = coded && form == Form.TEXT;
        this.numbers = new long[form == Form.NUMBER ? Chunk.ROWS : 0];
        this.reals = new double[form == Form.REAL ? Chunk.ROWS : 0];
        this.objects = new Object[form == Form.OBJECT ? Chunk.ROWS : 0];
        if (form == Form.TEXT) {
            utf8 = new byte[Chunk.ROWS];
            ends = new int[Chunk.ROWS];
        }
    }

    /** Rows of the chunk that is being built. */
    public int rows() {
        return rows;
    }

    public void addNull() {
        nulls[rows >>> 6] |= 1L << rows;
        hasNulls = true;
        if (form == Form.TEXT) {
            ends[rows] = end();
        } else if (form == Form.NUMBER) {
            numbers[rows] = 0;
        } else if (form == Form.REAL) {
            reals[rows] = 0;
        } else {
            objects[rows] = null;
        }
        rows++;
    }

    private int end() {
        return rows == 0 ? 0 : ends[rows - 1];
    }

    public void add(long number) {
        numbers[rows++] = number;
    }

    public void add(double number) {
        reals[rows++] = number;
    }

    public void add(byte[] text, int from, int to) {
        int length = to - from;
        if (length > PACKED_MAX || form == Form.OBJECT || end() > textBytesMax) {
            addObject(new String(text, from, length, StandardCharsets.UTF_8));
            return;
        }
        int end = end();
        if (end + length > utf8.length) {
            utf8 = Arrays.copyOf(utf8, Math.max(2 * utf8.length, end + length));
        }
        System.arraycopy(text, from, utf8, end, length);
        ends[rows] = end + length;
        rows++;
    }

    /** Adds a value in the form of storage, or null. */
    public void add(@Nullable Object value) {
        switch (value) {
            case null -> addNull();
            case Long number when form == Form.NUMBER -> add(number.longValue());
            case Double number when form == Form.REAL -> add(number.doubleValue());
            case String text when form == Form.TEXT && text.length() <= PACKED_MAX -> {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                add(bytes, 0, bytes.length);
            }
            default -> addObject(value);
        }
    }

    private void addObject(Object value) {
        if (form == Form.TEXT) {
            unpack();
        }
        objectBytes += HeapSize.of(value);
        objects[rows++] = value;
    }

    private void unpack() {
        var packed = new TextChunk(utf8, ends, nulls);
        objects = new Object[Chunk.ROWS];
        for (int row = 0; row < rows; row++) {
            objects[row] = packed.get(row);
        }
        form = Form.OBJECT;
    }

    /** Bytes of the objects that were added since the last {@link #build} or {@link #overflow}. */
    public long objectBytes() {
        return objectBytes;
    }

    /** Moves the values of the unfinished chunk to a file. */
    public void overflow(ColumnFormat format, ChunkFile file) {
        new OverflowFormat(format).move(objects, UNFINISHED_INLINE_MAX, file);
        objectBytes = 0;
    }

    /**
     * Continues with the rows of another version of the chunk, up to before a position.
     *
     * @param old the rows that it lacks are null
     */
    public void copy(Chunk old, int end) {
        while (rows < end) {
            add(rows < old.rows() ? old.get(rows) : null);
        }
    }

    /** The chunk with all rows since the last one. */
    public Chunk build() {
        long[] missing = hasNulls ? Arrays.copyOf(nulls, (rows + 63) / 64) : null;
        Chunk chunk =
                switch (form) {
                    case NUMBER -> numbers(missing);
                    case REAL -> new DoubleChunk(Arrays.copyOf(reals, rows), missing);
                    case OBJECT ->
                            ObjectChunk.of(Arrays.copyOf(objects, rows), columnForm == Form.TEXT);
                    case TEXT -> texts(missing);
                };
        rowsBefore += rows;
        rows = 0;
        objectBytes = 0;
        form = columnForm;
        Arrays.fill(objects, null);
        if (hasNulls) {
            Arrays.fill(nulls, 0);
            hasNulls = false;
        }
        return chunk;
    }

    private Chunk numbers(long @Nullable [] missing) {
        for (int i = 0; i < rows; i++) {
            if (numbers[i] != (int) numbers[i]) {
                return new LongChunk(Arrays.copyOf(numbers, rows), missing);
            }
        }
        var small = new int[rows];
        for (int i = 0; i < rows; i++) {
            small[i] = (int) numbers[i];
        }
        return new IntChunk(small, missing);
    }

    /** The largest dictionary that is worth it for so many rows. */
    static double codesMax(long rows) {
        return Math.min(CODES_MAX, CODES_MIN + DISTINCT_MAX * rows);
    }

    private Chunk texts(long @Nullable [] missing) {
        double max = codesMax(rowsBefore + rows);
        var codes = new int[coded ? rows : 0];
        for (int row = 0; coded && row < rows; row++) {
            if ((nulls[row >>> 6] >>> row & 1) == 0) {
                codes[row] = dictionary.code(utf8, row == 0 ? 0 : ends[row - 1], ends[row]);
                coded = dictionary.size() <= max;
            }
        }
        Chunk chunk =
                coded
                        ? new CodeChunk(codes, dictionary, missing)
                        : new TextChunk(
                                Arrays.copyOf(utf8, end()), Arrays.copyOf(ends, rows), missing);
        coded = coded && dictionary.bytes() <= DICTIONARY_BYTES_MAX;
        return chunk;
    }
}
