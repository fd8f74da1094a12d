package dev.hedgerow.columns.read;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.EntityTable;
import dev.hedgerow.columns.table.Rows;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.search.IndexDefinition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** The documents of a typed graph. A block is named by its first entity. */
final class TableDocuments extends ColumnDocuments {
    private final TablesGraph graph;
    private final List<? extends EntityTable> tables;
    private final SelectedEntities covered;

    TableDocuments(IndexDefinition index, TablesGraph graph) {
        super(index, graph);
        this.graph = graph;
        tables = index.isOfNodes() ? graph.tables().nodes() : graph.tables().edges();
        covered =
                (SelectedEntities)
                        (index.isOfNodes()
                                ? graph.nodes(labels -> covers(index, labels))
                                : graph.relationships(types -> covers(index, types)));
    }

    @Override
    public Object version() {
        return graph.tables();
    }

    @Override
    public long[] blocks() {
        return covered.members.stream()
                .flatMapToLong(member ->
                        LongStream.range(0, Math.ceilDiv(member.table().rows().size(), Chunk.ROWS))
                                .map(chunk -> member.base() | chunk << Chunk.SHIFT))
                .toArray();
    }

    /** A row keeps its key, but a new schema can change the id that is made of it. */
    @Override
    public List<Object> sources(long block) {
        EntityTable table = tables.get(TablesGraph.typeOrdinal(block));
        int chunk = TablesGraph.row(block) >>> Chunk.SHIFT;
        var sources =
                new ArrayList<>(
                        List.of(graph.tables().schema(), table.rows().bits().source(chunk)));
        for (String property : index.properties()) {
            Column column = table.column(property);
            if (column != null) {
                sources.add(column.source(chunk));
            }
        }
        return sources;
    }

    @Override
    public long[] entities(long block) {
        Rows rows = tables.get(TablesGraph.typeOrdinal(block)).rows();
        int first = TablesGraph.row(block);
        var entities = new long[Math.min(Chunk.ROWS, rows.size() - first)];
        return Arrays.copyOf(
                entities, rows.scan(first, first + entities.length, block - first, entities, 0));
    }

    @Override
    public boolean contains(long entity) {
        return covered.contains(entity)
                && tables.get(TablesGraph.typeOrdinal(entity))
                        .rows()
                        .exists(TablesGraph.row(entity));
    }

    /** Keys of nodes are compared as values, so 9 precedes 10. */
    @Override
    public int compare(long entity, long other) {
        if (!index.isOfNodes()) {
            return super.compare(entity, other);
        }
        int order =
                tables.get(TablesGraph.typeOrdinal(entity))
                        .type()
                        .name()
                        .compareTo(tables.get(TablesGraph.typeOrdinal(other)).type().name());
        List<Object> key = graph.key(entity);
        List<Object> otherKey = graph.key(other);
        for (int i = 0; order == 0 && i < key.size(); i++) {
            order = ValueRange.order(key.get(i), otherKey.get(i));
        }
        return order;
    }
}
