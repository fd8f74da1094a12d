package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;

/** Allocates arrays of one length, after it has counted them against a query's memory and time. */
public record CountedArrays(int length, Reservation memory) {
    public int[] ints() {
        reserve(Integer.BYTES);
        return new int[length];
    }

    public long[] longs() {
        reserve(Long.BYTES);
        return new long[length];
    }

    public double[] doubles() {
        reserve(Double.BYTES);
        return new double[length];
    }

    boolean[] booleans() {
        reserve(1);
        return new boolean[length];
    }

    private void reserve(int width) {
        step(length);
        memory.reserve((long) width * length);
    }

    int[] copy(int[] values) {
        reserve(Integer.BYTES);
        return values.clone();
    }

    /** Each node in a group of its own. */
    int[] singletons() {
        int[] groups = ints();
        Arrays.setAll(groups, node -> node);
        return groups;
    }

    /** Numbers the groups from 0 in the order of their first nodes, and returns their count. */
    int renumber(int[] groups) {
        int[] numbers = ints();
        Arrays.fill(numbers, -1);
        int count = 0;
        for (int node = 0; node < length; node++) {
            if (numbers[groups[node]] < 0) {
                numbers[groups[node]] = count++;
            }
            groups[node] = numbers[groups[node]];
        }
        return count;
    }

    void step(long pieces) {
        memory.budget().step(pieces);
    }
}
