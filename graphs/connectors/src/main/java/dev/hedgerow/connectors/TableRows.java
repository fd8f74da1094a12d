package dev.hedgerow.connectors;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts the rows of one table to nodes and relationships. The place of a row is its table and
 * key, such as {@code public.orders[7]}, and that of a reference has the relationship type after
 * it. Thread-safe.
 */
public final class TableRows {
    private static final int KEY_CHARS_MAX = 200;

    private final TableMap table;
    private final List<TableMap.Column> stored;
    private final Map<String, Property> columns = new LinkedHashMap<>();
    private final Set<String> known;
    private final Set<String> skipped;

    /**
     * @param skipped places that count as absent. The relationships to a skipped node are absent
     *     too
     */
    public TableRows(TableMap table, Set<String> skipped) {
        this.table = table;
        this.stored = table.stored();
        this.skipped = skipped;
        this.known =
                table.columns().stream().map(TableMap.Column::name).collect(Collectors.toSet());
        table.mapped()
                .forEach(each ->
                        columns.put(
                                each.name(),
                                Schemas.property("column", each.type().orElseThrow())));
    }

    /** All rows of a snapshot. */
    public static Iterator<Row> all(
            Database database,
            List<TableMap> tables,
            Optional<Database.Tenant> tenant,
            Set<String> skipped) {
        Function<TableMap, Optional<Database.Tenant>> own =
                table -> tenant.filter(each -> table.column(each.column()).isPresent());
        var spellings =
                new KeySpellings(
                        tables, table -> keys(database, table, own.apply(table)), (_, _) -> false);
        return new FlatIterator<>(
                tables.iterator(),
                table -> {
                    var converter = new TableRows(table, skipped);
                    return new FlatIterator<>(
                            database.rows(table, own.apply(table)),
                            row -> converter.rows(row, spellings).iterator());
                });
    }

    private static Iterator<List<Object>> keys(
            Database database, TableMap table, Optional<Database.Tenant> tenant) {
        TableMap narrow =
                table.withColumns(
                        table.mapped().stream()
                                .filter(each -> table.key().contains(each.name()))
                                .toList());
        var converter = new TableRows(narrow, Set.of());
        return new FlatIterator<>(
                database.rows(narrow, tenant),
                row -> List.of(converter.key(table.key(), row)).iterator());
    }

    public TableMap table() {
        return table;
    }

    /** Whether the mapping lists every column that has a value. */
    public boolean knows(Map<String, @Nullable Object> cells) {
        return cells.entrySet().stream()
                .allMatch(each -> each.getValue() == null || known.contains(each.getKey()));
    }

    /** The raw values of the mapped columns among the cells of a log. */
    public Map<String, @Nullable Object> values(
            Map<String, @Nullable Object> cells,
            BiFunction<ValueType, Object, @Nullable Object> raw) {
        var values = new HashMap<String, @Nullable Object>();
        columns.forEach((name, property) -> {
            Object cell = cells.get(name);
            values.put(
                    name,
                    cell == null || cell == ChangeLog.Cell.UNCHANGED
                            ? cell
                            : raw.apply(property.type(), cell));
        });
        return values;
    }

    /**
     * The typed values of some columns, without nulls. An invalid value stays raw, and the graph
     * rejects it.
     */
    public List<Object> key(List<String> names, Map<String, @Nullable Object> row) {
        var key = new ArrayList<Object>(names.size());
        for (String name : names) {
            Object raw = row.get(name);
            if (raw != null) {
                key.add(
                        Values.typed(Objects.requireNonNull(columns.get(name)), raw, "")
                                        instanceof Values.Typed typed
                                ? Objects.requireNonNullElse(typed.value(), raw)
                                : raw);
            }
        }
        return key;
    }

    /** The key of the row that a foreign key refers to; shorter if one of its values is null. */
    public List<Object> target(
            TableMap.ForeignKey key, Map<String, @Nullable Object> row, KeySpellings spellings) {
        return spellings.target(table, key.columns(), key.target(), key(key.columns(), row));
    }

    /**
     * The node with the relationships of its references, or the relationship of a join table.
     * Nothing for a skipped row.
     */
    public List<Row> rows(Map<String, @Nullable Object> row, KeySpellings spellings) {
        List<Object> key = key(table.key(), row);
        var place = new SourceLocation(place(table.table(), key), 0);
        if (skipped.contains(place.file())
                || table.ends().stream()
                        .anyMatch(end -> isSkipped(end.target(), target(end, row, spellings)))) {
            return List.of();
        }
        var properties = new LinkedHashMap<String, @Nullable Object>();
        stored.forEach(each -> properties.put(each.property().orElseThrow(), row.get(each.name())));
        if (!table.ends().isEmpty()) {
            return List.of(
                    edge(
                            place,
                            table.type(),
                            target(table.ends().getFirst(), row, spellings),
                            target(table.ends().getLast(), row, spellings),
                            properties));
        }
        var rows = new ArrayList<Row>();
        rows.add(
                new Row.NodeRow(
                        place,
                        RowOperation.MERGE,
                        table.type(),
                        Optional.empty(),
                        Optional.empty(),
                        properties));
        for (TableMap.Reference reference : table.references()) {
            List<Object> target = target(reference.key(), row, spellings);
            String at = place.file() + " " + reference.edge();
            // a foreign key with a null refers to nothing, as with SQL's MATCH SIMPLE
            if (target.size() == reference.columns().size()
                    && !skipped.contains(at)
                    && !isSkipped(reference.target(), target)) {
                rows.add(edge(new SourceLocation(at, 0), reference.edge(), key, target, Map.of()));
            }
        }
        return rows;
    }

    private boolean isSkipped(String other, List<Object> key) {
        return !skipped.isEmpty() && skipped.contains(place(other, key));
    }

    private static String place(String table, List<Object> key) {
        String text = key.toString();
        return table
                + (text.length() <= KEY_CHARS_MAX
                        ? text
                        : "["
                                + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                                + "]");
    }

    private static Row edge(
            SourceLocation place,
            String type,
            List<Object> from,
            List<Object> to,
            Map<String, @Nullable Object> properties) {
        return new Row.EdgeRow(
                place,
                RowOperation.MERGE,
                type,
                Optional.empty(),
                from,
                to,
                Optional.empty(),
                properties);
    }
}
