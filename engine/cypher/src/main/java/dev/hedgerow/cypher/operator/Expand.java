package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.JoinOperator;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;

/**
 * Joins each input row with the adjacency list of one of its nodes (Hölsch and Grossniklaus, "An
 * Algebra and Equivalences to Transform Graph Patterns in Neo4j", 2016).
 *
 * @param readsRelationships whether the numbers of the relationships are needed, or only the nodes
 */
public record Expand(Hop hop, Slot to, boolean readsRelationships) implements Step {
    public Expand(Hop hop, Slot to) {
        this(hop, to, true);
    }

    @Override
    public Step pruned(BitSet live) {
        return new Expand(hop, to, live.get(hop.relationship().index()) || !hop.used().isEmpty());
    }

    @Override
    public BitSet reads() {
        return hop.reads();
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(hop.relationship(), to);
    }

    @Override
    public String description() {
        return "Expand " + hop.text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        NeighbourCursor cursor = hop.cursor(execution.graph());
        return new JoinOperator(input, carried, execution) {
            @Override
            protected boolean begin(Batch in, int row) {
                long node = in.entities(hop.from().index())[row];
                if (node != GraphData.NONE) {
                    cursor.open(node);
                }
                return node != GraphData.NONE;
            }

            @Override
            protected int fill(Batch in, int row, Batch out, int from) {
                long[] nodes = out.entities(to.index());
                if (!readsRelationships) {
                    return from + cursor.next(null, nodes, from);
                }
                long[] relationships = out.entities(hop.relationship().index());
                int size = from;
                int end;
                do {
                    end = size + cursor.next(relationships, nodes, size);
                    size =
                            hop.used().isEmpty()
                                    ? end
                                    : keepUnused(in, row, relationships, nodes, size, end);
                } while (end == nodes.length && size < end);
                return size;
            }
        };
    }

    private int keepUnused(
            Batch in, int row, long[] relationships, long[] nodes, int from, int end) {
        int kept = from;
        for (int i = from; i < end; i++) {
            if (!hop.used().contains(in, row, relationships[i])) {
                relationships[kept] = relationships[i];
                nodes[kept++] = nodes[i];
            }
        }
        return kept;
    }
}
