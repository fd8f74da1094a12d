package dev.hedgerow.columns.table;

/**
 * The nodes next to several nodes. Each step is done for all of them before the next one: the
 * processor then waits for the memory of several lists at the same time. Used by one thread.
 */
public final class NeighbourBlock {
    /** Most lists. */
    private static final int LISTS = 64;

    private final int[][] arrays = new int[LISTS][];
    private final int[] places = new int[LISTS];
    private final int[] sizes = new int[LISTS];
    private final int[] firstNodes = new int[LISTS];
    private final int[] origins = new int[LISTS];
    private final long[] bases = new long[LISTS];
    private int lists;

    public void clear() {
        lists = 0;
    }

    /**
     * Adds the list of a node.
     *
     * @param origin is returned for each neighbour
     * @param base added to the number of each neighbour
     * @return false if there is no space, or if the node is dense
     */
    public boolean add(Adjacency adjacency, int node, int origin, long base) {
        return lists < LISTS && adjacency.find(node, this, origin, base);
    }

    /** Adds the list at a place of the array that {@link NeighbourLists} describes. */
    void add(NeighbourLists chunk, int place, int origin, long base) {
        arrays[lists] = chunk.lists();
        places[lists] = place;
        sizes[lists] = chunk.nodes();
        origins[lists] = origin;
        bases[lists++] = base;
    }

    /**
     * Reads all neighbours.
     *
     * @param from receives the origin of each
     * @return how many were written; -1 if they do not fit
     */
    public int read(long[] nodes, int[] from) {
        int size = 0;
        for (int list = 0; list < lists; list++) {
            int[] array = arrays[list];
            int place = places[list];
            int begin = place == 0 ? 0 : array[place - 1];
            places[list] = sizes[list] + begin;
            sizes[list] = array[place] - begin;
            size += sizes[list];
        }
        if (size > nodes.length) {
            return -1;
        }
        for (int list = 0; list < lists; list++) {
            firstNodes[list] = sizes[list] == 0 ? 0 : arrays[list][places[list]];
        }
        int at = 0;
        for (int list = 0; list < lists; list++) {
            int[] array = arrays[list];
            long base = bases[list];
            int shift = places[list] - at;
            int end = at + sizes[list];
            if (at < end) {
                from[at] = origins[list];
                nodes[at++] = base | firstNodes[list];
            }
            for (; at < end; at++) {
                from[at] = origins[list];
                nodes[at] = base | array[at + shift];
            }
        }
        return size;
    }
}
