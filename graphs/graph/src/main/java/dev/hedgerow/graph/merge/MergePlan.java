package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.load.LoadedRow;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.graph.write.ChangeSet;
import dev.hedgerow.graph.write.ChangeSet.StagedEntity;
import dev.hedgerow.graph.write.ChangeSetReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stages the result of a small merge or revert in the change set of its transaction. It reads only
 * the changed keys and the relationships of deleted nodes, whatever the size of the graph.
 *
 * <p>{@link ThreeWayMerge} sees one row at a time, but relationships need their nodes. So {@link
 * #apply} has four steps:
 *
 * <ol>
 *   <li>Each changed row is merged.
 *   <li>A deleted node that still has relationships is a conflict: the node stays, or these
 *       relationships are deleted.
 *   <li>A row that was created again under a new id is a conflict if the other side has deleted the
 *       original ({@link RecreatedRows}).
 *   <li>A new relationship without one of its ends is a conflict, and a node that stays against a
 *       deletion keeps its relationships ({@link KeptEdges}).
 * </ol>
 *
 * <p>A large merge must reach the same result with {@link MergeDecisions}, {@link
 * DeletedNodeConflicts} and {@link MergeWriter}; {@code MergeEquivalenceTest} compares the two.
 */
public final class MergePlan {

    /** The reason of a conflict: an end of a relationship that was added there is missing. */
    static final String END_LOST = "it was added there, and one of its endpoints was deleted here";

    /** A merge becomes a large one if {@link RecreatedRows} examines more rows than this. */
    private static final int EXAMINED_MAX = 100_000;

    private final MergeSides sides;
    private final MergeBase.State base;
    private final BranchOverlay theirs;
    private final ChangeSet changeSet;
    private final ChangeSetReader ours;
    private final RowMapper rowMapper;
    private final MergeSchemas schemas;
    private final ThreeWayMerge threeWayMerge;
    private final LoadRequest.Limits limits;
    private final LongConsumer memory;
    private final KeptEdges keptEdges;
    private final Map<Ref, RowVersions> versions = new LinkedHashMap<>();

    /** The rows that the two branches have in different versions. */
    private final List<StagedEntity> differing = new ArrayList<>();

    /** The rows of the other branch, if the target has not moved since the base. */
    private final Map<Ref, @Nullable Map<Integer, Object>> theirRows = new HashMap<>();

    private long bytesLeft;
    private int examinedRows;

    MergePlan(
            MergeSides sides,
            ChangeSet changeSet,
            ChangeSetReader ours,
            ThreeWayMerge threeWayMerge,
            LoadRequest.Limits limits,
            LongConsumer memory) {
        this.memory = memory;
        this.sides = sides;
        this.base = sides.base();
        this.theirs = sides.theirs();
        this.keptEdges = new KeptEdges(sides, threeWayMerge);
        this.changeSet = changeSet;
        this.ours = ours;
        this.rowMapper = sides.rows();
        this.schemas = sides.schemas();
        this.threeWayMerge = threeWayMerge;
        this.limits = limits;
        bytesLeft = limits.transactionBytes();
    }

    /** The changes do not fit into one transaction. */
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooLarge() {
            super("too large", null, false, false);
        }
    }

    /**
     * @param isUnmoved whether the target is the base, so that its rows need not be read twice
     * @throws TooLarge before much was read
     */
    void apply(Set<Ref> changed, boolean isUnmoved) {
        if (schemas.readsWholeTypes()) {
            throw new TooLarge();
        }
        var markers = new LinkedHashSet<NodeRef>();
        threeWayMerge.onJoin(markers::add);
        try (var recreated = new RecreatedRows(sides, threeWayMerge, keptEdges, limits)) {
            for (Ref ref : changed) {
                if (rowMapper.schema().find(ref.type()).isPresent()) {
                    mergeRow(ref, isUnmoved, recreated);
                }
            }
            resolveDeletedNodes();
            recreated.resolve(changed::forEach, this::countExamined, this::discard);
        }
        for (RowVersions row : versions.values()) {
            if (row.ref() instanceof EdgeRef edge) {
                checkEnds(row, edge);
            } else if (row.ref() instanceof NodeRef node
                    && KeptEdges.isDeletedOnOneSide(base, row)
                    && ours.exists(node)) {
                keptEdges.of(node, this::keep);
            }
        }
        for (NodeRef marker : markers) {
            charge(Sizes.of(marker.tuple()));
            changeSet.set(ours.take(marker, LoadedRow.MERGE_LOCATION), Incarnations.row(marker));
        }
    }

    /** The target's log can be much longer than the changes that are merged. */
    private void countExamined() {
        if (++examinedRows > EXAMINED_MAX) {
            throw new TooLarge();
        }
    }

    private void discard(Ref ref) {
        StagedEntity entry = ours.take(ref, LoadedRow.MERGE_LOCATION);
        charge(Sizes.of(ref.tuple()) + Sizes.of(entry.before()));
        changeSet.set(entry, null);
    }

    private void mergeRow(Ref ref, boolean isUnmoved, RecreatedRows recreated) {
        charge(Sizes.of(ref.tuple()));
        StagedEntity entry = ours.take(ref, LoadedRow.MERGE_LOCATION);
        charge(Sizes.of(entry.before()));
        Map<Integer, Object> their = read(theirs, ref);
        if (!Objects.equals(entry.before(), their)) {
            differing.add(entry);
        }
        if (isUnmoved) {
            theirRows.put(ref, their);
        }
        Map<Integer, Object> common =
                isUnmoved ? entry.before() : base.read(state -> read(state, ref));
        recreated.observe(ref, common, entry.before(), their);
        var row = sides.versions(ref, common, entry.before(), their);
        versions.put(ref, row);
        changeSet.set(entry, threeWayMerge.merge(row));
    }

    private void resolveDeletedNodes() {
        var cascading = new ArrayList<NodeRef>();
        for (StagedEntity entry : List.copyOf(changeSet.all())) {
            if (entry.isGone()
                    && entry.ref() instanceof NodeRef node
                    && resolveDeletion(entry, node) == Deletion.CASCADES) {
                cascading.add(node);
            }
        }
        cascading.forEach(this::removeEdges);
    }

    /**
     * Whether the branch keeps a row against the other one's version, so that the log of the merge
     * does not list it.
     */
    boolean keepsRows() {
        return differing.stream().anyMatch(entry -> !entry.isChanged());
    }

    /** Whether a target that has not moved gets exactly the rows of the other branch. */
    boolean takesAll() {
        return changeSet.all().stream()
                .allMatch(entry ->
                        Objects.equals(
                                entry.after(),
                                theirRows.getOrDefault(entry.ref(), entry.before())));
    }

    private void keep(EdgeRef edge, Map<Integer, Object> values) {
        charge(Sizes.of(edge.tuple()) + rowMapper.encode(edge, values).length);
        changeSet.set(ours.take(edge, LoadedRow.MERGE_LOCATION), values);
    }

    private @Nullable Map<Integer, Object> read(BranchOverlay branchOverlay, Ref ref) {
        return branchOverlay
                .get(space -> space.row(ref))
                .map(entry -> {
                    charge(entry.value().length);
                    return schemas.read(branchOverlay, ref, entry.value(), rowMapper.schema());
                })
                .orElse(null);
    }

    private void charge(long bytes) {
        bytesLeft -= bytes;
        if (bytesLeft < 0) {
            throw new TooLarge();
        }
        memory.accept(bytes);
    }

    /** What becomes of the deletion of a node. */
    private enum Deletion {
        /** No relationship remains at the node. */
        STANDS,
        /** The resolution {@code theirs} deletes the remaining relationships too. */
        CASCADES,
        /** The node stays for its remaining relationships. */
        UNDONE
    }

    /** Looks for relationships that ours has added to a deleted node, and settles that conflict. */
    private Deletion resolveDeletion(StagedEntity node, NodeRef ref) {
        RowVersions row = versions.get(ref);
        for (EdgeRef edge : ours.edgesOf(ref)) {
            StagedEntity entry = ours.take(edge, LoadedRow.MERGE_LOCATION);
            if (entry.after() != null && row != null) {
                if (threeWayMerge.settleWhole(row, heldBy(rowMapper, edge))) {
                    return Deletion.CASCADES;
                }
                changeSet.set(node, node.before());
                return Deletion.UNDONE;
            }
        }
        return Deletion.STANDS;
    }

    /** The reason of a conflict: a node that was deleted there has relationships here. */
    static String heldBy(RowMapper rowMapper, EdgeRef edge) {
        return "it was deleted there, and has the relationship %s here"
                .formatted(rowMapper.key(edge));
    }

    /**
     * Deletes relationships after all nodes are decided, so that the order of nodes does not
     * matter.
     */
    private void removeEdges(NodeRef node) {
        for (EdgeRef edge : ours.edgesOf(node)) {
            changeSet.set(ours.take(edge, LoadedRow.MERGE_LOCATION), null);
        }
    }

    /**
     * Checks the ends of a relationship that is added, because a node may have been deleted here.
     */
    private void checkEnds(RowVersions row, EdgeRef edge) {
        StagedEntity entry = ours.take(edge, LoadedRow.MERGE_LOCATION);
        if (entry.isNew()
                && !(ours.exists(changeSet.from(edge)) && ours.exists(changeSet.to(edge)))) {
            if (!threeWayMerge.settleWhole(row, END_LOST)) {
                changeSet.set(entry, null);
            }
        }
    }
}
