package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the groups of rows with equal keys in the order of their first appearance. It works one
 * key column at a time, and needs no object for integers, entities and dictionary codes.
 */
public final class GroupTable {
    /** A key column with its empty hash tables. */
    private static final long COLUMN_BYTES = 1_000;

    /** The buffers of so few columns are small beside the batch itself. */
    private static final int UNCHARGED_COLUMNS = 4;

    private final List<Key> keys;
    private final Execution execution;
    private final Reservation memory;
    private final Reservation batchMemory;
    private final List<KeyColumn> columns = new ArrayList<>();
    private int[] groups = {};
    private boolean isFull;

    /**
     * A grouping key.
     *
     * @param expression computes the value of the slot; null if the slot has it already
     */
    public record Key(Slot slot, @Nullable CompiledExpression expression) {}

    /**
     * @param keys without any, all rows are in group 0
     */
    public GroupTable(List<Key> keys, Execution execution) {
        this.keys = keys;
        this.execution = execution;
        this.memory = new Reservation(execution.budget());
        this.batchMemory = new Reservation(execution.budget());
    }

    /** Forgets all groups. */
    public void clear() {
        memory.clear();
        batchMemory.clear();
        columns.clear();
        isFull = false;
    }

    public long bytes() {
        return memory.bytes();
    }

    /** Takes no more groups. From now on, a row with new keys has the group -1. */
    public void setFull() {
        isFull = true;
    }

    private int id(ValueIds ids, long value) {
        return isFull ? ids.find(value) : ids.add(value);
    }

    private int id(ValueIds ids, @Nullable Object value) {
        return isFull ? ids.find(value) : ids.add(value);
    }

    /** The group of each row. The array is valid until the next call. */
    public int[] groups(Batch batch) {
        if (groups.length < batch.size()) {
            groups = new int[batch.capacity()];
        }
        batchMemory.clear();
        if (keys.size() > UNCHARGED_COLUMNS) {
            // Each WITH DISTINCT * can have a thousand columns, even for a single row.
            batchMemory.reserve(keys.size() * (COLUMN_BYTES + 2L * Integer.BYTES * groups.length));
        }
        if (columns.isEmpty()) {
            keys.forEach(each -> columns.add(new KeyColumn(each)));
        }
        for (int i = 0; i < columns.size(); i++) {
            KeyColumn column = columns.get(i);
            int[] ids = column.ids(batch);
            if (i == 0) {
                System.arraycopy(ids, 0, groups, 0, batch.size());
            }
            for (int row = 0; i > 0 && row < batch.size(); row++) {
                // with -1 in either half, the pair is negative and unknown
                groups[row] = id(column.pairs, (long) groups[row] << Integer.SIZE | ids[row]);
            }
        }
        return groups;
    }

    /** Writes the computed keys of a row of the last batch into their slots. */
    public void materialize(Batch batch, int row) {
        for (KeyColumn column : columns) {
            column.materialize(batch, row);
        }
    }

    private final class KeyColumn {
        private final Key key;
        private final ValueIds values = new ValueIds(memory);

        /** Numbers the pairs of a group by the former keys and a value of this one. */
        private final ValueIds pairs = new ValueIds(memory);

        private final ValueVector numbers = new ValueVector();
        private int[] ids = {};
        private int[] codes = {};

        /** The dictionary of {@link #idOfCode}, whose entries are the id plus 1, by code plus 1. */
        private @Nullable TextCodes dictionary;

        private int[] idOfCode = {};
        private long rows;
        private boolean isNumeric;
        private @Nullable TextCodes coded;

        KeyColumn(Key key) {
            this.key = key;
        }

        int[] ids(Batch batch) {
            if (ids.length < batch.size()) {
                ids = new int[batch.capacity()];
                codes = new int[batch.capacity()];
            }
            rows += batch.size();
            CompiledExpression expression = key.expression();
            isNumeric = expression != null && expression.evaluator().isNumeric(execution);
            coded =
                    expression == null || isNumeric
                            ? null
                            : expression.evaluator().codes(execution, batch, codes);
            if (coded != null) {
                byCode(batch, coded);
            } else if (expression != null && isNumeric) {
                expression.evaluator().read(execution, batch, numbers);
                byNumber(batch);
            } else if (key.slot().isEntity()) {
                byInteger(batch.entities(key.slot().index()), batch.size());
            } else {
                if (expression != null) {
                    expression.compute(key.slot(), batch, execution, batchMemory);
                }
                @Nullable Object[] column = batch.values(key.slot().index());
                for (int row = 0; row < batch.size(); row++) {
                    ids[row] = id(values, column[row]);
                }
            }
            return ids;
        }

        private void byInteger(long[] column, int size) {
            for (int row = 0; row < size; row++) {
                ids[row] =
                        row > 0 && column[row] == column[row - 1]
                                ? ids[row - 1]
                                : id(values, column[row]);
            }
        }

        private void byNumber(Batch batch) {
            if (numbers.kind() == ValueVector.Kind.INTEGERS && !numbers.hasNulls()) {
                byInteger(numbers.integers(), batch.size());
                return;
            }
            for (int row = 0; row < batch.size(); row++) {
                ids[row] = id(values, numbers.get(row));
            }
        }

        /** Only the first row of each code needs its text, once the rows justify an array. */
        private void byCode(Batch batch, TextCodes texts) {
            if (dictionary == null && texts.size() <= 16 * rows) {
                dictionary = texts;
                idOfCode = new int[texts.size() + 1];
                memory.reserve(4L * idOfCode.length);
            }
            int cached = texts.equals(dictionary) ? idOfCode.length : 0;
            for (int row = 0; row < batch.size(); row++) {
                int entry = codes[row] + 1;
                int id = entry < cached ? idOfCode[entry] - 1 : -1;
                if (id < 0) {
                    id = id(values, entry == 0 ? null : texts.text(codes[row]));
                    if (entry < cached) {
                        idOfCode[entry] = id + 1;
                    }
                }
                ids[row] = id;
            }
        }

        void materialize(Batch batch, int row) {
            if (coded != null) {
                batch.values(key.slot().index())[row] =
                        codes[row] < 0 ? null : coded.text(codes[row]);
            } else if (isNumeric) {
                batch.values(key.slot().index())[row] = numbers.get(row);
            }
        }
    }
}
