package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.TagRequest;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;

/** The tags of tables. */
public final class Tags {
    static final String TAG = "tag";

    private Tags() {}

    static Key key(long table, String tag) {
        return TableCatalog.TABLES.key(TAG, table, tag);
    }

    /** The tag in a row. */
    static String tag(Key key) {
        return key.tuple().string(2);
    }

    public static KeyRange all(long table) {
        return KeyRange.below(TableCatalog.TABLES, Tuple.of(TAG, table));
    }

    static void put(Transaction tx, long table, List<TagRequest> tags) {
        for (TagRequest tag : tags) {
            tx.put(
                    key(table, SchemaValidation.require(tag.key())),
                    Tuple.of(SchemaValidation.require(tag.value())));
        }
    }

    static List<Reader.Entry> list(Reader reader, KeyRange range, int limit) {
        return reader.scan(range, limit, Reader.Direction.ASCENDING);
    }
}
