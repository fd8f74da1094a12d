package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Relaxation;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.UUID;

/** The messages about rows that do not fit the stored ones. */
public final class RowViolations {
    private RowViolations() {}

    /** Reports an insert of an existing entity. */
    public static Violation existing(String place, EntityKey key) {
        return new Violation(
                place,
                key + " already exists",
                "use upsert to replace it, or merge to change some properties");
    }

    /** Reports a change or deletion of a missing entity. */
    public static Violation absent(String place, EntityKey key) {
        return new Violation(place, key + " does not exist", "check the type and key");
    }

    /** Reports a relationship to a node that does not exist. */
    static Violation endMissing(String place, RowMapper rowMapper, EdgeRef edge, boolean source) {
        NodeRef node = rowMapper.endOf(edge.type(), source ? edge.from() : edge.to(), source);
        NodeType type = rowMapper.schema().node(node.type());
        return new Violation(
                place,
                "%s: the node %s ('%s') does not exist"
                        .formatted(
                                rowMapper.key(edge), rowMapper.key(node), source ? "from" : "to"),
                place.equals(SourceLocations.MERGE)
                        ? "a branch has deleted that node: resolve the conflict with another side, such as 'ours', or restore the node first"
                        : type.hasGeneratedId()
                                ? "%s has no @key, so relationships refer to its nodes by id: load them with @id=COLUMN"
                                                .formatted(type.name())
                                        + ", or create the graph with a @key"
                                : "add the node in the same request, or correct the key");
    }

    /** Reports a write of the unique values that another entity has, and how to lift the rule. */
    public static Violation duplicate(
            RowMapper rows, String place, UniqueCheck.Duplicate duplicate) {
        Ref ref = duplicate.claimant(rows.schema());
        Ref holder = duplicate.holder(rows.schema());
        Tuple values = duplicate.values();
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

    /** Reports two stored rows that violate a new unique rule. */
    public static Violation storedDuplicate(
            RowMapper rows, TypeChange change, UniqueCheck.Duplicate duplicate) {
        EntityKey one = rows.key(duplicate.claimant(rows.schema()));
        return alike(
                one.toString(),
                one,
                rows.key(duplicate.holder(rows.schema())),
                change.describe(duplicate.values()));
    }

    private static Violation alike(String place, EntityKey one, EntityKey other, String values) {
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
}
