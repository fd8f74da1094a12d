package dev.hedgerow.graph;

import dev.hedgerow.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a statement, whose keys and values can be read separately. A commit sorts all keys
 * before it needs the first value, and a large statement has no object for each change.
 */
public interface ChangeColumns {
    /**
     * The values of a row before and after a change, by property number. Null stands for no row.
     */
    record States(@Nullable Map<Integer, Object> before, @Nullable Map<Integer, Object> after) {
        public static States of(Change change) {
            return new States(change.oldValues().orElse(null), change.newValues().orElse(null));
        }

        public Change.Kind kind() {
            return before == null
                    ? Change.Kind.INSERTED
                    : after == null ? Change.Kind.DELETED : Change.Kind.UPDATED;
        }

        public Change toChange(Schema schema, EntityKey key) {
            return Change.of(schema, key, Optional.ofNullable(before), Optional.ofNullable(after));
        }
    }

    EntityKey key(int index);

    States states(int index);

    /** Whether no row is inserted or deleted. */
    boolean onlyUpdates();

    /** The list itself if it implements this interface, or else a view of it. */
    static ChangeColumns of(List<Change> changes) {
        if (changes instanceof ChangeColumns columns) {
            return columns;
        }
        return new ChangeColumns() {
            @Override
            public EntityKey key(int index) {
                return changes.get(index).key();
            }

            @Override
            public States states(int index) {
                return States.of(changes.get(index));
            }

            @Override
            public boolean onlyUpdates() {
                return changes.stream().allMatch(change -> change.kind() == Change.Kind.UPDATED);
            }
        };
    }
}
