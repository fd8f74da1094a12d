package dev.hedgerow.columns;

import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.mask.Mask;
import dev.hedgerow.columns.mask.MaskedGraph;
import dev.hedgerow.columns.open.OpenGraph;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.OpenValueMapper;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.columns.vector.VectorFill;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import dev.hedgerow.search.SearchIndexes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable graph in memory, at one commit. Immutable; it stays readable for as long as it is
 * referenced.
 */
public final class GraphVersion {
    private final Commit.Lineage lineage;
    private final Tables tables;
    private final GraphData data;
    private final Size size;
    private final SearchIndexes.OfGraph indexes;

    /** The file with the values; null when they are all in memory. */
    private final @Nullable ChunkFile file;

    /**
     * Of this version or one from which it is derived; null before its computed vectors are filled
     * in.
     */
    private final @Nullable VectorFill fill;

    /** Null unless this is the view of a caller who may not read hidden properties. */
    private final @Nullable Mask mask;

    private final GraphVersion whole;

    /**
     * The rows of a type that have a text, and no vector for it yet.
     *
     * @param texts of these rows; read lazily
     */
    public record MissingVectors(
            EmbeddedProperty property, long rows, Supplier<Stream<String>> texts) {}

    /**
     * The memory of a version. Counting takes time, so derived versions add the growth of their
     * columns, and an estimate for keys and adjacency lists.
     *
     * @param counted bytes of the last version that was counted
     * @param growth the {@link Tables#growth} of that version
     * @param added the estimate since then
     * @param unsaved the commits and changed rows since the tables were written to their file
     */
    record Size(long counted, long growth, long added, long unsaved) {
        static Size of(Tables tables, long unsaved) {
            return new Size(tables.bytes(), tables.growth(), 0, unsaved);
        }

        /** The bytes of the same or derived tables. */
        long bytes(Tables tables) {
            return counted + added + tables.growth() - growth;
        }
    }

    /** A version whose memory is counted. */
    GraphVersion(
            Commit.Lineage lineage,
            Tables tables,
            @Nullable ChunkFile file,
            SearchIndexes.OfGraph indexes) {
        this(lineage, tables, Size.of(tables, 0), file, indexes);
    }

    GraphVersion(
            Commit.Lineage lineage,
            Tables tables,
            Size size,
            @Nullable ChunkFile file,
            SearchIndexes.OfGraph indexes) {
        this(lineage, tables, size, file, indexes, null);
    }

    private GraphVersion(
            Commit.Lineage lineage,
            Tables tables,
            Size size,
            @Nullable ChunkFile file,
            SearchIndexes.OfGraph indexes,
            @Nullable VectorFill fill) {
        this.fill = fill;
        this.file = file;
        this.indexes = indexes;
        this.lineage = lineage;
        this.tables = tables;
        this.data = Layouts.readable(tables, indexes);
        this.size = size;
        this.mask = null;
        this.whole = this;
    }

    private GraphVersion(GraphVersion whole, Mask mask) {
        this.fill = whole.fill;
        this.file = whole.file;
        this.indexes = whole.indexes;
        this.lineage = whole.lineage;
        this.tables = whole.tables;
        this.size = whole.size;
        this.mask = mask;
        this.whole = whole;
        this.data = masked(whole.data, mask, Set.of());
    }

    /**
     * The same version, in whose schema and data the hidden properties do not exist.
     *
     * @throws dev.hedgerow.kernel.HedgerowException those of {@link Mask#of}
     */
    public GraphVersion masked(HiddenProperties hidden) {
        return hidden.isEmpty() ? whole : new GraphVersion(whole, Mask.of(hidden, whole.schema()));
    }

    private static GraphData masked(GraphData data, Mask mask, Set<String> deleted) {
        return new MaskedGraph(data, mask, SchemaRules.of(mask.schema()), deleted);
    }

    /**
     * Shows the data of a {@link WritableVersion} as this version shows its own.
     *
     * @param deleted collects the types with hidden properties of which the transaction deletes
     *     rows
     */
    public GraphData masked(GraphData writable, Set<String> deleted) {
        return mask == null ? writable : masked(writable, mask, deleted);
    }

    /** See {@link Mask#masked(HedgerowException)}. */
    public HedgerowException masked(HedgerowException failure) {
        return mask == null ? failure : mask.masked(failure);
    }

    /** The properties that are masked in this version. */
    public HiddenProperties hidden() {
        return mask == null ? HiddenProperties.NONE : mask.properties();
    }

    /** The version with all properties, which caches hold. */
    GraphVersion whole() {
        return whole;
    }

    /**
     * A private version with uncommitted changes. It is not cached, and none is derived from it.
     */
    GraphVersion with(Tables changed) {
        return new GraphVersion(lineage, changed, size, file, indexes, fill);
    }

    /** The same version with its own fill, or with the one that its fill begins from. */
    GraphVersion withFill(@Nullable VectorFill next) {
        return next == null ? this : new GraphVersion(lineage, tables, size, file, indexes, next);
    }

    @Nullable VectorFill fill() {
        return fill;
    }

    /** The computed vectors that a committed version lacks. */
    public List<MissingVectors> missingVectors() {
        var all = new ArrayList<MissingVectors>();
        Map<VectorFill.Slot, VectorFill.Gaps> columns = fill == null ? Map.of() : fill.gaps();
        columns.forEach((slot, gaps) -> {
            if (gaps.count() > 0 && schema().embedded().contains(slot.property())) {
                all.add(new MissingVectors(slot.property(), gaps.count(), gaps::missingTexts));
            }
        });
        return all;
    }

    /** Grows when an erasure changes the history of the graph. */
    public long epoch() {
        return lineage.epoch();
    }

    /** The newest commit that it contains. */
    public CommitTimestamp commit() {
        return lineage.commit();
    }

    public Schema schema() {
        return mask == null ? tables.schema() : mask.schema();
    }

    /** The graph for queries. */
    public GraphData data() {
        return data;
    }

    /** The values of a node's key as queries see them, or its generated id. */
    public List<Object> nodeKey(long node) {
        return whole.data instanceof TablesGraph typed
                ? typed.key(node)
                : List.of(data.nodeId(node));
    }

    /** A node of an open graph as its row. */
    public OpenRow openNode(long node) {
        return new OpenRow(
                UUID.fromString(data.nodeId(node)),
                List.copyOf(data.labels(node)),
                mask == null ? ((OpenGraph) data).identity(node) : List.of(),
                OpenValueMapper.typed(data.nodeProperties(node)));
    }

    /** The type of a node of a typed graph. */
    public NodeType nodeType(long node) {
        return schema().nodes().get(TablesGraph.typeOrdinal(node));
    }

    /** The type of a relationship, with its pair of ends. */
    public EdgeType edgeType(long relationship) {
        return schema().edges().get(TablesGraph.typeOrdinal(relationship));
    }

    /** The names of the properties that its nodes and relationships can have. */
    public Set<String> propertyNames() {
        var names = new HashSet<>(data.vocabulary().nodeProperties());
        names.addAll(data.vocabulary().relationshipProperties());
        return names;
    }

    /** Nodes and relationships. */
    public long count() {
        return tables.count();
    }

    /** Approximate bytes that stay in memory, including those that other versions share. */
    public long bytes() {
        return size.bytes(tables);
    }

    /** Visits all that a cached version keeps in memory, which includes its compiled schema. */
    void measure(Footprint.Visitor visitor) {
        visitor.visit(schema(), Schema::heapBytes);
        tables.measure(visitor);
    }

    Size size() {
        return size;
    }

    public Commit.Lineage lineage() {
        return lineage;
    }

    /**
     * Whether its file could not be read. The next version of the commit is read from the store.
     */
    public boolean isDamaged() {
        return file != null && file.isDamaged();
    }

    SearchIndexes.OfGraph indexes() {
        return indexes;
    }

    Tables tables() {
        return tables;
    }

    @Nullable ChunkFile file() {
        return file;
    }
}
