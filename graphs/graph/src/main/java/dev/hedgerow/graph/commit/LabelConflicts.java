package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.ColumnView;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Conflict keys for the labels and indexed values of an open graph, whose rows all have one type.
 * They have no values in the store. A writer names those of its rows, so that a serializable
 * statement conflicts only with writers of what it has read. They lie among the index entries, so a
 * bulk load conflicts with all of them.
 */
final class LabelConflicts {
    /** Of further values, a writer names only the properties. */
    private static final int VALUES_MAX = 1_000;

    /** Stands for the number of an index; none has it. */
    private static final int PREFIX = 0;

    private static final OpenRow ABSENT =
            new OpenRow(new UUID(0, 0), List.of(), List.of(), OpenValues.ByName.EMPTY);

    private final TypeRowCodec rows;
    private final Set<String> labels = new LinkedHashSet<>();
    private final Set<List<String>> values = ValueMap.newSet();

    private List<String> lastLabels = List.of();

    /** Collects the conflict keys that a commit writes for the rows of one type. */
    LabelConflicts(TypeRowCodec rows) {
        this.rows = rows;
    }

    /**
     * @param scopes see {@code ReadSet.Search.ByLabels}
     */
    static void read(
            Transaction tx, BranchKeys space, TypeRowCodec rows, Set<List<String>> scopes) {
        EntityType type = rows.type();
        for (List<String> scope : scopes) {
            if (scope.isEmpty()) {
                tx.addReadConflict(space.rows(type));
            } else if (scope.size() > 1 && rows.indexed(scope.get(0)).contains(scope.get(1))) {
                tx.addReadConflict(key(space, type, scope));
                tx.addReadConflict(key(space, type, scope.subList(0, 2)));
            } else {
                tx.addReadConflict(key(space, type, scope.subList(0, 1)));
            }
        }
    }

    /**
     * Adds the keys of a changed row's old and new labels, and of its new indexed values. An
     * unchanged value needs none, because a statement that has searched for it has read the row.
     */
    void add(RowChange change) {
        OpenRow before = row(change.before());
        OpenRow after = row(change.after());
        addLabels(before.labels());
        addLabels(after.labels());
        for (String label : after.labels()) {
            OpenRow old = before.labels().contains(label) ? before : ABSENT;
            for (String name : rows.indexed(label)) {
                Object value =
                        ColumnView.agree(after.properties(), old.properties(), name)
                                ? null
                                : after.properties().get(name);
                if (value != null) {
                    values.add(
                            values.size() < VALUES_MAX
                                    ? List.of(label, name, OpenValues.canonical(value))
                                    : List.of(label, name));
                }
            }
        }
    }

    /** Most rows of a commit have the labels of the row before. */
    private void addLabels(List<String> ofRow) {
        if (!ofRow.isEmpty() && !ofRow.equals(lastLabels)) {
            labels.addAll(ofRow);
            lastLabels = ofRow;
        }
    }

    void write(Transaction tx, BranchKeys space) {
        labels.forEach(label -> tx.addWriteConflict(key(space, rows.type(), List.of(label))));
        values.forEach(scope -> tx.addWriteConflict(key(space, rows.type(), scope)));
    }

    private static OpenRow row(@Nullable Map<Integer, Object> values) {
        return values == null ? ABSENT : OpenRow.of(values);
    }

    private static Key key(BranchKeys space, EntityType type, List<String> scope) {
        return space.index(type.number(), Tuple.of(PREFIX).with(Tuple.ofAll(scope)));
    }
}
