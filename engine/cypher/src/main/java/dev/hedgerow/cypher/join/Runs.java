package dev.hedgerow.cypher.join;

/** How many consecutive rows of a batch have the same node in a slot. */
final class Runs {
    private int end;

    /** The rows that are left in the run of a row. Rows must be asked in order, from row 0. */
    int left(long[] nodes, int row, int size) {
        if (row == 0 || row >= end) {
            end = row + 1;
            while (end < size && nodes[end] == nodes[row]) {
                end++;
            }
        }
        return end - row;
    }
}
