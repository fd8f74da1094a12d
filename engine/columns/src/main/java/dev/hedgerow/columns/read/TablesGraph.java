package dev.hedgerow.columns.read;

import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.EntityTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.TextMatch;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.search.Searcher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements the graph interface of the query engine on tables in memory. The number of a node or
 * relationship has the ordinal of its type in the upper 32 bits and its row in the lower ones.
 */
public final class TablesGraph implements GraphData {
    private final GraphTables tables;
    private final SchemaVocabulary vocabulary;
    private final List<Set<String>> labels = new ArrayList<>();
    private final List<Set<String>> types = new ArrayList<>();

    /** The {@link #base} of the nodes at both ends, by the ordinal of the relationship's type. */
    private final long[] sources;

    private final long[] targets;

    private final Loops loops;

    private final SearchIndexes.OfGraph indexes;

    public TablesGraph(GraphTables tables, SearchIndexes.OfGraph indexes) {
        this.indexes = indexes;
        this.tables = tables;
        this.vocabulary = new SchemaVocabulary(tables.schema());
        for (NodeTable table : tables.nodes()) {
            var all = new LinkedHashSet<String>();
            all.add(table.type().name());
            all.addAll(table.type().interfaces());
            labels.add(all);
        }
        this.sources = new long[tables.edges().size()];
        this.targets = new long[sources.length];
        this.loops = new Loops(tables);
        for (int i = 0; i < sources.length; i++) {
            EdgeType type = tables.edges().get(i).type();
            types.add(Set.of(type.declaredName()));
            sources[i] = base(tables.nodeType(type.from().name()));
            targets[i] = base(tables.nodeType(type.to().name()));
        }
    }

    /** Returns the ordinal of the type of a node or relationship. */
    public static int typeOrdinal(long number) {
        return (int) (number >>> 32);
    }

    public static int row(long number) {
        return (int) number;
    }

    public static long base(int type) {
        return (long) type << 32;
    }

    GraphTables tables() {
        return tables;
    }

    @Override
    public Searcher searcher(IndexDefinition index, ResourceAccount account) {
        return indexes.searcher(index, new TableDocuments(index, this), account);
    }

    @Override
    public GraphVocabulary vocabulary() {
        return vocabulary;
    }

    /** It changes when a type grows or shrinks past a power of four. */
    @Override
    public long statisticsClass() {
        return Stream.<EntityTable>concat(tables.nodes().stream(), tables.edges().stream())
                .mapToLong(each -> Integer.numberOfLeadingZeros(each.rows().count()) / 2)
                .reduce(0, (hash, magnitude) -> 31 * hash + magnitude);
    }

    @Override
    public NodeSet nodes(Predicate<Set<String>> condition) {
        var selected = new boolean[tables.nodes().size()];
        for (int i = 0; i < selected.length; i++) {
            selected[i] = condition.test(labels.get(i));
        }
        return new SelectedNodes(tables, selected);
    }

    @Override
    public RelationshipSet relationships(Predicate<Set<String>> condition) {
        var selected = new boolean[tables.edges().size()];
        for (int i = 0; i < selected.length; i++) {
            selected[i] = condition.test(types.get(i));
        }
        return new SelectedRelationships(tables, selected, loops);
    }

    /** Reads a property from the column of each type that has it. */
    private static final class ColumnReader implements PropertyReader {
        private final @Nullable Column[] columns;

        ColumnReader(@Nullable Column[] columns) {
            this.columns = columns;
        }

        @Override
        public @Nullable Object get(long entity) {
            Column column = columns[typeOrdinal(entity)];
            return column == null ? null : column.get(row(entity));
        }

        @Override
        public boolean isNumeric() {
            for (Column column : columns) {
                if (column != null && !column.isNumeric()) {
                    return false;
                }
            }
            return true;
        }

        /** The column of some entities if all have the same type, else null. */
        private @Nullable Column column(long[] entities, int count) {
            long differing = 0;
            for (int i = 0; i < count; i++) {
                differing |= entities[i] ^ entities[0];
            }
            if (count > 0 && entities[0] != NONE && typeOrdinal(differing) == 0) {
                return columns[typeOrdinal(entities[0])];
            }
            int type = -1;
            for (int i = 0; i < count; i++) {
                if (entities[i] != NONE && typeOrdinal(entities[i]) != type) {
                    if (type >= 0) {
                        return null;
                    }
                    type = typeOrdinal(entities[i]);
                }
            }
            return type < 0 ? null : columns[type];
        }

        @Override
        public void read(long[] entities, int count, ValueVector into) {
            Column column = column(entities, count);
            if (column == null) {
                PropertyReader.super.read(entities, count, into);
            } else {
                column.read(entities, count, into);
            }
        }

        @Override
        public @Nullable TextCodes codes(long[] entities, int count, int[] into) {
            Column column = column(entities, count);
            return column == null ? null : column.codes(entities, count, into);
        }

        @Override
        public int select(long[] entities, int count, TextMatch match, int[] rows) {
            Column column = column(entities, count);
            return column == null ? -1 : column.select(entities, count, match, rows);
        }
    }

    @Override
    public PropertyReader nodeProperty(String name) {
        return new ColumnReader(
                tables.nodes().stream().map(each -> each.column(name)).toArray(Column[]::new));
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return new ColumnReader(
                tables.edges().stream().map(each -> each.column(name)).toArray(Column[]::new));
    }

    private NodeTable node(long number) {
        return tables.nodes().get(typeOrdinal(number));
    }

    private EdgeTable edge(long number) {
        return tables.edges().get(typeOrdinal(number));
    }

    @Override
    public Set<String> labels(long node) {
        return labels.get(typeOrdinal(node));
    }

    private static Map<String, Object> properties(
            EntityType type, Function<Integer, Column> columns, int row) {
        var properties = new LinkedHashMap<String, Object>();
        for (int i = 0; i < type.properties().size(); i++) {
            Object value = columns.apply(i).get(row);
            if (value != null) {
                properties.put(type.properties().get(i).name(), value);
            }
        }
        return properties;
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        NodeTable table = node(node);
        return properties(table.type(), table.columns()::get, row(node));
    }

    @Override
    public String type(long relationship) {
        return edge(relationship).type().declaredName();
    }

    @Override
    public long source(long relationship) {
        return sources[typeOrdinal(relationship)] | edge(relationship).source(row(relationship));
    }

    @Override
    public long target(long relationship) {
        return targets[typeOrdinal(relationship)] | edge(relationship).target(row(relationship));
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        EdgeTable table = edge(relationship);
        return properties(table.type(), table.columns()::get, row(relationship));
    }

    /** The values of a node's key, or its generated id. */
    public List<Object> key(long node) {
        return node(node).key(row(node));
    }

    @Override
    public String nodeId(long node) {
        return ElementIds.of(node(node).identity(row(node)));
    }

    @Override
    public String relationshipId(long relationship) {
        EdgeTable table = edge(relationship);
        return ElementIds.of(table.type(), tables.identity(table, row(relationship)));
    }

    @Override
    public long numericNodeId(long node) {
        return NumericIds.of(tables, node(node).identity(row(node)), node);
    }

    @Override
    public boolean hasAmbiguousId(long node) {
        return NumericIds.isAmbiguous(tables, node(node).identity(row(node)), node);
    }

    @Override
    public long numericRelationshipId(long relationship) {
        return NumericIds.of(tables, relationshipId(relationship));
    }
}
