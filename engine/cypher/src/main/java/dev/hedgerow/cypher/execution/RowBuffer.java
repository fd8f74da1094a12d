package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.List;

/**
 * Rows that an operator keeps in memory, such as for a sort. Their bytes count against the budget
 * of the query.
 */
public final class RowBuffer {
    /** Rows of the first batch, since many buffers have only a few. */
    private static final int SMALL = 16;

    private final Execution execution;
    private final SlotSet slots;
    private List<Batch> batches = new ArrayList<>();
    private int size;
    private final Reservation memory;

    /**
     * @param slots the slots that are kept
     */
    public RowBuffer(Execution execution, SlotSet slots) {
        this.execution = execution;
        this.slots = slots;
        this.memory = new Reservation(execution.budget());
    }

    /** Removes all rows. */
    public void clear() {
        memory.clear();
        batches = new ArrayList<>();
        size = 0;
    }

    /** Adds a copy of a row and returns its number, from 0. */
    public int add(Batch from, int row) {
        int at = size % Batch.CAPACITY;
        if (at == 0) {
            batches.add(execution.storage(size == 0 ? SMALL : Batch.CAPACITY));
        } else if (size == SMALL) {
            Batch larger = execution.storage(Batch.CAPACITY);
            for (int i = 0; i < size; i++) {
                slots.copy(batches.getFirst(), i, larger, i);
            }
            batches.set(0, larger);
        }
        Batch to = batches.getLast();
        slots.copy(from, row, to, at);
        to.setSize(at + 1);
        memory.reserve(slots.bytes(from, row));
        return size++;
    }

    /** Adds all rows of an operator. */
    public void addAll(Operator input) {
        for (Batch batch = input.next(); batch != null; batch = input.next()) {
            execution.budget().check();
            for (int row = 0; row < batch.size(); row++) {
                add(batch, row);
            }
        }
    }

    public long bytes() {
        return memory.bytes();
    }

    public int size() {
        return size;
    }

    public List<Batch> batches() {
        return batches;
    }

    /** The batch that has a row. */
    public Batch batch(int number) {
        return batches.get(number / Batch.CAPACITY);
    }

    /** The place of a row in its batch. */
    public static int row(int number) {
        return number % Batch.CAPACITY;
    }
}
