package dev.hedgerow.graph.write;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Conflict keys for the labels and indexed values of an open graph, whose rows all have one type.
 * They have no values in the store. A writer names those of its rows, so that a serializable
 * statement conflicts only with writers of what it has read. They lie among the index entries, so a
 * bulk load conflicts with all of them.
 */
final class LabelConflicts {
    /** With more values, a writer names only their properties. */
    private static final int VALUES_MAX = 1_000;

    /** Stands for the number of an index; none has it. */
    private static final int PREFIX = 0;

    private LabelConflicts() {}

    /**
     * @param scopes see {@code ReadSet.Search.ByLabels}
     */
    static void read(Transaction tx, BranchKeys space, EntityType type, Set<List<String>> scopes) {
        Set<List<String>> indexed = indexed(type);
        for (List<String> scope : scopes) {
            if (scope.isEmpty()) {
                tx.addReadConflict(space.rows(type));
            } else if (scope.size() > 1 && indexed.contains(scope.subList(0, 2))) {
                tx.addReadConflict(key(space, type, scope));
                tx.addReadConflict(key(space, type, scope.subList(0, 2)));
            } else {
                tx.addReadConflict(key(space, type, scope.subList(0, 1)));
            }
        }
    }

    /**
     * Names the labels that the changed rows of a type had or have, and the indexed values that
     * they have now.
     */
    static void write(Transaction tx, BranchKeys space, EntityType type, ChangeSet changeSet) {
        Set<List<String>> indexed = indexed(type);
        var labels = new LinkedHashSet<String>();
        var values = new LinkedHashSet<List<String>>();
        for (ChangeSet.StagedEntity entry : changeSet.all()) {
            if (entry.ref().type() == type.number() && entry.isChanged()) {
                Stream.ofNullable(entry.before())
                        .forEach(row -> labels.addAll(OpenRow.of(row).labels()));
                Stream.ofNullable(entry.after())
                        .map(OpenRow::of)
                        .forEach(row -> {
                            labels.addAll(row.labels());
                            for (String label :
                                    indexed.isEmpty() ? List.<String>of() : row.labels()) {
                                row.properties()
                                        .forEach((name, value) -> {
                                            if (indexed.contains(List.of(label, name))) {
                                                values.add(
                                                        List.of(
                                                                label,
                                                                name,
                                                                OpenValues.canonical(value)));
                                            }
                                        });
                            }
                        });
            }
        }
        Stream.concat(
                        labels.stream().map(List::of),
                        values.stream()
                                .map(each -> values.size() > VALUES_MAX ? each.subList(0, 2) : each)
                                .distinct())
                .forEach(scope -> tx.addWriteConflict(key(space, type, scope)));
    }

    /** The pairs of a label and a property with an index. */
    private static Set<List<String>> indexed(EntityType type) {
        return type.constraints().stream()
                .flatMap(each -> each.labelRule().stream())
                .filter(rule -> rule.kind().hasIndex())
                .flatMap(
                        rule -> rule.properties().stream().map(name -> List.of(rule.label(), name)))
                .collect(Collectors.toSet());
    }

    private static Key key(BranchKeys space, EntityType type, List<String> scope) {
        return space.index(type.number(), Tuple.of(PREFIX).with(Tuple.ofAll(scope)));
    }
}
