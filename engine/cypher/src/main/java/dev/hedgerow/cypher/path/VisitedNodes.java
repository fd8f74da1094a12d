package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;

/**
 * The nodes that two breadth-first searches have found, in this order, each with the place of the
 * node before it. Primitive arrays and a hash table, because a search can find every node of a
 * graph, and most searches fit into the fastest cache.
 */
final class VisitedNodes {
    private static final int FIRST = 1 << 11;

    /** Entries of the table for each node; few nodes have the same one. */
    private static final int ENTRIES = 2;

    /** Bytes of a node: its number, the place before it and the entries. */
    private static final int NODE = 20;

    private final Reservation memory;
    private long[] nodes = new long[FIRST];
    private int[] previous = new int[FIRST];

    /** For each node twice its place plus its side plus two; 0 is empty. */
    private int[] table = new int[ENTRIES * FIRST];

    private int size;

    VisitedNodes(Reservation memory) {
        this.memory = memory;
    }

    /** Forgets all nodes, whose memory the caller has released. */
    void clear() {
        memory.reserve((long) NODE * FIRST);
        if (size == 0) {
            return;
        }
        size = 0;
        if (nodes.length == FIRST) {
            Arrays.fill(table, 0);
        } else {
            nodes = new long[FIRST];
            previous = new int[FIRST];
            table = new int[ENTRIES * FIRST];
        }
    }

    int size() {
        return size;
    }

    private int entry(long node) {
        int mask = table.length - 1;
        int entry = (int) ((node * 0x9E3779B97F4A7C15L) >>> 32) & mask;
        while (table[entry] != 0 && nodes[(table[entry] >>> 1) - 1] != node) {
            entry = (entry + 1) & mask;
        }
        return entry;
    }

    /**
     * Adds a node if no side has found it.
     *
     * @param side 0 or 1
     * @param from the place of the node before it, or -1
     * @return the place of the node if the other side has found it, otherwise -1
     */
    int add(long node, int side, int from) {
        int entry = entry(node);
        int found = table[entry];
        if (found != 0) {
            return (found & 1) == side ? -1 : (found >>> 1) - 1;
        }
        if (size == nodes.length) {
            grow();
            entry = entry(node);
        }
        nodes[size] = node;
        previous[size] = from;
        table[entry] = (++size << 1) | side;
        return -1;
    }

    private void grow() {
        memory.reserve((long) NODE * size);
        int[] old = table;
        nodes = Arrays.copyOf(nodes, 2 * size);
        previous = Arrays.copyOf(previous, 2 * size);
        table = new int[2 * old.length];
        for (int each : old) {
            if (each != 0) {
                table[entry(nodes[(each >>> 1) - 1])] = each;
            }
        }
    }

    long[] nodes() {
        return nodes;
    }

    long node(int place) {
        return nodes[place];
    }

    /** The place of the node from which a node was found, or -1. */
    int previous(int place) {
        return previous[place];
    }
}
