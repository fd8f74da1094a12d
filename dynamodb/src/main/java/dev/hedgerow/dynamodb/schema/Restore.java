package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/**
 * The source of a restored table.
 *
 * @param source the number of the original table
 * @param table its name
 * @param backup the ARN of the backup, if there is one
 * @param at the timestamp of the copied items
 * @param done whether all items are copied
 */
public record Restore(
        long source, String table, Optional<String> backup, CommitTimestamp at, boolean done) {
    private static final String RESTORE = "restore";

    static Key key(long table) {
        return TableCatalog.TABLES.key(RESTORE, table);
    }

    public static Optional<Restore> find(Reader reader, long table) {
        return reader.get(key(table)).map(entry -> decode(entry.tuple()));
    }

    private static Restore decode(Tuple row) {
        return new Restore(
                row.number(0),
                row.string(1),
                row.isNull(2) ? Optional.empty() : Optional.of(row.string(2)),
                row.stamp(3),
                row.bool(4));
    }

    /** Writes the row of a restore. Its timestamp stays readable until the restore is done. */
    public void put(Transaction tx, long newTable) {
        tx.put(key(newTable), Tuple.of(source, table, backup.orElse(null), at, done));
        if (done) {
            tx.unprotect(key(newTable));
        } else {
            tx.protect(key(newTable), ItemKeys.whole(source, ItemKeys.TABLE_ITSELF), at);
        }
    }

    public Restore finished() {
        return new Restore(source, table, backup, at, true);
    }

    static void remove(Transaction tx, long table) {
        tx.delete(key(table));
        tx.unprotect(key(table));
    }
}
