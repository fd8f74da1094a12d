package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.ProjectionType;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Maintains the index entries of an item in the item's transaction. */
public final class IndexWriter {
    private IndexWriter() {}

    /** An index row. */
    private record Row(Key key, StoredItem item) {}

    static void apply(
            Transaction tx,
            TableSchema table,
            Map<String, Value> before,
            Map<String, Value> after,
            Capacity capacity) {
        for (IndexSchema index : table.maintainedIndexes()) {
            Optional<Row> old = row(table, index, before);
            Optional<Row> now = row(table, index, after);
            if (old.equals(now)) {
                continue;
            }
            boolean moved =
                    old.isPresent() && (now.isEmpty() || !old.get().key().equals(now.get().key()));
            if (moved) {
                tx.delete(old.get().key());
            }
            now.ifPresent(row -> tx.put(row.key(), row.item().bytes()));
            int replaced = old.map(row -> size(index, row)).orElse(0);
            int size = now.map(row -> size(index, row)).orElse(0);
            if (index.kind() == IndexSchema.Kind.VECTOR) {
                capacity.addVectorWrite(index, Math.max(size, replaced));
            } else if (moved && now.isPresent()) {
                capacity.addIndexWrite(index, Capacity.write(replaced) + Capacity.write(size));
            } else {
                capacity.addIndexWrite(index, Capacity.write(Math.max(size, replaced)));
            }
        }
    }

    private static int size(IndexSchema index, Row row) {
        return index.vector()
                .map(vector -> VectorEntries.size(vector, row.item()))
                .orElseGet(row.item()::size);
    }

    /**
     * Adds the row of an item that is older than the index.
     *
     * @param rows receives its key and value
     * @return whether the item has a row in the index
     */
    public static boolean add(
            BiConsumer<Key, byte[]> rows,
            TableSchema table,
            IndexSchema index,
            Map<String, Value> item) {
        Optional<Row> row = row(table, index, item);
        row.ifPresent(found -> rows.accept(found.key(), found.item().bytes()));
        return row.isPresent();
    }

    /**
     * The row of the item in the index; empty if an attribute of the index key is missing or has
     * the wrong type, which is possible for items that are older than the index.
     */
    private static Optional<Row> row(
            TableSchema table, IndexSchema index, Map<String, Value> item) {
        if (!SchemaValidation.isIndexable(index, item)) {
            return Optional.empty();
        }
        Map<String, Value> projected = projected(table, index, item);
        StoredItem entry =
                index.vector()
                        .map(vector ->
                                VectorEntries.entry(
                                        vector,
                                        projected,
                                        SchemaValidation.require(item.get(vector.attribute()))))
                        .orElseGet(() -> StoredItem.of(projected));
        return Optional.of(new Row(ItemKeys.indexRow(table, index, item), entry));
    }

    static Map<String, Value> projected(
            TableSchema table, IndexSchema index, Map<String, Value> item) {
        if (index.projection() == ProjectionType.ALL) {
            return item;
        }
        Set<String> tableKeys = table.keyNames();
        var projected = new LinkedHashMap<String, Value>();
        for (var attribute : item.entrySet()) {
            if (index.holds(attribute.getKey(), tableKeys)) {
                projected.put(attribute.getKey(), attribute.getValue());
            }
        }
        return projected;
    }
}
