package dev.hedgerow.cypher.join;

import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.ExternalSort;
import dev.hedgerow.cypher.execution.RowFile;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a hash join that exceed its memory: sorted by key in a file, with a sparse index in
 * memory. Unlike a partitioned join, it keeps the order of the input, serves all runs of a
 * subquery, and stops with a {@code LIMIT}.
 *
 * <p>The first column of a row is its key: an integer, or null.
 */
final class SpilledTable {
    private static final int BLOCK_ROWS = 32;
    private static final int BLOCK_BYTES = 96;
    private static final Comparator<@Nullable Object[]> ORDER = ExternalSort.byInteger(0);

    private final ExternalSort sort;
    private final RowFile file;
    private final Reservation memory;
    private final List<Block> blocks = new ArrayList<>();
    private boolean hasNull;

    /**
     * @param last has only the key of the last row
     */
    private record Block(Iterable<@Nullable Object[]> rows, @Nullable Object[] last) {}

    SpilledTable(Execution execution) {
        this.sort = new ExternalSort(execution, ORDER);
        this.file = new RowFile(execution);
        this.memory = new Reservation(execution.budget());
    }

    void add(@Nullable Object[] row) {
        hasNull |= row[0] == null;
        sort.add(row);
    }

    /** Ends the adding. */
    void index() {
        for (Iterator<@Nullable Object[]> rows = sort.sorted(); rows.hasNext(); ) {
            @Nullable Object[] last = new Object[1];
            Iterable<@Nullable Object[]> block =
                    file.write(
                            new Iterator<>() {
                                private int count;

                                @Override
                                public boolean hasNext() {
                                    return count < BLOCK_ROWS && rows.hasNext();
                                }

                                @Override
                                public @Nullable Object[] next() {
                                    @Nullable Object[] row = rows.next();
                                    last[0] = row[0];
                                    count++;
                                    return row;
                                }
                            });
            memory.reserve(BLOCK_BYTES);
            blocks.add(new Block(block, last));
        }
        sort.clear();
    }

    Iterator<@Nullable Object[]> all() {
        return new Scan(0, null);
    }

    Iterator<@Nullable Object[]> withoutKey() {
        return hasNull ? find(null) : Collections.emptyIterator();
    }

    /** The rows with a key, as they were added. */
    Iterator<@Nullable Object[]> find(@Nullable Long key) {
        @Nullable Object[] wanted = {key};
        int low = 0;
        for (int high = blocks.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (ORDER.compare(blocks.get(middle).last(), wanted) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return new Scan(low, wanted);
    }

    void clear() {
        sort.clear();
        file.clear();
        memory.clear();
        blocks.clear();
        hasNull = false;
    }

    private final class Scan implements Iterator<@Nullable Object[]> {
        private final @Nullable Object @Nullable [] wanted;
        private int block;
        private Iterator<@Nullable Object[]> rows = Collections.emptyIterator();
        private @Nullable Object @Nullable [] next;

        Scan(int block, @Nullable Object @Nullable [] wanted) {
            this.block = block;
            this.wanted = wanted;
        }

        @Override
        public boolean hasNext() {
            while (next == null && (rows.hasNext() || block < blocks.size())) {
                rows = rows.hasNext() ? rows : blocks.get(block++).rows().iterator();
                @Nullable Object[] row = rows.next();
                int compared = wanted == null ? 0 : ORDER.compare(row, wanted);
                if (compared == 0) {
                    next = row;
                } else if (compared > 0) {
                    block = blocks.size();
                    rows = Collections.emptyIterator();
                }
            }
            return next != null;
        }

        @Override
        public @Nullable Object[] next() {
            @Nullable Object[] row = hasNext() ? next : null;
            if (row == null) {
                throw new NoSuchElementException();
            }
            next = null;
            return row;
        }
    }
}
