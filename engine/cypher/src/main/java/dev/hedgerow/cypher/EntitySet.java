package dev.hedgerow.cypher;

import dev.hedgerow.kernel.ResourceAccount;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Some nodes, or some relationships, with their access paths. Thread-safe; the cursors are not. */
public interface EntitySet {
    boolean contains(long entity);

    /** About how many entities there are. */
    long size();

    Cursor scan();

    /**
     * Every entity whose properties are in the given ranges, once, and perhaps others: the caller
     * rechecks its predicate. Storage chooses between key, index and zone maps.
     *
     * @param account pays for long work, such as building an index, and can cancel it
     */
    default Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
        return scan();
    }

    /** The entity with an {@code elementId}, if it is in this set, and perhaps others. */
    default Cursor identified(String elementId) {
        return scan();
    }

    /** The entity with an {@code id()}, if it is in this set, and perhaps others. */
    default Cursor numbered(long id) {
        return scan();
    }

    /** Whether a {@link #seek} with a range of this property needs no scan. */
    default boolean isIndexed(String property) {
        return false;
    }

    /** Whether an index can serve {@link #ordered}. */
    default boolean isOrdered(String property) {
        return false;
    }

    /**
     * The entities with a property in a range, in the {@link ValueRange#order} of its values.
     *
     * @return null if the index is not available now
     */
    default @Nullable Cursor ordered(
            String property, ValueRange range, boolean descending, ResourceAccount account) {
        return null;
    }

    /** Up to so many different entities for estimates; the same ones for the same version. */
    default long[] sample(int count) {
        var first = new long[count];
        return Arrays.copyOf(first, scan().next(first));
    }

    /** Reads entities one page after the other. */
    @FunctionalInterface
    interface Cursor {
        Cursor EMPTY = _ -> 0;

        /** Fills the array from its beginning, and returns how many it wrote; 0 only at the end. */
        int next(long[] entities);

        /** Returns the given entities. */
        static Cursor of(long... all) {
            return new Cursor() {
                private int used;

                @Override
                public int next(long[] entities) {
                    int count = Math.min(entities.length, all.length - used);
                    System.arraycopy(all, used, entities, 0, count);
                    used += count;
                    return count;
                }
            };
        }
    }
}
