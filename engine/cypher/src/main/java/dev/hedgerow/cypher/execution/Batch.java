package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.ValueVector;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A batch of rows in columnar form, with one vector for each live slot. The operator that returns a
 * batch owns it. Its consumer may modify the rows until it requests the next batch.
 */
public final class Batch {
    /** Most rows of a batch. */
    public static final int CAPACITY = ValueVector.CAPACITY;

    /** A batch of rows from a spill file ends after so many bytes. */
    public static final int BYTES_MAX = 1 << 20;

    private static final long[] NO_ENTITIES = {};
    private static final @Nullable Object[] NO_VALUES = {};

    private final long[][] entities;
    private final @Nullable Object[][] values;
    private final int capacity;
    private final LongConsumer memory;
    private int size;
    private boolean isFull;

    /**
     * An empty batch for a query with that many slots.
     *
     * @param capacity most rows
     * @param memory gets the bytes of each column that is created
     */
    Batch(int slots, int capacity, LongConsumer memory) {
        this.entities = new long[slots][];
        this.values = new Object[slots][];
        this.capacity = capacity;
        this.memory = memory;
        memory.accept(16L * slots);
        java.util.Arrays.fill(entities, NO_ENTITIES);
        java.util.Arrays.fill(values, NO_VALUES);
    }

    public int size() {
        return size;
    }

    public void setSize(int rows) {
        size = rows;
        isFull |= rows >= capacity - 1;
    }

    /** Most rows. */
    public int capacity() {
        return capacity;
    }

    /** Whether it has had as many rows as fit, except for one. */
    boolean wasFull() {
        return isFull;
    }

    /** The numbers of nodes or relationships in a slot. */
    public long[] entities(int slot) {
        long[] column = entities[slot];
        if (column.length == 0) {
            memory.accept(8L * capacity);
            column = new long[capacity];
            entities[slot] = column;
        }
        return column;
    }

    /** The objects in a slot. */
    public @Nullable Object[] values(int slot) {
        @Nullable Object[] column = values[slot];
        if (column.length == 0) {
            memory.accept(8L * capacity);
            column = new Object[capacity];
            values[slot] = column;
        }
        return column;
    }
}
