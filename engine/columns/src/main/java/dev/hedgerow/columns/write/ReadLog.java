package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.columns.table.RowSet;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.Property;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The read set of a statement, for optimistic validation at commit. Many reads of one type escalate
 * to a read of the whole type, because the read set of a transaction is bounded.
 */
final class ReadLog {
    private static final int ENTRIES_MAX = 50_000;

    private final GraphTables base;
    private final Set<String> types = new HashSet<>();
    private final Set<EntityKey.NodeKey> absent = new LinkedHashSet<>();
    private final Map<List<Integer>, SoughtValues> searches = new LinkedHashMap<>();
    private final RowSet[] nodes;
    private final RowSet[] relationships;
    private final RowSet[] outgoing;
    private final RowSet[] incoming;
    private boolean isSkipped;

    ReadLog(GraphTables base) {
        this.base = base;
        this.nodes = sets(base.nodes().size());
        this.relationships = sets(base.edges().size());
        this.outgoing = sets(base.edges().size());
        this.incoming = sets(base.edges().size());
    }

    private static RowSet[] sets(int size) {
        return IntStream.range(0, size).mapToObj(_ -> new RowSet()).toArray(RowSet[]::new);
    }

    /** All nodes of a type, by the place of the type. */
    void addNodes(int type) {
        types.add(base.nodes().get(type).type().name());
    }

    /** All relationships of a type, by the place of the type. */
    void addRelationships(int type) {
        types.add(base.edges().get(type).type().name());
    }

    void addNode(long number) {
        add(nodes, number, base.nodes().get(TablesGraph.typeOrdinal(number)).rows().size());
    }

    void addRelationship(long number) {
        add(relationships, number, base.edges().get(TablesGraph.typeOrdinal(number)).rows().size());
    }

    /** Entities that the statement created are not in the base version. */
    private static void add(RowSet[] sets, long number, int size) {
        int row = TablesGraph.row(number);
        if (row < size) {
            sets[TablesGraph.typeOrdinal(number)].add(row);
        }
    }

    /** A node that was searched by its key and does not exist. */
    void addAbsent(EntityKey.NodeKey key) {
        absent.add(key);
    }

    /** A search for the nodes of a type, by its place. The caller adds the nodes that it finds. */
    void addSearch(int type, Property property, ValueRange range) {
        if (isSkipped) {
            return;
        }
        searches.computeIfAbsent(
                        List.of(type, property.number()),
                        _ -> new SoughtValues(base.nodes().get(type).type(), property))
                .add(range);
    }

    /** The relationships of a node in one direction, by the place of their type. */
    void addNeighbours(int type, boolean isOutgoing, long node) {
        int row = TablesGraph.row(node);
        if (row < base.nodes().get(TablesGraph.typeOrdinal(node)).rows().size()) {
            (isOutgoing ? outgoing : incoming)[type].add(row);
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
        int max = entriesOfEachSet();
        Set<String> whole = new HashSet<>(types);
        var entities = new ArrayList<EntityKey>();
        var adjacencies = new ArrayList<ReadSet.Adjacency>();
        if (absent.size() <= max) {
            entities.addAll(absent);
        } else {
            absent.forEach(key -> whole.add(key.type()));
        }
        var sought = new ArrayList<ReadSet.Search>();
        for (SoughtValues each : searches.values()) {
            if (each.size() <= max) {
                sought.add(each.search());
            } else {
                whole.add(each.type().name());
            }
        }
        for (int i = 0; i < nodes.length; i++) {
            NodeTable table = base.nodes().get(i);
            if (nodes[i].size() > max) {
                whole.add(table.type().name());
            } else if (!whole.contains(table.type().name())) {
                nodes[i].stream().forEach(row -> entities.add(table.identity(row)));
            }
        }
        for (int i = 0; i < relationships.length; i++) {
            EdgeTable table = base.edges().get(i);
            boolean many =
                    Stream.of(relationships[i], outgoing[i], incoming[i])
                            .anyMatch(set -> set.size() > max);
            if (many) {
                whole.add(table.type().name());
                continue;
            }
            relationships[i].stream().forEach(row -> entities.add(base.identity(table, row)));
            adjacencies.addAll(adjacencies(table, table.type().from().name(), outgoing[i], true));
            adjacencies.addAll(adjacencies(table, table.type().to().name(), incoming[i], false));
        }
        return new ReadSet(at, whole, entities, adjacencies, sought);
    }

    private List<ReadSet.Adjacency> adjacencies(
            EdgeTable table, String nodeType, RowSet rows, boolean isOutgoing) {
        NodeTable ends = base.nodes().get(base.nodeType(nodeType));
        return rows.stream()
                .mapToObj(row ->
                        new ReadSet.Adjacency(
                                table.type().name(), ends.identity(row).key(), isOutgoing))
                .toList();
    }

    /** The most entries that a set may have, so that all sets together do not have too many. */
    private int entriesOfEachSet() {
        int max = ENTRIES_MAX;
        while (count(max) > ENTRIES_MAX) {
            max /= 2;
        }
        return max;
    }

    /** Entries when no set may have more than some. */
    private long count(int max) {
        return Stream.of(nodes, relationships, outgoing, incoming)
                        .flatMap(Stream::of)
                        .mapToLong(RowSet::size)
                        .filter(size -> size <= max)
                        .sum()
                + searches.values().stream()
                        .mapToLong(SoughtValues::size)
                        .filter(size -> size <= max)
                        .sum()
                + (absent.size() <= max ? absent.size() : 0);
    }
}
