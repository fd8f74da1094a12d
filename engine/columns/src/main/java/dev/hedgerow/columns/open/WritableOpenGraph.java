package dev.hedgerow.columns.open;

import dev.hedgerow.columns.read.ColumnDocuments;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.columns.table.WritableTables;
import dev.hedgerow.columns.table.WrittenRows;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.search.Searcher;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The workspace of a statement on an open graph. Changes are buffered, and applied to the tables
 * only before a scan.
 */
public final class WritableOpenGraph implements WritableTables {
    private final OpenTables base;
    private final SearchIndexes.OfGraph indexes;
    private final OpenWriter writer;
    private final OpenReadLog reads;
    private OpenGraph data;
    private PendingEntities pending;
    private boolean isFinished;

    public WritableOpenGraph(OpenTables base, SearchIndexes.OfGraph indexes, Ids ids) {
        this.indexes = indexes;
        this.base = base;
        reads = new OpenReadLog(base);
        data = new OpenGraph(base, indexes);
        pending = new PendingEntities(base);
        writer = new OpenWriter(this, base.schema(), ids);
    }

    @Override
    public Tables finish() {
        Tables tables = apply().tables();
        isFinished = true;
        return tables;
    }

    @Override
    public WrittenRows changes(boolean isOnDemand) {
        return writer.written().changes(base, data.tables(), isOnDemand);
    }

    @Override
    public Optional<String> updatedType(int rowsMin) {
        return writer.written().size() < rowsMin
                ? Optional.empty()
                : writer.written().updatedType(base, data.tables());
    }

    @Override
    public void skipReadSet() {
        reads.skip();
    }

    @Override
    public ReadSet reads(CommitTimestamp at) {
        return reads.readSet(at);
    }

    OpenReadLog log() {
        return reads;
    }

    /** The graph without the pending changes. */
    OpenGraph data() {
        return data;
    }

    PendingEntities pending() {
        return pending;
    }

    /** Ends the statement if it was cancelled or its deadline has passed. */
    void check() {
        writer.check();
    }

    /** Applies the pending changes to the tables. */
    OpenGraph apply() {
        if (!pending.editor().isEmpty()) {
            writer.beforeApply();
            data = new OpenGraph(pending.editor().build(writer::check), indexes);
            pending = new PendingEntities(data.tables());
        }
        return data;
    }

    /** The pending state of an entity; null if the tables have its present labels. */
    @Nullable OpenEntity changed(boolean isNode, long number) {
        return pending.editor().table(isNode).changed().get((int) number);
    }

    /**
     * The same for a reader, who cannot see a deleted entity except in the result of the statement.
     */
    @Nullable OpenEntity read(boolean isNode, long number) {
        reads.add(isNode, (int) number);
        OpenEntity changed = changed(isNode, number);
        if (!isFinished
                && (changed == null
                        ? data.tables().table(isNode).code((int) number) < 0
                        : changed.isDeleted())) {
            throw CypherError.DELETED_ENTITY_ACCESS.of(
                    "The %s %s was deleted by this query. Read or change it before the DELETE."
                            .formatted(
                                    isNode ? "node" : "relationship", writer.id(isNode, number)));
        }
        return changed;
    }

    @Override
    public Searcher searcher(IndexDefinition index, ResourceAccount account) {
        ColumnDocuments.read(index, this);
        return apply().searcher(index, account);
    }

    @Override
    public GraphVocabulary vocabulary() {
        return apply().vocabulary();
    }

    @Override
    public Optional<GraphWriter> writer() {
        return Optional.of(writer);
    }

    @Override
    public NodeSet nodes(Predicate<Set<String>> labels) {
        return new WritableEntities.Nodes(this, labels);
    }

    @Override
    public RelationshipSet relationships(Predicate<Set<String>> types) {
        return new WritableEntities.Relationships(this, types);
    }

    @Override
    public PropertyReader nodeProperty(String name) {
        return node -> property(true, node, name);
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return relationship -> property(false, relationship, name);
    }

    private @Nullable Object property(boolean isNode, long number, String name) {
        var _ = read(isNode, number);
        return pending.editor().table(isNode).properties().get((int) number, name);
    }

    @Override
    public Set<String> labels(long node) {
        OpenEntity changed = read(true, node);
        return changed == null ? data.labels(node) : new LinkedHashSet<>(changed.labels());
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        return properties(true, node);
    }

    @Override
    public String type(long relationship) {
        OpenEntity changed = changed(false, relationship);
        return changed == null ? data.type(relationship) : changed.labels().getFirst();
    }

    @Override
    public long source(long relationship) {
        OpenEntity changed = changed(false, relationship);
        return changed == null ? data.source(relationship) : changed.source();
    }

    @Override
    public long target(long relationship) {
        OpenEntity changed = changed(false, relationship);
        return changed == null ? data.target(relationship) : changed.target();
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        return properties(false, relationship);
    }

    private Map<String, Object> properties(boolean isNode, long number) {
        var _ = read(isNode, number);
        return pending.editor().table(isNode).properties().of((int) number);
    }

    @Override
    public String nodeId(long node) {
        return writer.id(true, node).toString();
    }

    @Override
    public String relationshipId(long relationship) {
        return writer.id(false, relationship).toString();
    }

    @Override
    public long numericNodeId(long node) {
        return data.tables().nodes().numericId(writer.id(true, node), (int) node);
    }

    @Override
    public boolean hasAmbiguousId(long node) {
        return data.tables().nodes().isAmbiguous(writer.id(true, node), (int) node);
    }

    @Override
    public long numericRelationshipId(long relationship) {
        return data.tables()
                .relationships()
                .numericId(writer.id(false, relationship), (int) relationship);
    }
}
