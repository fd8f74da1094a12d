package dev.hedgerow.cells;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/**
 * The conditions of health that hold now, as rows. An alert that is queued in the transaction that
 * changes its row is sent once, also across restarts and changes of the leader.
 */
public final class HealthConditions {
    private HealthConditions() {}

    /** The state of a condition of a cell; empty while all is well. */
    public static Optional<String> state(Reader reader, String condition, int cell) {
        return reader.get(key(condition, cell)).map(row -> row.tuple().string(0));
    }

    /** Stores a state, and returns whether it differs from the one before. */
    public static boolean change(
            Transaction tx, String condition, int cell, Optional<String> state) {
        if (state(tx, condition, cell).equals(state)) {
            return false;
        }
        Key key = key(condition, cell);
        state.ifPresentOrElse(word -> tx.put(key, Tuple.of(word)), () -> tx.delete(key));
        return true;
    }

    private static Key key(String condition, int cell) {
        return Rows.SPACE.key("condition", cell, condition);
    }
}
