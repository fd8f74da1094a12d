package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.columns.table.KeyIndex;
import dev.hedgerow.files.ColumnSink;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowField;
import dev.hedgerow.schema.ValueType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Collects the stored rows of one table of an open graph.
 *
 * <p>Rows come in the order of random ids, so all clusters grow at once, and each has an unfinished
 * chunk. What every row has is buffered there as integers. Properties go to their sparse columns in
 * batches of limited bytes, whatever the number of clusters and names. The key index is built last.
 */
final class OpenSink implements ColumnSink {
    // the ends follow the properties, which are in the order of their numbers
    private static final int ID = OpenRow.ID - 1;
    private static final int LABELS = OpenRow.LABELS - 1;
    private static final int IDENTITY = OpenRow.IDENTITY - 1;
    private static final int PROPERTIES = OpenRow.PROPERTIES - 1;
    private static final int SOURCE = PROPERTIES + 1;

    private static final int BATCH_BYTES = 4 << 20;

    /** A value in a batch needs an entry of a map. */
    private static final int ENTRY_BYTES = 56;

    private static final int ID_WORDS = 4;
    private static final int ROW_BYTES = (ID_WORDS + 3) * Integer.BYTES;
    private static final int[] NONE = {};

    private final EntityType type;
    private final boolean hasEnds;
    private final ToIntFunction<UUID> nodes;
    private final UnaryOperator<OpenTable> fit;
    private final LabelSets labels;
    private final Map<String, Cluster> clusters = new LinkedHashMap<>();

    /** By the code of a label set, its cluster once that is final. */
    private @Nullable Cluster[] settled = new Cluster[0];

    private int[] counts = NONE;

    /** Without the batch, the layout and the key index. */
    private OpenTable table;

    private Batch batch;

    /**
     * The names and identity parts of the last rows by their position, which the next row mostly
     * repeats.
     */
    private final List<Text> recent = new ArrayList<>();

    private List<String> lastIdentity = List.of();
    private String joinedIdentity = "";

    // the current row
    private ByteBuffer labelSet = ByteBuffer.allocate(0);
    private final List<String> identity = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final List<Object> values = new ArrayList<>();
    private int texts;
    private UUID id = new UUID(0, 0);
    private int source;
    private int target;

    @SuppressWarnings("ArrayRecordComponent")
    private record Text(byte[] utf8, String decoded) {}

    /** The numbers of a cluster's chunks, and the rows of the unfinished one. */
    private static final class Cluster {
        private final List<Integer> chunks = new ArrayList<>();
        private int rows;
        private int[] codes = NONE;
        private int[] ids = NONE;
        private int[] sources = NONE;
        private int[] targets = NONE;

        void resize(int length, boolean hasEnds) {
            codes = Arrays.copyOf(codes, length);
            ids = Arrays.copyOf(ids, ID_WORDS * length);
            if (hasEnds) {
                sources = Arrays.copyOf(sources, length);
                targets = Arrays.copyOf(targets, length);
            }
        }
    }

    /** What was added to a table. */
    private static final class Batch {
        private final PropertyEditor properties;
        private final ColumnPatch identities = new ColumnPatch();

        /** In the order of {@link OpenTable.Fixed#all}; nodes have no ends. */
        private final List<Paged.Editor<int[]>> fixed;

        private long bytes;

        Batch(OpenTable table) {
            properties = new PropertyEditor(table.properties());
            fixed = table.fixed().all().stream().map(Paged::edit).toList();
        }
    }

    /**
     * @param nodes gives the row of a node
     * @param fit gets the table after each batch, and can move its chunks to a file
     */
    OpenSink(
            EntityType type,
            OpenTable empty,
            ToIntFunction<UUID> nodes,
            UnaryOperator<OpenTable> fit) {
        this.type = type;
        this.hasEnds = type instanceof EdgeType;
        this.nodes = nodes;
        this.fit = fit;
        labels = empty.layout().labels();
        table = empty;
        batch = new Batch(empty);
    }

    List<RowField> fields() {
        var fields = new ArrayList<RowField>();
        for (Property each : type.properties()) {
            fields.add(
                    each.type() instanceof ValueType.Scalar
                            ? new RowField.Value(each)
                            : new RowField.Elements(each));
        }
        if (hasEnds) {
            fields.add(new RowField.OnlyEnd(true));
            fields.add(new RowField.OnlyEnd(false));
        }
        return fields;
    }

    @Override
    public void bool(int column, boolean value) {
        value(column, value);
    }

    @Override
    public void number(int column, long value) {
        value(column, value);
    }

    @Override
    public void real(int column, double value) {
        value(column, value);
    }

    @Override
    public void text(int column, byte[] utf8, int from, int to) {
        switch (column) {
            case LABELS -> labelSet = LabelSets.append(labelSet, utf8, from, to);
            case IDENTITY -> identity.add(decode(utf8, from, to));
            default -> names.add(decode(utf8, from, to));
        }
    }

    private String decode(byte[] utf8, int from, int to) {
        if (texts == recent.size()) {
            recent.add(new Text(new byte[0], ""));
        }
        byte[] known = recent.get(texts).utf8();
        if (!Arrays.equals(known, 0, known.length, utf8, from, to)) {
            recent.set(
                    texts,
                    new Text(
                            Arrays.copyOfRange(utf8, from, to),
                            new String(utf8, from, to - from, StandardCharsets.UTF_8)));
        }
        return recent.get(texts++).decoded();
    }

    @Override
    public void value(int column, Object value) {
        switch (column) {
            case ID -> id = (UUID) value;
            case PROPERTIES -> {
                values.add(value);
                batch.bytes += ENTRY_BYTES + HeapSize.of(value);
            }
            case SOURCE -> source = nodes.applyAsInt((UUID) value);
            default -> target = nodes.applyAsInt((UUID) value);
        }
    }

    @Override
    public void endRow() {
        int code = labels.code(labelSet);
        batch.bytes += ROW_BYTES + labelSet.position();
        labelSet.clear();
        int row = add(cluster(code), code);
        for (int i = 0; i < names.size(); i++) {
            batch.properties.put(row, names.get(i), values.get(i));
        }
        names.clear();
        values.clear();
        texts = 0;
        if (!identity.isEmpty()) {
            if (!identity.equals(lastIdentity)) {
                lastIdentity = new ArrayList<>(identity);
                joinedIdentity = OpenTable.joined(identity);
            }
            batch.identities.put(row, joinedIdentity);
            batch.bytes += ENTRY_BYTES + HeapSize.of(joinedIdentity);
            identity.clear();
        }
        if (batch.bytes > BATCH_BYTES) {
            table = fit.apply(withBatch());
            batch = new Batch(table);
        }
    }

    private Cluster cluster(int code) {
        if (code >= counts.length) {
            counts = Arrays.copyOf(counts, code + 1 + code / 2);
            settled = Arrays.copyOf(settled, counts.length);
        }
        Cluster cluster = settled[code];
        if (cluster == null) {
            Set<String> own = labels.labels(code);
            String chosen =
                    hasEnds
                            ? OpenEditor.clusterOfRelationship(
                                    own.iterator().next(), clusters.keySet())
                            : OpenEditor.clusterOfNode(own, clusters.keySet(), counts[code]);
            cluster = clusters.computeIfAbsent(chosen, _ -> new Cluster());
            // a label can still become frequent
            settled[code] = chosen.equals(OpenTableEditor.SHARED) ? null : cluster;
        }
        return cluster;
    }

    /** Adds what every row has, and returns the row. */
    private int add(Cluster cluster, int code) {
        if (cluster.rows == 0) {
            cluster.chunks.add(batch.fixed.getFirst().size());
            setChunk(cluster);
        }
        if (cluster.rows == cluster.codes.length) {
            cluster.resize(Math.max(1, 2 * cluster.rows), hasEnds);
        }
        int place = cluster.rows++;
        counts[code]++;
        cluster.codes[place] = code;
        OpenTable.putId(id, cluster.ids, place);
        if (hasEnds) {
            cluster.sources[place] = source;
            cluster.targets[place] = target;
        }
        if (cluster.rows == Chunk.ROWS) {
            setChunk(cluster);
            cluster.rows = 0;
        }
        return Math.multiplyExact(cluster.chunks.getLast(), Chunk.ROWS) + place;
    }

    /**
     * Copies the unfinished chunk of a cluster into the batch. Without rows, it reserves the place.
     */
    private void setChunk(Cluster cluster) {
        int chunk = cluster.chunks.getLast();
        int[] codes = Arrays.copyOf(cluster.codes, cluster.rows);
        var parts =
                new ArrayList<>(
                        List.of(
                                codes,
                                OpenTableEditor.distinct(codes),
                                Arrays.copyOf(cluster.ids, ID_WORDS * cluster.rows)));
        if (hasEnds) {
            parts.add(Arrays.copyOf(cluster.sources, cluster.rows));
            parts.add(Arrays.copyOf(cluster.targets, cluster.rows));
        }
        for (int i = 0; i < parts.size(); i++) {
            batch.fixed.get(i).set(chunk, parts.get(i));
        }
    }

    private OpenTable withBatch() {
        return new OpenTable(
                table.layout(),
                OpenTable.Fixed.of(batch.fixed.stream().map(Paged.Editor::build).toList()),
                table.identities().with(batch.identities, () -> {}),
                batch.properties.build(() -> {}),
                table.index());
    }

    OpenTable build() {
        var chunks = new LinkedHashMap<String, int[]>();
        clusters.forEach((key, cluster) -> {
            if (cluster.rows > 0) {
                setChunk(cluster);
            }
            chunks.put(key, cluster.chunks.stream().mapToInt(Integer::intValue).toArray());
        });
        OpenTable all = withBatch();
        return new OpenTable(
                new OpenTable.Layout(labels, counts, chunks),
                all.fixed(),
                all.identities(),
                all.properties(),
                KeyIndex.of(
                        all.index().secret(),
                        Arrays.stream(counts).sum(),
                        all.chunks(),
                        all::hashes));
    }
}
