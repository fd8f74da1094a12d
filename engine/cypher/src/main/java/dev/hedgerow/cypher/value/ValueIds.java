package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.ValueSizes;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the distinct values in the order of their first appearance, from 0. Values are distinct
 * as for {@link GroupKey}. Integers are kept without objects, in a table with linear probing.
 */
public final class ValueIds {
    private static final int FIRST_SLOTS = 8;
    private static final int SLOT_BYTES = Long.BYTES + Integer.BYTES;
    private static final int ENTRY_BYTES = 64;

    private final Reservation memory;
    private long[] integers = new long[FIRST_SLOTS];

    /** The id plus 1; 0 for an empty slot. */
    private int[] ids = new int[FIRST_SLOTS];

    private @Nullable Map<Object, Integer> others;
    private int filled;
    private int size;

    /**
     * @param memory gets the bytes as the table grows; its owner releases them
     */
    public ValueIds(Reservation memory) {
        this.memory = memory;
    }

    public int size() {
        return size;
    }

    /** The id of an integer, which is {@link #size} before the call if it is new. */
    public int add(long value) {
        int slot = slot(value);
        if (ids[slot] != 0) {
            return ids[slot] - 1;
        }
        integers[slot] = value;
        ids[slot] = ++size;
        if (++filled * 2 > ids.length) {
            grow();
        }
        return size - 1;
    }

    /** The id of any value. */
    public int add(@Nullable Object value) {
        Object key = value instanceof Long ? value : GroupKey.of(value, memory.budget());
        if (key instanceof Long integer) {
            return add(integer.longValue());
        }
        if (others == null) {
            others = new HashMap<>();
        }
        Integer known = others.putIfAbsent(key, size);
        if (known != null) {
            return known;
        }
        memory.reserve(ENTRY_BYTES + ValueSizes.of(key));
        return size++;
    }

    /** The id of an integer, or -1. */
    public int find(long value) {
        return ids[slot(value)] - 1;
    }

    /** The id of any value, or -1. */
    public int find(@Nullable Object value) {
        Object key = value instanceof Long ? value : GroupKey.of(value, memory.budget());
        if (key instanceof Long integer) {
            return find(integer.longValue());
        }
        return others == null ? -1 : others.getOrDefault(key, -1);
    }

    private int slot(long value) {
        int mask = ids.length - 1;
        int slot = (int) ((value * 0x9E3779B97F4A7C15L) >>> Long.numberOfLeadingZeros(mask));
        while (ids[slot] != 0 && integers[slot] != value) {
            // a query can choose integers that collide
            memory.budget().step();
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        memory.reserve((long) SLOT_BYTES * ids.length);
        long[] oldIntegers = integers;
        int[] oldIds = ids;
        integers = new long[2 * oldIds.length];
        ids = new int[2 * oldIds.length];
        for (int i = 0; i < oldIds.length; i++) {
            if (oldIds[i] != 0) {
                memory.budget().step();
                int slot = slot(oldIntegers[i]);
                integers[slot] = oldIntegers[i];
                ids[slot] = oldIds[i];
            }
        }
    }
}
