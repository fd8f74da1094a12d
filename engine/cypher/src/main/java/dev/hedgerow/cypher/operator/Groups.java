package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.GroupTable;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Overflow;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operator of an {@link Aggregate}. Groups are returned in the order of their first rows. */
final class Groups extends Operator {
    private static final int PARTIAL_GROUPS_MAX = 1 << 18;

    private final Aggregate step;
    private final Operator input;
    private final Execution execution;
    private final SlotSet keys;
    private final GroupTable table;
    private final RowBuffer first;
    private final Reservation memory;
    private final List<GroupResults> results;
    private Batch out;
    private int groups;
    private int returned;
    private boolean done;

    /** Whether only the groups that are in memory take rows. */
    private boolean isFull;

    private @Nullable Spilled spilled;

    Groups(Aggregate step, Operator input, Execution execution) {
        this.step = step;
        this.input = input;
        this.execution = execution;
        this.keys = SlotSet.NONE.plus(step.keys().stream().map(GroupTable.Key::slot).toList());
        this.table = new GroupTable(step.keys(), execution);
        this.first = new RowBuffer(execution, keys);
        this.out = execution.batch();
        this.memory = new Reservation(execution.budget());
        this.results =
                step.calls().stream()
                        .map(each -> new GroupResults(each, execution, memory))
                        .toList();
    }

    @Override
    public void open() {
        input.open();
        clear();
        done = false;
        isFull = false;
        if (spilled != null) {
            spilled.overflow.clear();
            spilled.rest = null;
        }
    }

    private void clear() {
        table.clear();
        first.clear();
        memory.clear();
        results.forEach(GroupResults::clear);
        groups = 0;
        returned = 0;
    }

    @Override
    public @Nullable Batch next() {
        if (returned == groups && !done) {
            read();
        }
        if (returned == groups && isFull && spilled != null) {
            return spilled.next();
        }
        return fromMemory();
    }

    private @Nullable Batch fromMemory() {
        out = execution.next(out);
        int size = Math.min(out.capacity(), groups - returned);
        for (int i = 0; i < size && !step.keys().isEmpty(); i++) {
            keys.copy(first.batch(returned + i), RowBuffer.row(returned + i), out, i);
        }
        for (GroupResults each : results) {
            each.write(returned, size, out, step.isPartial());
        }
        returned += size;
        out.setSize(size);
        return size == 0 ? null : out;
    }

    private void read() {
        if (groups > 0) {
            clear();
        }
        if (step.keys().isEmpty()) {
            begin(execution.constants(), 0);
        }
        for (Batch batch = input.next(); batch != null; batch = input.next()) {
            if (!step.isPartial() && !isFull && isTooLarge()) {
                isFull = true;
                table.setFull();
                results.forEach(GroupResults::setFull);
                spilled = spilled == null ? new Spilled() : spilled;
                execution.remark(step, "spilled");
            }
            int[] groupOfRow = groups(batch, table);
            if (isFull && spilled != null) {
                spilled.takeUnknown(batch, groupOfRow);
            }
            add(batch, groupOfRow);
            if (step.isPartial()
                    && (groups >= PARTIAL_GROUPS_MAX || (groups > 1 && isTooLarge()))) {
                return;
            }
        }
        results.forEach(GroupResults::finish);
        done = true;
    }

    private boolean isTooLarge() {
        return execution.budget().shouldSpill(table.bytes() + first.bytes() + memory.bytes());
    }

    /** Finds the group of each row, and begins the new ones. */
    private int[] groups(Batch batch, GroupTable by) {
        execution.budget().batch(batch.size());
        int[] groupOfRow = by.groups(batch);
        for (int row = 0; row < batch.size(); row++) {
            if (groupOfRow[row] == groups) {
                by.materialize(batch, row);
                first.add(batch, row);
                begin(batch, row);
            }
        }
        return groupOfRow;
    }

    private void add(Batch batch, int[] groupOfRow) {
        if (batch.size() == 0) {
            return;
        }
        long[] weights = step.weight() == null ? null : batch.entities(step.weight().index());
        for (GroupResults each : results) {
            each.add(batch, groupOfRow, weights);
        }
    }

    private void begin(Batch batch, int row) {
        for (GroupResults each : results) {
            each.begin(groups, batch, row);
        }
        groups++;
    }

    /** The groups that began after the memory was full. They are aggregated last, few at a time. */
    private final class Spilled {
        private final SlotSet arguments = new SlotSet(execution.slots(step.arguments()));
        private final SlotSet rowSlots = keys.plus(arguments);
        private final SlotSet resultSlots =
                keys.plus(step.calls().stream().map(Aggregate.Call::result).toList());
        private final Overflow overflow = new Overflow(execution, keys.size());

        /** The keys of spilled rows are computed already. */
        private final GroupTable byValues =
                new GroupTable(
                        step.keys().stream()
                                .map(each -> new GroupTable.Key(each.slot(), null))
                                .toList(),
                        execution);

        /** The number of the first row of each group in memory. */
        private final List<@Nullable Object> firstRows = new ArrayList<>();

        private final Batch in = execution.batch(Batch.CAPACITY);
        private final int[] known = new int[Batch.CAPACITY];
        private @Nullable Iterator<@Nullable Object[]> rest;

        /** Removes the rows without a group from the batch. */
        void takeUnknown(Batch batch, int[] groupOfRow) {
            int count = 0;
            for (int row = 0; row < batch.size(); row++) {
                if (groupOfRow[row] < 0) {
                    table.materialize(batch, row);
                    overflow.add(rowSlots.toArray(batch, row, Overflow.HEAD));
                } else {
                    groupOfRow[count] = groupOfRow[row];
                    known[count++] = row;
                }
            }
            arguments.keep(batch, known, count);
        }

        @Nullable Batch next() {
            if (rest == null) {
                clear();
                aggregate();
                rest = overflow.results();
            }
            out = execution.next(out);
            return resultSlots.fill(rest, Overflow.HEAD, out);
        }

        private void aggregate() {
            byValues.clear();
            firstRows.clear();
            var numbers = new ArrayList<@Nullable Object>();
            Object hash = null;
            long bytes = 0;
            for (Iterator<@Nullable Object[]> rows = overflow.byHash(); rows.hasNext(); ) {
                @Nullable Object[] row = rows.next();
                if (numbers.size() == in.capacity() || bytes > Batch.BYTES_MAX) {
                    addBatch(numbers);
                    bytes = 0;
                }
                if (groups > 0 && !Objects.equals(hash, row[0])) {
                    addBatch(numbers);
                    bytes = 0;
                    keepResults();
                }
                hash = row[0];
                rowSlots.fromArray(row, Overflow.HEAD, in, numbers.size());
                bytes += rowSlots.bytes(in, numbers.size());
                numbers.add(row[1]);
            }
            addBatch(numbers);
            keepResults();
        }

        private void addBatch(List<@Nullable Object> numbers) {
            in.setSize(numbers.size());
            int[] groupOfRow = groups(in, byValues);
            for (int row = 0; row < in.size(); row++) {
                if (groupOfRow[row] == firstRows.size()) {
                    firstRows.add(numbers.get(row));
                }
            }
            if (isTooLarge()) {
                results.forEach(GroupResults::setFull);
            }
            add(in, groupOfRow);
            numbers.clear();
        }

        private void keepResults() {
            results.forEach(GroupResults::finish);
            int group = 0;
            for (Batch batch = fromMemory(); batch != null; batch = fromMemory()) {
                for (int row = 0; row < batch.size(); row++) {
                    @Nullable Object[] result = resultSlots.toArray(batch, row, Overflow.HEAD);
                    result[1] = firstRows.get(group++);
                    overflow.addResult(result);
                }
            }
            clear();
            byValues.clear();
            firstRows.clear();
        }
    }
}
