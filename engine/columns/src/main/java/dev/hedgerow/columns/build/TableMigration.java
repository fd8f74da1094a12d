package dev.hedgerow.columns.build;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.ColumnBuilder;
import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Gives tables another version of their schema. Old rows get the value that the store shows for
 * them in a new property. All other columns are shared.
 */
public final class TableMigration {
    private final GraphTables tables;
    private final ChunkTarget target;

    private TableMigration(GraphTables tables, ChunkTarget target) {
        this.target = target;
        this.tables = tables;
    }

    /**
     * @param target for the chunks of new and converted columns
     */
    public static GraphTables apply(GraphTables tables, Schema schema, ChunkTarget target) {
        return new TableMigration(tables, target).to(schema);
    }

    private GraphTables to(Schema schema) {
        Map<String, NodeTable> nodes = new LinkedHashMap<>();
        for (NodeType type : schema.nodes()) {
            nodes.put(type.name(), nodes(type));
        }
        List<EdgeTable> edges = new ArrayList<>();
        for (EdgeType type : schema.edges()) {
            edges.add(edges(type, nodes));
        }
        return new GraphTables(schema, tables.hashKey(), List.copyOf(nodes.values()), edges);
    }

    private NodeTable nodes(NodeType type) {
        for (NodeTable old : tables.nodes()) {
            if (old.type().number() == type.number()) {
                return new NodeTable(
                        type,
                        old.rows(),
                        columns(type, old.type(), old.columns(), old.rows().size()),
                        old.ids(),
                        old.index());
            }
        }
        return new NodeSink(type, tables.hashKey(), ChunkTarget.memory()).build();
    }

    private EdgeTable edges(EdgeType type, Map<String, NodeTable> nodes) {
        for (EdgeTable old : tables.edges()) {
            if (old.type().number() == type.number()) {
                return new EdgeTable(
                        type,
                        old.rows(),
                        columns(type, old.type(), old.columns(), old.rows().size()),
                        old.ids(),
                        old.sources(),
                        old.targets(),
                        old.outgoing(),
                        old.incoming());
            }
        }
        return new EdgeSink(
                        type,
                        Objects.requireNonNull(nodes.get(type.from().name())),
                        Objects.requireNonNull(nodes.get(type.to().name())),
                        ChunkTarget.memory())
                .build();
    }

    private List<Column> columns(EntityType type, EntityType old, List<Column> columns, int rows) {
        var migrated = new ArrayList<Column>();
        for (Property property : type.properties()) {
            int ordinal = old.shape().ordinal(property.number());
            migrated.add(
                    ordinal < 0
                            ? builder(property).repeat(property.filler(), rows)
                            : converted(columns.get(ordinal), property, rows));
        }
        return migrated;
    }

    /** The column with the property's type, which can be wider or narrower. */
    private Column converted(Column column, Property property, int rows) {
        if (column.type().type().equals(property.type())) {
            return column;
        }
        var builder = builder(property);
        for (int row = 0; row < rows; row++) {
            Object value = column.typed(row);
            if (value != null) {
                builder.add(converted(value, property.type()));
            }
            builder.endRow();
        }
        return builder.build();
    }

    /** A value that a narrower type cannot hold is in a row that the caller replaces afterwards. */
    private static Object converted(Object value, ValueType type) {
        return switch (value) {
            case BigInteger number when type != ValueType.Scalar.U64 -> number.longValue();
            case List<?> list when type instanceof ValueType.ListOf(ValueType element) ->
                    list.stream().map(each -> converted(each, element)).toList();
            default -> value;
        };
    }

    private ColumnBuilder builder(Property property) {
        return new ColumnBuilder(new ColumnType(property.type()), true, 1, target);
    }
}
