package dev.hedgerow.dynamodb.access;

import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.dynamodb.Permission;
import dev.hedgerow.dynamodb.SystemTable;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.ProjectionType;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableSchema.State;
import dev.hedgerow.dynamodb.schema.TableSettings;
import dev.hedgerow.dynamodb.schema.Throughput;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The tables that show rows of other layers. They have negative numbers and no rows of their own. A
 * request sorts their items by key while it reads them.
 */
public final class SystemTables {
    static final SystemTables NONE = new SystemTables(List.of());

    private final Map<String, RegisteredTable> byName = new TreeMap<>();
    private final List<RegisteredTable> shown = new ArrayList<>();

    private record RegisteredTable(SystemTable table, TableSchema schema) {
        SystemTable.Index index(IndexSchema index) {
            return table.indexes().stream()
                    .filter(each -> each.name().equals(index.name()))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** The index of the own part in a key, after table, index and hash. */
    private static final int PART = 3;

    public SystemTables(List<SystemTable> tables) {
        long id = 0;
        for (SystemTable table : tables) {
            var each = new RegisteredTable(table, schema(table, --id));
            byName.put(table.name(), each);
            shown.add(each);
        }
    }

    private static TableSchema schema(SystemTable table, long id) {
        var indexes = new ArrayList<IndexSchema>();
        for (SystemTable.Index index : table.indexes()) {
            indexes.add(
                    new IndexSchema(
                            index.name(),
                            indexes.size() + 1,
                            true,
                            keys(List.of(index.hash()), List.of(index.range())),
                            new IndexSchema.Projected(ProjectionType.ALL, List.of()),
                            IndexSchema.State.ACTIVE,
                            Throughput.ON_DEMAND,
                            Optional.empty()));
        }
        indexes.sort(Comparator.comparing(IndexSchema::name));
        return new TableSchema(
                table.name(),
                id,
                State.ACTIVE,
                0,
                keys(List.of(table.key()), List.of()),
                List.copyOf(indexes),
                TableSettings.SYSTEM);
    }

    private static KeySchema keys(List<String> hash, List<String> range) {
        return new KeySchema(texts(hash), texts(range));
    }

    private static List<KeyAttribute> texts(List<String> names) {
        return names.stream().map(name -> new KeyAttribute(name, Type.S)).toList();
    }

    Optional<TableSchema> find(String name) {
        return Optional.ofNullable(byName.get(name)).map(RegisteredTable::schema);
    }

    /** The names of the system tables in order. */
    public List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** The same permission, without writes to system tables. */
    public Permission guarding(Permission permission) {
        if (byName.isEmpty()) {
            return permission;
        }
        return new Permission() {
            @Override
            public String principal() {
                return permission.principal();
            }

            @Override
            public boolean allows(ApiAction action, Optional<String> table) {
                boolean readable =
                        table.isEmpty()
                                || !byName.containsKey(table.get())
                                || action.isAllowedOnSystemTables();
                return readable && permission.allows(action, table);
            }

            @Override
            public boolean isValid(Reader now) {
                return permission.isValid(now);
            }
        };
    }

    /** A reader that also sees the items of system tables. */
    Reader over(Reader reader) {
        return new OverlayReader(reader);
    }

    private final class OverlayReader implements Reader {
        private final Reader reader;

        OverlayReader(Reader reader) {
            this.reader = reader;
        }

        @Override
        public CommitTimestamp stamp() {
            return reader.stamp();
        }

        @Override
        public Optional<Entry> get(Key key) {
            Optional<RegisteredTable> shown = shown(key);
            if (shown.isEmpty()) {
                return reader.get(key);
            }
            return shown.get()
                    .table()
                    .find(reader, key.tuple().string(key.tuple().size() - 1))
                    .map(row -> entry(shown.get(), Optional.empty(), item(row)));
        }

        @Override
        public List<Entry> scan(KeyRange range, int limit, Direction direction) {
            Optional<RegisteredTable> shown = shown(range.from());
            if (shown.isEmpty()) {
                return reader.scan(range, limit, direction);
            }
            TableSchema schema = shown.get().schema();
            Optional<IndexSchema> index =
                    schema.indexes().stream()
                            .filter(each ->
                                    ItemKeys.whole(schema.id(), each.number())
                                            .contains(range.from()))
                            .findFirst();
            return index.isEmpty() && direction == Direction.ASCENDING
                    ? some(shown.get(), range, limit)
                    : sorted(shown.get(), index, range, limit, direction);
        }

        /** Some rows, ordered by key. */
        private List<Entry> some(RegisteredTable registeredTable, KeyRange range, int limit) {
            var found = new ArrayList<Entry>();
            Optional<String> after = part(range);
            if (after.isPresent() && range.startAfter().isEmpty()) {
                registeredTable
                        .table()
                        .find(reader, after.get())
                        .map(row -> entry(registeredTable, Optional.empty(), item(row)))
                        .ifPresent(found::add);
            }
            while (found.size() < limit) {
                int requested = Math.min(limit - found.size(), Reader.PAGE);
                List<Map<String, Object>> page =
                        registeredTable.table().rows(reader, after, requested);
                for (Map<String, Object> row : page) {
                    Entry entry = entry(registeredTable, Optional.empty(), item(row));
                    if (entry.key().compareTo(range.to()) >= 0) {
                        return found;
                    }
                    if (range.contains(entry.key())) {
                        found.add(entry);
                    }
                }
                if (page.size() < requested) {
                    return found;
                }
                after =
                        Optional.of(
                                String.valueOf(page.getLast().get(registeredTable.table().key())));
            }
            return found;
        }

        /** The first rows of the range, from all rows or those of a partition. */
        private List<Entry> sorted(
                RegisteredTable registeredTable,
                Optional<IndexSchema> index,
                KeyRange range,
                int limit,
                Direction direction) {
            Comparator<Key> order = Comparator.naturalOrder();
            var first =
                    new TreeMap<Key, Entry>(
                            direction == Direction.ASCENDING ? order : order.reversed());
            Optional<String> after = Optional.empty();
            do {
                SystemTable.Rows page = page(registeredTable, index, range, after);
                for (Map<String, Object> row : page.rows()) {
                    for (Entry entry : entries(registeredTable, index, row)) {
                        if (range.contains(entry.key())) {
                            first.put(entry.key(), entry);
                        }
                    }
                    while (first.size() > limit) {
                        first.pollLastEntry();
                    }
                }
                after = page.next();
            } while (after.isPresent());
            return List.copyOf(first.values());
        }

        private SystemTable.Rows page(
                RegisteredTable registeredTable,
                Optional<IndexSchema> index,
                KeyRange range,
                Optional<String> after) {
            Optional<String> hash = part(range);
            if (index.isEmpty()
                    || hash.isEmpty()
                    || !isPartition(registeredTable, index.get(), hash.get(), range)) {
                List<Map<String, Object>> rows =
                        registeredTable.table().rows(reader, after, Reader.PAGE);
                return new SystemTable.Rows(
                        rows,
                        rows.size() < Reader.PAGE
                                ? Optional.empty()
                                : Optional.of(
                                        String.valueOf(
                                                rows.getLast()
                                                        .get(registeredTable.table().key()))));
            }
            return registeredTable
                    .table()
                    .rows(
                            reader,
                            registeredTable.index(index.get()),
                            hash.get(),
                            after,
                            Reader.PAGE);
        }

        /** Whether the range is in one partition. */
        private boolean isPartition(
                RegisteredTable registeredTable, IndexSchema index, String hash, KeyRange range) {
            Tuple partition =
                    ItemKeys.partition(
                            registeredTable.schema().id(), index.number(), Tuple.of(hash));
            return range.to().compareTo(ItemKeys.prefix(partition).to()) <= 0;
        }

        private List<Entry> entries(
                RegisteredTable registeredTable,
                Optional<IndexSchema> index,
                Map<String, Object> row) {
            if (index.isEmpty()) {
                return List.of(entry(registeredTable, index, item(row)));
            }
            var entries = new ArrayList<Entry>();
            for (Map<String, Object> each :
                    registeredTable.table().entries(registeredTable.index(index.get()), row)) {
                Map<String, Value> item = item(each);
                if (SchemaValidation.isIndexable(index.get(), item)) {
                    entries.add(entry(registeredTable, index, item));
                }
            }
            return entries;
        }

        private Entry entry(
                RegisteredTable registeredTable,
                Optional<IndexSchema> index,
                Map<String, Value> item) {
            Key key =
                    index.map(in -> ItemKeys.indexRow(registeredTable.schema(), in, item))
                            .orElseGet(() -> ItemKeys.item(registeredTable.schema(), item));
            return new Entry(key, StoredItem.of(item).bytes(), reader.stamp());
        }
    }

    /** The common prefix of the keys at the start of the range, if there is one. */
    private static Optional<String> part(KeyRange range) {
        Tuple key = range.startAfter().orElse(range.from()).tuple();
        return key.size() > PART && key.get(PART) instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }

    private Optional<RegisteredTable> shown(Key key) {
        return shown.stream()
                .filter(each -> ItemKeys.all(each.schema().id()).contains(key))
                .findFirst();
    }

    private static Map<String, Value> item(Map<String, Object> row) {
        var item = new LinkedHashMap<String, Value>();
        row.forEach((name, value) -> item.put(name, value(value)));
        return item;
    }

    private static Value value(Object value) {
        return switch (value) {
            case String text -> new Value.Text(text);
            case Boolean truth -> new Value.Bool(truth);
            case Number number -> Value.Numeric.of(number.longValue());
            case List<?> list ->
                    new Value.Sequence(list.stream().map(SystemTables::value).toList());
            case Map<?, ?> map -> {
                var members = new LinkedHashMap<String, Value>();
                map.forEach((name, member) -> members.put(String.valueOf(name), value(member)));
                yield new Value.Document(members);
            }
            default -> throw new IllegalArgumentException("not in an item: " + value.getClass());
        };
    }
}
