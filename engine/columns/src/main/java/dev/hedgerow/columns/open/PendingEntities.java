package dev.hedgerow.columns.open;

import dev.hedgerow.cypher.ValueRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Changes that the tables do not have yet, with the indexes that let a statement read them. */
final class PendingEntities {
    private final OpenEditor editor;
    private final Map<Integer, List<Integer>> outgoing = new HashMap<>();
    private final Map<Integer, List<Integer>> incoming = new HashMap<>();
    private final Set<Integer> disconnected = new HashSet<>();

    /** By property, the nodes that have or had each value. */
    private final Map<String, NavigableMap<Object, Set<Integer>>> indexes = new LinkedHashMap<>();

    private boolean hasNewEntities;

    PendingEntities(OpenTables tables) {
        editor = new OpenEditor(tables);
    }

    OpenEditor editor() {
        return editor;
    }

    boolean hasNewEntities() {
        return hasNewEntities;
    }

    /** Returns the row of a new entity. */
    int add(boolean isNode, OpenEntity entity) {
        hasNewEntities = true;
        int row = isNode ? editor.addNode(entity) : editor.addRelationship(entity);
        if (isNode) {
            indexes.forEach((property, index) -> enter(index, property, row, entity));
        } else {
            outgoing.computeIfAbsent(entity.source(), _ -> new ArrayList<>()).add(row);
            incoming.computeIfAbsent(entity.target(), _ -> new ArrayList<>()).add(row);
        }
        return row;
    }

    void set(boolean isNode, int row, OpenEntity entity) {
        OpenEntity before = editor.table(isNode).changed().get(row);
        editor.table(isNode).set(row, entity);
        if (isNode) {
            indexes.forEach((property, index) -> {
                if (before == null
                        || !Objects.equals(
                                before.properties().get(property),
                                entity.properties().get(property))) {
                    enter(index, property, row, entity);
                }
            });
        } else if (entity.isDeleted()) {
            disconnected.add(entity.source());
            disconnected.add(entity.target());
        }
    }

    private static void enter(
            Map<Object, Set<Integer>> index, String property, int row, OpenEntity node) {
        Object value = node.properties().get(property);
        if (value != null) {
            index.computeIfAbsent(value, _ -> new LinkedHashSet<>()).add(row);
        }
    }

    /**
     * The new and changed nodes with a value in a range. The first search by a property indexes
     * them.
     */
    long[] find(String property, ValueRange range) {
        Map<Integer, OpenEntity> nodes = editor.table(true).changed();
        NavigableMap<Object, Set<Integer>> index =
                indexes.computeIfAbsent(
                        property,
                        _ -> {
                            var all = new TreeMap<Object, Set<Integer>>(ValueRange::order);
                            nodes.forEach((row, node) -> enter(all, property, row, node));
                            return all;
                        });
        Object lower = range.lower();
        var found = LongStream.builder();
        for (var entry :
                (lower == null ? index : index.tailMap(lower, range.includesLower())).entrySet()) {
            if (range.endsBefore(entry.getKey())) {
                break;
            }
            entry.getValue()
                    .removeIf(row -> {
                        OpenEntity node = Objects.requireNonNull(nodes.get(row));
                        return node.isDeleted()
                                || ValueRange.order(node.properties().get(property), entry.getKey())
                                        != 0;
                    });
            entry.getValue().forEach(found::add);
        }
        return found.build().toArray();
    }

    /** Whether relationships of a node were deleted. */
    boolean isDisconnected(long node) {
        return disconnected.contains((int) node);
    }

    /** The new relationships of a node, of all types, also those that were deleted again. */
    List<Integer> links(long node, boolean isOutgoing) {
        return (isOutgoing ? outgoing : incoming).getOrDefault((int) node, List.of());
    }
}
