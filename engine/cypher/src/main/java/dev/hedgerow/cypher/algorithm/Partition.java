package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;

/** The groups of a graph's nodes, numbered from 0 in the order of their first nodes. */
public final class Partition {
    private final int[] groups;
    private final int[] firsts;
    private final int[] sizes;

    /**
     * @param groups any numbers below that of the nodes; it is copied
     */
    Partition(int[] groups, Reservation memory) {
        this.groups = new CountedArrays(groups.length, memory).copy(groups);
        var scratch = new Reservation(memory.budget());
        int count = new CountedArrays(groups.length, scratch).renumber(this.groups);
        scratch.clear();
        firsts = new CountedArrays(count, memory).ints();
        sizes = new CountedArrays(count, memory).ints();
        for (int node = groups.length - 1; node >= 0; node--) {
            firsts[this.groups[node]] = node;
            sizes[this.groups[node]]++;
        }
    }

    public int count() {
        return sizes.length;
    }

    public int group(int node) {
        return groups[node];
    }

    /** The first node of a node's group. Unlike its number, it stays when other groups change. */
    public int representative(int node) {
        return firsts[groups[node]];
    }

    public int size(int group) {
        return sizes[group];
    }
}
