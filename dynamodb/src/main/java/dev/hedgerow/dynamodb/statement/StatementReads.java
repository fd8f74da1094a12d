package dev.hedgerow.dynamodb.statement;

import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.expression.Evaluation;
import dev.hedgerow.dynamodb.expression.ItemView;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.expression.PathCollector;
import dev.hedgerow.dynamodb.item.BaseTableLookup;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.PageReader;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.operation.Queries;
import dev.hedgerow.dynamodb.partiql.Statement;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.Throughput;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Executes a SELECT: which ranges it reads, and which part of their pages it returns. */
final class StatementReads {
    /** The partitions of a new on-demand table of DynamoDB. A scan reads each of them. */
    private static final long PARTITIONS = 4;

    private final Statement.Select select;
    private final TableSchema table;
    private final Optional<IndexSchema> index;
    private final List<KeyRange> ranges;
    private final Direction direction;
    private final boolean consistent;

    /** The bytes that a complete read of the table costs at least. */
    private final long bytesMin;

    StatementReads(TableSchema table, Statement.Select select, boolean consistent) {
        this.select = select;
        this.table = table;
        this.consistent = consistent;
        index = select.index().map(name -> index(table, name, consistent));
        index.ifPresent(StatementReads::checkKeys);
        KeySchema keys = index.map(IndexSchema::keys).orElse(table.keys());
        select.where().ifPresent(condition -> SchemaValidation.condition(table, condition));
        index.ifPresent(found ->
                select.paths()
                        .ifPresent(
                                paths -> SchemaValidation.projected(table, found, paths, false)));
        int number = ItemKeys.number(table, index);
        var named = new StatementRanges(table.id(), number, keys).of(select.where());
        if (named.isPresent()) {
            index.ifPresent(this::checkFilter);
        }
        StatementOrder order = StatementOrder.of(select, keys, named);
        direction = order.direction();
        ranges = named.isPresent() ? order.ranges() : List.of(ItemKeys.whole(table.id(), number));
        boolean whole = named.isEmpty() && index.isEmpty();
        bytesMin =
                whole && table.settings().throughput().equals(Throughput.ON_DEMAND)
                        ? PARTITIONS * Capacity.READ_UNIT
                        : 0;
    }

    private static void checkKeys(IndexSchema index) {
        if (index.keys().hash().size() > 1 || index.keys().range().size() > 1) {
            throw StatementMessage.INDEX_KEYS.refusal();
        }
    }

    /** Checks that the filter of an index query only uses attributes of the index. */
    private void checkFilter(IndexSchema found) {
        var missing =
                select.where().stream()
                        .flatMap(condition -> PathCollector.condition(condition).stream())
                        .map(Path::head)
                        .filter(name -> !found.holds(name, table.keyNames()))
                        .distinct()
                        .toList();
        if (!missing.isEmpty()) {
            throw StatementMessage.INDEX_FILTER.refusal(found.name(), String.join(", ", missing));
        }
    }

    private static IndexSchema index(TableSchema table, String name, boolean consistent) {
        if (table.index(name)
                .filter(found -> found.state() != IndexSchema.State.DELETING)
                .isEmpty()) {
            throw StatementMessage.INDEX_NOT_FOUND.refusal();
        }
        return Queries.index(table, name, consistent, VectorMessage.SCAN);
    }

    /**
     * A page of results.
     *
     * @param next the position of the next page, if there can be one
     * @param last the key of the last item that was read, if there is a next page
     */
    record Page(
            List<Map<String, Value>> items,
            Optional<String> next,
            Map<String, Value> last,
            Capacity capacity) {}

    /** The position in the ranges at which a page begins. */
    private record Start(int range, Optional<Key> after) {
        static final Start FIRST = new Start(0, Optional.empty());
    }

    Page page(Reader reader, int limit, @Nullable String token) {
        Start start = token == null ? Start.FIRST : start(token);
        var items = new ArrayList<Map<String, Value>>();
        var capacity = new Capacity(table.name());
        var baseTableLookup = new BaseTableLookup(table, consistent);
        boolean fetch = baseTableLookup.isNeeded(index, select.paths());
        var last = new Last();
        int looked = 0;
        long bytes = 0;
        for (int i = start.range(); i < ranges.size(); i++) {
            KeyRange range = i == start.range() ? behind(start) : ranges.get(i);
            PageReader.PageLimits pageLimits =
                    PageReader.read(
                            reader,
                            range,
                            direction,
                            limit - looked,
                            row -> {
                                StoredItem item = last.at(row);
                                look(
                                        fetch ? baseTableLookup.item(reader, item, capacity) : item,
                                        items);
                                return index.isPresent() ? item.size() : table.countedSize(item);
                            });
            looked += pageLimits.count();
            bytes += pageLimits.bytes();
            Key at = last.key;
            boolean more =
                    i + 1 < ranges.size()
                            || (pageLimits.full() && at != null && !isLast(range, at));
            long least = more || token != null ? 0 : bytesMin;
            capacity.addPage(index, Math.max(least, pageLimits.bytes()), consistent);
            if (more
                    && at != null
                    && (pageLimits.full() || looked == limit || bytes >= PageReader.BYTES_MAX)) {
                var next = new Start(i, Optional.of(at));
                return new Page(
                        items,
                        Optional.of(token(next)),
                        table.place(index, SchemaValidation.require(last.item)),
                        capacity);
            }
        }
        return new Page(items, Optional.empty(), Map.of(), capacity);
    }

    private boolean isLast(KeyRange range, Key key) {
        return StatementRanges.isLast(range, key.tuple(), direction == Direction.ASCENDING);
    }

    /** The last row that was read. */
    private static final class Last {
        private @Nullable Key key;
        private @Nullable StoredItem item;

        StoredItem at(Reader.Entry row) {
            var found = new StoredItem(row.value());
            key = row.key();
            item = found;
            return found;
        }
    }

    private void look(StoredItem item, List<Map<String, Value>> items) {
        boolean requested =
                select.where()
                        .map(condition -> Evaluation.isTrue(condition, ItemView.of(item)))
                        .orElse(true);
        if (requested) {
            items.add(shown(select.paths(), item));
        }
    }

    /** The selected attributes. Each has the last name of its path. */
    static Map<String, Value> shown(Optional<List<Path>> paths, StoredItem item) {
        if (paths.isEmpty()) {
            return item.attributes();
        }
        var shown = new LinkedHashMap<String, Value>();
        ItemView itemView = ItemView.of(item);
        for (Path path : paths.get()) {
            itemView.at(path).ifPresent(value -> shown.put(name(path), value));
        }
        return shown;
    }

    private static String name(Path path) {
        String name = path.head();
        for (Path.Step step : path.steps()) {
            name = step instanceof Path.Step.Name ? step.toString() : name + step;
        }
        return name;
    }

    private KeyRange behind(Start start) {
        KeyRange range = ranges.get(start.range());
        return start.after()
                .map(key -> direction == Direction.ASCENDING ? range.after(key) : range.before(key))
                .orElse(range);
    }

    private static String token(Start start) {
        byte[] bytes = Tuple.of(start.range(), start.after().orElseThrow().tuple()).encode();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private Start start(String token) {
        try {
            Tuple parts = Tuple.decode(Base64.getUrlDecoder().decode(token));
            int range = Math.toIntExact(parts.number(0));
            Key after = ItemKeys.key(parts.tuple(1));
            if (range >= 0 && range < ranges.size() && ranges.get(range).contains(after)) {
                return isLast(ranges.get(range), after)
                        ? new Start(range + 1, Optional.empty())
                        : new Start(range, Optional.of(after));
            }
        } catch (IllegalArgumentException
                | ClassCastException
                | ArithmeticException
                | IndexOutOfBoundsException
                | HedgerowException _) {
            throw StatementMessage.TOKEN.refusal();
        }
        throw StatementMessage.TOKEN.refusal();
    }
}
