package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.kernel.HeapSize;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A batch of rows in columnar form, with one vector for each live slot. The operator that returns a
 * batch owns it. Its consumer may modify the rows until it requests the next batch.
 */
public final class Batch {
    /** Most rows of a batch. */
    public static final int CAPACITY = ValueVector.CAPACITY;

    /** A batch ends after so many bytes of large values. */
    public static final int BYTES_MAX = 4 << 20;

    /** A batch of shorter texts needs no account. */
    private static final int SMALL_TEXT = 64;

    private static final long[] NO_ENTITIES = {};
    private static final @Nullable Object[] NO_VALUES = {};

    private final long[][] entities;
    private final @Nullable Object[][] values;
    private final int capacity;
    private final LongConsumer memory;
    private int size;
    private boolean isFull;

    /** The slots that have a column of objects. */
    private int[] valueSlots = {};

    /** The rows that {@link #hasRoom} has seen, and the bytes of their large values. */
    private int measured;

    private long bytes;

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
        Arrays.fill(entities, NO_ENTITIES);
        Arrays.fill(values, NO_VALUES);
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

    /**
     * Whether a further row fits, after those that an operator has written so far. Nothing else
     * counts the values that it gathers from many batches of its input, or unwinds.
     */
    @SuppressWarnings("ReferenceEquality") // consecutive rows often share one value
    public boolean hasRoom(int rows) {
        for (int slot : valueSlots) {
            @Nullable Object[] column = values[slot];
            for (int row = measured; row < rows; row++) {
                Object value = column[row];
                if ((row == 0 || value != column[row - 1]) && isLarge(value)) {
                    // the first value is no reason to stop, because all rows may share it
                    bytes += row == 0 ? 1 : ValueSizes.of(value);
                }
            }
        }
        measured = rows;
        return rows < capacity && bytes <= BYTES_MAX;
    }

    /** Whether the memory of a value has to be counted. */
    static boolean isLarge(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length() > SMALL_TEXT;
        }
        return !(value instanceof Number)
                && (value instanceof Collection<?>
                        || value instanceof Map<?, ?>
                        || value instanceof HeapSize
                        || value instanceof PathValue);
    }

    /** Prepares it for new rows. The large values of the old ones must not stay behind these. */
    void reuse() {
        if (bytes > 0) {
            for (int slot : valueSlots) {
                Arrays.fill(values[slot], 0, Math.max(size, measured), null);
            }
        }
        measured = 0;
        bytes = 0;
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
            valueSlots = Arrays.copyOf(valueSlots, valueSlots.length + 1);
            valueSlots[valueSlots.length - 1] = slot;
        }
        return column;
    }
}
