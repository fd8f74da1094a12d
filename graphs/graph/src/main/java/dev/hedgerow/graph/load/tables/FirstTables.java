package dev.hedgerow.graph.load.tables;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.schema.OpenValues;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Makes the rows that {@link NodeJoin} and {@link RelationshipJoin} would make for an empty graph,
 * by a {@link HashKeyJoin}.
 */
record FirstTables(JoinedRows out) implements HashKeyJoin.Tables {
    @Override
    public boolean join(RowBatch batch, int file, HashKeyJoin join) {
        TableShape shape = out.tables.shape(batch);
        return shape.isOfNodes()
                ? nodes(batch, file, shape, join)
                : relationships(batch, file, shape, join);
    }

    /** A field of a text file finds other keys than a typed value does. */
    private int scope(String label, TableShape shape) {
        return 2 * out.tables.label(label).number() + (shape.inferred().isPresent() ? 1 : 0);
    }

    private OpenValues.ByName properties(TableShape shape, List<RawVector> columns, int row) {
        if (columns.isEmpty()) {
            return OpenValues.ByName.EMPTY;
        }
        @Nullable Object[] cells = new Object[columns.size()];
        for (int i = 0; i < cells.length; i++) {
            cells[i] = TableShape.cell(columns.get(i), row);
        }
        return out.tables.properties(shape, TableShape.decode(shape.encode(cells)));
    }

    private boolean nodes(RowBatch batch, int file, TableShape shape, HashKeyJoin join) {
        List<RawVector> columns = shape.columns().stream().map(batch.values()::get).toList();
        TableLoad.Label label = out.tables.label(shape.name());
        String name = label.key().orElse(null);
        List<RawVector> key = label.key().stream().map(batch.values()::get).toList();
        int scope = scope(shape.name(), shape);
        for (int row = 0; row < batch.size(); row++) {
            byte[] location = SourceLocations.encode(file, batch.lines()[row]);
            OpenValues.ByName properties = properties(shape, columns, row);
            if (name == null) {
                var _ = out.insert(shape, properties, List.of(), null, _ -> false, location);
                continue;
            }
            KeyValue value =
                    KeyValue.of(
                            Objects.requireNonNull(key.getFirst().raw(row)),
                            shape.inferred().isPresent());
            UUID id = out.insertNode(shape, properties, name, value, location);
            if (!join.addNode(scope, key, row, TableLoad.joinKey(label.number(), value), id)) {
                return false;
            }
        }
        return true;
    }

    private boolean relationships(RowBatch batch, int file, TableShape shape, HashKeyJoin join) {
        // With a rule of its own, the id of a relationship does not show that it is repeated.
        if (out.relationships.constraints().stream()
                .anyMatch(rule -> rule.kind().isUnique() && rule.label().equals(shape.name()))) {
            return false;
        }
        List<RawVector> columns = shape.columns().stream().map(batch.values()::get).toList();
        List<String> key = out.tables.keyOfType(shape.name()).stream().toList();
        List<String> pattern = out.mode == LoadRequest.Mode.INSERT && key.isEmpty() ? null : key;
        int from = scope(shape.ends().getFirst(), shape);
        int to = scope(shape.ends().getLast(), shape);
        for (int row = 0; row < batch.size(); row++) {
            List<UUID> ends = join.ends(from, to, batch, row);
            if (ends.isEmpty()
                    || !join.addRelationship(
                            out.insert(
                                    shape,
                                    properties(shape, columns, row),
                                    ends,
                                    pattern,
                                    _ -> false,
                                    SourceLocations.encode(file, batch.lines()[row])))) {
                return false;
            }
        }
        return true;
    }
}
