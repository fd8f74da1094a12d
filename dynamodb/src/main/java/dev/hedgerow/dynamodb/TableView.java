package dev.hedgerow.dynamodb;

import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.StreamRecords;
import dev.hedgerow.dynamodb.job.TableMaintenanceJob;
import dev.hedgerow.dynamodb.schema.StreamDefinition;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A table and its stream at one timestamp of the store, for the source of a graph. Unlike {@code
 * Scan} and {@code GetRecords}, it has one consistent state, and shows the boundaries of
 * transactions.
 *
 * <p>Attributes are strings, booleans, {@code BigDecimal}s, lists, maps and nulls. A binary is
 * base64, and a set is a list.
 */
public final class TableView {
    private final Reader reader;
    private final TableSchema table;

    /**
     * A changed item.
     *
     * @param item empty if it was deleted
     */
    public record ItemChange(
            CommitTimestamp commit,
            Map<String, @Nullable Object> key,
            Optional<Map<String, @Nullable Object>> item) {}

    /**
     * @throws HedgerowException NOT_FOUND
     */
    public TableView(Reader reader, String name) {
        this.reader = reader;
        this.table =
                new TableCatalog()
                        .find(reader, name)
                        .map(TableCatalog.Found::schema)
                        .filter(each -> each.state().isActive())
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.NOT_FOUND,
                                        "There is no active table '%s'; 'hedgerow table list' lists them"
                                                .formatted(name)));
    }

    /** The attributes of the key in order, each with whether it is a number. */
    public Map<String, Boolean> key() {
        var key = new LinkedHashMap<String, Boolean>();
        table.keys().all().forEach(each -> key.put(each.name(), each.type() == Type.N));
        return key;
    }

    /** The id of its stream, if that has new images. It is never used again. */
    public Optional<Long> stream() {
        return table.settings().stream()
                .filter(each -> each.view().showsNew())
                .map(StreamDefinition::id);
    }

    /** Records from before this commit can have been trimmed. */
    public CommitTimestamp trimHorizon() {
        return CommitTimestamp.at(reader.stamp().instant().minus(TableMaintenanceJob.CHANGES_KEPT));
    }

    public Iterator<Map<String, @Nullable Object>> items() {
        return entries(ItemKeys.whole(table.id(), ItemKeys.TABLE_ITSELF))
                .map(entry -> plain(new StoredItem(entry.value()).attributes()))
                .iterator();
    }

    /** The records of the {@link #stream} from a commit on, in order. */
    public Iterator<ItemChange> changes(long stream, CommitTimestamp from) {
        return entries(
                        records(stream)
                                .startingAt(
                                        StreamRecords.key(
                                                stream, new StreamRecords.Position(from, 0))))
                .map(StreamRecords::decode)
                .map(each ->
                        new ItemChange(
                                each.position().stamp(),
                                plain(each.keys().attributes()),
                                each.after().map(item -> plain(item.attributes()))))
                .iterator();
    }

    /** The keys of a stream's records, for a watch. */
    public static KeyRange records(long stream) {
        return StreamRecords.all(stream);
    }

    private Stream<Reader.Entry> entries(KeyRange range) {
        return StreamSupport.stream(reader.stream(range).spliterator(), false);
    }

    private static Map<String, @Nullable Object> plain(Map<String, Value> attributes) {
        var plain = new LinkedHashMap<String, @Nullable Object>();
        attributes.forEach((name, value) -> plain.put(name, plain(value)));
        return plain;
    }

    private static @Nullable Object plain(Value value) {
        return switch (value) {
            case Value.Text text -> text.text();
            case Value.Numeric numeric -> new BigDecimal(numeric.number().toString());
            case Value.Binary binary -> Base64.getEncoder().encodeToString(binary.bytes());
            case Value.Bool bool -> bool.flag();
            case Value.Null _ -> null;
            case Value.Set set ->
                    set.members().stream().<@Nullable Object>map(TableView::plain).toList();
            case Value.Sequence list ->
                    list.values().stream().<@Nullable Object>map(TableView::plain).toList();
            case Value.Document document -> plain(document.attributes());
        };
    }
}
