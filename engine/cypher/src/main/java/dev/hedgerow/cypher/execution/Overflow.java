package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.GroupKey;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.kernel.TableHash;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rows whose keys no longer fit into a hash table. Sorting by a hash brings equal keys
 * together, and sorting the results by the numbers of their first rows restores the order. So a
 * query has the same rows in the same order with any memory.
 *
 * <p>Rows have {@link #HEAD} columns of this class, then their keys, then other values.
 */
public final class Overflow {
    /** The hash of the keys, and the number of the row. */
    public static final int HEAD = 2;

    private final Budget budget;
    private final int keys;
    private final ExternalSort byHash;
    private final ExternalSort results;
    private long count;

    /**
     * @param keys how many columns are keys
     */
    public Overflow(Execution execution, int keys) {
        this.budget = execution.budget();
        this.keys = keys;
        this.byHash = new ExternalSort(execution, ExternalSort.byInteger(0));
        this.results = new ExternalSort(execution, ExternalSort.byInteger(1));
    }

    /** Takes over a row. */
    public void add(@Nullable Object[] row) {
        row[0] = TableHash.ofValue(key(row));
        row[1] = count++;
        byHash.add(row);
    }

    private Object key(@Nullable Object[] row) {
        return GroupKey.of(
                keys == 1 ? row[HEAD] : Arrays.asList(row).subList(HEAD, HEAD + keys), budget);
    }

    /** All rows by their hashes, and those of one hash as they were added. */
    public Iterator<@Nullable Object[]> byHash() {
        return byHash.sorted();
    }

    /** Keeps a result, whose head is that of the first row of its group. */
    public void addResult(@Nullable Object[] row) {
        results.add(row);
    }

    /** The results in the order of their first rows. */
    public Iterator<@Nullable Object[]> results() {
        byHash.clear();
        return results.sorted();
    }

    /** The first row of each key, in the order of their adding. */
    public Iterator<@Nullable Object[]> distinct() {
        var memory = new Reservation(budget);
        var seen = new HashSet<Object>();
        Object hash = null;
        for (Iterator<@Nullable Object[]> rows = byHash(); rows.hasNext(); ) {
            @Nullable Object[] row = rows.next();
            if (!Objects.equals(hash, row[0])) {
                hash = row[0];
                seen.clear();
                memory.clear();
            }
            if (seen.add(key(row))) {
                memory.reserve(ExternalSort.bytes(row));
                addResult(row);
            }
        }
        memory.clear();
        return results();
    }

    /** Forgets all rows. */
    public void clear() {
        byHash.clear();
        results.clear();
    }
}
