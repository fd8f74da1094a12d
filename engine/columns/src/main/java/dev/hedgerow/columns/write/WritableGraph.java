package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.ColumnDocuments;
import dev.hedgerow.columns.read.ElementIds;
import dev.hedgerow.columns.read.NumericIds;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.TablePatch;
import dev.hedgerow.columns.table.WritableTables;
import dev.hedgerow.columns.table.WrittenRows;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.search.Searcher;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The private workspace of one write statement. Changes are buffered, and applied to copy-on-write
 * tables before a read that depends on them (read-your-writes). Confined to one thread.
 */
public final class WritableGraph implements WritableTables {
    private final GraphTables base;
    private final SearchIndexes.OfGraph indexes;
    private final ReadLog reads;
    private final EntityWriter writer;
    private final ChangedRows changed = new ChangedRows();
    private GraphTables tables;
    private TablesGraph data;
    private PendingChanges pending;
    private Runnable check = () -> {};
    private boolean finished;
    private boolean isCompact;

    public WritableGraph(GraphTables base, SearchIndexes.OfGraph indexes, Ids ids) {
        this.indexes = indexes;
        this.base = base;
        this.reads = new ReadLog(base);
        this.writer = new EntityWriter(this, ids);
        this.tables = base;
        this.data = new TablesGraph(base, indexes);
        this.pending = new PendingChanges(base);
    }

    @Override
    public GraphTables finish() {
        apply();
        finished = true;
        return tables;
    }

    @Override
    public WrittenRows changes(boolean isOnDemand) {
        return changed.changes(base, tables, isCompact || isOnDemand);
    }

    @Override
    public Optional<String> updatedType(int rowsMin) {
        return changed.size() < rowsMin ? Optional.empty() : changed.updatedType(base, tables);
    }

    @Override
    public void skipReadSet() {
        reads.skip();
    }

    @Override
    public ReadSet reads(CommitTimestamp at) {
        return reads.readSet(at);
    }

    ReadLog reads() {
        return reads;
    }

    /** The tables without pending changes. */
    TablesGraph data() {
        return data;
    }

    GraphTables tables() {
        return tables;
    }

    PendingChanges pending() {
        return pending;
    }

    /** The entities that the statement has written. */
    ChangedRows changed() {
        return changed;
    }

    void begin(Runnable checkDeadline) {
        check = checkDeadline;
    }

    /** Ends the statement if it was cancelled or its deadline has passed. */
    void check() {
        check.run();
    }

    /** Applies the pending changes to the tables. */
    TablesGraph apply() {
        if (!pending.isEmpty()) {
            tables = pending.apply(check);
            data = new TablesGraph(tables, indexes);
            pending = new PendingChanges(tables);
        }
        return data;
    }

    /** Leaves the changes only in the columns. */
    void compact() {
        var _ = apply();
        isCompact = true;
    }

    /** The number of a node, or {@link #NONE}. */
    long find(EntityKey.NodeKey key) {
        Long number = pending.number(key);
        if (number != null) {
            return number;
        }
        int row = tables.find(key);
        return row < 0 ? NONE : TablesGraph.base(tables.nodeType(key.type())) | row;
    }

    /** The same; the node, or its absence, joins the read set. */
    long read(EntityKey.NodeKey key) {
        long number = find(key);
        if (number == NONE) {
            reads.addAbsent(key);
        } else {
            reads.addNode(number);
        }
        return number;
    }

    boolean exists(boolean isNode, long number) {
        return pending.table(isNode, number).exists(TablesGraph.row(number));
    }

    /** The key of an entity, also of a deleted one. */
    EntityKey key(boolean isNode, long number) {
        TablePatch.Added added = pending.table(isNode, number).added(TablesGraph.row(number));
        return added != null
                ? added.key()
                : tables.identity(
                        tables.table(isNode, TablesGraph.typeOrdinal(number)),
                        TablesGraph.row(number));
    }

    /** The table of an entity. It refuses a deleted one, except for the result of the statement. */
    TablePatch readable(boolean isNode, long number) {
        if (!finished && !exists(isNode, number)) {
            throw CypherError.DELETED_ENTITY_ACCESS.of(
                    "%s was deleted by this query. Read or change it before the DELETE."
                            .formatted(key(isNode, number)));
        }
        return pending.table(isNode, number);
    }

    /** The same; the entity joins the read set. */
    TablePatch read(boolean isNode, long number) {
        if (isNode) {
            reads.addNode(number);
        } else {
            reads.addRelationship(number);
        }
        return readable(isNode, number);
    }

    private @Nullable Object property(boolean isNode, long number, String name) {
        TablePatch table = read(isNode, number);
        int column = table.column(name);
        return column < 0 ? null : table.get(TablesGraph.row(number), column);
    }

    private Map<String, Object> properties(boolean isNode, long number) {
        TablePatch table = read(isNode, number);
        List<Property> all = table.type().properties();
        var properties = new LinkedHashMap<String, Object>();
        for (int i = 0; i < all.size(); i++) {
            Object value = table.get(TablesGraph.row(number), i);
            if (value != null) {
                properties.put(all.get(i).name(), value);
            }
        }
        return properties;
    }

    private long end(long relationship, boolean isSource) {
        TablePatch table = pending.table(false, relationship);
        TablePatch.Added added = table.added(TablesGraph.row(relationship));
        if (added == null) {
            return isSource ? data.source(relationship) : data.target(relationship);
        }
        return TablesGraph.base(tables.nodeType(((EdgeType) table.type()).end(isSource).name()))
                | (isSource ? added.source() : added.target());
    }

    @Override
    public Searcher searcher(IndexDefinition index, ResourceAccount account) {
        ColumnDocuments.read(index, this);
        return apply().searcher(index, account);
    }

    @Override
    public GraphVocabulary vocabulary() {
        return data.vocabulary();
    }

    @Override
    public Optional<GraphWriter> writer() {
        return Optional.of(writer);
    }

    @Override
    public NodeSet nodes(Predicate<Set<String>> labels) {
        return new WritableNodes(this, labels);
    }

    @Override
    public RelationshipSet relationships(Predicate<Set<String>> types) {
        return new WritableRelationships(this, types);
    }

    @Override
    public PropertyReader nodeProperty(String name) {
        return node -> property(true, node, name);
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return relationship -> property(false, relationship, name);
    }

    @Override
    public Set<String> labels(long node) {
        var _ = read(true, node);
        return data.labels(node);
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        return properties(true, node);
    }

    @Override
    public String type(long relationship) {
        return data.type(relationship);
    }

    @Override
    public long source(long relationship) {
        return end(relationship, true);
    }

    @Override
    public long target(long relationship) {
        return end(relationship, false);
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        return properties(false, relationship);
    }

    @Override
    public String nodeId(long node) {
        return ElementIds.of((EntityKey.NodeKey) key(true, node));
    }

    @Override
    public String relationshipId(long relationship) {
        return ElementIds.of(
                tables.edges().get(TablesGraph.typeOrdinal(relationship)).type(),
                (EntityKey.EdgeKey) key(false, relationship));
    }

    @Override
    public long numericNodeId(long node) {
        return NumericIds.of(tables, (EntityKey.NodeKey) key(true, node), node);
    }

    @Override
    public boolean hasAmbiguousId(long node) {
        return NumericIds.isAmbiguous(tables, (EntityKey.NodeKey) key(true, node), node);
    }

    @Override
    public long numericRelationshipId(long relationship) {
        return NumericIds.of(tables, relationshipId(relationship));
    }
}
