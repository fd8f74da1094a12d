package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkFormat;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.Dictionary;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.columns.table.KeyIndex;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.columns.table.TablesDirectory;
import dev.hedgerow.columns.vector.ComputedColumn;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * All nodes or all relationships of an open graph. A deleted row keeps its number and its values.
 * Immutable.
 *
 * @param identities for each row with one, the parts of its identity with null characters between
 *     them
 * @param index finds rows by the lower 32 bits of their {@link #numericId}
 */
record OpenTable(
        Layout layout, Fixed fixed, Column identities, PropertyColumns properties, KeyIndex index) {
    /** Numeric ids below this are hashes. */
    private static final long HASHES = 1L << 52;

    /**
     * Which label sets the table has, and where new rows go.
     *
     * @param counts the number of rows for each code of a label set; not modified
     * @param chunks by cluster, the numbers of its chunks in order. Only the last can have room.
     */
    record Layout(LabelSets labels, int[] counts, Map<String, int[]> chunks) {}

    /**
     * What every row has.
     *
     * @param codes of its label set; the complement for a deleted row
     * @param present for each chunk, the distinct codes of its rows, sorted
     * @param sources none for nodes
     */
    record Fixed(
            RowIntegers codes,
            Paged<int[]> present,
            RowIntegers ids,
            RowIntegers sources,
            RowIntegers targets) {
        List<Paged<int[]>> all() {
            return List.of(
                    codes.chunks(), present, ids.chunks(), sources.chunks(), targets.chunks());
        }

        static Fixed of(List<Paged<int[]>> all) {
            return new Fixed(
                    new RowIntegers(1, all.get(0)),
                    all.get(1),
                    new RowIntegers(4, all.get(2)),
                    new RowIntegers(1, all.get(3)),
                    new RowIntegers(1, all.get(4)));
        }

        private Fixed map(UnaryOperator<Paged<int[]>> change) {
            return of(all().stream().map(change).toList());
        }
    }

    /**
     * @param secret see {@link KeyIndex#secret}
     */
    static OpenTable empty(HashKey secret) {
        return new OpenTable(
                new Layout(new LabelSets(new Dictionary()), new int[0], Map.of()),
                new Fixed(
                        RowIntegers.empty(1),
                        Paged.empty(),
                        RowIntegers.empty(4),
                        RowIntegers.empty(1),
                        RowIntegers.empty(1)),
                Column.sparse(),
                PropertyColumns.empty(),
                KeyIndex.of(secret, new int[0], 0));
    }

    int chunks() {
        return fixed.present().size();
    }

    /** The distinct codes in a chunk, sorted. Those of deleted rows are negative. */
    int[] present(int chunk) {
        return Objects.requireNonNull(fixed.present().get(chunk));
    }

    long count() {
        return Arrays.stream(layout.counts()).asLongStream().sum();
    }

    /** Whether the number was ever given to a row. */
    boolean isAssigned(long row) {
        return row >= 0
                && row >> Chunk.SHIFT < chunks()
                && (row & Chunk.MASK) < fixed.codes().chunk((int) row >>> Chunk.SHIFT).length;
    }

    boolean exists(long row) {
        return isAssigned(row) && code((int) row) >= 0;
    }

    /** The code of a row's label set; negative if it was deleted. */
    int code(int row) {
        return fixed.codes().get(row, 0);
    }

    Set<String> labels(int row) {
        int code = code(row);
        return layout.labels().labels(code < 0 ? ~code : code);
    }

    UUID id(int row) {
        return id(fixed.ids().chunk(row >>> Chunk.SHIFT), row & Chunk.MASK);
    }

    /** The hashes of a chunk's ids, for the index. */
    int[] hashes(int chunk) {
        int[] words = fixed.ids().chunks().uncached(chunk);
        var hashes = new int[words.length / 4];
        Arrays.setAll(hashes, place -> (int) hash(id(words, place)));
        return hashes;
    }

    static void putId(UUID id, int[] words, int place) {
        int at = 4 * place;
        words[at] = (int) (id.getMostSignificantBits() >> 32);
        words[at + 1] = (int) id.getMostSignificantBits();
        words[at + 2] = (int) (id.getLeastSignificantBits() >> 32);
        words[at + 3] = (int) id.getLeastSignificantBits();
    }

    private static UUID id(int[] words, int place) {
        int at = 4 * place;
        return new UUID(
                ((long) words[at] << 32) | Integer.toUnsignedLong(words[at + 1]),
                ((long) words[at + 2] << 32) | Integer.toUnsignedLong(words[at + 3]));
    }

    int source(int row) {
        return fixed.sources().get(row, 0);
    }

    int target(int row) {
        return fixed.targets().get(row, 0);
    }

    List<String> labelList(int row) {
        int code = code(row);
        return layout.labels().names(code < 0 ? ~code : code);
    }

    long hash(UUID id) {
        return index.secret().hash(id.getMostSignificantBits(), id.getLeastSignificantBits())
                & (HASHES - 1);
    }

    /** The existing rows whose ids can have this hash. */
    IntStream candidates(long hash) {
        return Arrays.stream(index.candidates((int) hash))
                .mapToInt(entry -> KeyIndex.row(entry, (int) hash))
                .filter(row -> row >= 0);
    }

    /** The first existing row with an id that meets a condition, or -1. */
    int find(UUID id, IntPredicate condition) {
        int hash = (int) hash(id);
        for (long entry : index.candidates(hash)) {
            int row = KeyIndex.row(entry, hash);
            if (row >= 0 && id(row).equals(id) && condition.test(row)) {
                return row;
            }
        }
        return -1;
    }

    int find(UUID id) {
        return find(id, _ -> true);
    }

    /**
     * The value of {@code id()}: a keyed hash of the id. Of rows with one hash, all but that with
     * the least id use their number instead.
     */
    long numericId(UUID id, int row) {
        long hash = hash(id);
        boolean yields =
                index.onlyRow((int) hash) != row
                        && others(hash, row)
                                .anyMatch(other ->
                                        id(other).equals(id)
                                                ? other < row
                                                : id(other).compareTo(id) < 0);
        return yields ? HASHES | row : hash;
    }

    /** Whether another row has the same hash. */
    boolean isAmbiguous(UUID id, int row) {
        return others(hash(id), row).findAny().isPresent();
    }

    private IntStream others(long hash, int row) {
        return candidates(hash).filter(other -> other != row && hash(id(other)) == hash);
    }

    /** The row with a {@link #numericId}, and perhaps others. */
    IntStream numbered(long id) {
        return id < HASHES
                ? candidates(id)
                : exists(id - HASHES) ? IntStream.of((int) (id - HASHES)) : IntStream.empty();
    }

    /** The same rows with the columns that the indexes of a schema need. */
    OpenTable migrated(Set<String> indexed, List<EmbeddedProperty> embedded, ChunkTarget target) {
        return with(
                properties
                        .withColumns(indexed, target)
                        .withComputed(
                                embedded,
                                each ->
                                        properties
                                                .computed()
                                                .getOrDefault(each, Column.computed())));
    }

    private OpenTable with(PropertyColumns other) {
        return new OpenTable(layout, fixed, identities, other, index);
    }

    /** A row with a value of its own in the index's property needs no computed vector. */
    ComputedColumn computed(EmbeddedProperty embedded) {
        return new ComputedColumn(
                0,
                embedded,
                Objects.requireNonNull(properties.computed().get(embedded)),
                chunks(),
                chunk ->
                        List.of(
                                fixed.codes().chunks().source(chunk),
                                properties.source(embedded.source(), chunk),
                                properties.source(embedded.vector(), chunk)),
                row ->
                        exists(row)
                                        && embedded.covers(labels(row))
                                        && properties.get(row, embedded.vector()) == null
                                        && properties.get(row, embedded.source())
                                                instanceof String text
                                ? text
                                : "");
    }

    /** See {@link Tables#withComputed}. A table whose vectors stay is shared. */
    OpenTable withComputed(Function<ComputedColumn, Column> change) {
        PropertyColumns next =
                properties.withComputed(
                        List.copyOf(properties.computed().keySet()),
                        each -> change.apply(computed(each)));
        return next.computed().equals(properties.computed()) ? this : with(next);
    }

    OpenTable in(ChunkFile file) {
        return new OpenTable(
                layout,
                fixed.map(each -> each.in(file, ChunkFormat.INTEGERS)),
                identities.in(file),
                properties.map(each -> each.in(file)),
                index);
    }

    OpenTable inMemory() {
        return new OpenTable(
                layout,
                fixed.map(Paged::inMemory),
                identities.inMemory(),
                properties.map(Column::inMemory),
                index);
    }

    /** See {@link Column#growth}. */
    long growth() {
        long growth = identities.growth() + properties.rest().growth();
        for (Column column : properties.columns().values()) {
            growth += column.growth();
        }
        for (Column column : properties.computed().values()) {
            growth += column.growth();
        }
        return growth;
    }

    void measure(Footprint.Visitor visitor) {
        // a label set is also in memory as an object
        visitor.visit(
                layout.labels(),
                labels -> labels.dictionary().bytes() + 128L * labels.dictionary().size());
        visitor.visit(layout.counts(), Footprint.INTEGERS);
        fixed.all().forEach(each -> each.measure(visitor, Footprint.INTEGERS));
        identities.measure(visitor);
        properties.columns().values().forEach(column -> column.measure(visitor));
        properties.rest().measure(visitor);
        properties.computed().values().forEach(column -> column.measure(visitor));
        index.measure(visitor);
    }

    void write(ByteArrayOutputStream out, ChunkFile file) {
        TablesDirectory.section(out, layout.labels().dictionary().write());
        TablesDirectory.section(out, ChunkFormat.INTEGERS.write(layout.counts()));
        TablesDirectory.names(out, layout.chunks().keySet());
        layout.chunks()
                .values()
                .forEach(numbers ->
                        TablesDirectory.section(out, ChunkFormat.INTEGERS.write(numbers)));
        fixed.all().forEach(each -> TablesDirectory.section(out, each.places()));
        TablesDirectory.column(out, identities);
        TablesDirectory.names(out, properties.columns().keySet());
        properties.columns().values().forEach(column -> TablesDirectory.column(out, column));
        TablesDirectory.column(out, properties.rest());
        properties.computed().values().forEach(column -> TablesDirectory.column(out, column));
        TablesDirectory.section(out, index.write(file));
    }

    /**
     * @param embedded in the order in which the table had them
     */
    static OpenTable read(
            HashKey secret, ByteBuffer in, ChunkFile file, List<EmbeddedProperty> embedded) {
        var labels = new LabelSets(Dictionary.read(TablesDirectory.section(in)));
        int[] counts = ChunkFormat.INTEGERS.read(TablesDirectory.section(in), file);
        var chunks = new LinkedHashMap<String, int[]>();
        TablesDirectory.names(in)
                .forEach(name ->
                        chunks.put(
                                name,
                                ChunkFormat.INTEGERS.read(TablesDirectory.section(in), file)));
        Fixed fixed =
                empty(secret)
                        .fixed()
                        .map(_ ->
                                Paged.at(TablesDirectory.section(in), file, ChunkFormat.INTEGERS));
        Column identities = TablesDirectory.column(in, ColumnType.ANY, file);
        var columns = new TreeMap<String, Column>();
        TablesDirectory.names(in)
                .forEach(name ->
                        columns.put(name, TablesDirectory.column(in, ColumnType.ANY, file)));
        var properties =
                new PropertyColumns(
                                columns, TablesDirectory.column(in, ColumnType.ANY, file), Map.of())
                        .withComputed(
                                embedded,
                                _ -> TablesDirectory.column(in, ColumnType.COMPUTED, file));
        return new OpenTable(
                new Layout(labels, counts, chunks),
                fixed,
                identities,
                properties,
                KeyIndex.read(secret, TablesDirectory.section(in), file));
    }

    /** An identity as it is in its column. */
    static String joined(List<String> identity) {
        return String.join("\0", identity);
    }

    /** Reads identities. Consecutive rows often have the same. Confined to one thread. */
    static final class Identities {
        private final Column column;
        private String joined = "";
        private List<String> parts = List.of();

        Identities(OpenTable table) {
            column = table.identities();
        }

        List<String> of(int row) {
            if (!(column.get(row) instanceof String text)) {
                return List.of();
            }
            if (!text.equals(joined)) {
                joined = text;
                parts = List.of(text.split("\0", -1));
            }
            return parts;
        }
    }
}
