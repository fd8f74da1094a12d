package dev.hedgerow.graph.write;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.ChangeSet.StagedEntity;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Relaxation;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Checks the {@code @unique} values that a change set releases and claims. It checks them for the
 * whole request, so two rows can exchange their values.
 */
public final class Uniqueness {
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final Map<Key, Claim> released = new LinkedHashMap<>();
    private final Map<Key, Claim> claimed = new LinkedHashMap<>();
    private final List<ConflictingEntity> rivals = new ArrayList<>();

    /** A combination of unique values that one node or relationship has. */
    private record Claim(StagedEntity entry, Tuple values) {}

    /** An entity whose unique value another entity has claimed before. */
    private record ConflictingEntity(Claim claim, Claim first) {}

    Uniqueness(ChangeSet changeSet, BranchOverlay branchOverlay, RowMapper rowMapper) {
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        for (StagedEntity entry : changeSet.all()) {
            if (entry.isChanged()) {
                rowMapper.of(entry.ref()).uniques().forEach(unique -> collect(entry, unique));
                collectPending(entry);
            }
        }
    }

    private void collect(StagedEntity entry, Constraint.Unique unique) {
        if (rowMapper.of(entry.ref()).keeps(unique, entry.before(), entry.after())) {
            return;
        }
        Optional<Tuple> before =
                rowMapper.of(entry.ref()).unique(unique, entry.ref(), entry.before());
        Optional<Tuple> after =
                rowMapper.of(entry.ref()).unique(unique, entry.ref(), entry.after());
        collect(entry, before, after);
    }

    private void collectPending(StagedEntity entry) {
        TypeChange change = rowMapper.pending().of(entry.ref().type());
        if (change == null) {
            return;
        }
        for (Constraint.Unique unique : change.uniques().keySet()) {
            collect(
                    entry,
                    change.held(branchOverlay, unique, entry.ref(), entry.before()),
                    Optional.ofNullable(entry.after())
                            .flatMap(row -> change.prepare(row, entry.place(), _ -> {}))
                            .flatMap(row -> row.unique(unique, entry.ref())));
        }
    }

    private void collect(StagedEntity entry, Optional<Tuple> before, Optional<Tuple> after) {
        if (before.equals(after)) {
            return;
        }
        before.ifPresent(values -> released.put(key(entry, values), new Claim(entry, values)));
        after.ifPresent(values -> {
            var claim = new Claim(entry, values);
            var first = claimed.putIfAbsent(key(entry, values), claim);
            if (first != null) {
                rivals.add(new ConflictingEntity(claim, first));
            }
        });
    }

    private Key key(StagedEntity entry, Tuple values) {
        return branchOverlay.space().unique(entry.ref().type(), values);
    }

    void check(Violations violations) {
        rivals.forEach(conflictingEntity ->
                report(
                        violations,
                        conflictingEntity.claim(),
                        conflictingEntity.first().entry().ref()));
        claimed.forEach((key, claim) -> {
            if (!released.containsKey(key)) {
                holder(key, claim).ifPresent(ref -> report(violations, claim, ref));
            }
        });
    }

    private Optional<Ref> holder(Key key, Claim claim) {
        return branchOverlay
                .get(space -> space.rebased(key))
                .map(entry -> holder(claim.entry().ref(), entry));
    }

    /** The entity that a stored unique value names. It has the type of the claimant. */
    public static Ref holder(Ref claimant, Entry entry) {
        Tuple holder = entry.tuple();
        int type = claimant.type();
        return claimant instanceof NodeRef
                ? new NodeRef(type, holder)
                : new EdgeRef(type, holder.tuple(0), holder.tuple(1), holder.from(2));
    }

    private void report(Violations violations, Claim claim, Ref holder) {
        Ref ref = claim.entry().ref();
        violations.addAlike(
                duplicate(rowMapper, claim.entry().place(), ref, holder, claim.values()),
                ref,
                holder);
    }

    /** Reports a write of the unique values that another entity has, and how to lift the rule. */
    public static Violation duplicate(
            RowMapper rows, String place, Ref ref, Ref holder, Tuple values) {
        Violation alike =
                alike(place, rows.key(ref), rows.key(holder), rows.describe(ref.type(), values));
        Constraint.Columns columns = rows.of(ref).columns(values).orElse(null);
        if (columns == null) {
            return alike;
        }
        if (columns.rule().isPresent()) {
            return alike.reworded(
                    alike.problem(),
                    alike.fix()
                            + ": DROP CONSTRAINT "
                            + Schemas.quoted(columns.rule().get().name()));
        }
        EntityType type = rows.of(ref).type();
        String[] names =
                type.shape().properties(columns).stream()
                        .map(Property::name)
                        .toArray(String[]::new);
        return (names.length == 0 ? alike : alike.of(names[0]))
                .advising(Relaxation.Rule.UNIQUE.advice(type, names));
    }

    /** Reports two nodes or relationships with the same unique values. */
    public static Violation alike(String place, EntityKey one, EntityKey other, String values) {
        // neomodel recognizes a duplicate by the words "already exists with label"
        boolean isOpenNode =
                one instanceof EntityKey.NodeKey(String type, List<Object> key)
                        && type.equals(OpenRow.NODE)
                        && key.getFirst() instanceof UUID;
        return new Violation(
                place,
                "%s and %s have the same %s, which must be unique"
                        .formatted(
                                isOpenNode ? openNode(one) : one,
                                isOpenNode ? openNode(other) : other,
                                values),
                isOpenNode
                        ? "a node already exists with label and values like these: use MERGE, change one of them, or remove the rule"
                        : "change one of them, or remove @unique");
    }

    /** The stored type {@code Node} is no label, and the values name the label. */
    private static String openNode(EntityKey key) {
        return "the node " + ((EntityKey.NodeKey) key).key().getFirst();
    }

    void write(Transaction tx) {
        released.forEach((key, _) -> {
            if (!claimed.containsKey(key)) {
                branchOverlay.remove(tx, key);
            }
        });
        claimed.forEach((key, claim) -> tx.put(key, claim.entry().ref().tuple()));
    }
}
