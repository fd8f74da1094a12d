package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkBuilder;
import dev.hedgerow.columns.chunk.ChunkEditor;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkPatch;
import dev.hedgerow.columns.chunk.CodeChunk;
import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.chunk.Dictionary;
import dev.hedgerow.columns.chunk.DoubleChunk;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.IntChunk;
import dev.hedgerow.columns.chunk.LongChunk;
import dev.hedgerow.columns.chunk.ObjectChunk;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.columns.chunk.TextChunk;
import dev.hedgerow.columns.vector.ComputedVectors;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.TextMatch;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.schema.Property;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of one property for all rows of a type. Immutable.
 *
 * <p>A column of an open graph is sparse: any chunk can end early, and then has nulls in its other
 * rows. Each chunk chooses its form by its values.
 */
public final class Column {
    private static final Chunk NO_ROWS =
            new ChunkBuilder(ChunkBuilder.Form.OBJECT, new Dictionary(), false).build();

    private static final int COMPARED_MAX = 1_024;

    private final ColumnType type;
    private final boolean isSparse;
    private final Dictionary dictionary;
    private final Paged<Chunk> chunks;

    private final ColumnIndex index;
    private final long growth;

    public Column(ColumnType type, Dictionary dictionary, Paged<Chunk> chunks) {
        this(type, dictionary, chunks, new ColumnIndex(), 0);
    }

    private Column(
            ColumnType type,
            Dictionary dictionary,
            Paged<Chunk> chunks,
            ColumnIndex index,
            long growth) {
        this.growth = growth;
        this.index = index;
        this.type = type;
        this.isSparse = type.equals(ColumnType.ANY) || type.equals(ColumnType.COMPUTED);
        this.dictionary = dictionary;
        this.chunks = chunks;
    }

    /** A sparse column without values. */
    public static Column sparse() {
        return new Column(ColumnType.ANY, new Dictionary(), Paged.empty());
    }

    /** A sparse column for computed vectors, which keep their marks in files. */
    public static Column computed() {
        return new Column(ColumnType.COMPUTED, new Dictionary(), Paged.empty());
    }

    boolean isSparse() {
        return isSparse;
    }

    /** The form of all chunks if queries see the values in its order; else {@code OBJECT}. */
    ChunkBuilder.Form sortedAs() {
        if (!isSparse) {
            return type.form() == ChunkBuilder.Form.TEXT && !type.isText()
                    ? ChunkBuilder.Form.OBJECT
                    : type.form();
        }
        List<ChunkBuilder.Form> forms = filled().map(Chunk::form).distinct().toList();
        return forms.size() == 1 ? forms.getFirst() : ChunkBuilder.Form.OBJECT;
    }

    /** The chunks that have rows. */
    Stream<Chunk> filled() {
        return IntStream.range(0, chunks.size())
                .mapToObj(number -> chunk(number << Chunk.SHIFT))
                .filter(chunk -> chunk.rows() > 0);
    }

    public ColumnType type() {
        return type;
    }

    /** Whether queries see numbers that need no objects. */
    public boolean isNumeric() {
        if (isSparse) {
            return filled().findFirst()
                    .filter(chunk ->
                            chunk.form() == ChunkBuilder.Form.NUMBER
                                    || chunk.form() == ChunkBuilder.Form.REAL)
                    .isPresent();
        }
        return type.isInteger() || type.form() == ChunkBuilder.Form.REAL;
    }

    /** The sorted index of this version, which its first user builds. */
    public ColumnIndex index() {
        return index;
    }

    /** The number of rows, with the deleted ones. */
    public int rows() {
        int last = (chunks.size() - 1) << Chunk.SHIFT;
        return last < 0 ? 0 : last + chunk(last).rows();
    }

    /** Whether another version has the same chunk for a row. */
    public boolean shares(Column other, int row) {
        return chunks.shares(other.chunks, row >>> Chunk.SHIFT);
    }

    /** Whether another version has an equal value in a row, or none either. */
    public boolean hasValueOf(Column other, int row) {
        return equals(other)
                || shares(other, row)
                || chunk(row).hasValueOf(other.chunk(row), row & Chunk.MASK);
    }

    /** See {@link Paged#source}. */
    public Object source(int chunk) {
        return chunks.source(chunk);
    }

    /** The chunk that has a row. */
    public Chunk chunk(int row) {
        int number = row >>> Chunk.SHIFT;
        return isSparse && number >= chunks.size()
                ? NO_ROWS
                : Objects.requireNonNull(chunks.get(number));
    }

    /** Whether a row has a value. It does not read a large one from its file. */
    public boolean has(int row) {
        return chunk(row).has(row & Chunk.MASK);
    }

    /** The value in the form of storage, or null. */
    public @Nullable Object stored(int row) {
        Chunk chunk = chunk(row);
        int place = row & Chunk.MASK;
        return isSparse && place >= chunk.rows() ? null : chunk.get(place);
    }

    /** The value of the graph, or null. */
    public @Nullable Object typed(int row) {
        Object stored = stored(row);
        return stored == null ? null : type.typed(stored);
    }

    /**
     * The values of one row by the numbers of their properties, without nulls and computed vectors.
     */
    static Map<Integer, Object> values(List<Property> properties, List<Column> columns, int row) {
        var values = new LinkedHashMap<Integer, Object>();
        for (int i = 0; i < columns.size(); i++) {
            Object value = columns.get(i).stored(row);
            if (value != null && !ComputedVectors.isComputed(value)) {
                values.put(properties.get(i).number(), columns.get(i).type.typed(value));
            }
        }
        return values;
    }

    /** The values of one row of columns without nulls. */
    static List<Object> key(List<Column> columns, int row) {
        if (columns.size() == 1) {
            return List.of(Objects.requireNonNull(columns.getFirst().typed(row)));
        }
        return columns.stream().map(each -> Objects.requireNonNull(each.typed(row))).toList();
    }

    /** The value that queries see, or null. */
    public @Nullable Object get(int row) {
        Object stored = stored(row);
        return stored == null ? null : type.value(stored);
    }

    /** Whether a row that is not null has the text in UTF-8. */
    boolean matches(int row, byte[] utf8, int from, int to) {
        Chunk chunk = chunk(row);
        int place = row & Chunk.MASK;
        return chunk instanceof TextChunk texts
                ? texts.matches(place, utf8, from, to)
                : new String(utf8, from, to - from, StandardCharsets.UTF_8)
                        .equals(chunk.get(place));
    }

    /**
     * Compares the values of rows with one value, like {@link ValueRange#order}. Packed texts are
     * not decoded, because UTF-8 has that order.
     */
    IntUnaryOperator comparedWith(@Nullable Object value) {
        if (!(value instanceof String text) || !(isSparse || type.isText()) || !isPlain(text)) {
            return row -> ValueRange.order(get(row), value);
        }
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return row ->
                chunk(row) instanceof TextChunk texts && texts.has(row & Chunk.MASK)
                        ? texts.compare(row & Chunk.MASK, utf8)
                        : ValueRange.order(get(row), value);
    }

    /**
     * Whether a text is worth encoding, and cannot have an unpaired surrogate, which UTF-8 lacks.
     */
    private static boolean isPlain(String text) {
        if (text.length() > COMPARED_MAX) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** The integer of a row that is not null. */
    long number(int row) {
        int place = row & Chunk.MASK;
        return switch (chunk(row)) {
            case IntChunk integers -> integers.number(place);
            case LongChunk integers -> integers.number(place);
            default -> throw new IllegalStateException("The column has no integers");
        };
    }

    /**
     * Reads the values of many rows.
     *
     * @param entities numbers whose lower 32 bits are rows; below 0 for null
     */
    public void read(long[] entities, int count, ValueVector into) {
        if (isSparse && readNumbers(entities, count, into)) {
            return;
        }
        if (type.isInteger()) {
            into.begin(ValueVector.Kind.INTEGERS, count);
            readIntegers(entities, count, into);
        } else if (type.form() == ChunkBuilder.Form.REAL) {
            into.begin(ValueVector.Kind.FLOATS, count);
            readFloats(entities, count, into);
        } else {
            into.begin(ValueVector.Kind.OBJECTS, count);
            for (int i = 0; i < count; i++) {
                int row = (int) entities[i];
                if (entities[i] < 0 || !chunk(row).has(row & Chunk.MASK)) {
                    into.setNull(i);
                } else if (chunk(row) instanceof ObjectChunk) {
                    into.defer(i, () -> get(row));
                } else {
                    into.set(i, get(row));
                }
            }
        }
    }

    /** Reads a sparse column. False unless all values are integers, or all are floats. */
    private boolean readNumbers(long[] entities, int count, ValueVector into) {
        int first = 0;
        while (first < count
                && (entities[first] < 0
                        || !chunk((int) entities[first]).has((int) entities[first] & Chunk.MASK))) {
            first++;
        }
        boolean isReal = first < count && chunk((int) entities[first]) instanceof DoubleChunk;
        into.begin(isReal ? ValueVector.Kind.FLOATS : ValueVector.Kind.INTEGERS, count);
        Chunk chunk = NO_ROWS;
        long number = -1;
        for (int i = 0; i < count; i++) {
            if (entities[i] >> Chunk.SHIFT != number) {
                number = entities[i] >> Chunk.SHIFT;
                chunk = entities[i] < 0 ? NO_ROWS : chunk((int) entities[i]);
            }
            int place = (int) entities[i] & Chunk.MASK;
            if (chunk instanceof IntChunk small && !isReal && small.has(place)) {
                into.integers()[i] = small.number(place);
            } else if (chunk instanceof LongChunk large && !isReal && large.has(place)) {
                into.integers()[i] = large.number(place);
            } else if (chunk instanceof DoubleChunk floats && isReal && floats.has(place)) {
                into.floats()[i] = floats.number(place);
            } else if (chunk.has(place)) {
                return false;
            } else {
                into.setNull(i);
            }
        }
        return true;
    }

    private void readIntegers(long[] entities, int count, ValueVector into) {
        long[] values = into.integers();
        for (int i = 0; i < count; ) {
            if (entities[i] < 0) {
                into.setNull(i++);
                continue;
            }
            Chunk chunk = chunk((int) entities[i]);
            int end =
                    chunk instanceof IntChunk small
                            ? small.read(entities, i, count, values)
                            : ((LongChunk) chunk).read(entities, i, count, values);
            for (; chunk.hasNulls() && i < end; i++) {
                if (chunk.isNull((int) entities[i] & Chunk.MASK)) {
                    into.setNull(i);
                }
            }
            i = end;
        }
    }

    /**
     * Drops integers outside of a range, before they become rows of a query. It can keep too many.
     *
     * @param entities from {@code from} to before {@code to} they are in one chunk
     * @return the index after the last one that stays
     */
    public int keepWithin(ValueRange range, long[] entities, int from, int to) {
        if (from == to || !type.isInteger()) {
            return to;
        }
        long least =
                range.lower() instanceof Long bound
                        ? bound + (range.includesLower() || bound == Long.MAX_VALUE ? 0 : 1)
                        : Long.MIN_VALUE;
        long greatest =
                range.upper() instanceof Long bound
                        ? bound - (range.includesUpper() || bound == Long.MIN_VALUE ? 0 : 1)
                        : Long.MAX_VALUE;
        Chunk chunk = chunk((int) entities[from]);
        return chunk instanceof IntChunk small
                ? small.keepWithin(least, greatest, entities, from, to)
                : ((LongChunk) chunk).keepWithin(least, greatest, entities, from, to);
    }

    private void readFloats(long[] entities, int count, ValueVector into) {
        double[] values = into.floats();
        Chunk chunk = null;
        int number = -1;
        for (int i = 0; i < count; i++) {
            int row = (int) entities[i];
            if (entities[i] < 0) {
                into.setNull(i);
                continue;
            }
            if (chunk == null || row >>> Chunk.SHIFT != number) {
                number = row >>> Chunk.SHIFT;
                chunk = chunk(row);
            }
            int place = row & Chunk.MASK;
            if (chunk.hasNulls() && chunk.isNull(place)) {
                into.setNull(i);
            } else if (chunk instanceof DoubleChunk floats) {
                values[i] = floats.number(place);
            }
        }
    }

    /**
     * Reads the codes of many rows, or -1 for null.
     *
     * @return null when a value has no code
     */
    public @Nullable TextCodes codes(long[] entities, int count, int[] into) {
        if (!isSparse && !type.isText()) {
            return null;
        }
        for (int i = 0; i < count; i++) {
            int row = (int) entities[i];
            int place = row & Chunk.MASK;
            if (entities[i] < 0 || (isSparse && place >= chunk(row).rows())) {
                into[i] = -1;
            } else if (chunk(row) instanceof CodeChunk codes) {
                into[i] = codes.isNull(place) ? -1 : codes.code(place);
            } else {
                return null;
            }
        }
        return dictionary;
    }

    /** Implements {@link dev.hedgerow.cypher.GraphData.PropertyReader#select}. */
    public int select(long[] entities, int count, TextMatch match, int[] rows) {
        if (!isSparse && !type.isText()) {
            return -1;
        }
        int found = 0;
        Chunk chunk = null;
        int number = -1;
        for (int i = 0; i < count; i++) {
            int row = (int) entities[i];
            if (entities[i] < 0) {
                continue;
            }
            if (chunk == null || row >>> Chunk.SHIFT != number) {
                number = row >>> Chunk.SHIFT;
                chunk = chunk(row);
            }
            int place = row & Chunk.MASK;
            if (isSparse ? !chunk.has(place) : chunk.isNull(place)) {
                continue;
            }
            if (!(chunk instanceof TextChunk || chunk instanceof CodeChunk)) {
                return -1;
            }
            TextChunk texts = chunk instanceof TextChunk plain ? plain : null;
            byte[] utf8 =
                    texts == null ? dictionary.utf8(((CodeChunk) chunk).code(place)) : texts.utf8();
            int from = texts == null ? 0 : texts.from(place);
            int to = texts == null ? utf8.length : texts.to(place);
            if (to - from > TextMatch.VALUE_MAX) {
                return -1;
            }
            if (match.test(utf8, from, to)) {
                rows[found++] = i;
            }
        }
        return found;
    }

    /**
     * A column with other values in some rows. Rows after the last one are added; unless the column
     * is sparse, the patch has the last new row of each chunk.
     *
     * @param check is called for each changed chunk
     */
    public Column with(ColumnPatch changes, Runnable check) {
        if (changes.isEmpty()) {
            return this;
        }
        Paged.Editor<Chunk> edited = chunks.edit();
        var editor = new ChunkEditor(isSparse ? null : type.form(), dictionary);
        long grown = growth;
        for (ChunkPatch each : changes.chunks()) {
            check.run();
            while (edited.size() <= each.number()) {
                edited.set(edited.size(), NO_ROWS);
            }
            grown += editor.set(edited, each);
        }
        return new Column(type, dictionary, edited.build(), index.derived(), grown);
    }

    /** By how many bytes {@link #with} has let the chunks in memory grow, over all versions. */
    public long growth() {
        return growth;
    }

    /** Approximate bytes that all values would need in memory. It reads no file. */
    long loadedBytes() {
        var loaded = new Footprint.Loaded();
        chunks.measure(loaded, Chunk.FOOTPRINT);
        return loaded.bytes();
    }

    public void measure(Footprint.Visitor visitor) {
        visitor.visit(dictionary, Dictionary::bytes);
        chunks.measure(visitor, Chunk.FOOTPRINT);
        SortedRows sorted = index.built();
        if (sorted != null) {
            visitor.visit(sorted, SortedRows.FOOTPRINT);
        }
    }

    public Column in(ChunkFile file) {
        return new Column(
                type, dictionary, chunks.in(file, type.format(dictionary)), index.derived(), 0);
    }

    public Column inMemory() {
        return new Column(type, dictionary, chunks.inMemory(), index.derived(), 0);
    }

    Dictionary dictionary() {
        return dictionary;
    }

    ByteBuffer places() {
        return chunks.places();
    }

    static Column at(ColumnType type, Dictionary dictionary, ByteBuffer places, ChunkFile file) {
        return new Column(type, dictionary, Paged.at(places, file, type.format(dictionary)));
    }
}
