package dev.hedgerow.columns.build;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.ColumnBuilder;
import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.columns.table.KeyIndex;
import dev.hedgerow.columns.table.KeyLookup;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.columns.table.Rows;
import dev.hedgerow.files.ColumnSink;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowField;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the stored nodes of a type. The key is column 0, and the properties follow. */
final class NodeSink implements ColumnSink {
    private static final int KEYS = 1;

    private final NodeType type;
    private final HashKey secret;
    private final List<RowField> fields = new ArrayList<>();
    private final List<ColumnBuilder> columns = new ArrayList<>();
    private final @Nullable ColumnBuilder ids;
    private int[] hashes = new int[64];
    private int hash;
    private int rows;

    NodeSink(NodeType type, HashKey graphKey, ChunkTarget chunks) {
        this.type = type;
        this.secret = graphKey.derived(type.number());
        this.ids =
                type.hasGeneratedId()
                        ? new ColumnBuilder(
                                new ColumnType(ValueType.Scalar.STRING), false, 1, chunks)
                        : null;
        List<ColumnType> key =
                type.key().stream().map(each -> new ColumnType(each.type())).toList();
        fields.add(KeyLookup.isSimple(key) ? new RowField.OnlyKey() : new RowField.Key());
        for (Property property : type.properties()) {
            fields.add(new RowField.Value(property));
            columns.add(
                    new ColumnBuilder(
                            new ColumnType(property.type()),
                            !type.key().contains(property),
                            type.properties().size(),
                            chunks));
        }
    }

    List<RowField> fields() {
        return fields;
    }

    @Override
    public void bool(int column, boolean value) {
        columns.get(column - KEYS).add(value ? 1L : 0L);
    }

    @Override
    public void number(int column, long value) {
        if (column < KEYS) {
            hash = (int) secret.hash(value);
        } else {
            columns.get(column - KEYS).add(value);
        }
    }

    @Override
    public void real(int column, double value) {
        columns.get(column - KEYS).add(value);
    }

    @Override
    public void text(int column, byte[] utf8, int from, int to) {
        if (column < KEYS) {
            hash = (int) secret.hash(utf8, from, to);
        } else {
            columns.get(column - KEYS).add(utf8, from, to);
        }
    }

    @Override
    public void value(int column, Object value) {
        if (column >= KEYS) {
            columns.get(column - KEYS).add(value);
            return;
        }
        List<?> key = (List<?>) value;
        hash = (int) Hashes.key(secret, key);
        if (ids != null) {
            ids.add(key.getFirst());
        }
    }

    @Override
    public void endRow() {
        if (rows == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * rows);
        }
        hashes[rows++] = hash;
        columns.forEach(ColumnBuilder::endRow);
        if (ids != null) {
            ids.endRow();
        }
    }

    NodeTable build() {
        List<Column> built = columns.stream().map(ColumnBuilder::build).toList();
        return new NodeTable(
                type,
                Rows.of(rows),
                built,
                ids == null ? null : ids.build(),
                KeyIndex.of(secret, hashes, rows));
    }
}
