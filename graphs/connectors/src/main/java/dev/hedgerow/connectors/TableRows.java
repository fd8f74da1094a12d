package dev.hedgerow.connectors;

import dev.hedgerow.connectors.mapper.ComputedProperties;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Violation;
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
    private final Schemas.Expressions expressions;

    /** Compiled at the first row, because a follower has many idle graphs. */
    private volatile @Nullable ComputedProperties computed;

    /**
     * @param skipped places that count as absent. The relationships to a skipped node are absent
     *     too
     */
    public TableRows(TableMap table, Set<String> skipped, Schemas.Expressions expressions) {
        this.expressions = expressions;
        this.table = table;
        this.stored = table.stored();
        this.skipped = skipped;
        this.known =
                table.columns().stream().map(TableMap.Column::name).collect(Collectors.toSet());
        table.selected()
                .forEach(each ->
                        columns.put(
                                each.name(),
                                Schemas.property("column", each.type().orElseThrow())));
    }

    /** For a table whose expressions are not needed. */
    public TableRows(TableMap table) {
        this(table, Set.of(), Schemas.Expressions.NONE);
    }

    /** The rows of some tables of a mapping, at a snapshot. */
    public static Iterator<Row> all(
            Database database,
            MappedTables mapping,
            List<TableMap> tables,
            Optional<Database.Tenant> tenant,
            Set<String> skipped,
            Schemas.Expressions expressions) {
        Function<TableMap, Optional<Database.Filter>> own =
                table -> tenant.flatMap(each -> mapping.filter(table, each));
        var spellings =
                new KeySpellings(
                        mapping.all(),
                        table -> keys(database, table, own.apply(table)),
                        (_, _) -> false);
        return new FlatIterator<>(
                tables.iterator(),
                table -> {
                    var converter = new TableRows(table, skipped, expressions);
                    return new FlatIterator<>(
                            mapping.extendedBy(table)
                                    .map(base ->
                                            database.extension(
                                                    table, own.apply(table), base, own.apply(base)))
                                    .orElseGet(() -> database.rows(table, own.apply(table))),
                            row -> converter.rows(row, spellings).iterator());
                });
    }

    private static Iterator<List<Object>> keys(
            Database database, TableMap table, Optional<Database.Filter> filter) {
        TableMap narrow =
                table.withColumns(
                        table.mapped().stream()
                                .filter(each -> table.key().contains(each.name()))
                                .toList());
        var converter = new TableRows(narrow);
        return new FlatIterator<>(
                database.rows(narrow, filter),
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

    private ComputedProperties computed() {
        ComputedProperties known = computed;
        if (known == null) {
            known = new ComputedProperties(table, expressions);
            computed = known;
        }
        return known;
    }

    /**
     * Whether a row from the log, which can omit unchanged values, has all values that an update of
     * its node needs.
     */
    public boolean canUpdate(Map<String, @Nullable Object> row) {
        return table.ends().isEmpty()
                && stored.stream()
                        .noneMatch(each -> row.get(each.name()) == ChangeLog.Cell.UNCHANGED)
                && computed().canCompute(row);
    }

    /** The raw values of the selected columns among the cells of a log. */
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
     * Nothing for a skipped row, or for a relationship with a null in an end.
     */
    public List<Row> rows(Map<String, @Nullable Object> row, KeySpellings spellings) {
        List<Object> key = key(table.key(), row);
        var place = new SourceLocation(place(table.table(), key), 0);
        if (skipped.contains(place.file())
                || table.ends().stream().anyMatch(end -> isAbsent(end, target(end, row, spellings)))
                || (!skipped.isEmpty()
                        && table.parent()
                                .filter(each ->
                                        isSkipped(each.target(), target(each, row, spellings)))
                                .isPresent())) {
            return List.of();
        }
        var properties = new LinkedHashMap<String, @Nullable Object>();
        stored.forEach(each -> properties.put(each.property().orElseThrow(), row.get(each.name())));
        Optional<Violation> failure = computed().compute(row, place.file(), properties);
        if (failure.isPresent()) {
            return List.of(new Row.BadRow(place, failure.get()));
        }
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
            if (!skipped.contains(at) && !isAbsent(reference.key(), target)) {
                rows.add(edge(new SourceLocation(at, 0), reference.edge(), key, target, Map.of()));
            }
        }
        return rows;
    }

    /** A foreign key with a null refers to nothing, as with SQL's {@code MATCH SIMPLE}. */
    private boolean isAbsent(TableMap.ForeignKey key, List<Object> target) {
        return target.size() < key.columns().size() || isSkipped(key.target(), target);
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
