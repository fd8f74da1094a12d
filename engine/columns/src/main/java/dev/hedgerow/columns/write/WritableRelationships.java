package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.ValueRange;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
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
    public Cursor seek(Map<String, ValueRange> ranges, Runnable checkpoint) {
        return readAll().seek(ranges, checkpoint);
    }

    @Override
    public Cursor ordered(
            String property, ValueRange range, boolean descending, Runnable checkpoint) {
        return readAll().ordered(property, range, descending, checkpoint);
    }

    /** The relationships with all pending changes; their types join the read set. */
    private RelationshipSet readAll() {
        List<EdgeTable> tables = graph.tables().edges();
        for (int i = 0; i < tables.size(); i++) {
            if (types.test(Set.of(tables.get(i).type().name()))) {
                graph.reads().addRelationships(i);
            }
        }
        return graph.apply().relationships(types);
    }

    @Override
    public NeighbourCursor neighbours(Direction direction) {
        return new Neighbours(direction);
    }

    /** Reads the newest tables whenever it is opened. */
    private final class Neighbours implements NeighbourCursor {
        private final Direction direction;
        private TablesGraph data;
        private NeighbourCursor cursor;

        Neighbours(Direction direction) {
            this.direction = direction;
            this.data = graph.data();
            this.cursor = data.relationships(types).neighbours(direction);
        }

        private void prepare(long node) {
            record(node);
            TablesGraph newest = graph.pending().isConnected(node) ? graph.apply() : graph.data();
            if (newest != data) {
                data = newest;
                cursor = data.relationships(types).neighbours(direction);
            }
        }

        private void record(long node) {
            GraphTables tables = graph.tables();
            int place = TablesGraph.place(node);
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
        }

        @Override
        public int next(long @Nullable [] relationships, long[] nodes, int from) {
            return cursor.next(relationships, nodes, from);
        }

        @Override
        public long degree(long node) {
            prepare(node);
            return cursor.degree(node);
        }

        @Override
        public long estimatedDegree(long node) {
            return cursor.degree(node);
        }
    }
}
