package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.columns.table.Adjacency;
import dev.hedgerow.columns.table.TablesDirectory;
import dev.hedgerow.kernel.HashKey;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The adjacency lists of one cluster of relationships. Immutable; the sets are not modified.
 *
 * @param sources the codes of the label sets that their first nodes have or had
 * @param targets the same for their second nodes
 * @param hasLoops whether one of them leads or led from a node to itself
 */
record Links(
        Adjacency outgoing, Adjacency incoming, BitSet sources, BitSet targets, boolean hasLoops) {
    static final Links NONE =
            of(
                    Paged.empty(),
                    Paged.empty(),
                    OpenTable.empty(new HashKey(0, 0)),
                    ChunkTarget.memory());

    /** The lists for the ends of relationships. Chunks of other clusters are empty. */
    static Links of(Paged<int[]> from, Paged<int[]> to, OpenTable nodes, ChunkTarget target) {
        var sources = new BitSet();
        var targets = new BitSet();
        boolean hasLoops = false;
        for (int chunk = 0; chunk < from.size(); chunk++) {
            int[] first = Objects.requireNonNull(from.get(chunk));
            int[] second = Objects.requireNonNull(to.get(chunk));
            for (int i = 0; i < first.length; i++) {
                sources.set(nodes.code(first[i]));
                targets.set(nodes.code(second[i]));
                hasLoops |= first[i] == second[i];
            }
        }
        int rows = nodes.chunks() << Chunk.SHIFT;
        return new Links(
                Adjacency.of(new Adjacency.Ends(from, to, false), rows, target),
                Adjacency.of(new Adjacency.Ends(to, from, false), rows, target),
                sources,
                targets,
                hasLoops);
    }

    /**
     * The lists after some relationships were added or deleted.
     *
     * @param nodes after the changes
     */
    Links with(Map<Integer, OpenEntity> relationships, OpenTable nodes, Runnable check) {
        Adjacency.Editor leaving = outgoing.edit();
        Adjacency.Editor entering = incoming.edit();
        var from = (BitSet) sources.clone();
        var to = (BitSet) targets.clone();
        boolean loops = hasLoops;
        for (Map.Entry<Integer, OpenEntity> each : relationships.entrySet()) {
            OpenEntity entity = each.getValue();
            if (entity.isDeleted()) {
                check.run();
                leaving.remove(entity.source(), each.getKey());
                entering.remove(entity.target(), each.getKey());
            } else {
                leaving.add(entity.source(), entity.target(), each.getKey());
                entering.add(entity.target(), entity.source(), each.getKey());
                from.set(Math.max(0, nodes.code(entity.source())));
                to.set(Math.max(0, nodes.code(entity.target())));
                loops |= entity.source() == entity.target();
            }
        }
        return new Links(leaving.build(check), entering.build(check), from, to, loops);
    }

    /** The same after a node has got the label set with this code. */
    Links relabelled(int node, int code) {
        BitSet from = outgoing.degree(node) > 0 ? plus(sources, code) : sources;
        BitSet to = incoming.degree(node) > 0 ? plus(targets, code) : targets;
        return new Links(outgoing, incoming, from, to, hasLoops);
    }

    private static BitSet plus(BitSet codes, int code) {
        if (codes.get(code)) {
            return codes;
        }
        var more = (BitSet) codes.clone();
        more.set(code);
        return more;
    }

    Links map(UnaryOperator<Adjacency> change) {
        return new Links(
                change.apply(outgoing), change.apply(incoming), sources, targets, hasLoops);
    }

    void write(ByteArrayOutputStream out) {
        Stream.of(
                        outgoing.places(),
                        incoming.places(),
                        ByteBuffer.wrap(sources.toByteArray()),
                        ByteBuffer.wrap(targets.toByteArray()))
                .forEach(each -> TablesDirectory.section(out, each));
        out.write(hasLoops ? 1 : 0);
    }

    static Links read(ByteBuffer in, ChunkFile file) {
        return new Links(
                Adjacency.at(TablesDirectory.section(in), file),
                Adjacency.at(TablesDirectory.section(in), file),
                BitSet.valueOf(TablesDirectory.section(in)),
                BitSet.valueOf(TablesDirectory.section(in)),
                in.get() != 0);
    }
}
