package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.ColumnDocuments;
import dev.hedgerow.columns.read.ElementIds;
import dev.hedgerow.columns.read.NumericIds;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.columns.table.WritableTables;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.search.Searcher;
import java.util.LinkedHashSet;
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
    private final Set<EntityKey> changed = new LinkedHashSet<>();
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
    public List<Change> changes() {
        var rows = new ChangedRows(base, tables);
        return isCompact ? rows.onDemand(changed) : rows.changes(changed);
    }

    @Override
    public ReadSet reads(CommitTimestamp at) {
        return reads.readSet(at);
    }

    @Override
    public List<EntityKey> touched() {
        return List.copyOf(changed);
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

    /** Records that an entity changes. */
    void addChanged(EntityKey key) {
        changed.add(key);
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

    /** The state of a node, also when it has no pending change. */
    PendingEntity node(long number) {
        PendingEntity known = pending.node(number);
        if (known != null) {
            return known;
        }
        NodeTable table = tables.nodes().get(TablesGraph.typeOrdinal(number));
        int row = TablesGraph.row(number);
        var stored = PendingEntity.stored(table.identity(row), table.values(row), table, row);
        return table.rows().exists(row) ? stored : stored.withoutRow();
    }

    /** The key of a node that is not deleted. It decodes no other column. */
    EntityKey.NodeKey readableKey(long number) {
        NodeTable table = tables.nodes().get(TablesGraph.typeOrdinal(number));
        int row = TablesGraph.row(number);
        return pending.node(number) == null && table.rows().exists(row)
                ? table.identity(row)
                : (EntityKey.NodeKey) readable(node(number)).key();
    }

    /** The state of a relationship, also when it has no pending change. */
    PendingEntity relationship(long number) {
        PendingEntity known = pending.relationship(number);
        if (known != null) {
            return known;
        }
        EdgeTable table = tables.edges().get(TablesGraph.typeOrdinal(number));
        int row = TablesGraph.row(number);
        var stored =
                PendingEntity.stored(tables.identity(table, row), table.values(row), table, row);
        return table.rows().exists(row) ? stored : stored.withoutRow();
    }

    /** Refuses to read a deleted entity, except for the result of the statement. */
    PendingEntity readable(PendingEntity entity) {
        if (entity.isDeleted() && !finished) {
            throw CypherError.DELETED_ENTITY_ACCESS.of(
                    "%s was deleted by this query.".formatted(entity.key()));
        }
        return entity;
    }

    /** Reads a node; null when the tables have its present state. */
    @Nullable PendingEntity readChangedNode(long number) {
        reads.addNode(number);
        int row = TablesGraph.row(number);
        boolean changed =
                pending.node(number) != null
                        || !tables.nodes().get(TablesGraph.typeOrdinal(number)).rows().exists(row);
        return changed ? readable(node(number)) : null;
    }

    /** Reads a relationship; null when the tables have its present state. */
    @Nullable PendingEntity readChangedRelationship(long number) {
        reads.addRelationship(number);
        int row = TablesGraph.row(number);
        boolean changed =
                pending.relationship(number) != null
                        || !tables.edges().get(TablesGraph.typeOrdinal(number)).rows().exists(row);
        return changed ? readable(relationship(number)) : null;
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
        return new WritableProperty(this, true, name);
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return new WritableProperty(this, false, name);
    }

    @Override
    public Set<String> labels(long node) {
        var _ = readChangedNode(node);
        return data.labels(node);
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        reads.addNode(node);
        return readable(node(node)).properties();
    }

    @Override
    public String type(long relationship) {
        return data.type(relationship);
    }

    @Override
    public long source(long relationship) {
        long[] ends = pending.ends(relationship);
        return ends == null ? data.source(relationship) : ends[0];
    }

    @Override
    public long target(long relationship) {
        long[] ends = pending.ends(relationship);
        return ends == null ? data.target(relationship) : ends[1];
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        reads.addRelationship(relationship);
        return readable(relationship(relationship)).properties();
    }

    @Override
    public String nodeId(long node) {
        // the locks of a MERGE ask for the ids of its ends, whose values are not needed
        return pending.node(node) == null
                ? ElementIds.of(
                        tables.nodes()
                                .get(TablesGraph.typeOrdinal(node))
                                .identity(TablesGraph.row(node)))
                : ElementIds.of((EntityKey.NodeKey) node(node).key());
    }

    @Override
    public String relationshipId(long relationship) {
        return ElementIds.of(
                tables.edges().get(TablesGraph.typeOrdinal(relationship)).type(),
                (EntityKey.EdgeKey) relationship(relationship).key());
    }

    @Override
    public long numericNodeId(long node) {
        return NumericIds.of(tables, (EntityKey.NodeKey) node(node).key(), node);
    }

    @Override
    public long numericRelationshipId(long relationship) {
        return NumericIds.of(relationshipId(relationship));
    }
}
