package dev.hedgerow.cypher.algorithm;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Nested partitions of a graph's nodes.
 *
 * @param levels at least one, finest first; each community lies within one of the next level
 * @param hasConverged whether the last iteration has gained less modularity than the tolerance
 */
public record Hierarchy(List<Scored> levels, boolean hasConverged) {
    /** A level with its modularity. */
    public record Scored(Partition partition, double modularity) {}

    public Scored coarsest() {
        return levels.getLast();
    }

    /**
     * The ids of a node's communities, finest first. The coarsest has the id of its first node. The
     * others derive theirs from that of their first node and from their level, because applications
     * key the communities of all levels by id.
     *
     * @param ids of the nodes; if all are below 2^53, so are the results
     */
    public List<Long> path(int node, long[] ids) {
        return IntStream.range(0, levels.size())
                .mapToObj(level ->
                        ids[levels.get(level).partition().representative(node)]
                                ^ (level == levels.size() - 1 ? 0 : Leiden.mix(level + 1) >>> 12))
                .toList();
    }

    /** Without each level to which the next one adds less modularity than the tolerance. */
    public Hierarchy distinct(double tolerance) {
        var kept = new ArrayList<>(List.of(coarsest()));
        for (Scored level : levels.subList(0, levels.size() - 1).reversed()) {
            if (kept.getFirst().modularity() - level.modularity() >= tolerance) {
                kept.addFirst(level);
            }
        }
        return new Hierarchy(kept, hasConverged);
    }

    /** At most so many levels, at even distances, of which the coarsest is one. */
    public Hierarchy thinned(long most) {
        int count = (int) Math.min(most, levels.size());
        return new Hierarchy(
                IntStream.rangeClosed(1, count)
                        .mapToObj(i -> levels.get(i * levels.size() / count - 1))
                        .toList(),
                hasConverged);
    }
}
