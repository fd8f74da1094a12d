package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.KeySpellings;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.TableRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.TableHash;
import dev.hedgerow.schema.EntityType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The net effect of some transactions on a graph: one row for each changed node and relationship.
 */
final class NetChanges {
    /**
     * @param cells have at least the key
     * @param exists false after a deletion
     * @param isNew whether no row had its key before the changes
     */
    private record State(Map<String, @Nullable Object> cells, boolean exists, boolean isNew) {}

    private record Version(TableRows table, Map<String, @Nullable Object> cells) {}

    private record RowId(TableRows table, List<Object> key) {
        @Override
        public int hashCode() {
            return Long.hashCode(TableHash.next(table.hashCode(), TableHash.ofValue(key)));
        }
    }

    private final GraphView view;
    private final Map<RowId, State> states = new LinkedHashMap<>();

    private final Map<String, TableRows> tables;
    private final KeySpellings spellings;
    private final MappedTables mapping;
    private final boolean hasTenant;

    /** The rows for which the log lacks a value that the graph does not have either. */
    private final Set<RowId> incomplete = new LinkedHashSet<>();

    /** Each state that a row has had. A query's snapshot can have seen any of them. */
    private final List<Version> versions = new ArrayList<>();

    /**
     * @param tables the followed ones, by their names
     * @param hasTenant whether the changes of child tables include those of other tenants
     */
    NetChanges(
            GraphView view,
            MappedTables mapping,
            Map<String, TableRows> tables,
            boolean hasTenant) {
        this.mapping = mapping;
        this.hasTenant = hasTenant;
        this.view = view;
        this.tables = tables;
        this.spellings =
                new KeySpellings(
                        tables.values().stream().map(TableRows::table).toList(),
                        this::keys,
                        this::has);
    }

    /**
     * The keys in the graph and in the changes. Those of deleted rows still find their
     * relationships.
     */
    private Iterator<List<Object>> keys(TableMap table) {
        Iterable<Node> stored = view.nodes(view.schema().node(table.type()).orElseThrow());
        return Stream.concat(
                        StreamSupport.stream(stored.spliterator(), false).map(Node::key),
                        states.keySet().stream()
                                .filter(id -> id.table().table().equals(table))
                                .map(RowId::key))
                .iterator();
    }

    private boolean has(TableMap table, List<Object> key) {
        return states.containsKey(new RowId(Objects.requireNonNull(tables.get(table.table())), key))
                || valid(() -> view.node(new EntityKey.NodeKey(table.type(), key))).isPresent();
    }

    /** Why only a snapshot can bring these changes. */
    Optional<String> obstacle() {
        return incomplete.stream()
                .filter(this::belongs)
                .findFirst()
                .map(id -> "the log lacks a value of " + id.table().table().table())
                .or(() ->
                        states.keySet().stream()
                                .filter(this::hasMoved)
                                .findFirst()
                                .map(id -> movedRowReason(id.table().table().table())))
                .or(() -> respelled().map("a key of %s has changed its case"::formatted));
    }

    static String movedRowReason(String table) {
        return "a row of %s has moved to another tenant with its children".formatted(table);
    }

    /**
     * Whether a child that is a parent itself enters or leaves the graph, other than by its
     * insertion or deletion.
     */
    private boolean hasMoved(RowId id) {
        State state = Objects.requireNonNull(states.get(id));
        return isChild(id.table())
                && state.exists()
                && !state.isNew()
                && mapping.isParent(id.table().table().table())
                && belongs(id) != node(id.table(), state.cells()).isPresent();
    }

    private boolean isChild(TableRows table) {
        return hasTenant && table.table().parent().isPresent();
    }

    /** Whether the graph has a row after the changes. */
    private boolean belongs(RowId id) {
        State state = states.get(id);
        return state == null
                ? valid(() -> view.node(new EntityKey.NodeKey(id.table().table().type(), id.key())))
                        .isPresent()
                : state.exists() && hasParent(id.table(), state.cells());
    }

    private boolean hasParent(TableRows table, Map<String, @Nullable Object> cells) {
        if (!isChild(table)) {
            return true;
        }
        TableMap.ForeignKey parent = table.table().parent().orElseThrow();
        List<Object> key = table.target(parent, cells, spellings);
        return key.size() == parent.columns().size()
                && belongs(new RowId(Objects.requireNonNull(tables.get(parent.target())), key));
    }

    /** The tables in which a row of the graph's tenant has changed. */
    Set<String> changedTables() {
        var changed = new HashSet<String>();
        for (Version each : versions) {
            String name = each.table().table().table();
            if (!changed.contains(name)
                    && (hasParent(each.table(), each.cells())
                            || node(each.table(), each.cells()).isPresent()
                            || edge(each.table(), each.cells()).isPresent())) {
                changed.add(name);
            }
        }
        return changed;
    }

    /**
     * A table in which a {@code citext} key has changed only its case. The rows that refer to it
     * need not change, so the log does not tell which relationships move to the new node.
     */
    private Optional<String> respelled() {
        var seen = new HashSet<RowId>();
        return states.keySet().stream()
                .filter(id ->
                        id.table().table().ends().isEmpty()
                                && KeySpellings.ignoresCase(id.table().table()))
                .filter(id ->
                        !seen.add(
                                new RowId(
                                        id.table(),
                                        KeySpellings.folded(id.table().table(), id.key()))))
                .map(id -> id.table().table().table())
                .findFirst();
    }

    /** Adds the next change, with raw values. */
    void add(
            TableRows table,
            Optional<Map<String, @Nullable Object>> before,
            Optional<Map<String, @Nullable Object>> after,
            boolean isInsert) {
        after.filter(cells -> cells.containsValue(ChangeLog.Cell.UNCHANGED))
                .ifPresent(cells -> complete(table, before.orElse(cells), cells));
        before.ifPresent(cells -> put(table, cells, false, false));
        after.ifPresent(cells -> put(table, cells, true, isInsert));
    }

    private void put(
            TableRows table,
            Map<String, @Nullable Object> cells,
            boolean exists,
            boolean isInsert) {
        states.compute(
                id(table, cells),
                (_, old) -> new State(cells, exists, old == null ? isInsert : old.isNew()));
        versions.add(new Version(table, cells));
    }

    /**
     * Fills in the values that the log does not repeat. The graph lacks those that only expressions
     * read.
     */
    private void complete(
            TableRows table,
            Map<String, @Nullable Object> before,
            Map<String, @Nullable Object> after) {
        Optional<Map<String, @Nullable Object>> old = cells(table, before);
        old.ifPresent(known ->
                after.replaceAll((column, cell) ->
                        cell == ChangeLog.Cell.UNCHANGED
                                ? known.getOrDefault(column, cell)
                                : cell));
        if (after.containsValue(ChangeLog.Cell.UNCHANGED)
                && !(old.isPresent()
                        && id(table, before).equals(id(table, after))
                        && table.canUpdate(after))) {
            incomplete.add(id(table, after));
        }
    }

    private static RowId id(TableRows table, Map<String, @Nullable Object> cells) {
        return new RowId(table, table.key(table.table().key(), cells));
    }

    private Optional<Map<String, @Nullable Object>> cells(
            TableRows table, Map<String, @Nullable Object> key) {
        State pending = states.get(id(table, key));
        if (pending != null) {
            return Optional.of(pending.cells()).filter(_ -> pending.exists());
        }
        return node(table, key)
                .map(Node::properties)
                .or(() -> edge(table, key).map(Edge::properties))
                .map(properties -> {
                    var cells = new HashMap<String, @Nullable Object>();
                    table.table()
                            .stored()
                            .forEach(each ->
                                    cells.put(
                                            each.name(),
                                            properties.get(each.property().orElseThrow())));
                    return cells;
                });
    }

    private Optional<Node> node(TableRows table, Map<String, @Nullable Object> cells) {
        return table.table().ends().isEmpty()
                ? valid(() ->
                        view.node(
                                new EntityKey.NodeKey(
                                        table.table().type(), id(table, cells).key())))
                : Optional.empty();
    }

    private Optional<Edge> edge(TableRows table, Map<String, @Nullable Object> cells) {
        List<TableMap.ForeignKey> ends = table.table().ends();
        if (!ends.isEmpty() && !table.table().ownKey().isEmpty()) {
            var key = new HashMap<String, @Nullable Object>();
            table.table()
                    .key()
                    .forEach(name ->
                            key.put(
                                    table.table()
                                            .column(name)
                                            .flatMap(TableMap.Column::property)
                                            .orElseThrow(),
                                    cells.get(name)));
            return valid(() ->
                    view
                            .find(
                                    view.schema().edge(table.table().type()).orElseThrow(),
                                    key,
                                    Optional.empty(),
                                    1)
                            .stream()
                            .findFirst());
        }
        return ends.isEmpty()
                ? Optional.empty()
                : valid(() ->
                        view.edge(
                                new EntityKey.EdgeKey(
                                        table.table().type(),
                                        table.target(ends.getFirst(), cells, spellings),
                                        table.target(ends.getLast(), cells, spellings),
                                        List.of())));
    }

    /** No row has an invalid key. The write then rejects it with its place. */
    static <T> Optional<T> valid(Supplier<Optional<T>> lookup) {
        try {
            return lookup.get();
        } catch (HedgerowException e) {
            if (e.failure() == Failure.INVALID_REQUEST || e.failure() == Failure.ROWS_INVALID) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Deleted relationships, deleted nodes, and then the others. */
    List<Row> rows() {
        var edges = new ArrayList<Row>();
        var nodes = new ArrayList<Row>();
        var merged = new ArrayList<Row>();
        states.forEach((id, state) -> {
            TableRows table = id.table();
            List<Row> rows = belongs(id) ? table.rows(state.cells(), spellings) : List.of();
            merged.addAll(rows);
            if (rows.isEmpty()) {
                node(table, state.cells()).map(NetChanges::deletion).ifPresent(nodes::add);
                edge(table, state.cells()).map(NetChanges::deletion).ifPresent(edges::add);
            } else if (rows.getFirst() instanceof Row.EdgeRow next) {
                // a relationship with a key of its own can have got other ends
                if (!table.table().ownKey().isEmpty()) {
                    edge(table, state.cells())
                            .filter(old ->
                                    !old.from().equals(next.from()) || !old.to().equals(next.to()))
                            .map(NetChanges::deletion)
                            .ifPresent(edges::add);
                }
            } else if (!table.table().references().isEmpty()) {
                node(table, state.cells())
                        .ifPresent(node -> deleteOldReferences(table, node, state.cells(), edges));
            }
        });
        return Stream.of(edges, nodes, merged).flatMap(List::stream).toList();
    }

    private void deleteOldReferences(
            TableRows table, Node node, Map<String, @Nullable Object> cells, List<Row> deletions) {
        for (TableMap.Reference reference : table.table().references()) {
            List<Object> target = table.target(reference.key(), cells, spellings);
            Optional<EntityKey.EdgeKey> stays =
                    target.size() < reference.columns().size()
                            ? Optional.empty()
                            : valid(() ->
                                            view.edge(
                                                    new EntityKey.EdgeKey(
                                                            reference.edge(),
                                                            node.key(),
                                                            target,
                                                            List.of())))
                                    .map(Edge::entity);
            // a reference has at most one relationship
            if (stays.isEmpty()) {
                view.outgoing(node.entity(), view.schema().edge(reference.edge()).orElseThrow())
                        .forEach(edge -> deletions.add(deletion(edge)));
            }
        }
    }

    static Row deletion(Node node) {
        return new Row.NodeRow(
                new SourceLocation(node.entity().toString(), 0),
                RowOperation.DELETE,
                node.type().name(),
                Optional.empty(),
                Optional.empty(),
                key(node.type(), node.values()));
    }

    static Row deletion(Edge edge) {
        return new Row.EdgeRow(
                new SourceLocation(edge.entity().toString(), 0),
                RowOperation.DELETE,
                edge.type().name(),
                Optional.empty(),
                edge.from(),
                edge.to(),
                Optional.empty(),
                key(edge.type(), edge.values()));
    }

    private static Map<String, @Nullable Object> key(EntityType type, Map<Integer, Object> values) {
        var key = new HashMap<String, @Nullable Object>();
        type.key().forEach(each -> key.put(each.name(), values.get(each.number())));
        return key;
    }
}
