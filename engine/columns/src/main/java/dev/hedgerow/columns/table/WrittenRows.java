package dev.hedgerow.columns.table;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ChangeColumns;
import dev.hedgerow.graph.ChangeColumns.States;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.Schema;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a statement has written: their changes, and the keys of the rows that it has
 * written without effect.
 */
public final class WrittenRows {
    private final Schema schema;
    private final boolean isOnDemand;
    private final List<Change> computed = new ArrayList<>();
    private final Selection changed = new Selection();
    private final Selection unchanged = new Selection();
    private boolean onlyUpdates = true;

    /** Two versions of the rows of one table. */
    public interface Difference {
        EntityKey key(int row);

        /** Null if the row has no entity in either version, or another row has its entity. */
        @Nullable States states(int row);

        /** Whether another transaction can name the entity of a row. */
        default boolean isNamed(int row) {
            return true;
        }
    }

    /**
     * @param isOnDemand whether a change is computed each time that it is read, so that millions
     *     need no memory
     */
    public WrittenRows(Schema schema, boolean isOnDemand) {
        this.schema = schema;
        this.isOnDemand = isOnDemand;
    }

    /** Appends some rows of a table. */
    public void add(int[] rows, Difference table) {
        IntStream.Builder differing = IntStream.builder();
        IntStream.Builder same = IntStream.builder();
        for (int row : rows) {
            States states = table.states(row);
            if (states == null || Objects.equals(states.before(), states.after())) {
                if (table.isNamed(row)) {
                    same.add(row);
                }
            } else if (isOnDemand) {
                differing.add(row);
                onlyUpdates &= states.kind() == Change.Kind.UPDATED;
            } else {
                computed.add(states.toChange(schema, table.key(row)));
            }
        }
        changed.append(differing.build().toArray(), table);
        unchanged.append(same.build().toArray(), table);
    }

    /** At most one for each entity. */
    public List<Change> changes() {
        return isOnDemand ? new OnDemand() : computed;
    }

    /**
     * The keys of the rows written without effect. An entity that was deleted and created again has
     * two rows, so it can be both here and in {@link #changes}.
     */
    public List<EntityKey> unchanged() {
        return new AbstractList<>() {
            @Override
            public int size() {
                return unchanged.size;
            }

            @Override
            public EntityKey get(int index) {
                return unchanged.part(index).key(index);
            }
        };
    }

    private final class OnDemand extends AbstractList<Change> implements ChangeColumns {
        @Override
        public int size() {
            return changed.size;
        }

        @Override
        public Change get(int index) {
            return states(index).toChange(schema, key(index));
        }

        @Override
        public EntityKey key(int index) {
            return changed.part(index).key(index);
        }

        @Override
        public States states(int index) {
            return changed.part(index).states(index);
        }

        @Override
        public boolean onlyUpdates() {
            return onlyUpdates;
        }
    }

    /** Rows of several tables, numbered consecutively. */
    private static final class Selection {
        /** By the index of their first row. */
        private final NavigableMap<Integer, Part> parts = new TreeMap<>();

        private int size;

        private record Part(int first, int[] rows, Difference table) {
            EntityKey key(int index) {
                return table.key(rows[index - first]);
            }

            States states(int index) {
                return Objects.requireNonNull(table.states(rows[index - first]));
            }
        }

        void append(int[] rows, Difference table) {
            if (rows.length > 0) {
                parts.put(size, new Part(size, rows, table));
                size += rows.length;
            }
        }

        Part part(int index) {
            return parts.floorEntry(Objects.checkIndex(index, size)).getValue();
        }
    }
}
