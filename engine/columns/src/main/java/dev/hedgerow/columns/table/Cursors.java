package dev.hedgerow.columns.table;

import dev.hedgerow.cypher.EntitySet.Cursor;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.LongPredicate;

/** Combines cursors over entities. */
public final class Cursors {
    private Cursors() {}

    /**
     * The entities that meet a condition.
     *
     * @param check is called for each page without one
     */
    public static Cursor filtered(Cursor candidates, LongPredicate condition, Runnable check) {
        return entities -> {
            for (int count = candidates.next(entities);
                    count > 0;
                    count = candidates.next(entities)) {
                int found = 0;
                for (int i = 0; i < count; i++) {
                    if (condition.test(entities[i])) {
                        entities[found++] = entities[i];
                    }
                }
                if (found > 0) {
                    return found;
                }
                check.run();
            }
            return 0;
        };
    }

    /** The entities of one cursor after the other. */
    public static Cursor concatenated(Cursor... cursors) {
        var left = new ArrayDeque<>(List.of(cursors));
        return entities -> {
            for (; !left.isEmpty(); left.removeFirst()) {
                int count = left.getFirst().next(entities);
                if (count > 0) {
                    return count;
                }
            }
            return 0;
        };
    }
}
