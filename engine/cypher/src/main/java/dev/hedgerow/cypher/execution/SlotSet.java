package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.ValueSizes;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Some slots, with the operations that copy their values from row to row. */
public final class SlotSet {
    public static final SlotSet NONE = new SlotSet(List.of());

    private final List<Slot> slots;
    private final int[] entities;
    private final int[] values;

    public SlotSet(Collection<Slot> slots) {
        this.slots = List.copyOf(slots);
        this.entities = indexes(this.slots, true);
        this.values = indexes(this.slots, false);
    }

    private static int[] indexes(List<Slot> slots, boolean ofEntities) {
        var indexes = new int[slots.size()];
        int count = 0;
        for (Slot slot : slots) {
            if (slot.isEntity() == ofEntities) {
                indexes[count++] = slot.index();
            }
        }
        return Arrays.copyOf(indexes, count);
    }

    /** The set with some more slots. */
    public SlotSet plus(Collection<Slot> more) {
        var all = new LinkedHashSet<>(slots);
        all.addAll(more);
        return new SlotSet(all);
    }

    public SlotSet plus(SlotSet more) {
        return plus(more.slots);
    }

    /** The slots that also have one of these numbers. */
    SlotSet within(BitSet numbers) {
        return new SlotSet(slots.stream().filter(each -> numbers.get(each.index())).toList());
    }

    /** Copies one row. */
    public void copy(Batch from, int row, Batch to, int at) {
        for (int slot : entities) {
            to.entities(slot)[at] = from.entities(slot)[row];
        }
        for (int slot : values) {
            to.values(slot)[at] = from.values(slot)[row];
        }
    }

    /** Copies all rows. */
    public void copyAll(Batch from, Batch to) {
        for (int slot : entities) {
            System.arraycopy(from.entities(slot), 0, to.entities(slot), 0, from.size());
        }
        for (int slot : values) {
            System.arraycopy(from.values(slot), 0, to.values(slot), 0, from.size());
        }
        to.setSize(from.size());
    }

    /** Approximate bytes of all rows. */
    public long bytes(Batch batch) {
        long bytes = 8L * entities.length * batch.size();
        for (int slot : values) {
            for (int row = 0; row < batch.size(); row++) {
                bytes += ValueSizes.of(batch.values(slot)[row]);
            }
        }
        return bytes;
    }

    /** Copies one row into some consecutive rows. */
    public void repeat(Batch from, int row, Batch to, int begin, int end) {
        for (int slot : entities) {
            Arrays.fill(to.entities(slot), begin, end, from.entities(slot)[row]);
        }
        for (int slot : values) {
            Arrays.fill(to.values(slot), begin, end, from.values(slot)[row]);
        }
    }

    /** Fills some consecutive rows, each with the row that {@code rows} names at its index. */
    public void gather(Batch from, int[] rows, Batch to, int begin, int end) {
        for (int slot : entities) {
            long[] source = from.entities(slot);
            long[] target = to.entities(slot);
            for (int i = begin; i < end; i++) {
                target[i] = source[rows[i]];
            }
        }
        for (int slot : values) {
            @Nullable Object[] source = from.values(slot);
            @Nullable Object[] target = to.values(slot);
            for (int i = begin; i < end; i++) {
                target[i] = source[rows[i]];
            }
        }
    }

    /** Keeps only the given rows of a batch, in their order. */
    public void keep(Batch batch, int[] rows, int count) {
        for (int slot : entities) {
            long[] column = batch.entities(slot);
            for (int i = 0; i < count; i++) {
                column[i] = column[rows[i]];
            }
        }
        for (int slot : values) {
            @Nullable Object[] column = batch.values(slot);
            for (int i = 0; i < count; i++) {
                column[i] = column[rows[i]];
            }
        }
        batch.setSize(count);
    }

    /** Sets all slots of a row to null. */
    public void clear(Batch batch, int row) {
        for (int slot : entities) {
            batch.entities(slot)[row] = GraphData.NONE;
        }
        for (int slot : values) {
            batch.values(slot)[row] = null;
        }
    }

    /** Approximate bytes of a row. */
    public long bytes(Batch batch, int row) {
        long bytes = 8L * entities.length;
        for (int slot : values) {
            bytes += ValueSizes.of(batch.values(slot)[row]);
        }
        return bytes;
    }

    public int size() {
        return slots.size();
    }

    /** The place of a slot in the arrays of {@link #toArray}, without their head. */
    public int indexOf(Slot slot) {
        return slots.indexOf(slot);
    }

    /** A row as it is spilled: {@code head} empty columns, then the slots in their order. */
    public @Nullable Object[] toArray(Batch batch, int row, int head) {
        @Nullable Object[] array = new Object[head + slots.size()];
        for (int i = 0; i < slots.size(); i++) {
            Slot slot = slots.get(i);
            array[head + i] =
                    slot.isEntity()
                            ? (Object) batch.entities(slot.index())[row]
                            : batch.values(slot.index())[row];
        }
        return array;
    }

    /** The inverse of {@link #toArray}. */
    public void fromArray(@Nullable Object[] array, int head, Batch batch, int row) {
        for (int i = 0; i < slots.size(); i++) {
            Slot slot = slots.get(i);
            if (slot.isEntity()) {
                batch.entities(slot.index())[row] = (Long) Objects.requireNonNull(array[head + i]);
            } else {
                batch.values(slot.index())[row] = array[head + i];
            }
        }
    }

    /** Fills a batch with spilled rows, and only with few if they are large; null at their end. */
    public @Nullable Batch fill(Iterator<@Nullable Object[]> rows, int head, Batch out) {
        int size = 0;
        for (long bytes = 0;
                size < out.capacity() && bytes < Batch.BYTES_MAX && rows.hasNext();
                size++) {
            fromArray(rows.next(), head, out, size);
            bytes += bytes(out, size);
        }
        out.setSize(size);
        return size == 0 ? null : out;
    }
}
