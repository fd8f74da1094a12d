package dev.hedgerow.graph.merge;

import static dev.hedgerow.graph.MergeConflict.Choice.BASE;
import static dev.hedgerow.graph.MergeConflict.Choice.OURS;
import static dev.hedgerow.graph.MergeConflict.Choice.SUM;
import static dev.hedgerow.graph.MergeConflict.Choice.THEIRS;
import static dev.hedgerow.graph.MergeConflict.Choice.VALUE;

import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeConflict.Choice;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.schema.EntityType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The choices that a conflict offers: those whose row the target can take. It must obey the rules
 * of the merged schema, change nothing that a source owns, and, as a relationship, have ends that
 * exist or can return. Rules between rows, such as unique values, depend on the other resolutions,
 * and are checked with the result.
 */
final class Choices {
    private final MergeSides sides;
    private final Function<Ref, @Nullable Map<Integer, Object>> returning;
    private @Nullable Ownership ownership;

    /**
     * @param returning the row with which a node that the target lacks would return, or null
     */
    Choices(MergeSides sides, Function<Ref, @Nullable Map<Integer, Object>> returning) {
        this.sides = sides;
        this.returning = returning;
    }

    /** For a conflict of whole rows. */
    List<Choice> of(RowVersions row, boolean hasBase) {
        return of(
                hasBase,
                choice ->
                        canTake(
                                row.ref(),
                                row.ours(),
                                choice == OURS
                                        ? row.ours()
                                        : choice == THEIRS ? row.theirs() : row.base()));
    }

    static List<Choice> of(boolean hasBase, Predicate<Choice> isPossible) {
        return (hasBase ? List.of(OURS, THEIRS, BASE) : List.of(OURS, THEIRS))
                .stream().filter(isPossible).toList();
    }

    /**
     * For a conflict of one property.
     *
     * @param with our row with another value of it
     * @param values by choice, if it has one
     */
    List<Choice> of(
            RowVersions row,
            Function<@Nullable Object, Map<Integer, Object>> with,
            Map<Choice, Optional<Object>> values) {
        var choices = new ArrayList<Choice>();
        for (Choice each : List.of(OURS, THEIRS, BASE, SUM)) {
            Optional<Object> value = values.get(each);
            if (value != null && canTake(row.ref(), row.ours(), with.apply(value.orElse(null)))) {
                choices.add(each);
            }
        }
        if (!row.ref().isHidden()
                && !isOwned(row.ref(), row.ours(), with.apply(JoinedRow.UNSETTLED))) {
            choices.add(VALUE);
        }
        return choices;
    }

    /** Whether the target's row can become another one; null is no row. */
    boolean canTake(
            Ref ref, @Nullable Map<Integer, Object> ours, @Nullable Map<Integer, Object> result) {
        if (isOwned(ref, ours, result)
                || (result != null && problems(ref, result) > problems(ref, ours))) {
            return false;
        }
        return result == null
                || !(ref instanceof Ref.EdgeRef edge)
                || sides.ends(edge).stream()
                        .allMatch(end -> sides.ours().has(end) || canReturn(end));
    }

    /**
     * The conflict of a relationship that ours lacks, with the end that it lacks too. {@link
     * ConflictSources} adds who has deleted that.
     */
    ConflictRow withMissingEnd(ConflictRow each, Conflicts conflicts, Predicate<Ref> isDeleted) {
        RowVersions row = each.row();
        MergeConflict conflict = each.conflict();
        if (conflict.kind() != MergeConflict.Kind.DELETED_AND_CHANGED
                || row.ours() != null
                || !(row.ref() instanceof Ref.EdgeRef edge)) {
            return each;
        }
        List<Ref.NodeRef> ends =
                sides.ends(edge).stream()
                        .distinct()
                        .filter(end -> !sides.ours().has(end) && isDeleted.test(end))
                        .toList();
        if (ends.isEmpty()) {
            return each;
        }
        var mentions = new ArrayList<MergeConflict.Mention>();
        for (Ref.NodeRef end : ends) {
            Map<Integer, Object> values = returning.apply(end);
            mentions.add(
                    new MergeConflict.Mention(
                            conflicts.caption(new RowVersions(end, null, null, values)),
                            sides.rows().key(end),
                            Optional.ofNullable(
                                    (Node) sides.rows().entity(end, RowConverter.shown(values)))));
        }
        String problem =
                "%s; %s %s"
                        .formatted(
                                conflict.problem(),
                                conflict.choices().contains(THEIRS)
                                        ? "keeping it brings back"
                                        : "it cannot be kept without",
                                mentions.reversed().stream()
                                        .map(MergeConflict.Mention::text)
                                        .collect(Collectors.joining(" and ")));
        mentions.addAll(conflict.mentions());
        return new ConflictRow(
                conflict.withProblem(problem).withMentions(mentions),
                row,
                each.property(),
                ends.getFirst(),
                each.theirs());
    }

    private boolean canReturn(Ref node) {
        Map<Integer, Object> row = returning.apply(node);
        return row != null && canTake(node, null, row);
    }

    /**
     * Counts the rules that a row breaks. Our row can already break one, in a property with its own
     * conflict.
     */
    private long problems(Ref ref, @Nullable Map<Integer, Object> row) {
        var violations = new Violations(0);
        if (row != null) {
            var _ = sides.schemas().checked(ref, new HashMap<>(row), violations);
        }
        return violations.total();
    }

    private boolean isOwned(
            Ref ref, @Nullable Map<Integer, Object> before, @Nullable Map<Integer, Object> after) {
        if (ownership == null) {
            ownership =
                    Ownership.of(
                            sides.schemas().context().policy(),
                            sides.ours().top().reader(),
                            sides.ours().space());
        }
        EntityType type = sides.rows().of(ref).type();
        return ownership.check(type, ref, "", before, after).isPresent();
    }
}
