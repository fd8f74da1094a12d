package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.TextMatch;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.search.Searcher;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Implements the graph interface of the query engine on the tables of an open graph. The number of
 * an entity is its row.
 */
public final class OpenGraph implements GraphData {
    /** Label sets with fewer entities do not affect plans. */
    private static final int COUNTED_MIN = 16;

    private final OpenTables tables;
    private final OpenVocabulary vocabulary;
    private final Set<String> nodeIndexes;
    private final Set<String> relationshipIndexes;

    private final SearchIndexes.OfGraph indexes;

    public OpenGraph(OpenTables tables, SearchIndexes.OfGraph indexes) {
        this.indexes = indexes;
        this.tables = tables;
        this.vocabulary = new OpenVocabulary(tables);
        nodeIndexes = tables.schema().indexed(true);
        relationshipIndexes = tables.schema().indexed(false);
    }

    /** What the id of a node was derived from; see {@link OpenRow}. */
    public List<String> identity(long node) {
        return new OpenTable.Identities(tables.nodes()).of((int) node);
    }

    OpenTables tables() {
        return tables;
    }

    @Override
    public Searcher searcher(IndexDefinition index, ResourceAccount account) {
        return indexes.searcher(index, new OpenDocuments(index, this), account);
    }

    @Override
    public GraphVocabulary vocabulary() {
        return vocabulary;
    }

    /** It changes when a label set or a type grows or shrinks past a power of four. */
    @Override
    public long statisticsClass() {
        return 31 * statisticsClass(tables.nodes()) + statisticsClass(tables.relationships());
    }

    private static long statisticsClass(OpenTable table) {
        int[] counts = table.layout().counts();
        long hash = 0;
        for (int code = 0; code < counts.length; code++) {
            hash +=
                    counts[code] < COUNTED_MIN
                            ? 0
                            : Hashes.wide(
                                    32L * table.layout().labels().labels(code).hashCode()
                                            + Integer.numberOfLeadingZeros(counts[code]) / 2);
        }
        return hash;
    }

    OpenEntities entities(boolean ofNodes, Predicate<Set<String>> labels) {
        return ofNodes
                ? new OpenEntities.Nodes(tables.nodes(), nodeIndexes, labels)
                : new OpenRelationships(tables, relationshipIndexes, labels);
    }

    @Override
    public NodeSet nodes(Predicate<Set<String>> labels) {
        return (NodeSet) entities(true, labels);
    }

    @Override
    public RelationshipSet relationships(Predicate<Set<String>> types) {
        return (RelationshipSet) entities(false, types);
    }

    @Override
    public PropertyReader nodeProperty(String name) {
        return reader(tables.nodes().properties(), name);
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return reader(tables.relationships().properties(), name);
    }

    private static PropertyReader reader(PropertyColumns properties, String name) {
        Column column = properties.columns().get(name);
        return column == null
                ? entity -> properties.get((int) entity, name)
                : new ColumnReader(column);
    }

    private static final class ColumnReader implements PropertyReader {
        private final Column column;

        /** Threads may race, because they compute the same. */
        private @Nullable Boolean isNumeric;

        ColumnReader(Column column) {
            this.column = column;
        }

        @Override
        public @Nullable Object get(long entity) {
            return column.stored((int) entity);
        }

        @Override
        public boolean isNumeric() {
            boolean known = isNumeric == null ? column.isNumeric() : isNumeric;
            isNumeric = known;
            return known;
        }

        @Override
        public void read(long[] entities, int count, ValueVector into) {
            column.read(entities, count, into);
        }

        @Override
        public @Nullable TextCodes codes(long[] entities, int count, int[] into) {
            return column.codes(entities, count, into);
        }

        @Override
        public int select(long[] entities, int count, TextMatch match, int[] rows) {
            return column.select(entities, count, match, rows);
        }
    }

    @Override
    public Set<String> labels(long node) {
        return tables.nodes().labels((int) node);
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        return tables.nodes().properties().of((int) node);
    }

    @Override
    public String type(long relationship) {
        return tables.relationships().labels((int) relationship).iterator().next();
    }

    @Override
    public long source(long relationship) {
        return tables.relationships().source((int) relationship);
    }

    @Override
    public long target(long relationship) {
        return tables.relationships().target((int) relationship);
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        return tables.relationships().properties().of((int) relationship);
    }

    @Override
    public String nodeId(long node) {
        return tables.nodes().id((int) node).toString();
    }

    @Override
    public String relationshipId(long relationship) {
        return tables.relationships().id((int) relationship).toString();
    }

    @Override
    public long numericNodeId(long node) {
        return tables.nodes().numericId(tables.nodes().id((int) node), (int) node);
    }

    @Override
    public boolean hasAmbiguousId(long node) {
        return tables.nodes().isAmbiguous(tables.nodes().id((int) node), (int) node);
    }

    @Override
    public long numericRelationshipId(long relationship) {
        return tables.relationships()
                .numericId(tables.relationships().id((int) relationship), (int) relationship);
    }
}
