package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.branch.VersionVector;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.merge.UpdateLog.Update;
import dev.hedgerow.graph.merge.value.MergedValue;
import dev.hedgerow.graph.merge.value.OpenMerge;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The base from which the differences of a sum are taken, so that each update counts once. It
 * differs from the value in the merge base in two cases:
 *
 * <ul>
 *   <li>An update that both sides {@linkplain ConcurrentUpdates share} moves into the base.
 *   <li>The states of a virtual base are summed too.
 * </ul>
 */
final class Sums {
    private final MergeSides sides;
    private final SharedMigrations migrations;
    private final Map<Integer, Boolean> declared = new HashMap<>();
    private final Map<List<List<BranchOverlay>>, ConcurrentUpdates> ofBases = new HashMap<>();
    private final Map<Update, List<BranchOverlay>> states = new HashMap<>();
    private final Map<List<Object>, SeenRefs> surelyComputed = new HashMap<>();
    private @Nullable ConcurrentUpdates ofSomeBases;

    /** The value in the merge of some states. */
    private record Term(List<BranchOverlay> states, @Nullable Object value) {}

    Sums(MergeSides sides) {
        this.sides = sides;
        migrations = new SharedMigrations(sides);
    }

    /** Whether a sum of both sides could count a migration twice. */
    boolean canRepeatMigration() {
        return migrations.hasUnmatchedRuns();
    }

    /** Whether the base of a row's property can differ from the stored one. */
    boolean moveBaseOf(Ref ref) {
        if (sides.base().isVirtual() && !Schema.isSystem(type(ref).name()) && canBeDisputed()) {
            return true;
        }
        return declared.computeIfAbsent(
                        ref.type(),
                        type ->
                                sides.schemas()
                                        .target()
                                        .find(type)
                                        .filter(MergedValue::hasSum)
                                        .isPresent())
                && (sides.base().isVirtual() || !sides.updates().shared(ref).isEmpty());
    }

    /**
     * The base of a property; {@link JoinedRow#UNSETTLED} if it is unknown.
     *
     * @param stored its value in the merge base
     */
    @Nullable Object base(Ref ref, String property, @Nullable Object stored) {
        Object base = sides.base().isVirtual() ? virtual(ref, property) : stored;
        return moved(ref, property, base, sides.updates());
    }

    private @Nullable Object moved(
            Ref ref, String property, @Nullable Object base, ConcurrentUpdates updates) {
        Object moved = base;
        for (Update update : updates.shared(ref)) {
            Update ourRun = updates.ourRun(update).orElse(null);
            if (ourRun == null) {
                moved = movedBy(update, ref, property, moved);
            } else if (migrations.holds(update)) {
                // The runs of a migration can have found different values.
                Object ours = movedBy(ourRun, ref, property, moved);
                Object theirs = movedBy(update, ref, property, moved);
                if (!Objects.equals(moved, ours) && !Objects.equals(moved, theirs)) {
                    moved = Objects.equals(ours, theirs) ? ours : JoinedRow.UNSETTLED;
                }
            }
        }
        return moved;
    }

    private @Nullable Object movedBy(
            Update update, Ref ref, String property, @Nullable Object base) {
        return UpdateLog.kept(
                        () -> {
                            var around =
                                    states.computeIfAbsent(update, sides.updates().log()::around);
                            Object before = value(around.getFirst(), ref, property);
                            Object after = value(around.getLast(), ref, property);
                            return new Term(around, joined(before, base, after, true));
                        })
                .orElse(new Term(List.of(), JoinedRow.UNSETTLED))
                .value();
    }

    private @Nullable Object virtual(Ref ref, String property) {
        return sides.base()
                .merge(
                        state -> new Term(List.of(state), value(state, ref, property)),
                        (base, one, other) ->
                                both(one, other, joined(ref, property, base, one, other)),
                        (one, other) ->
                                both(
                                        one,
                                        other,
                                        Objects.equals(one.value(), other.value())
                                                ? one.value()
                                                : JoinedRow.UNSETTLED))
                .value();
    }

    private @Nullable Object joined(Ref ref, String property, Term base, Term one, Term other) {
        ConcurrentUpdates updates = between(one.states(), other.states());
        Object from = moved(ref, property, base.value(), updates);
        boolean differ = !Objects.equals(one.value(), other.value());
        boolean areRivals = differ || updates.computes(ref, type(ref), property);
        if (areRivals
                && !differ
                && !Objects.equals(from, one.value())
                && !areTwoUpdates(ref, property, updates)) {
            return JoinedRow.UNSETTLED;
        }
        return joined(from, one.value(), other.value(), areRivals);
    }

    /**
     * Whether equal values are certainly two differences, and not one constant. A commit records
     * its computed properties only for all its rows together.
     */
    boolean areTwoUpdates(Ref ref, String property, ConcurrentUpdates updates) {
        return surelyComputed
                .computeIfAbsent(
                        List.of(updates, ref.type(), property),
                        _ -> changedRows(type(ref), property, updates))
                .contains(ref);
    }

    private SeenRefs changedRows(EntityType type, String property, ConcurrentUpdates updates) {
        var rows = new SeenRefs();
        for (Update update : updates.onlyComputing(type, property)) {
            var _ =
                    UpdateLog.kept(() -> {
                        List<BranchOverlay> around = updates.log().around(update);
                        updates.log()
                                .eachRow(
                                        update,
                                        ref -> {
                                            if (ref.type() == type.number()
                                                    && !rows.contains(ref)
                                                    && !Objects.equals(
                                                            value(around.getFirst(), ref, property),
                                                            value(around.getLast(), ref, property))
                                                    && rows.add(ref)) {
                                                Sizes.charge(ConcurrentUpdates.ROW_BYTES);
                                            }
                                        });
                        return rows;
                    });
        }
        return rows;
    }

    private static @Nullable Object joined(
            @Nullable Object base, @Nullable Object one, @Nullable Object other, boolean rivals) {
        return Objects.equals(base, other) || !rivals
                ? one
                : Objects.equals(base, one)
                        ? other
                        : MergedValue.sum(base, one, other).orElse(JoinedRow.UNSETTLED);
    }

    private ConcurrentUpdates between(List<BranchOverlay> one, List<BranchOverlay> other) {
        return ofBases.computeIfAbsent(
                List.of(one, other),
                _ -> ConcurrentUpdates.between(sides.updates().log(), vector(one), vector(other)));
    }

    /**
     * Whether two states of a virtual base have one value of a property, and yet conflict. Each
     * side can have resolved that in its own way.
     */
    boolean isDisputed(Ref ref, String property) {
        List<BranchOverlay> all = sides.base().states();
        for (int i = 1; i < all.size() && canBeDisputed(); i++) {
            ConcurrentUpdates updates = between(all.subList(0, i), all.subList(i, i + 1));
            Object value =
                    updates.computes(ref, type(ref), property)
                            ? value(all.get(i), ref, property)
                            : null;
            if (value != null
                    && all.subList(0, i).stream()
                            .anyMatch(each -> value.equals(value(each, ref, property)))) {
                return true;
            }
        }
        return false;
    }

    /** One pass over the commits that not all states have, before any two are compared. */
    private boolean canBeDisputed() {
        if (ofSomeBases == null) {
            List<BranchOverlay> all = sides.base().states();
            VersionVector common =
                    all.stream().map(VersionVector::of).reduce(VersionVector::common).orElseThrow();
            ofSomeBases = ConcurrentUpdates.between(sides.updates().log(), vector(all), common);
        }
        return ofSomeBases.computesAny();
    }

    private static Term both(Term one, Term other, @Nullable Object value) {
        return new Term(
                Stream.concat(one.states().stream(), other.states().stream()).toList(), value);
    }

    private static VersionVector vector(List<BranchOverlay> states) {
        return states.stream().map(VersionVector::of).reduce(VersionVector::with).orElseThrow();
    }

    private EntityType type(Ref ref) {
        return sides.rows().of(ref).type();
    }

    private @Nullable Object value(BranchOverlay state, Ref ref, String property) {
        Map<Integer, Object> row = sides.read(state, ref);
        EntityType type = type(ref);
        return row == null || OpenRow.isOpen(type)
                ? OpenMerge.properties(row).get(property)
                : row.get(type.property(property).orElseThrow().number());
    }
}
