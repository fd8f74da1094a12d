package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Connector;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.FlatIterator;
import dev.hedgerow.connectors.JsonCells;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.TableRows;
import dev.hedgerow.dynamodb.TableView;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.store.Store;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A table of our DynamoDB API. Its log is its stream, which needs no slot, and a position is a
 * commit timestamp.
 */
record TableConnector(Store store, String table) implements Connector.Followable {
    static final String SCHEME = "dynamodb://";
    private static final int ATTRIBUTES_MAX = 500;

    /** A type can hold the values of those before it. */
    private static final List<String> NUMBERS = List.of("I64", "Decimal(38,18)");

    @Override
    public Database open() {
        return session();
    }

    private Session session() {
        Store.Snapshot snapshot = store.snapshot();
        try {
            return new Session(table, snapshot, new TableView(snapshot, table));
        } catch (RuntimeException e) {
            snapshot.close();
            throw e;
        }
    }

    @Override
    public List<Violation> obstacles(List<TableMap> tables, Optional<Database.Tenant> tenant) {
        try (Session session = session()) {
            Set<String> key = session.view().key().keySet();
            if (session.view().stream().isEmpty()) {
                return List.of(
                        new Violation(
                                table,
                                "it has no stream with new images",
                                "enable one with the view type NEW_IMAGE or NEW_AND_OLD_IMAGES, or use the mode 'refresh'"));
            }
            return tables.stream().allMatch(each -> ValueMap.setOf(each.key()).equals(key))
                            && tenant.stream().allMatch(each -> key.contains(each.column()))
                    ? List.of()
                    : List.of(
                            new Violation(
                                    table,
                                    "a followed table must keep its key %s, and the tenant column must be part of that key"
                                            .formatted(key),
                                    "use the mode 'refresh'"));
        }
    }

    @Override
    public List<String> warnings() {
        return List.of();
    }

    @Override
    public SourcePlan trace(List<TableMap> tables, Optional<Database.Tenant> tenant) {
        return SourcePlan.of(tables);
    }

    @Override
    public void prepare(String slot, List<TableMap> tables, Runnable beforeNewSlot) {}

    @Override
    public Snapshot snapshot(String slot, List<TableMap> tables, Optional<Database.Tenant> tenant) {
        Session session = session();
        return new Snapshot(
                session,
                new ChangeLog.Start(
                        session.snapshot().stamp().next().value(),
                        TableStream.IDENTITY,
                        TableStream.layouts(table, session.view())));
    }

    @Override
    public Map<String, ChangeLog.Layout> layouts(String slot, Set<String> tables) {
        try (Session session = session()) {
            return TableStream.layouts(table, session.view());
        }
    }

    @Override
    public ChangeLog log(String slot) {
        return new TableStream(store, table);
    }

    @Override
    public void drop(String slot) {}

    static Object value(ValueType type, Object attribute) {
        return type == ValueType.Scalar.JSON ? JsonCells.raw(attribute) : attribute;
    }

    /** The text by which a tenant is found. */
    static String text(@Nullable Object cell) {
        return cell instanceof BigDecimal number
                ? number.toPlainString()
                : Objects.toString(cell, "");
    }

    private static String type(Object value) {
        return switch (value) {
            case String _ -> "String";
            case Boolean _ -> "Bool";
            case BigDecimal number
                    when number.scale() <= 0 && number.toBigInteger().bitLength() < Long.SIZE ->
                    NUMBERS.getFirst();
            case BigDecimal number
                    when number.scale() <= 18 && number.precision() - number.scale() <= 20 ->
                    NUMBERS.getLast();
            default -> "Json";
        };
    }

    private static String common(String one, String other) {
        return one.equals(other)
                ? one
                : NUMBERS.contains(one) && NUMBERS.contains(other) ? NUMBERS.getLast() : "Json";
    }

    private record Session(String name, Store.Snapshot snapshot, TableView view)
            implements Database {
        @Override
        public List<String> tables() {
            return List.of(name);
        }

        @Override
        public boolean isSchemaless() {
            return true;
        }

        @Override
        public Optional<Table> describe(String table, Optional<String> query) {
            if (!table.equals(name) || query.isPresent()) {
                return Optional.empty();
            }
            var types = new TreeMap<String, String>();
            view.key()
                    .forEach((attribute, isNumber) ->
                            types.put(attribute, isNumber ? "I64" : "String"));
            view.items()
                    .forEachRemaining(item ->
                            item.forEach((attribute, value) -> {
                                if (value != null) {
                                    types.merge(attribute, type(value), TableConnector::common);
                                }
                                if (types.size() > ATTRIBUTES_MAX) {
                                    throw HedgerowException.of(
                                            Failure.SCHEMA_INVALID,
                                            "The items of %s have more than %d different attributes: nest them in a map"
                                                    .formatted(name, ATTRIBUTES_MAX));
                                }
                            }));
            List<TableMap.Column> columns =
                    types.entrySet().stream()
                            .map(each ->
                                    new TableMap.Column(
                                            each.getKey(),
                                            Optional.empty(),
                                            Optional.of(each.getKey()),
                                            Optional.of(each.getValue())))
                            .toList();
            return Optional.of(
                    new Table(
                            name,
                            columns,
                            List.copyOf(view.key().keySet()),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(
                                    "The types of %s are guessed from its items; the mapping can widen them"
                                            .formatted(name))));
        }

        @Override
        public Iterator<Map<String, @Nullable Object>> rows(
                TableMap table, Optional<Filter> filter) {
            Optional<Tenant> tenant = filter.map(Filter::tenant);
            var rows = new TableRows(table);
            return new FlatIterator<>(
                    view.items(),
                    item ->
                            tenant.stream()
                                            .allMatch(each ->
                                                    each.value()
                                                            .equals(text(item.get(each.column()))))
                                    ? List.of(rows.values(item, TableConnector::value)).iterator()
                                    : Collections.emptyIterator());
        }

        @Override
        public void close() {
            snapshot.close();
        }
    }
}
