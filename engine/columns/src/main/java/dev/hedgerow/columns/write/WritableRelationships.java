package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.ElementIds;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Relationships of a writable graph. */
final class WritableRelationships implements RelationshipSet {
    private final WritableGraph graph;
    private final Predicate<Set<String>> types;

    WritableRelationships(WritableGraph graph, Predicate<Set<String>> types) {
        this.graph = graph;
        this.types = types;
    }

    @Override
    public boolean contains(long relationship) {
        return types.test(Set.of(graph.data().type(relationship)));
    }

    @Override
    public long size() {
        return graph.data().relationships(types).size();
    }

    @Override
    public Cursor scan() {
        return readAll().scan();
    }

    @Override
    public Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
        return readAll().seek(ranges, account);
    }

    @Override
    public @Nullable Cursor ordered(
            String property, ValueRange range, boolean descending, ResourceAccount account) {
        return readAll().ordered(property, range, descending, account);
    }

    @Override
    public Cursor identified(String elementId) {
        return ElementIds.relationships(graph.tables().schema(), elementId, this, graph::read);
    }

    /** The relationships with all pending changes; their types join the read set. */
    private RelationshipSet readAll() {
        List<EdgeTable> tables = graph.tables().edges();
        for (int i = 0; i < tables.size(); i++) {
            if (types.test(Set.of(tables.get(i).type().declaredName()))) {
                graph.reads().addRelationships(i);
            }
        }
        return graph.apply().relationships(types);
    }

    @Override
    public NeighbourCursor neighbours(Direction direction) {
        return new Neighbours(direction);
    }

    /**
     * Reads the newest tables whenever it is opened, and then the new relationships that they lack.
     * Applying those would copy a block of adjacency lists for each row of a {@code MERGE}.
     */
    private final class Neighbours implements NeighbourCursor {
        private final Direction direction;
        private TablesGraph data;
        private NeighbourCursor cursor;

        /** The new relationships of the open node that were not returned yet. */
        private final Deque<PendingChanges.Link> created = new ArrayDeque<>();

        private boolean storedAreRead;

        Neighbours(Direction direction) {
            this.direction = direction;
            this.data = graph.data();
            this.cursor = data.relationships(types).neighbours(direction);
        }

        private void prepare(long node) {
            record(node);
            TablesGraph newest =
                    graph.pending().isDisconnected(node) ? graph.apply() : graph.data();
            if (newest != data) {
                data = newest;
                cursor = data.relationships(types).neighbours(direction);
            }
        }

        private void record(long node) {
            GraphTables tables = graph.tables();
            int place = TablesGraph.typeOrdinal(node);
            for (int i = 0; i < tables.edges().size(); i++) {
                EdgeTable table = tables.edges().get(i);
                if (!types.test(Set.of(table.type().declaredName()))) {
                    continue;
                }
                if (direction != Direction.INCOMING
                        && tables.nodeType(table.type().from().name()) == place) {
                    graph.reads().addNeighbours(i, true, node);
                }
                if (direction != Direction.OUTGOING
                        && tables.nodeType(table.type().to().name()) == place) {
                    graph.reads().addNeighbours(i, false, node);
                }
            }
        }

        @Override
        public void open(long node) {
            prepare(node);
            cursor.open(node);
            storedAreRead = false;
            created.clear();
            for (PendingChanges.Link link : links(node, true)) {
                if (contains(link.relationship())) {
                    created.add(link);
                }
            }
            for (PendingChanges.Link link : links(node, false)) {
                boolean seen = direction == Direction.BOTH && link.neighbour() == node;
                if (!seen && contains(link.relationship())) {
                    created.add(link);
                }
            }
        }

        private List<PendingChanges.Link> links(long node, boolean outgoing) {
            return direction == (outgoing ? Direction.INCOMING : Direction.OUTGOING)
                    ? List.of()
                    : graph.pending().links(node, outgoing);
        }

        @Override
        public int next(long @Nullable [] relationships, long[] nodes, int from) {
            int at = from + (storedAreRead ? 0 : cursor.next(relationships, nodes, from));
            storedAreRead |= at < nodes.length;
            for (; at < nodes.length && !created.isEmpty(); at++) {
                PendingChanges.Link link = created.removeFirst();
                nodes[at] = link.neighbour();
                if (relationships != null) {
                    relationships[at] = link.relationship();
                }
            }
            return at - from;
        }

        @Override
        public long degree(long node) {
            prepare(node);
            return cursor.degree(node)
                    + Stream.concat(links(node, true).stream(), links(node, false).stream())
                            .filter(link -> contains(link.relationship()))
                            .count();
        }

        @Override
        public long estimatedDegree(long node) {
            return cursor.degree(node) + links(node, true).size() + links(node, false).size();
        }
    }
}
