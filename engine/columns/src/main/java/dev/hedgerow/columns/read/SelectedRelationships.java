package dev.hedgerow.columns.read;

import dev.hedgerow.columns.table.AdjacencyCursor;
import dev.hedgerow.columns.table.AdjacencyCursor.Source;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.schema.NodeType;
import java.util.Arrays;
import java.util.function.IntPredicate;

/** The relationships of some types. */
final class SelectedRelationships extends SelectedEntities implements RelationshipSet {

    private final GraphTables tables;
    private final Loops loops;

    SelectedRelationships(GraphTables tables, boolean[] selected, Loops loops) {
        super(tables.edges(), selected);
        this.tables = tables;
        this.loops = loops;
    }

    @Override
    public Cursor identified(String elementId) {
        return ElementIds.relationships(
                tables.schema(),
                elementId,
                this,
                key -> {
                    int row = tables.find(key);
                    return row < 0
                            ? GraphData.NONE
                            : TablesGraph.base(tables.nodeType(key.type())) | row;
                });
    }

    @Override
    public long loops(long node) {
        long count = 0;
        for (int i = 0; i < selected.length; i++) {
            count += selected[i] ? loops.of(i, node) : 0;
        }
        return count;
    }

    @Override
    public long size(NodeSet sources, NodeSet targets) {
        long size = 0;
        for (int i = 0; i < selected.length; i++) {
            EdgeTable table = tables.edges().get(i);
            if (selected[i]
                    && has(sources, table.type().from())
                    && has(targets, table.type().to())) {
                size += table.rows().count();
            }
        }
        return size;
    }

    @Override
    public boolean leadsOnlyTo(NodeSet nodes, Direction direction) {
        for (int i = 0; i < selected.length; i++) {
            var type = tables.edges().get(i).type();
            boolean leads =
                    !selected[i]
                            || ((direction == Direction.INCOMING || has(nodes, type.to()))
                                    && (direction == Direction.OUTGOING
                                            || has(nodes, type.from())));
            if (!leads) {
                return false;
            }
        }
        return true;
    }

    private boolean has(NodeSet nodes, NodeType type) {
        return nodes.contains(TablesGraph.base(tables.nodeType(type.name())));
    }

    @Override
    public NeighbourCursor neighbours(Direction direction) {
        return cursor(direction, _ -> true);
    }

    @Override
    public NeighbourCursor neighbours(Direction direction, NodeSet others) {
        return cursor(direction, type -> others.contains(TablesGraph.base(type)));
    }

    /**
     * @param leadsTo whether the nodes of the type at a place are wanted
     */
    private NeighbourCursor cursor(Direction direction, IntPredicate leadsTo) {
        var sources = new Source[tables.nodes().size()][];
        Arrays.fill(sources, new Source[0]);
        for (int i = 0; i < selected.length; i++) {
            if (!selected[i]) {
                continue;
            }
            EdgeTable table = tables.edges().get(i);
            int from = tables.nodeType(table.type().from().name());
            int to = tables.nodeType(table.type().to().name());
            long base = TablesGraph.base(i);
            if (direction != Direction.INCOMING && leadsTo.test(to)) {
                add(sources, from, new Source(table.outgoing(), base, TablesGraph.base(to), false));
            }
            if (direction != Direction.OUTGOING && leadsTo.test(from)) {
                boolean both = direction == Direction.BOTH && from == to;
                add(sources, to, new Source(table.incoming(), base, TablesGraph.base(from), both));
            }
        }
        return new AdjacencyCursor(sources);
    }

    private static void add(Source[][] sources, int type, Source source) {
        Source[] longer = Arrays.copyOf(sources[type], sources[type].length + 1);
        longer[longer.length - 1] = source;
        sources[type] = longer;
    }
}
