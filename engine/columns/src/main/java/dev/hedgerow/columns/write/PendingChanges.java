package dev.hedgerow.columns.write;

import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.TablePatch;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.graph.EntityKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes that some tables do not have yet. A new entity has the number of the row that it will get
 * when the changes are applied.
 */
final class PendingChanges {
    private final GraphTables tables;
    private final @Nullable TablePatch[] nodes;
    private final @Nullable TablePatch[] relationships;
    private final Map<EntityKey, Long> numbers = new HashMap<>();
    private final Map<Long, List<Link>> outgoing = new HashMap<>();
    private final Map<Long, List<Link>> incoming = new HashMap<>();
    private final Set<Long> disconnected = new HashSet<>();
    private final List<ValueIndex> indexes = new ArrayList<>();
    private boolean isEmpty = true;

    /**
     * The nodes of a type by the values that they have got in one column.
     *
     * @param type its place
     */
    private record ValueIndex(int type, int column, NavigableMap<Object, Set<Long>> nodes) {
        void add(TablePatch table, int row) {
            Object value = table.get(row, column);
            if (value != null) {
                nodes.computeIfAbsent(value, _ -> new LinkedHashSet<>())
                        .add(TablesGraph.base(type) | row);
            }
        }
    }

    /** A new relationship of a node, with the node at its other end. */
    record Link(long relationship, long neighbour) {}

    PendingChanges(GraphTables tables) {
        this.tables = tables;
        nodes = new TablePatch[tables.nodes().size()];
        relationships = new TablePatch[tables.edges().size()];
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /** The table of an entity, with the changes. */
    TablePatch table(boolean isNode, long number) {
        @Nullable TablePatch[] all = isNode ? nodes : relationships;
        int place = TablesGraph.typeOrdinal(number);
        TablePatch patch = all[place];
        if (patch == null) {
            patch = new TablePatch(tables.table(isNode, place));
            all[place] = patch;
        }
        return patch;
    }

    /** The same for a change. */
    private TablePatch changed(boolean isNode, long number) {
        isEmpty = false;
        return table(isNode, number);
    }

    Stream<TablePatch> tables() {
        return Stream.of(nodes, relationships).flatMap(Arrays::stream).filter(Objects::nonNull);
    }

    /**
     * The number of a new entity, or {@link GraphData#NONE} for a deleted one; null when the tables
     * know about it.
     */
    @Nullable Long number(EntityKey key) {
        return numbers.get(key);
    }

    /**
     * The nodes of a type that have got a value in a range. The first search by a property indexes
     * them, so that a {@code MERGE} of many rows need not apply the changes for each row.
     */
    long[] find(int type, String property, ValueRange range) {
        TablePatch table = table(true, TablesGraph.base(type));
        int column = table.column(property);
        NavigableMap<Object, Set<Long>> index = index(table, type, column).nodes();
        Object lower = range.lower();
        var found = LongStream.builder();
        for (var entry :
                (lower == null ? index : index.tailMap(lower, range.includesLower())).entrySet()) {
            if (range.endsBefore(entry.getKey())) {
                break;
            }
            entry.getValue()
                    .removeIf(number ->
                            !table.exists(TablesGraph.row(number))
                                    || ValueRange.order(
                                                    table.get(TablesGraph.row(number), column),
                                                    entry.getKey())
                                            != 0);
            entry.getValue().forEach(found::add);
        }
        return found.build().toArray();
    }

    /**
     * Whether the tables have the present value of a node's property. Otherwise {@link #find} knows
     * it.
     */
    boolean isStored(long node, String property) {
        TablePatch table = table(true, node);
        int row = TablesGraph.row(node);
        return table.exists(row) && !table.isPatched(row, table.column(property));
    }

    private ValueIndex index(TablePatch table, int type, int column) {
        for (ValueIndex each : indexes) {
            if (each.type() == type && each.column() == column) {
                return each;
            }
        }
        var index = new ValueIndex(type, column, new TreeMap<>(ValueRange::order));
        ColumnPatch patch = table.patch(column);
        for (int i = 0; patch != null && i < patch.size(); i++) {
            index.add(table, patch.row(i));
        }
        indexes.add(index);
        return index;
    }

    /** Whether relationships of a node were deleted. */
    boolean isDisconnected(long node) {
        return disconnected.contains(node);
    }

    /** The new relationships of a node, of all types. Later ones are appended to the list. */
    List<Link> links(long node, boolean isOutgoing) {
        return (isOutgoing ? outgoing : incoming).getOrDefault(node, List.of());
    }

    /** Returns the number of a new node, which has no values yet. */
    long createNode(EntityKey.NodeKey key) {
        long base = TablesGraph.base(tables.nodeType(key.type()));
        long number = base | changed(true, base).add(new TablePatch.Added(key, -1, -1));
        numbers.put(key, number);
        return number;
    }

    /** The same for a relationship. */
    long createRelationship(EntityKey.EdgeKey key, long source, long target) {
        long base = TablesGraph.base(tables.edgeType(key.type()));
        long number =
                base
                        | changed(false, base)
                                .add(
                                        new TablePatch.Added(
                                                key,
                                                TablesGraph.row(source),
                                                TablesGraph.row(target)));
        numbers.put(key, number);
        outgoing.computeIfAbsent(source, _ -> new ArrayList<>()).add(new Link(number, target));
        incoming.computeIfAbsent(target, _ -> new ArrayList<>()).add(new Link(number, source));
        return number;
    }

    /** See {@link TablePatch#put}. */
    long put(boolean isNode, long number, int column, @Nullable Object typed) {
        TablePatch table = changed(isNode, number);
        long bytes = table.put(TablesGraph.row(number), column, typed);
        for (ValueIndex each : indexes) {
            if (isNode
                    && each.type() == TablesGraph.typeOrdinal(number)
                    && each.column() == column) {
                each.add(table, TablesGraph.row(number));
            }
        }
        return bytes;
    }

    void delete(boolean isNode, long number, EntityKey key) {
        changed(isNode, number).delete(TablesGraph.row(number));
        numbers.put(key, GraphData.NONE);
    }

    /** Notes that a relationship of a node was deleted. */
    void disconnect(long node) {
        disconnected.add(node);
    }

    /**
     * The tables with all changes.
     *
     * @param check is called again and again
     */
    GraphTables apply(Runnable check) {
        return new GraphTables(
                tables.schema(),
                tables.hashKey(),
                applied(tables.nodes(), nodes, each -> each.nodes(check)),
                applied(tables.edges(), relationships, each -> each.edges(check)));
    }

    private static <T> List<T> applied(
            List<T> old, @Nullable TablePatch[] patches, Function<TablePatch, T> build) {
        var all = new ArrayList<>(old);
        for (int i = 0; i < patches.length; i++) {
            TablePatch patch = patches[i];
            if (patch != null && !patch.isEmpty()) {
                all.set(i, build.apply(patch));
            }
        }
        return all;
    }
}
