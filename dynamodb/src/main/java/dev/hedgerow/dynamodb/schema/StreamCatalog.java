package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/** Stores the catalog of streams. A stream outlives its table by the retention of its records. */
public final class StreamCatalog {
    private static final String STREAM = "stream";

    private StreamCatalog() {}

    /**
     * The row of a stream.
     *
     * @param closed the commit that ended it, after all its records
     */
    public record Row(
            String table,
            StreamDefinition stream,
            KeySchema keys,
            Optional<CommitTimestamp> closed) {
        public String label() {
            return Arns.label(stream.createdMillis());
        }

        public String arn() {
            return Arns.stream(table, label());
        }

        /** The first timestamp of the stream. All records are later. */
        public CommitTimestamp begin() {
            return new CommitTimestamp(stream.createdMillis() << 16);
        }
    }

    public static Key key(String table, String label) {
        return TableCatalog.TABLES.key(STREAM, table, label);
    }

    public static KeyRange all() {
        return KeyRange.below(TableCatalog.TABLES, Tuple.of(STREAM));
    }

    public static KeyRange of(String table) {
        return KeyRange.below(TableCatalog.TABLES, Tuple.of(STREAM, table));
    }

    /** Writes the row of the table's current stream. */
    public static void open(Transaction tx, TableSchema table) {
        table.settings().stream()
                .ifPresent(stream ->
                        tx.put(key(table, stream), row(table, stream).with((Object) null)));
    }

    /** Records that this transaction ends the stream of the table, if it has one. */
    public static void close(Transaction tx, TableSchema table) {
        table.settings().stream()
                .ifPresent(stream ->
                        tx.putVersionstamped(
                                TableCatalog.TABLES,
                                key(table, stream).tuple(),
                                row(table, stream).with(Tuple.COMMIT_STAMP)));
    }

    private static Key key(TableSchema table, StreamDefinition stream) {
        return key(table.name(), Arns.label(stream.createdMillis()));
    }

    private static Tuple row(TableSchema table, StreamDefinition stream) {
        return Tuple.of(
                table.name(),
                TableSchemaCodec.encode(stream),
                TableSchemaCodec.encode(table.keys()));
    }

    public static Row decode(Reader.Entry entry) {
        Tuple row = entry.tuple();
        return new Row(
                row.string(0),
                TableSchemaCodec.stream(row.tuple(1)),
                TableSchemaCodec.keys(row.tuple(2)),
                row.isNull(3) ? Optional.empty() : Optional.of(row.stamp(3)));
    }
}
