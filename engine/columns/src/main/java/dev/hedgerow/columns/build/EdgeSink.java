package dev.hedgerow.columns.build;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkFormat;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.columns.table.Adjacency;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.ColumnBuilder;
import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.KeyLookup;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.columns.table.Rows;
import dev.hedgerow.files.ColumnSink;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowField;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the stored relationships of a type. Both ends are the columns 0 and 1; the generated id,
 * if the type has one, and the properties follow.
 */
final class EdgeSink implements ColumnSink {
    private static final int ENDS = 2;

    private final EdgeType type;
    private final ChunkTarget chunks;
    private final EndLookup sourceNodes;
    private final EndLookup targetNodes;
    private final int targetCount;
    private final int sourceCount;
    private final List<RowField> fields = new ArrayList<>();
    private final List<ColumnBuilder> columns = new ArrayList<>();
    private final @Nullable ColumnBuilder ids;
    private final Paged.Editor<int[]> sources = Paged.<int[]>empty().edit();
    private final Paged.Editor<int[]> targets = Paged.<int[]>empty().edit();
    private final int[] sourceChunk = new int[Chunk.ROWS];
    private final int[] targetChunk = new int[Chunk.ROWS];
    private int lastSource;
    private int source;
    private int target;
    private int rows;
    private boolean sorted = true;

    EdgeSink(EdgeType type, NodeTable from, NodeTable to, ChunkTarget chunks) {
        this.type = type;
        this.chunks = chunks;
        this.sourceNodes = new EndLookup(from);
        this.targetNodes = new EndLookup(to);
        this.sourceCount = from.rows().size();
        this.targetCount = to.rows().size();
        fields.add(KeyLookup.isSimple(from) ? new RowField.OnlyEnd(true) : new RowField.End(true));
        fields.add(KeyLookup.isSimple(to) ? new RowField.OnlyEnd(false) : new RowField.End(false));
        if (type.isMulti() && type.key().isEmpty()) {
            ids = new ColumnBuilder(new ColumnType(ValueType.Scalar.STRING), false, 1, chunks);
            fields.add(new RowField.Key());
        } else {
            ids = null;
        }
        for (Property property : type.properties()) {
            fields.add(new RowField.Value(property));
            columns.add(
                    new ColumnBuilder(
                            new ColumnType(property.type()),
                            true,
                            type.properties().size(),
                            chunks));
        }
    }

    List<RowField> fields() {
        return fields;
    }

    private ColumnBuilder property(int column) {
        return columns.get(column - ENDS - (ids == null ? 0 : 1));
    }

    @Override
    public void bool(int column, boolean value) {
        property(column).add(value ? 1L : 0L);
    }

    @Override
    public void number(int column, long value) {
        switch (column) {
            case 0 -> source = sourceNodes.find(value);
            case 1 -> target = targetNodes.find(value);
            default -> property(column).add(value);
        }
    }

    @Override
    public void real(int column, double value) {
        property(column).add(value);
    }

    @Override
    public void text(int column, byte[] utf8, int from, int to) {
        switch (column) {
            case 0 -> source = sourceNodes.find(utf8, from, to);
            case 1 -> target = targetNodes.find(utf8, from, to);
            default -> property(column).add(utf8, from, to);
        }
    }

    @Override
    public void value(int column, Object value) {
        if (column == 0) {
            source = sourceNodes.find((List<?>) value);
        } else if (column == 1) {
            target = targetNodes.find((List<?>) value);
        } else if (column == ENDS && ids != null) {
            ids.add(((List<?>) value).getFirst());
        } else {
            property(column).add(value);
        }
    }

    @Override
    public void endRow() {
        if (source < 0 || target < 0) {
            throw HedgerowException.corrupt(
                    "A stored %s relationship refers to a node that does not exist. The graph's data is inconsistent: please report this internal error"
                            .formatted(type.name()));
        }
        sorted &= lastSource <= source;
        lastSource = source;
        sourceChunk[rows & Chunk.MASK] = source;
        targetChunk[rows & Chunk.MASK] = target;
        if ((++rows & Chunk.MASK) == 0) {
            addEnds(Chunk.ROWS);
        }
        columns.forEach(ColumnBuilder::endRow);
        if (ids != null) {
            ids.endRow();
        }
    }

    private void addEnds(int count) {
        sources.add(Arrays.copyOf(sourceChunk, count), ChunkFormat.INTEGERS, chunks);
        targets.add(Arrays.copyOf(targetChunk, count), ChunkFormat.INTEGERS, chunks);
    }

    EdgeTable build() {
        if ((rows & Chunk.MASK) > 0) {
            addEnds(rows & Chunk.MASK);
        }
        List<Column> built = columns.stream().map(ColumnBuilder::build).toList();
        Paged<int[]> from = sources.build();
        Paged<int[]> to = targets.build();
        return new EdgeTable(
                type,
                Rows.of(rows),
                built,
                ids == null ? null : ids.build(),
                from,
                to,
                Adjacency.of(new Adjacency.Ends(from, to, sorted), sourceCount, chunks),
                Adjacency.of(new Adjacency.Ends(to, from, false), targetCount, chunks));
    }
}
