package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/**
 * Stores the catalog of backups. A backup copies no data: it protects its timestamp, and the store
 * can be read at this timestamp as long as the row exists.
 */
public final class BackupCatalog {
    private static final String BACKUP = "backup";

    private BackupCatalog() {}

    /**
     * The row of a backup.
     *
     * @param id unique for its table; begins with the time
     * @param table its definition at that time
     * @param at the timestamp
     * @param size from the last count of the table
     */
    public record Backup(
            String id,
            String name,
            TableSchema table,
            CommitTimestamp at,
            long createdMillis,
            TableStatistics.Count size) {
        public String arn() {
            return Arns.backup(table.name(), id);
        }
    }

    public static Key key(String table, String id) {
        return TableCatalog.TABLES.key(BACKUP, table, id);
    }

    public static KeyRange all() {
        return KeyRange.below(TableCatalog.TABLES, Tuple.of(BACKUP));
    }

    public static KeyRange of(String table) {
        return KeyRange.below(TableCatalog.TABLES, Tuple.of(BACKUP, table));
    }

    /** Writes the row, and protects the timestamp. */
    public static void put(Transaction tx, Backup backup) {
        Key key = key(backup.table().name(), backup.id());
        tx.put(
                key,
                Tuple.of(
                        backup.id(),
                        backup.name(),
                        TableSchemaCodec.encode(backup.table()),
                        backup.at(),
                        backup.createdMillis(),
                        backup.size().items(),
                        backup.size().bytes()));
        tx.protect(key, ItemKeys.whole(backup.table().id(), ItemKeys.TABLE_ITSELF), backup.at());
    }

    public static void remove(Transaction tx, Backup backup) {
        Key key = key(backup.table().name(), backup.id());
        tx.delete(key);
        tx.unprotect(key);
    }

    public static Optional<Backup> find(Reader reader, Arns.Part backup) {
        return reader.get(key(backup.table(), backup.name())).map(BackupCatalog::decode);
    }

    public static Backup decode(Reader.Entry entry) {
        Tuple row = entry.tuple();
        return new Backup(
                row.string(0),
                row.string(1),
                TableSchemaCodec.decode(row.tuple(2)),
                row.stamp(3),
                row.number(4),
                new TableStatistics.Count(row.number(5), row.number(6)));
    }
}
