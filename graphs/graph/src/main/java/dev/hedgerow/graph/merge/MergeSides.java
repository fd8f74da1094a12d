package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.load.JoinedRow;
import dev.hedgerow.graph.migration.DroppedWrites;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The three states of a merge, with their schemas.
 *
 * @param inherited whether both branches have a row from their common history. Only for a
 *     cherry-pick, whose base is no part of that history.
 */
record MergeSides(
        MergeBase.State base,
        BranchOverlay ours,
        BranchOverlay theirs,
        MergeSchemas schemas,
        Optional<Predicate<Ref>> inherited) {
    /** The rows with the schema after the merge. */
    RowMapper rows() {
        return schemas.rows();
    }

    /** The three versions of one row, in the schema after the merge. */
    RowVersions versions(Ref ref) {
        Schema result = rows().schema();
        return new RowVersions(
                ref, base(ref, result), read(ours, ref, result), read(theirs, ref, result));
    }

    private @Nullable Map<Integer, Object> base(Ref ref, Schema to) {
        return base.read(state -> read(state, ref, to));
    }

    private @Nullable Map<Integer, Object> read(BranchOverlay state, Ref ref, Schema to) {
        return state.get(space -> space.row(ref))
                .map(entry -> schemas.read(state, ref, entry.value(), to))
                .orElse(null);
    }

    /**
     * Whether the id of an open graph's row, or of an end of it, names another entity on each side.
     * Equal derived ids mean one entity only while both sides have the identity, or the same unique
     * values.
     */
    boolean collides(RowVersions row) {
        return rows().of(row.ref()).isOpen()
                && (isTwoEntities(row)
                        || isReused(row)
                        || (inherited.isPresent()
                                && row.ref() instanceof Ref.EdgeRef edge
                                && Stream.of(
                                                rows().endOf(edge.type(), edge.from(), true),
                                                rows().endOf(edge.type(), edge.to(), false))
                                        .map(this::versions)
                                        .anyMatch(end ->
                                                end.base() != null
                                                        && (isTwoEntities(end) || isReused(end)))));
    }

    private boolean isTwoEntities(RowVersions row) {
        Ref ref = row.ref();
        Map<Integer, Object> our = row.ours();
        Map<Integer, Object> their = row.base() == null ? row.theirs() : row.base();
        if (our == null
                || their == null
                || (row.base() != null && (inherited.isEmpty() || our.equals(their)))
                || !(rows().hasLostIdentity(ref, our) || rows().hasLostIdentity(ref, their))) {
            return false;
        }
        // ids from the export of another graph look lost, but were never retired
        Ref retired = rows().retired(OpenRow.of(our).id());
        TypeRowCodec type = rows().of(ref);
        return (!our.equals(their) || has(ours, retired) || has(theirs, retired))
                && type.uniques().stream()
                        .noneMatch(rule ->
                                type.unique(rule, ref, our).isPresent()
                                        && type.unique(rule, ref, our)
                                                .equals(type.unique(rule, ref, their)))
                && (row.base() == null || !inherited.orElseThrow().test(ref));
    }

    /**
     * Whether both sides have changed a row of the base, and its id has passed to another entity on
     * one of them: that side has separated a collision, or has the identity again after the id was
     * retired.
     */
    private boolean isReused(RowVersions row) {
        Map<Integer, Object> before = row.base();
        if (before == null
                || !before.equals(JoinedRow.settled(before))
                || row.ours() == null
                || row.theirs() == null
                || row.ours().equals(before)
                || !before.containsKey(OpenRow.IDENTITY)) {
            return false;
        }
        UUID id = OpenRow.of(row.ours()).id();
        Ref mark = rows().retired(OpenRow.collisionMark(id));
        if (has(ours, mark) != has(theirs, mark)) {
            return true;
        }
        BiPredicate<BranchOverlay, Map<Integer, Object>> hasRegained =
                (side, values) ->
                        !values.equals(before)
                                && has(side, rows().retired(id))
                                && !rows().hasLostIdentity(row.ref(), values);
        return (hasRegained.test(ours, row.ours()) || hasRegained.test(theirs, row.theirs()))
                && rows().hasLostIdentity(row.ref(), before);
    }

    static boolean has(BranchOverlay state, Ref ref) {
        return state.get(space -> space.row(ref)).isPresent();
    }

    /** Reports the writes of either side to what the other one has dropped. */
    void findDroppedWrites(Conflicts conflicts, LoadRequest.Limits limits) {
        for (boolean isOurs : List.of(true, false)) {
            BranchOverlay side = isOurs ? ours : theirs;
            new DroppedWrites(schemas, side)
                    .find(
                            rows -> eachDifferent(side, rows),
                            this::base,
                            limits,
                            write -> conflicts.dropped(write, isOurs));
        }
    }

    private void eachDifferent(BranchOverlay side, Consumer<Ref> row) {
        Predicate<Ref> all =
                ref -> {
                    row.accept(ref);
                    return true;
                };
        // a base passes each of its states to the function
        var _ =
                base.read(state -> {
                    CommitTimestamp common = MergeBase.commonUntil(side, state);
                    var _ =
                            History.eachChangedSince(side, common, all)
                                    && History.eachChangedSince(state, common, all);
                    return null;
                });
    }
}
