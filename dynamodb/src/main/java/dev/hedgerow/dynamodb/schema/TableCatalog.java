package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.dynamodb.job.IndexBackfillTask;
import dev.hedgerow.dynamodb.operation.Tags;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores the description of each table: keys, indexes and settings. It keeps decoded descriptions
 * with the timestamp of their row, so that a later request only compares timestamps.
 */
public final class TableCatalog {
    public static final Subspace TABLES = new Subspace(22, "tables");
    private static final String TABLE = "table";
    private static final Key NEXT_ID = TABLES.key("next id");

    /** Smaller numbers belong to indexes that were created with their table. */
    private static final long PLACES = 100;

    private final TablesByName<Found> kept = new TablesByName<>();

    /** A table, and the commit that wrote its row. */
    public record Found(TableSchema schema, CommitTimestamp stamp) {}

    public static Key key(String name) {
        return TABLES.key(TABLE, name);
    }

    public static KeyRange all() {
        return KeyRange.below(TABLES, Tuple.of(TABLE));
    }

    public Optional<Found> find(Reader reader, String name) {
        return reader.get(key(name)).map(entry -> found(name, entry));
    }

    /** The current table with this name; empty if it does not exist. */
    public Optional<TableSchema> find(Reader reader, TableSchema earlier) {
        return find(reader, earlier.name())
                .map(Found::schema)
                .filter(now -> now.id() == earlier.id());
    }

    private Found found(String name, Reader.Entry entry) {
        Found before = kept.get(name);
        if (before != null && before.stamp.equals(entry.stamp())) {
            return before;
        }
        var found = new Found(TableSchemaCodec.decode(entry.tuple()), entry.stamp());
        if (entry.stamp().compareTo(CommitTimestamp.MAX) < 0) {
            kept.put(name, found, found.schema());
        }
        return found;
    }

    /** Tables after the given name, ordered by name. */
    public List<TableSchema> list(Reader reader, Optional<String> after, int limit) {
        KeyRange range = after.map(name -> all().after(key(name))).orElse(all());
        var tables = new ArrayList<TableSchema>();
        for (Reader.Entry entry : reader.scan(range, limit, Direction.ASCENDING)) {
            tables.add(TableSchemaCodec.decode(entry.tuple()));
        }
        return tables;
    }

    public static void put(Transaction tx, TableSchema table) {
        Key key = key(table.name());
        NamedFields stored =
                tx.snapshot().get(key).map(Reader.Entry::fields).orElse(NamedFields.NONE);
        tx.put(key, TableSchemaCodec.encode(table, stored));
    }

    /** Removes the row of a table with all related rows. */
    public static void removeAll(Transaction tx, TableSchema table) {
        tx.delete(key(table.name()));
        tx.delete(TableStatistics.key(table.id()));
        Restore.remove(tx, table.id());
        tx.deleteRange(Tags.all(table.id()));
        tx.deleteRange(IndexBackfillTask.positions(table.id()));
        StreamCatalog.close(tx, table);
    }

    /** The next free number of a table. */
    public static long nextId(Transaction tx) {
        long id = tx.get(NEXT_ID).map(entry -> entry.tuple().number(0)).orElse(1L);
        tx.put(NEXT_ID, Tuple.of(id + 1));
        return id;
    }

    /** The next free number of an index in a table. */
    public static int nextPlace(Transaction tx) {
        return Math.toIntExact(PLACES + nextId(tx));
    }
}
