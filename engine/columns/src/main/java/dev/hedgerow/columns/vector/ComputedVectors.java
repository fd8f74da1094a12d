package dev.hedgerow.columns.vector;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.EntityTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.columns.table.Rows;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition.ComputedVector;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The vectors in a column that no row stores. Queries and indexes read them like any value. {@link
 * VectorValue#computedBy} marks them, so that they never become part of a write.
 */
public final class ComputedVectors {
    private ComputedVectors() {}

    /** Whether a value in the form of storage is one. */
    public static boolean isComputed(@Nullable Object stored) {
        return stored instanceof VectorValue vector && vector.computedBy() != 0;
    }

    /** The column of a vector with {@code @embed}. It also has the vectors that writers gave. */
    public static ComputedColumn column(EntityTable table, ComputedVector computed) {
        Rows rows = table.rows();
        Column texts = column(table, computed.source());
        return new ComputedColumn(
                table.type().number(),
                EmbeddedProperty.of(table.type(), computed),
                column(table, computed.vector()),
                Math.ceilDiv(rows.size(), Chunk.ROWS),
                chunk -> List.of(rows.bits().source(chunk), texts.source(chunk)),
                row ->
                        row < rows.size()
                                        && rows.exists(row)
                                        && texts.stored(row) instanceof String text
                                ? text
                                : "");
    }

    private static Column column(EntityTable table, Property property) {
        return Objects.requireNonNull(table.column(property.name()));
    }

    /**
     * The tables without the vectors that another schema computes from another text, or not at all.
     */
    public static GraphTables validIn(GraphTables tables, Schema next) {
        return mapped(
                tables,
                (table, computed) -> {
                    Column column = column(table, computed.vector());
                    boolean stays =
                            next.find(table.type().number()).stream()
                                    .flatMap(type -> type.shape().computedVectors().stream())
                                    .anyMatch(each ->
                                            each.vector().number() == computed.vector().number()
                                                    && each.source().number()
                                                            == computed.source().number()
                                                    && each.model().equals(computed.model()));
                    var cleared = new ColumnPatch();
                    for (int row = 0; !stays && row < table.rows().size(); row++) {
                        if (isComputed(column.stored(row))) {
                            cleared.put(row, null);
                        }
                    }
                    return column.with(cleared, () -> {});
                });
    }

    /**
     * The tables with a new column for each computed vector. A table whose columns stay is shared.
     */
    public static GraphTables mapped(
            GraphTables tables, BiFunction<EntityTable, ComputedVector, Column> change) {
        var nodes = new ArrayList<NodeTable>();
        for (NodeTable old : tables.nodes()) {
            List<Column> columns = mapped(old, change);
            nodes.add(
                    columns.equals(old.columns())
                            ? old
                            : new NodeTable(
                                    old.type(), old.rows(), columns, old.ids(), old.index()));
        }
        var edges = new ArrayList<EdgeTable>();
        for (EdgeTable old : tables.edges()) {
            List<Column> columns = mapped(old, change);
            edges.add(
                    columns.equals(old.columns())
                            ? old
                            : new EdgeTable(
                                    old.type(),
                                    old.rows(),
                                    columns,
                                    old.ids(),
                                    old.sources(),
                                    old.targets(),
                                    old.outgoing(),
                                    old.incoming()));
        }
        return new GraphTables(tables.schema(), tables.hashKey(), nodes, edges);
    }

    private static List<Column> mapped(
            EntityTable table, BiFunction<EntityTable, ComputedVector, Column> change) {
        var columns = new ArrayList<>(table.columns());
        for (ComputedVector each : table.type().shape().computedVectors()) {
            columns.set(
                    table.type().properties().indexOf(each.vector()), change.apply(table, each));
        }
        return columns;
    }

    /** Any vector in a file: its mark, and its floats. */
    public static byte[] encode(Object stored) {
        var vector = (VectorValue) stored;
        ByteBuffer bytes =
                ByteBuffer.allocate(Long.BYTES + Float.BYTES * vector.dimensions())
                        .putLong(vector.computedBy());
        for (int i = 0; i < vector.dimensions(); i++) {
            bytes.putFloat(vector.get(i));
        }
        return bytes.array();
    }

    public static Object decode(byte[] encoded) {
        ByteBuffer bytes = ByteBuffer.wrap(encoded);
        long computedBy = bytes.getLong();
        var elements = new float[bytes.remaining() / Float.BYTES];
        bytes.asFloatBuffer().get(elements);
        return new VectorValue(elements, computedBy);
    }
}
