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
