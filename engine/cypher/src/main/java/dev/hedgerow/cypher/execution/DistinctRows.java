package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.GroupKey;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Returns the first of the rows that have the same values in some slots. */
public final class DistinctRows extends Operator {
    private static final int ENTRY = 48;

    private final Operator input;
    private final List<Slot> slots;
    private final SlotSet carried;
    private final Execution execution;
    private int[] rows = {};
    private Set<Object> seen = new HashSet<>();
    private final Reservation memory;

    public DistinctRows(Operator input, List<Slot> slots, SlotSet carried, Execution execution) {
        this.input = input;
        this.slots = List.copyOf(slots);
        this.carried = carried;
        this.execution = execution;
        this.memory = new Reservation(execution.budget());
    }

    @Override
    public void open() {
        seen = new HashSet<>();
        memory.clear();
        input.open();
    }

    @Override
    public @Nullable Batch next() {
        while (true) {
            Batch batch = input.next();
            if (batch == null) {
                return null;
            }
            execution.budget().check();
            if (rows.length < batch.size()) {
                rows = new int[batch.capacity()];
            }
            int count = 0;
            for (int row = 0; row < batch.size(); row++) {
                Object key = key(slots, batch, row, execution.budget());
                if (seen.add(key)) {
                    memory.reserve(ENTRY + ValueSizes.of(key));
                    rows[count++] = row;
                }
            }
            if (count == batch.size()) {
                return batch;
            }
            if (count > 0) {
                carried.keep(batch, rows, count);
                return batch;
            }
        }
    }

    /** An object that is equal for rows with the same values in some slots. */
    public static Object key(List<Slot> slots, Batch batch, int row, Budget budget) {
        if (slots.size() == 1) {
            return key(slots.getFirst(), batch, row, budget);
        }
        var key = new ArrayList<Object>(slots.size());
        for (Slot slot : slots) {
            key.add(key(slot, batch, row, budget));
        }
        return GroupKey.composite(key, budget);
    }

    /**
     * The key of one slot. Numbers of entities need no object of their own kind within one slot.
     */
    private static Object key(Slot slot, Batch batch, int row, Budget budget) {
        return slot.isEntity()
                ? (Object) batch.entities(slot.index())[row]
                : GroupKey.of(batch.values(slot.index())[row], budget);
    }
}
