package dev.hedgerow.graph;

import dev.hedgerow.files.ColumnSink;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.branch.CommitPath;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.erase.DeletedRows;
import dev.hedgerow.graph.index.Finder;
import dev.hedgerow.graph.merge.MissingCommits;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.KeyParser;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.MigrationRecords;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowBatches;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.StoredVectors;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.InterfaceType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.RowField;
import dev.hedgerow.schema.RowProjector;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.EntryBatch;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A consistent snapshot of a graph. Iterables read page by page and can be iterated again, until
 * the view is closed. Not thread-safe.
 */
public final class GraphView implements AutoCloseable {
    private final GraphContext context;
    private final BranchSnapshot open;
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final KeyParser keys;
    private Commit.@Nullable Lineage lineage;
    private FirstLoad.Rows loaded = (_, _, _) -> false;

    private GraphView(GraphContext context, BranchSnapshot open) {
        this.context = context;
        this.open = open;
        this.branchOverlay = open.layers();
        this.rowMapper = context.rows(open.branch().schemaVersion());
        this.keys = new KeyParser(rowMapper);
    }

    /** Creates a view that owns the snapshot, and closes the snapshot on a failure. */
    static GraphView of(GraphContext context, BranchSnapshot open) {
        try {
            return new GraphView(context, open);
        } catch (RuntimeException e) {
            open.close();
            throw e;
        }
    }

    /** The newest commit in the view. */
    public CommitTimestamp commit() {
        return branchOverlay.head();
    }

    /** The position of {@link #commit} among all commits of the graph. */
    public Commit.Lineage lineage() {
        if (lineage == null) {
            lineage =
                    new Commit.Lineage(
                            schema().version(),
                            ErasedRows.epoch(open.now(), context.id()),
                            branchOverlay.lineage().asOf(commit()));
        }
        return lineage;
    }

    /**
     * Whether no commit of the branch or its ancestors lies between an earlier one and {@link
     * #commit}.
     */
    public boolean follows(CommitTimestamp earlier) {
        for (Segment segment : branchOverlay.lineage().since(earlier)) {
            Layer layer = branchOverlay.layer(segment);
            if (layer.reader()
                    .appended(
                            layer.space().commit(earlier), earlier, layer.space().commit(commit()))
                    .iterator()
                    .hasNext()) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@link #commit} was made on the branch of the view, and is not inherited. */
    public boolean ownsCommit() {
        return lineage().tip().branch() == open.branch().number();
    }

    /** Opens the state at which the branch of {@link #commit} was forked. It must not be main. */
    public GraphView forkPoint() {
        CommitTimestamp fork = Objects.requireNonNull(lineage().tip().base()).upTo();
        return of(context, BranchSnapshot.open(context, open.branch(), fork));
    }

    /**
     * Measures the distance to an earlier or later commit of any branch, from the log alone.
     *
     * @return empty if the cost is above {@code max}, if the branch of the commit was deleted, or
     *     if a schema change makes rows differ that the log does not list
     */
    public Optional<Commit.Distance> distanceFrom(Commit.Lineage other, long max) {
        return new CommitPath(context, other, open, lineage()).distance(max);
    }

    /**
     * Visits the rows of this view that can differ from those of a commit, each once and in the
     * view's schema: {@code UPDATED} for a row that the view has, else {@code DELETED}.
     * Relationships follow the nodes that exist and precede the deleted nodes, so the changes can
     * be applied in batches. All their keys are in memory, so check {@link #distanceFrom} first.
     *
     * @param visitor returns whether to continue
     * @return false if the visitor stopped, or if the branch of the commit was deleted
     */
    public boolean eachChangeFrom(Commit.Lineage other, Predicate<Change> visitor) {
        return new CommitPath(context, other, open, lineage()).eachChange(visitor);
    }

    /**
     * Finds the first node or relationship that meets a condition, among those that changed after a
     * commit. The search reads only the log.
     */
    public Optional<EntityKey> findChangedSince(
            CommitTimestamp after, Predicate<EntityKey> condition) {
        var found = new ArrayList<EntityKey>();
        var _ =
                History.eachChangedSince(
                        branchOverlay,
                        after,
                        ref -> {
                            if (!ref.isHidden() && schema().find(ref.type()).isPresent()) {
                                Optional.of(rowMapper.key(ref))
                                        .filter(condition)
                                        .ifPresent(found::add);
                            }
                            return found.isEmpty();
                        });
        return found.stream().findFirst();
    }

    /**
     * The address of exactly this state. A commit identifies its branch by number, so the address
     * stays valid while any branch, tag or release shows the commit, whatever happens to names.
     */
    public ViewAddress.AtCommit address() {
        return new ViewAddress.AtCommit(commit());
    }

    /**
     * The address of the state that this view's history had at the end of a millisecond.
     *
     * @throws HedgerowException COMMIT_NOT_FOUND for a time before the graph was created
     */
    public ViewAddress.AtCommit addressAt(Instant time) {
        CommitTimestamp end = CommitTimestamp.endOf(time).min(commit());
        return History.log(open, Optional.of(end.next()), 1).stream()
                .findFirst()
                .map(last -> new ViewAddress.AtCommit(last.id()))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.COMMIT_NOT_FOUND,
                                "The graph did not exist at %s: choose a later time"
                                        .formatted(time)));
    }

    /**
     * Groups the commits that a merge would bring into this view, oldest first. A new round begins
     * wherever the source branch has merged the target. Beyond {@code max} rounds, the oldest ones
     * count as one.
     */
    public List<MergePreview.Round> rounds(MergeRequest merge, int max) {
        return MissingCommits.rounds(context, merge, branchOverlay, max);
    }

    /**
     * The nodes and relationships that this commit of main lacks, as inserts of their last stored
     * values on any branch. It reads the whole history, and charges the current account.
     */
    public List<Change> deletedRows() {
        return DeletedRows.of(context, open);
    }

    /** See {@link Graph#hashKey}. */
    public HashKey hashKey() {
        return GraphKeys.hashKey(open.now(), context.id());
    }

    /** The schema of the branch at this commit. */
    public Schema schema() {
        return rowMapper.schema();
    }

    /**
     * The computed vector of a text. Vectors belong to no commit: a view has those that were stored
     * when it was opened.
     *
     * @param model identifies the function from texts to vectors
     * @param dimensions 0 for any
     */
    public Optional<VectorValue> vector(String model, String text, int dimensions) {
        return StoredVectors.find(open.now(), context.id(), model, text, dimensions);
    }

    /** A number that grows whenever computed vectors are stored; 0 if none ever were. */
    public long vectorGeneration() {
        return StoredVectors.generation(open.now(), context.id());
    }

    /**
     * Returns a filter that accepts the {@link String#hashCode} of every text that was embedded
     * after a generation. The filter can have false positives.
     */
    public IntPredicate embeddedSince(long generation) {
        return StoredVectors.addedSince(open.now(), context.id(), generation);
    }

    /** Returns the node, if it exists. Key values can be unparsed, as in a loaded row. */
    public Optional<Node> node(EntityKey.NodeKey key) {
        NodeRef ref = keys.ref(key);
        return branchOverlay.get(space -> space.node(ref)).map(entry -> rowMapper.node(ref, entry));
    }

    /** Returns the relationship, if it exists. Key values can be unparsed, as in a loaded row. */
    public Optional<Edge> edge(EntityKey.EdgeKey key) {
        EdgeRef ref = keys.ref(key);
        return branchOverlay.get(space -> space.edge(ref)).map(entry -> rowMapper.edge(ref, entry));
    }

    /** All nodes of a type, ordered by key. */
    public Iterable<Node> nodes(NodeType type) {
        return mapped(branchOverlay.scan(space -> space.nodes(type.number())), rowMapper::node);
    }

    /** At most {@code limit} nodes of a type after the key. */
    public List<Node> nodes(NodeType type, Optional<EntityKey.NodeKey> after, int limit) {
        Optional<NodeRef> start = after.map(keys::ref);
        Iterable<Entry> scan =
                branchOverlay.scan(
                        space ->
                                start.map(ref -> space.nodes(type.number()).after(space.node(ref)))
                                        .orElse(space.nodes(type.number())),
                        page(limit));
        return first(mapped(scan, rowMapper::node), limit);
    }

    /** All relationships of a type, ordered by source and target. */
    public Iterable<Edge> edges(EdgeType type) {
        return mapped(branchOverlay.scan(space -> space.edges(type.number())), rowMapper::edge);
    }

    /**
     * Splits the rows of the type into consecutive ranges. A large type has two ranges of similar
     * size, for two parallel readers.
     */
    public List<RowRange> ranges(EntityType type) {
        return RowBatches.ranges(branchOverlay, type).stream()
                .map(keys -> new RowRange(type, keys))
                .toList();
    }

    /**
     * Passes the selected fields of every row of the range to the sink, ordered by key. The first
     * field is column 0.
     */
    public void each(RowRange range, List<RowField> parts, ColumnSink columnSink) {
        var rows = new RowProjector(range.type(), parts, columnSink);
        try (var entryBatches = RowBatches.of(branchOverlay, range.type(), range.keys())) {
            for (EntryBatch entryBatch = entryBatches.next();
                    entryBatch.size() > 0;
                    entryBatch = entryBatches.next()) {
                rows.emit(entryBatch);
            }
        }
    }

    /** Passes the selected fields of every row of the type to the sink. */
    public void each(EntityType type, List<RowField> parts, ColumnSink columnSink) {
        if (!loaded.each(type, parts, columnSink)) {
            ranges(type).forEach(range -> each(range, parts, columnSink));
        }
    }

    /** Lets scans of whole types read the rows of a load, if this view shows exactly its commit. */
    public void use(FirstLoad load) {
        if (load.graph().equals(context.id())
                && load.commit().equals(commit())
                && load.epoch() == lineage().epoch()) {
            loaded = load.rows();
        }
    }

    /** The outgoing relationships of a type. */
    public Iterable<Edge> outgoing(EntityKey.NodeKey node, EdgeType type) {
        NodeRef ref = keys.ref(node);
        return mapped(
                branchOverlay.scan(space -> space.outgoing(type.number(), ref.key())),
                rowMapper::edge);
    }

    /** The incoming relationships of a type. */
    public Iterable<Edge> incoming(EntityKey.NodeKey node, EdgeType type) {
        NodeRef ref = keys.ref(node);
        return mapped(
                branchOverlay.scan(space -> space.incoming(type.number(), ref.key())),
                entry -> {
                    EdgeRef edge = GraphKeys.incoming(entry.key());
                    return branchOverlay
                            .get(space -> space.edge(edge))
                            .map(row -> rowMapper.edge(edge, row))
                            .orElseThrow();
                });
    }

    /**
     * At most {@code limit} nodes of a type with these values, after the given key, ordered by key.
     * An index over some of the properties makes the search fast; without an index it reads all
     * nodes of the type.
     *
     * @param values unparsed values as in a loaded row, by property name; null finds nodes without
     *     a value
     * @throws HedgerowException INVALID_REQUEST for a property or value that the type cannot have
     */
    public List<Node> find(
            NodeType type,
            Map<String, @Nullable Object> values,
            Optional<EntityKey.NodeKey> after,
            int limit) {
        return finder().find(type, values, after.map(keys::ref), limit).stream()
                .map(found -> rowMapper.node((NodeRef) found.ref(), found.entry()))
                .toList();
    }

    /** Finds the relationships of a type with these values, as the overload for nodes does. */
    public List<Edge> find(
            EdgeType type,
            Map<String, @Nullable Object> values,
            Optional<EntityKey.EdgeKey> after,
            int limit) {
        return finder().find(type, values, after.map(keys::ref), limit).stream()
                .map(found -> rowMapper.edge((EdgeRef) found.ref(), found.entry()))
                .toList();
    }

    /**
     * At most {@code limit} nodes with these values, of all types that implement the interface,
     * ordered by type and key.
     */
    public List<Node> find(InterfaceType type, Map<String, @Nullable Object> values, int limit) {
        var all = new ArrayList<Node>();
        for (NodeType each : schema().implementing(type)) {
            all.addAll(find(each, values, Optional.empty(), limit - all.size()));
        }
        return all;
    }

    /**
     * The number of nodes or relationships of the type, from stored counters and without a scan.
     */
    public long count(EntityType type) {
        long erased =
                ErasedRows.edits(open.now(), context.id()) == 0
                        ? 0
                        : branchOverlay
                                .lineage()
                                .downwards()
                                .mapToLong(each ->
                                        ErasedRows.counted(
                                                open.now(), context.id(), each, type.number()))
                                .sum();
        return branchOverlay.count(type) - erased;
    }

    /** The number of all nodes and relationships. */
    public long count() {
        return Stream.<EntityType>concat(schema().nodes().stream(), schema().edges().stream())
                .mapToLong(this::count)
                .sum();
    }

    /**
     * Writes all nodes and then all relationships as rows that can be loaded again. Returns their
     * number.
     */
    public long export(RowWriter writer) {
        long before = writer.rows();
        for (NodeType type : schema().nodes()) {
            nodes(type).forEach(node -> writer.write(rowMapper.row(node)));
        }
        for (EdgeType type : schema().edges()) {
            edges(type).forEach(edge -> writer.write(rowMapper.row(edge)));
        }
        return writer.rows() - before;
    }

    /** The stored queries, as rows that can be loaded again. */
    public List<Row> storedQueries() {
        var rows = new ArrayList<Row>();
        nodes(schema().node(Schema.QUERIES).orElseThrow())
                .forEach(node -> rows.add(rowMapper.row(node)));
        return rows;
    }

    /** The rows of a load that empties a type. They are read on demand. */
    public Iterator<Row> deletions(EntityType type) {
        return mapped(
                        branchOverlay.scan(space -> space.rows(type)),
                        entry ->
                                RowMapper.row(
                                        schema(),
                                        rowMapper.change(
                                                Change.Kind.DELETED,
                                                GraphKeys.ref(type, entry.key()),
                                                null,
                                                null)))
                .iterator();
    }

    /** The records of the migrations that the view has had, ordered by number. */
    public List<AppliedMigration> migrations() {
        return MigrationRecords.applied(branchOverlay);
    }

    /** The datasets, ordered by name. */
    public List<Dataset> datasets() {
        try (var datasets = new Datasets(context, branchOverlay, rowMapper)) {
            return datasets.list();
        }
    }

    /**
     * Passes the rows to which the files of a dataset can refer: those that it has imported, as it
     * last read them, and the other rows of the graph.
     *
     * @param types of nodes or relationships. An open graph passes only nodes, with a label as
     *     their type
     * @param action also receives whether a sync of the row's table can delete it
     */
    public void eachImportTarget(
            String dataset, Set<String> types, BiConsumer<Row, Boolean> action) {
        try (var datasets = new Datasets(context, branchOverlay, rowMapper)) {
            datasets.eachTarget(dataset, types, action);
        }
    }

    /**
     * Passes the values of each row of some {@linkplain Dataset#nameOf tables}, for a comparison
     * with files: what the dataset last read, or else what the graph has. A property of which only
     * a decision is left is an empty string. A relationship also has the values of its ends, under
     * {@link Dataset#FROM} or {@link Dataset#TO} and their names.
     */
    public void eachTableRow(
            String dataset, Set<String> tables, BiConsumer<String, Map<String, Object>> action) {
        try (var datasets = new Datasets(context, branchOverlay, rowMapper)) {
            datasets.eachRow(dataset, tables, action);
        }
    }

    private static int page(int limit) {
        return Math.clamp(limit, 1, dev.hedgerow.store.Reader.PAGE);
    }

    private static <T> List<T> first(Iterable<T> all, int limit) {
        var first = new ArrayList<T>();
        for (Iterator<T> i = all.iterator(); first.size() < limit && i.hasNext(); ) {
            first.add(i.next());
        }
        return first;
    }

    private static <T> Iterable<T> mapped(Iterable<Entry> entries, Function<Entry, T> mapping) {
        return () -> {
            Iterator<Entry> iterator = entries.iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return iterator.hasNext();
                }

                @Override
                public T next() {
                    return mapping.apply(iterator.next());
                }
            };
        };
    }

    @Override
    public void close() {
        open.close();
    }

    /** Consecutive rows of a type. Every view of the same timestamp can read them. */
    public static final class RowRange {
        private final EntityType type;
        private final KeyRange keys;

        public RowRange(EntityType type, KeyRange keys) {
            this.type = type;
            this.keys = keys;
        }

        public EntityType type() {
            return type;
        }

        public KeyRange keys() {
            return keys;
        }
    }

    private Finder finder() {
        return new Finder(branchOverlay, rowMapper, ErasedRows.edits(open.now(), context.id()) > 0);
    }
}
