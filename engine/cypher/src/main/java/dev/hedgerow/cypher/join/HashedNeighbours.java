package dev.hedgerow.cypher.join;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.value.Budget;
import java.util.Arrays;

/** The adjacency list of one node as a hash table by neighbour, with chaining. */
final class HashedNeighbours {
    static final int END = -1;

    /** Longer lists are searched from their other ends, so that a hub needs no memory. */
    static final int DEGREE_MAX = 1 << 18;

    private static final int ENTRY_BYTES = 36;

    private final Budget budget;
    private long node = GraphData.NONE;
    private long[] relationships = {};
    private long[] neighbours = {};
    private int[] next = {};
    private int[] buckets = {};
    private int shift;

    HashedNeighbours(Budget budget) {
        this.budget = budget;
    }

    boolean holds(long other) {
        return node == other;
    }

    void forget() {
        node = GraphData.NONE;
    }

    void load(long owner, NeighbourCursor cursor) {
        node = owner;
        cursor.open(owner);
        int size = 0;
        do {
            if (size == neighbours.length) {
                grow();
            }
            size += cursor.next(relationships, neighbours, size);
        } while (size == neighbours.length);
        int slots = Integer.highestOneBit(size + 1) << 2;
        shift = Long.numberOfLeadingZeros(slots - 1L);
        Arrays.fill(buckets, 0, slots, END);
        for (int entry = size - 1; entry >= 0; entry--) {
            int bucket = bucket(neighbours[entry]);
            next[entry] = buckets[bucket];
            buckets[bucket] = entry;
        }
        budget.step(size);
    }

    private void grow() {
        int length = Math.max(16, 2 * neighbours.length);
        budget.reserve((long) ENTRY_BYTES * (length - neighbours.length));
        relationships = Arrays.copyOf(relationships, length);
        neighbours = Arrays.copyOf(neighbours, length);
        next = new int[length];
        buckets = new int[4 * length];
    }

    private int bucket(long neighbour) {
        return (int) ((neighbour * 0x9E3779B97F4A7C15L) >>> shift);
    }

    /** The first entry with a neighbour, or {@link #END}. */
    int first(long neighbour) {
        return skip(buckets[bucket(neighbour)], neighbour);
    }

    /** The next entry with the same neighbour, or {@link #END}. */
    int after(int entry) {
        return skip(next[entry], neighbours[entry]);
    }

    private int skip(int from, long neighbour) {
        int entry = from;
        while (entry != END && neighbours[entry] != neighbour) {
            entry = next[entry];
        }
        return entry;
    }

    long relationship(int entry) {
        return relationships[entry];
    }
}
