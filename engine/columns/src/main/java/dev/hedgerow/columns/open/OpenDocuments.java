package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.read.ColumnDocuments;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import dev.hedgerow.search.IndexDefinition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The documents of an open graph. A block is named by the number of its chunk. */
final class OpenDocuments extends ColumnDocuments {
    private final OpenTable table;
    private final OpenEntities covered;
    private final Map<EmbeddedProperty, Column> computed = new LinkedHashMap<>();

    OpenDocuments(IndexDefinition index, OpenGraph graph) {
        super(index, graph);
        table = graph.tables().table(index.isOfNodes());
        covered = graph.entities(index.isOfNodes(), labels -> covers(index, labels));
        table.properties()
                .computed()
                .forEach((embedded, vectors) -> {
                    // a search without a declared index, as with another metric, sees the vectors
                    // of all indexes
                    if (index.content() instanceof IndexDefinition.Vectors
                            && embedded.vector().equals(index.properties().getFirst())
                            && (!index.isDeclared() || embedded.labels().equals(index.labels()))) {
                        computed.put(embedded, vectors);
                    }
                });
    }

    @Override
    protected @Nullable Object computed(long entity) {
        int row = (int) entity;
        for (Map.Entry<EmbeddedProperty, Column> each : computed.entrySet()) {
            if (each.getValue().has(row) && each.getKey().covers(table.labels(row))) {
                return each.getValue().stored(row);
            }
        }
        return null;
    }

    @Override
    public Object version() {
        return table;
    }

    @Override
    public long[] blocks() {
        return IntStream.range(0, table.chunks())
                .filter(chunk -> Arrays.stream(table.present(chunk)).anyMatch(covered::selects))
                .asLongStream()
                .toArray();
    }

    @Override
    public List<Object> sources(long block) {
        int chunk = (int) block;
        var sources =
                new ArrayList<>(
                        List.of(
                                table.fixed().codes().chunks().source(chunk),
                                table.fixed().ids().chunks().source(chunk)));
        for (String property : index.properties()) {
            sources.add(table.properties().source(property, chunk));
        }
        computed.values().forEach(vectors -> sources.add(vectors.source(chunk)));
        return sources;
    }

    @Override
    public long[] entities(long block) {
        long first = block << Chunk.SHIFT;
        return LongStream.range(first, first + table.fixed().codes().chunk((int) block).length)
                .filter(covered::contains)
                .toArray();
    }

    @Override
    public boolean contains(long entity) {
        return table.exists(entity) && covered.contains(entity);
    }
}
