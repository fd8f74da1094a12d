package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.cypher.ValueRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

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
        if (!isNode) {
            outgoing.computeIfAbsent(entity.source(), _ -> new ArrayList<>()).add(row);
            incoming.computeIfAbsent(entity.target(), _ -> new ArrayList<>()).add(row);
        }
        return row;
    }

    void set(boolean isNode, int row, OpenEntity entity) {
        editor.table(isNode).set(row, entity);
        if (!isNode && entity.isDeleted()) {
            disconnected.add(entity.source());
            disconnected.add(entity.target());
        }
    }

    /** Gives a property another value than it has; null removes it. */
    void set(boolean isNode, int row, String property, @Nullable Object value) {
        PropertyEditor properties = editor.table(isNode).properties();
        properties.set(row, property, value);
        if (isNode && indexes.containsKey(property)) {
            enter(indexes.get(property), row, value);
        }
    }

    private static void enter(Map<Object, Set<Integer>> index, int row, @Nullable Object value) {
        if (value != null) {
            index.computeIfAbsent(value, _ -> new LinkedHashSet<>()).add(row);
        }
    }

    /** Whether a node has its value of a property from this buffer, and not from the tables. */
    boolean isAssigned(int node, String property) {
        return editor.table(true).properties().isChanged(node, property);
    }

    /** The nodes that have got a value in a range. The first search by a property indexes them. */
    long[] find(String property, ValueRange range) {
        PropertyEditor nodes = editor.table(true).properties();
        NavigableMap<Object, Set<Integer>> index =
                indexes.computeIfAbsent(
                        property,
                        _ -> {
                            var all = new TreeMap<Object, Set<Integer>>(ValueRange::order);
                            ColumnPatch patch = nodes.patch(property);
                            for (int i = 0; patch != null && i < patch.size(); i++) {
                                enter(all, patch.row(i), nodes.get(patch.row(i), property));
                            }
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
                    .removeIf(row ->
                            !editor.table(true).exists(row)
                                    || !isAssigned(row, property)
                                    || ValueRange.order(nodes.get(row, property), entry.getKey())
                                            != 0);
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
