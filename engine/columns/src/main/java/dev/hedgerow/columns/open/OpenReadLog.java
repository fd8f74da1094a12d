package dev.hedgerow.columns.open;

import dev.hedgerow.columns.table.OpenValueMapper;
import dev.hedgerow.columns.table.RowSet;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.TableHash;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The read set of a statement on an open graph: entities, adjacency lists, labels, and searches
 * within a label. Too many reads of one kind escalate to a coarser one.
 */
final class OpenReadLog {
    private static final int ENTRIES_MAX = 20_000;

    /** Each changed node is compared with each range. */
    private static final int RANGES_MAX = 1_000;

    /** Stands for all entities where a label is expected. No label is empty. */
    private static final String ANY = "";

    private final OpenTables base;
    private final Reads nodes = new Reads();
    private final Reads relationships = new Reads();
    private final RowSet outgoing = new RowSet();
    private final RowSet incoming = new RowSet();
    private final Map<Searched, Sought> searches = new LinkedHashMap<>();

    /** What was read of a table. */
    private static final class Reads {
        private final RowSet rows = new RowSet();
        private final Set<String> labels = new LinkedHashSet<>();

        boolean covers(Collection<String> others) {
            return labels.contains(ANY) || !Collections.disjoint(labels, others);
        }
    }

    private record Searched(String label, String property) {
        @Override
        public int hashCode() {
            return Long.hashCode(TableHash.ofValue(List.of(label, property)));
        }
    }

    private record Sought(NavigableSet<Object> points, Set<ValueRange> ranges) {
        boolean contains(Object value) {
            return points.contains(value)
                    || ranges.stream().anyMatch(range -> range.contains(value));
        }
    }

    private boolean isSkipped;

    OpenReadLog(OpenTables base) {
        this.base = base;
    }

    /**
     * Labels of which every entity that satisfies a condition has one. If the condition rejects the
     * empty set, it also rejects every set without the labels that it has asked for.
     */
    static Set<String> necessary(Predicate<Set<String>> condition) {
        var asked = new LinkedHashSet<String>();
        Set<String> empty =
                new AbstractSet<>() {
                    @Override
                    public boolean contains(@Nullable Object label) {
                        asked.add(String.valueOf(label));
                        return false;
                    }

                    @Override
                    public Iterator<String> iterator() {
                        asked.add(ANY);
                        return Collections.emptyIterator();
                    }

                    @Override
                    public int size() {
                        asked.add(ANY);
                        return 0;
                    }
                };
        return condition.test(empty) || asked.contains(ANY) ? Set.of(ANY) : asked;
    }

    private Reads of(boolean ofNodes) {
        return ofNodes ? nodes : relationships;
    }

    void add(boolean isNode, int row) {
        of(isNode).rows.add(row);
    }

    void addScan(boolean ofNodes, Set<String> labels) {
        of(ofNodes).labels.addAll(labels);
    }

    void addNeighbours(int node, Direction direction) {
        if (direction != Direction.INCOMING) {
            outgoing.add(node);
        }
        if (direction != Direction.OUTGOING) {
            incoming.add(node);
        }
    }

    /** A search for nodes. The caller adds those that it finds. */
    void addSearch(Set<String> labels, String property, ValueRange range) {
        if (isSkipped) {
            return;
        }
        for (String label : labels) {
            Sought sought =
                    searches.computeIfAbsent(
                            new Searched(label, property),
                            _ ->
                                    new Sought(
                                            new TreeSet<>(ValueRange::order),
                                            new LinkedHashSet<>()));
            Object point = range.point();
            if (sought.ranges().size() == RANGES_MAX) {
                nodes.labels.add(label);
            } else if (point == null) {
                sought.ranges().add(range);
            } else {
                sought.points().add(point);
            }
        }
    }

    void skip() {
        isSkipped = true;
    }

    ReadSet readSet(CommitTimestamp at) {
        if (isSkipped) {
            throw new IllegalStateException(
                    "Internal error: the reads were not recorded; report this as a bug");
        }
        var adjacencies = new ArrayList<ReadSet.Adjacency>();
        if (outgoing.size() + incoming.size() > ENTRIES_MAX) {
            relationships.labels.add(ANY);
        } else {
            for (boolean isOutgoing : List.of(true, false)) {
                (isOutgoing ? outgoing : incoming)
                        .stream()
                                .filter(base.nodes()::exists)
                                .forEach(row ->
                                        adjacencies.add(
                                                new ReadSet.Adjacency(
                                                        OpenRow.RELATIONSHIP,
                                                        List.of(base.nodes().id(row)),
                                                        isOutgoing)));
            }
        }
        var entities = new ArrayList<EntityKey>();
        var selections = new ArrayList<ReadSet.Search>();
        for (boolean ofNodes : List.of(true, false)) {
            OpenTable table = base.table(ofNodes);
            Reads reads = of(ofNodes);
            int[] rows =
                    reads.rows.stream()
                            .filter(row -> table.exists(row) && !reads.covers(table.labels(row)))
                            .toArray();
            for (int row : rows) {
                if (rows.length <= ENTRIES_MAX) {
                    entities.add(WrittenEntities.key(base, ofNodes, row));
                } else {
                    reads.labels.add(table.labels(row).stream().findFirst().orElse(ANY));
                }
            }
            if (!reads.labels.isEmpty() || (ofNodes && !searches.isEmpty())) {
                selections.add(selection(ofNodes));
            }
        }
        return new ReadSet(at, Set.of(), entities, adjacencies, selections);
    }

    private ReadSet.Search selection(boolean ofNodes) {
        OpenTable table = base.table(ofNodes);
        Reads reads = of(ofNodes);
        Set<List<String>> scopes = ValueMap.newSet();
        reads.labels.forEach(label -> scopes.add(label.equals(ANY) ? List.of() : List.of(label)));
        if (ofNodes) {
            searches.forEach((searched, sought) -> scopes.addAll(scopes(searched, sought)));
        }
        return new ReadSet.Search.ByLabels(
                ofNodes ? base.schema().nodes().getFirst() : base.schema().edges().getFirst(),
                scopes,
                id -> table.find(id, row -> reads.covers(table.labels(row))) >= 0,
                row -> reads.covers(row.labels()) || (ofNodes && isSought(row)));
    }

    private static List<List<String>> scopes(Searched searched, Sought sought) {
        if (searched.label().equals(ANY)) {
            return List.of(List.of());
        }
        try {
            return sought.ranges().isEmpty() && sought.points().size() <= RANGES_MAX
                    ? sought.points().stream()
                            .map(value ->
                                    List.of(
                                            searched.label(),
                                            searched.property(),
                                            OpenValues.canonical(OpenValueMapper.typed(value))))
                            .toList()
                    : List.of(List.of(searched.label()));
        } catch (IllegalArgumentException _) {
            return List.of(List.of(searched.label()));
        }
    }

    private boolean isSought(OpenRow row) {
        return searches.entrySet().stream()
                .anyMatch(each -> {
                    Object value = row.properties().get(each.getKey().property());
                    return value != null
                            && (each.getKey().label().equals(ANY)
                                    || row.labels().contains(each.getKey().label()))
                            && each.getValue().contains(value);
                });
    }
}
