package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.migration.DroppedWrites;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader.Entry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The three states of a merge, with their schemas.
 *
 * @param inherited whether both branches have a row from their common history. Only for a
 *     cherry-pick or revert, whose base is not the merge base.
 */
record MergeSides(
        MergeBase.State base,
        BranchOverlay ours,
        BranchOverlay theirs,
        MergeSchemas schemas,
        Optional<Predicate<Ref>> inherited,
        SkippedRows skipped,
        ConcurrentUpdates updates) {
    /** The rows with the schema after the merge. */
    RowMapper rows() {
        return schemas.rows();
    }

    /** The three versions of one row, in the schema after the merge. */
    RowVersions versions(Ref ref) {
        return aligned(stored(ref));
    }

    /** The three versions of a row, whichever entities they are. */
    RowVersions stored(Ref ref) {
        return stored(ref, state -> read(state, ref));
    }

    /**
     * The same with another way to read.
     *
     * @param read gives the row of a state, in the schema after the merge
     */
    RowVersions stored(Ref ref, Function<BranchOverlay, @Nullable Map<Integer, Object>> read) {
        Map<Integer, Object> before = base(ref, rows().schema(), read);
        return new RowVersions(
                ref, before, read.apply(ours), skipped.contains(ref) ? before : read.apply(theirs));
    }

    /** See {@link Incarnations#aligned}. */
    RowVersions aligned(RowVersions stored) {
        return new Incarnations(this::base, ours, theirs, rows(), inherited, stored.ref())
                .aligned(stored.base(), stored.ours(), stored.theirs());
    }

    /** Whether the row is a node that exactly one side has deleted, or can have deleted. */
    boolean isDeletedOnOneSide(RowVersions row) {
        return row.ref() instanceof NodeRef
                && (row.base() != null || row.isRecreated() || base.isVirtual())
                && (row.ours() == null) != (row.theirs() == null);
    }

    /**
     * The row with which a node that ours lacks returns for a relationship; null if no state has
     * it, as after an erasure.
     */
    @Nullable Map<Integer, Object> returning(Ref node) {
        Map<Integer, Object> row = read(theirs, node);
        if (row != null) {
            return row;
        }
        Map<Integer, Object> before = base(node);
        return Objects.equals(before, JoinedRow.settled(before)) ? before : null;
    }

    /** Whether the merged branch has another version of a row than the base. */
    boolean differsInTheirs(Ref ref) {
        Schema result = rows().schema();
        return result.find(ref.type()).isPresent()
                && !Objects.equals(base(ref, result), read(theirs, ref, result));
    }

    /** The row of the base, in the schema after the merge. */
    @Nullable Map<Integer, Object> base(Ref ref) {
        return base(ref, rows().schema());
    }

    private @Nullable Map<Integer, Object> base(Ref ref, Schema to) {
        return base(ref, to, state -> read(state, ref, to));
    }

    private @Nullable Map<Integer, Object> base(
            Ref ref, Schema to, Function<BranchOverlay, @Nullable Map<Integer, Object>> read) {
        return recomputed(
                ref,
                to,
                base.read(state -> {
                    Map<Integer, Object> row = read.apply(state);
                    return row == null || skipped.hides(state, ref, row) ? null : row;
                }));
    }

    /**
     * Repeats, for the row of a virtual base, the conversions that came after all its states. They
     * saw the merged inputs, and the merge of the results of each state can be another value.
     */
    private @Nullable Map<Integer, Object> recomputed(
            Ref ref, Schema to, @Nullable Map<Integer, Object> joined) {
        if (joined == null || !base.isVirtual()) {
            return joined;
        }
        EntityType type = to.find(ref.type()).orElseThrow();
        if (type.shape().conversions().isEmpty()) {
            return joined;
        }
        var row = new LinkedHashMap<>(joined);
        schemas.convertedAfter(base.states(), type)
                .forEach((property, from) -> {
                    EntityType stored = from.find(ref.type()).orElseThrow();
                    RowConverter converter =
                            schemas.converter(from, stored, type, property.number());
                    Map<Integer, Object> inputs = base(ref, from);
                    if (inputs == null) {
                        return;
                    }
                    boolean isUnsettled =
                            stored.properties().stream()
                                    .filter(converter::reads)
                                    .map(input -> inputs.get(input.number()))
                                    .anyMatch(JoinedRow.UNSETTLED::equals);
                    row.compute(
                            property.number(),
                            (number, _) ->
                                    isUnsettled
                                            ? JoinedRow.UNSETTLED
                                            : converter.convert(inputs).get(number));
                });
        return row;
    }

    /** The row of a state, in the schema after the merge. */
    @Nullable Map<Integer, Object> read(BranchOverlay state, Ref ref) {
        return state == theirs && skipped.contains(ref)
                ? base(ref)
                : read(state, ref, rows().schema());
    }

    private @Nullable Map<Integer, Object> read(BranchOverlay state, Ref ref, Schema to) {
        return state.get(space -> space.row(ref))
                .map(entry -> schemas.read(state, ref, entry.value(), to))
                .orElse(null);
    }

    /** The values of a state's stored row, in the schema after the merge. */
    @Nullable Map<Integer, Object> decode(BranchOverlay state, Ref ref, Optional<Entry> row) {
        return row.isEmpty() ? null : schemas.read(state, ref, row.get().value(), rows().schema());
    }

    /** The source and the target of a relationship. */
    List<NodeRef> ends(EdgeRef edge) {
        return List.of(
                rows().endOf(edge.type(), edge.from(), true),
                rows().endOf(edge.type(), edge.to(), false));
    }

    /** The stored relationships of a node in a state, each once. They are read on demand. */
    Stream<EdgeRef> edges(BranchOverlay state, NodeRef node) {
        return rows().edges(state, node);
    }

    /**
     * Reports the writes of either side to what the other one has dropped.
     *
     * @param returning see {@link MergeSource#forEachReturning}
     */
    void findDroppedWrites(
            Consumer<Consumer<Ref>> returning, Conflicts conflicts, LoadRequest.Limits limits) {
        for (boolean isOurs : List.of(true, false)) {
            BranchOverlay side = isOurs ? ours : theirs;
            new DroppedWrites(schemas, side)
                    .find(
                            rows -> {
                                eachDifferent(side, rows);
                                if (!isOurs) {
                                    returning.accept(rows);
                                }
                            },
                            this::base,
                            limits,
                            write -> conflicts.dropped(write, isOurs));
        }
    }

    /** The rows that can differ between a side and the base. Rows can repeat. */
    void eachDifferent(BranchOverlay side, Consumer<Ref> row) {
        Predicate<Ref> all =
                ref -> {
                    row.accept(ref);
                    return true;
                };
        // a base passes each of its states to the function
        var _ =
                base.read(state -> {
                    CommitTimestamp common = side.lineage().commonUntil(state.lineage());
                    var _ =
                            History.eachChangedSince(side, common, all)
                                    && History.eachChangedSince(state, common, all);
                    return null;
                });
    }
}
