package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.StreamDefinition;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes stream records. A record describes the change of an item and is written in the transaction
 * of the change, with its commit timestamp. Writers never read these rows, so they do not conflict.
 */
public final class StreamRecords {
    public static final Subspace CHANGES = new Subspace(24, "changes of items");

    private StreamRecords() {}

    /** The kind of a change of an item. */
    public enum Event {
        INSERT,
        MODIFY,
        REMOVE
    }

    /**
     * A record as it is stored.
     *
     * @param expired whether the item has expired, without a request
     */
    public record Change(
            Position position,
            Event event,
            boolean expired,
            StoredItem keys,
            Optional<StoredItem> before,
            Optional<StoredItem> after) {}

    /**
     * The position of a record in its stream.
     *
     * @param place among the changes of one commit
     */
    public record Position(CommitTimestamp stamp, int place) {}

    /** Records a change, unless it had no effect. */
    static void write(
            Transaction tx,
            TableSchema table,
            StreamDefinition stream,
            int place,
            ItemPair item,
            boolean expired) {
        if (item.before().equals(item.after())) {
            return;
        }
        Event event =
                item.before().isEmpty()
                        ? Event.INSERT
                        : item.after().isEmpty() ? Event.REMOVE : Event.MODIFY;
        var keys = new LinkedHashMap<String, Value>();
        Map<String, Value> either = item.after().isEmpty() ? item.before() : item.after();
        for (KeyAttribute part : table.keys().all()) {
            keys.put(part.name(), SchemaValidation.require(either.get(part.name())));
        }
        tx.putVersionstamped(
                CHANGES,
                Tuple.of(stream.id(), Tuple.COMMIT_STAMP, place),
                Tuple.of(
                        event.name(),
                        expired,
                        StoredItem.of(keys).bytes(),
                        stream.view().showsOld() ? bytes(item.before()) : null,
                        stream.view().showsNew() ? bytes(item.after()) : null));
    }

    /** An item before a change and after it; empty where there is none. */
    record ItemPair(Map<String, Value> before, Map<String, Value> after) {}

    private static byte @Nullable [] bytes(Map<String, Value> item) {
        return item.isEmpty() ? null : StoredItem.of(item).bytes();
    }

    public static KeyRange all(long stream) {
        return KeyRange.below(CHANGES, Tuple.of(stream));
    }

    public static Key key(long stream, Position position) {
        return CHANGES.key(stream, position.stamp(), position.place());
    }

    public static Change decode(Reader.Entry entry) {
        Tuple key = entry.key().tuple();
        Tuple row = entry.tuple();
        return new Change(
                new Position(key.stamp(1), (int) key.number(2)),
                Event.valueOf(row.string(0)),
                row.bool(1),
                new StoredItem(row.bytes(2)),
                row.isNull(3) ? Optional.empty() : Optional.of(new StoredItem(row.bytes(3))),
                row.isNull(4) ? Optional.empty() : Optional.of(new StoredItem(row.bytes(4))));
    }
}
