package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.Evaluation;
import dev.hedgerow.dynamodb.expression.ItemView;
import dev.hedgerow.dynamodb.expression.Update;
import dev.hedgerow.dynamodb.item.StreamRecords.ItemPair;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TimeToLive;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Writes items and their index entries in a transaction. */
public final class ItemWriter {
    private ItemWriter() {}

    /**
     * The result of a write.
     *
     * @param before empty if there was none, or the caller did not need it
     * @param after the stored attributes; empty after a delete
     */
    public record WriteResult(Optional<StoredItem> before, Map<String, Value> after) {}

    /** Checks a change against the table, without reading the item. */
    public static void check(TableSchema table, ItemChange change) {
        change.condition().ifPresent(condition -> SchemaValidation.condition(table, condition));
        if (change.act() == ItemChange.WriteKind.PUT) {
            SchemaValidation.itemKey(table, change.attributes());
            SchemaValidation.indexKeys(table, change.attributes(), false);
            VectorEntries.check(table, change.attributes(), Optional.empty());
        } else {
            SchemaValidation.lookupKey(table, change.attributes());
            change.update().ifPresent(update -> SchemaValidation.update(table, update));
        }
    }

    /**
     * Applies the change.
     *
     * @param before whether the caller needs the previous item
     * @throws ConditionFailed if its condition is false
     */
    public static WriteResult apply(
            Transaction tx,
            TableSchema table,
            ItemChange change,
            boolean before,
            Capacity capacity) {
        Key key = ItemKeys.item(table, change.attributes());
        boolean blind =
                !before
                        && change.condition().isEmpty()
                        && change.update().isEmpty()
                        && !table.hasIndexesOrStreams()
                        && change.act() != ItemChange.WriteKind.UPDATE;
        Optional<StoredItem> old =
                blind ? Optional.empty() : tx.get(key).map(entry -> new StoredItem(entry.value()));
        if (change.condition().isPresent()
                && !Evaluation.isTrue(
                        change.condition().get(), old.map(ItemView::of).orElse(ItemView.NONE))) {
            throw new ConditionFailed(change.tellItem() ? old : Optional.empty());
        }
        Map<String, Value> after =
                switch (change.act()) {
                    case PUT -> change.attributes();
                    case UPDATE -> updated(table, change, old);
                    case DELETE, CHECK -> Map.of();
                };
        if (change.act() == ItemChange.WriteKind.CHECK) {
            capacity.addWrite(Capacity.write(old.map(table::countedSize).orElse(0)));
            return new WriteResult(old, after);
        }
        int size = old.map(table::countedSize).orElse(0);
        if (after.isEmpty()) {
            if (blind || old.isPresent()) {
                tx.delete(key);
            }
        } else {
            var stored = StoredItem.of(after);
            size = Math.max(size, table.countedSize(stored));
            tx.put(key, stored.bytes());
        }
        capacity.addWrite(Capacity.write(size));
        if (table.hasIndexesOrStreams()) {
            var item = new ItemPair(old.map(StoredItem::attributes).orElse(Map.of()), after);
            updateDerivedRows(tx, table, item, new Cause(change.place(), false), capacity);
        }
        return new WriteResult(old, after);
    }

    /**
     * The cause of a change.
     *
     * @param place the position among the changes of its transaction
     * @param expired whether the item has expired
     */
    private record Cause(int place, boolean expired) {}

    /** Applies all effects of a change of an item. */
    private static void updateDerivedRows(
            Transaction tx, TableSchema table, ItemPair item, Cause cause, Capacity capacity) {
        IndexWriter.apply(tx, table, item.before(), item.after(), capacity);
        table.settings()
                .expiry()
                .filter(timeToLive -> timeToLive.state() != TimeToLive.State.DISABLING)
                .ifPresent(timeToLive ->
                        TimeToLiveIndex.apply(tx, table, timeToLive, item.before(), item.after()));
        table.settings().stream()
                .ifPresent(stream ->
                        StreamRecords.write(
                                tx, table, stream, cause.place(), item, cause.expired()));
    }

    /**
     * Deletes an expired item. Does nothing if its time was changed meanwhile.
     *
     * @param row identifies the item; it is outdated if the item does not exist
     * @return whether the item existed
     */
    public static boolean expire(
            Transaction tx,
            TableSchema table,
            TimeToLive timeToLive,
            Key row,
            int place,
            long seconds) {
        Key key = ItemKeys.expiring(row);
        Map<String, Value> before =
                tx.get(key)
                        .map(entry -> new StoredItem(entry.value()).attributes())
                        .orElse(Map.of());
        OptionalLong due = TimeToLiveIndex.seconds(timeToLive, before);
        if (due.isEmpty() || due.getAsLong() > seconds) {
            return false;
        }
        tx.delete(key);
        var item = new ItemPair(before, Map.of());
        updateDerivedRows(tx, table, item, new Cause(place, true), new Capacity(table.name()));
        return true;
    }

    private static Map<String, Value> updated(
            TableSchema table, ItemChange change, Optional<StoredItem> old) {
        Map<String, Value> before =
                old.map(StoredItem::attributes)
                        .orElseGet(() -> new LinkedHashMap<>(change.attributes()));
        Map<String, Value> after = change.update().map(update -> update.of(before)).orElse(before);
        if (old.isEmpty() && change.update().filter(Update::onlyRemoves).isPresent()) {
            // there was nothing to remove, and nothing is created
            return Map.of();
        }
        SchemaValidation.indexKeys(table, after, true);
        VectorEntries.check(table, after, Optional.of(before));
        SchemaValidation.stored(after, ErrorMessage.ITEM_SIZE_UPDATE);
        return after;
    }
}
