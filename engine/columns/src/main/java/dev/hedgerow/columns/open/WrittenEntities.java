package dev.hedgerow.columns.open;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.OpenRow;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a statement has written, and the ids that it has retired. Its changes are the
 * differences of these rows between two versions of the tables, so a large statement needs no
 * object for each.
 */
final class WrittenEntities {
    private final Rows nodes = new Rows();
    private final Rows relationships = new Rows();
    private final List<UUID> retired = new ArrayList<>();
    private boolean hasAllStates = true;

    /** The rows of a table, with states that would otherwise be decoded from its columns. */
    private static final class Rows {
        private final BitSet numbers = new BitSet();
        private final Map<Integer, OpenEntity> first = new HashMap<>();
        private final Map<Integer, OpenEntity> last = new HashMap<>();
    }

    private Rows of(boolean ofNodes) {
        return ofNodes ? nodes : relationships;
    }

    void put(boolean isNode, int row, @Nullable OpenEntity before, OpenEntity after) {
        Rows rows = of(isNode);
        if (before != null && !rows.numbers.get(row)) {
            rows.first.put(row, before);
        }
        rows.numbers.set(row);
        rows.last.put(row, after);
    }

    /** Each id once. */
    void retire(UUID id) {
        retired.add(id);
    }

    void forgetStates() {
        hasAllStates = false;
        for (Rows each : List.of(nodes, relationships)) {
            each.first.clear();
            each.last.clear();
        }
    }

    static EntityKey.NodeKey key(UUID node) {
        return EntityKey.NodeKey.of(OpenRow.NODE, node);
    }

    /** The key of an entity that the tables have or had. */
    static EntityKey key(OpenTables tables, boolean isNode, int row) {
        OpenTable table = tables.table(isNode);
        return isNode
                ? key(table.id(row))
                : new EntityKey.EdgeKey(
                        OpenRow.RELATIONSHIP,
                        List.of(tables.nodes().id(table.source(row))),
                        List.of(tables.nodes().id(table.target(row))),
                        List.of(table.labels(row).iterator().next(), table.id(row)));
    }

    /** Without new entities that have a random id, which no other transaction can name. */
    List<EntityKey> keys(OpenTables before, OpenTables after) {
        var keys = new ArrayList<EntityKey>();
        for (boolean isNode : List.of(true, false)) {
            of(isNode).numbers.stream()
                    .filter(row ->
                            before.table(isNode).exists(row)
                                    || after.table(isNode).identities().get(row) != null)
                    .forEach(row -> keys.add(key(after, isNode, row)));
        }
        return keys;
    }

    /** One change for each key that differs. Those of a large statement are computed on demand. */
    List<Change> changes(OpenTables before, OpenTables after) {
        if (hasAllStates) {
            var changes = new ArrayList<Change>();
            for (boolean isNode : List.of(true, false)) {
                of(isNode).numbers.stream()
                        .forEach(row -> change(before, after, isNode, row).ifPresent(changes::add));
            }
            retired.forEach(id -> changes.add(retirement(after, id)));
            return Collections.unmodifiableList(changes);
        }
        int[] ofNodes = differing(before, after, true);
        int[] ofRelationships = differing(before, after, false);
        return new AbstractList<>() {
            @Override
            public int size() {
                return ofNodes.length + ofRelationships.length + retired.size();
            }

            @Override
            public Change get(int index) {
                int at = index - ofNodes.length;
                return at >= ofRelationships.length
                        ? retirement(after, retired.get(at - ofRelationships.length))
                        : change(
                                        before,
                                        after,
                                        at < 0,
                                        at < 0 ? ofNodes[index] : ofRelationships[at])
                                .orElseThrow();
            }
        };
    }

    private int[] differing(OpenTables before, OpenTables after, boolean ofNodes) {
        return of(ofNodes).numbers.stream()
                .filter(row -> change(before, after, ofNodes, row).isPresent())
                .toArray();
    }

    private static Change retirement(OpenTables tables, UUID id) {
        return Change.of(
                tables.schema(),
                EntityKey.NodeKey.of(OpenRow.RETIRED, id),
                Optional.empty(),
                Optional.of(Map.of(OpenRow.ID, id)));
    }

    /** An entity that was deleted and created again has two rows. The new one has its change. */
    private Optional<Change> change(OpenTables before, OpenTables after, boolean isNode, int row) {
        OpenTable old = before.table(isNode);
        OpenTable now = after.table(isNode);
        EntityKey key = key(after, isNode, row);
        IntPredicate hasKey = other -> key(after, isNode, other).equals(key);
        if (!now.exists(row) && (!old.exists(row) || now.find(now.id(row), hasKey) >= 0)) {
            return Optional.empty();
        }
        int oldRow = old.exists(row) ? row : old.find(now.id(row), hasKey);
        Optional<Map<Integer, Object>> was = values(old, of(isNode).first, isNode, oldRow);
        Optional<Map<Integer, Object>> is = values(now, of(isNode).last, isNode, row);
        return was.equals(is)
                ? Optional.empty()
                : Optional.of(Change.of(after.schema(), key, was, is));
    }

    private static Optional<Map<Integer, Object>> values(
            OpenTable table, Map<Integer, OpenEntity> states, boolean isNode, int row) {
        return table.exists(row)
                ? Optional.of(
                        Objects.requireNonNullElseGet(states.get(row), () -> table.entity(row))
                                .row()
                                .values(isNode))
                : Optional.empty();
    }
}
