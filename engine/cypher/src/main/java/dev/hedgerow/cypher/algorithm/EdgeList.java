package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects edges and columns of their values in coordinate format, for one {@link CsrGraph}. */
public final class EdgeList {
    /** Keeps sums of weights, and their squares, finite. */
    public static final double WEIGHT_MAX = 1e100;

    /** An undirected edge takes two positions of one array. */
    private static final int EDGES_MAX = 1_000_000_000;

    private final Reservation memory;
    private final List<double[]> columns = new ArrayList<>();
    private int[] sources = {};

    /** Complemented for an undirected edge. */
    private int[] targets = {};

    private int size;

    /**
     * @param capacity the expected number of edges
     */
    public EdgeList(long capacity, int columns, Budget budget) {
        this.memory = new Reservation(budget);
        grow(capacity);
        for (int column = 0; column < columns; column++) {
            addColumn();
        }
    }

    /** Adds a column, in which the edges so far have NaN. */
    public void addColumn() {
        memory.reserve((long) Double.BYTES * sources.length);
        columns.add(new double[sources.length]);
        Arrays.fill(columns.getLast(), 0, size, Double.NaN);
    }

    /** Adds an edge, whose values are NaN until they are {@linkplain #set set}. */
    public void add(int source, int target, boolean isUndirected) {
        memory.budget().step(1L + columns.size());
        if (size == sources.length) {
            grow(16L + size + size / 2);
        }
        for (double[] column : columns) {
            column[size] = Double.NaN;
        }
        sources[size] = source;
        targets[size++] = isUndirected ? ~target : target;
    }

    /** Sets a value of the last edge. */
    public void set(int column, double value) {
        columns.get(column)[size - 1] = value;
    }

    private void grow(long capacity) {
        if (capacity > EDGES_MAX) {
            throw CypherError.UNSUPPORTED.of(
                    "Cannot run an algorithm on more than a billion relationships. Select fewer labels or types.");
        }
        memory.reserve(
                (2L * Integer.BYTES + (long) Double.BYTES * columns.size()) * (capacity - size));
        sources = Arrays.copyOf(sources, (int) capacity);
        targets = Arrays.copyOf(targets, sources.length);
        columns.replaceAll(column -> Arrays.copyOf(column, sources.length));
    }

    /** Gives the ends of all edges new numbers. */
    public void renumber(int[] numbers) {
        for (int edge = 0; edge < size; edge++) {
            memory.budget().step();
            sources[edge] = numbers[sources[edge]];
            targets[edge] = targets[edge] < 0 ? ~numbers[~targets[edge]] : numbers[targets[edge]];
        }
    }

    /**
     * Sorts the edges by their ends, so that no result depends on the order of a scan, and frees
     * this list.
     *
     * @param into gets the bytes of the result
     */
    public CsrGraph finish(int nodes, Reservation into) {
        int[] offsets = new CountedArrays(nodes + 1, into).ints();
        long[] entries = entries(offsets);
        int[] sorted = new CountedArrays(entries.length, into).ints();
        Arrays.setAll(sorted, position -> (int) (entries[position] >>> Integer.SIZE));
        var values = new ArrayList<double[]>();
        for (double[] column : columns) {
            values.add(new CountedArrays(entries.length, into).doubles());
            Arrays.setAll(values.getLast(), position -> column[(int) entries[position]]);
        }
        sources = new int[0];
        targets = sources;
        columns.clear();
        memory.clear();
        return new CsrGraph(offsets, sorted, values);
    }

    /** A counting sort by source. An entry has the target above the number of its edge. */
    private long[] entries(int[] offsets) {
        Budget budget = memory.budget();
        for (int edge = 0; edge < size; edge++) {
            budget.step();
            offsets[sources[edge]]++;
            if (targets[edge] < 0) {
                offsets[~targets[edge]]++;
            }
        }
        for (int node = 1; node < offsets.length; node++) {
            offsets[node] += offsets[node - 1];
        }
        long[] entries = new CountedArrays(offsets[offsets.length - 1], memory).longs();
        for (int edge = size - 1; edge >= 0; edge--) {
            budget.step();
            int target = targets[edge] < 0 ? ~targets[edge] : targets[edge];
            entries[--offsets[sources[edge]]] = ((long) target << Integer.SIZE) | edge;
            if (targets[edge] < 0) {
                entries[--offsets[target]] = ((long) sources[edge] << Integer.SIZE) | edge;
            }
        }
        for (int node = 1; node < offsets.length; node++) {
            budget.step(1L + offsets[node] - offsets[node - 1]);
            Arrays.sort(entries, offsets[node - 1], offsets[node]);
        }
        return entries;
    }
}
