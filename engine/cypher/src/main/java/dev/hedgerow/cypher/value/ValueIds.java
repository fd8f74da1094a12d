package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.kernel.TableHash;
import dev.hedgerow.kernel.ValueMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the distinct values in the order of their first appearance, from 0. Values are distinct
 * as for {@link GroupKey}. Integers are kept without objects, in a table with linear probing.
 *
 * <p>Fibonacci hashing (Knuth, TAOCP volume 3, section 6.4) spreads dense integers without
 * collisions, but a query can choose others that all collide. So the table changes to a hash with a
 * secret seed when an integer would be too far from its first slot.
 */
public final class ValueIds {
    private static final int FIRST_SLOTS = 8;
    private static final int SLOT_BYTES = Long.BYTES + Integer.BYTES;
    private static final int ENTRY_BYTES = 64;
    private static final int PROBES_MAX = 32;

    private final Reservation memory;
    private long[] integers = new long[FIRST_SLOTS];

    /** The id plus 1; 0 for an empty slot. */
    private int[] ids = new int[FIRST_SLOTS];

    private @Nullable Map<Object, Integer> others;
    private boolean isSeeded;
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
        if (slot < 0) {
            isSeeded = true;
            rehash(integers, ids, ids.length);
            slot = slot(value);
        }
        if (ids[slot] != 0) {
            return ids[slot] - 1;
        }
        integers[slot] = value;
        ids[slot] = ++size;
        if (++filled * 2 > ids.length) {
            memory.reserve((long) SLOT_BYTES * ids.length);
            memory.budget().step(filled);
            rehash(integers, ids, 2 * ids.length);
        }
        return size - 1;
    }

    /** The id of any value. */
    public int add(@Nullable Object value) {
        Object key = GroupKey.of(value, memory.budget());
        if (key instanceof Long integer) {
            return add(integer.longValue());
        }
        if (others == null) {
            others = new ValueMap<>();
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
        int slot = slot(value);
        return slot < 0 ? -1 : ids[slot] - 1;
    }

    /** The id of any value, or -1. */
    public int find(@Nullable Object value) {
        Object key = GroupKey.of(value, memory.budget());
        if (key instanceof Long integer) {
            return find(integer.longValue());
        }
        Integer known = others == null ? null : others.get(key);
        return known == null ? -1 : known;
    }

    /** The slot of an integer, or the free one for it; -1 if that is too far without a seed. */
    private int slot(long value) {
        int mask = ids.length - 1;
        long hash = isSeeded ? TableHash.of(value) : value * 0x9E3779B97F4A7C15L;
        int slot = (int) (hash >>> Long.numberOfLeadingZeros(mask));
        for (int probes = 0; ids[slot] != 0 && integers[slot] != value; probes++) {
            if (probes == PROBES_MAX && !isSeeded) {
                return -1;
            }
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void rehash(long[] oldIntegers, int[] oldIds, int slots) {
        integers = new long[slots];
        ids = new int[slots];
        for (int i = 0; i < oldIds.length; i++) {
            if (oldIds[i] != 0) {
                int slot = slot(oldIntegers[i]);
                if (slot < 0) {
                    isSeeded = true;
                    rehash(oldIntegers, oldIds, slots);
                    return;
                }
                integers[slot] = oldIntegers[i];
                ids[slot] = oldIds[i];
            }
        }
    }
}
