package dev.hedgerow.columns.read;

import dev.hedgerow.columns.table.Adjacency;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NeighbourBlock;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.schema.NodeType;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The relationships of some types. */
final class SelectedRelationships extends SelectedEntities implements RelationshipSet {
    private static final Source[] NO_SOURCES = {};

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
        Arrays.fill(sources, NO_SOURCES);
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
        return new Neighbours(sources);
    }

    private static void add(Source[][] sources, int type, Source source) {
        Source[] longer = Arrays.copyOf(sources[type], sources[type].length + 1);
        longer[longer.length - 1] = source;
        sources[type] = longer;
    }

    /**
     * The lists of one type in one direction.
     *
     * @param withoutLoops whether the other direction returns relationships of a node to itself
     */
    private record Source(Adjacency lists, long base, long nodes, boolean withoutLoops) {}

    private static final class Neighbours implements NeighbourCursor {
        private final Source[][] byType;
        private Source[] sources = NO_SOURCES;
        private long node;
        private int source;
        private int read;
        private @Nullable NeighbourBlock block;

        Neighbours(Source[][] byType) {
            this.byType = byType;
        }

        @Override
        public void open(long next) {
            node = next;
            sources = byType[TablesGraph.place(next)];
            source = 0;
            read = 0;
        }

        @Override
        public int next(long @Nullable [] relationships, long[] nodes, int from) {
            int count = 0;
            while (source < sources.length && from + count < nodes.length) {
                Source each = sources[source];
                int at = from + count;
                int copied =
                        each.lists()
                                .copy(
                                        TablesGraph.row(node),
                                        read,
                                        relationships,
                                        nodes,
                                        at,
                                        each.base(),
                                        each.nodes());
                read += copied;
                if (at + copied < nodes.length) {
                    // the rest of the list has fitted
                    source++;
                    read = 0;
                }
                count +=
                        each.withoutLoops() ? keepOthers(relationships, nodes, at, copied) : copied;
            }
            return count;
        }

        @Override
        public int next(long[] of, int first, int last, long[] nodes, int[] from) {
            if (block == null) {
                block = new NeighbourBlock();
            }
            block.clear();
            for (int i = first; i < last; i++) {
                for (Source each : byType[TablesGraph.place(of[i])]) {
                    if (!block.add(each.lists(), TablesGraph.row(of[i]), i, each.nodes())) {
                        return -1;
                    }
                }
            }
            return block.read(nodes, from);
        }

        private int keepOthers(long @Nullable [] relationships, long[] nodes, int from, int count) {
            int kept = from;
            for (int i = from; i < from + count; i++) {
                if (nodes[i] != node) {
                    if (relationships != null) {
                        relationships[kept] = relationships[i];
                    }
                    nodes[kept++] = nodes[i];
                }
            }
            return kept - from;
        }

        @Override
        public long degree(long of) {
            long degree = 0;
            for (Source each : byType[TablesGraph.place(of)]) {
                degree += each.lists().degree(TablesGraph.row(of));
            }
            return degree;
        }
    }
}
