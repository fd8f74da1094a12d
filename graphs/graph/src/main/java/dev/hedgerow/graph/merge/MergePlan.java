package dev.hedgerow.graph.merge;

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
 * Applies the changes of one branch to a change set of the other. It reads only changed keys,
 * whatever the size of the graph.
 */
public final class MergePlan {

    /** The reason of a conflict: an end of an edge that was added there is missing. */
    static final String END_LOST = "it was added there, and one of its ends was deleted here";

    private final MergeSides sides;
    private final MergeBase.State base;
    private final BranchOverlay theirs;
    private final ChangeSet changeSet;
    private final ChangeSetReader ours;
    private final RowMapper rowMapper;
    private final MergeSchemas schemas;
    private final ThreeWayMerge threeWayMerge;
    private final LongConsumer memory;
    private final KeptEdges keptEdges;
    private final Map<Ref, RowVersions> versions = new LinkedHashMap<>();

    /** The rows that the two branches have in different versions. */
    private final List<StagedEntity> differing = new ArrayList<>();

    /** The rows of the other branch, if the target has not moved since the base. */
    private final Map<Ref, @Nullable Map<Integer, Object>> offered = new HashMap<>();

    private long room;

    MergePlan(
            MergeSides sides,
            ChangeSet changeSet,
            ChangeSetReader ours,
            ThreeWayMerge threeWayMerge,
            long bytesMax,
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
        room = bytesMax;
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
        var joins = new LinkedHashSet<NodeRef>();
        threeWayMerge.onJoin(joins::add);
        for (Ref ref : changed) {
            if (rowMapper.schema().find(ref.type()).isEmpty()) {
                continue;
            }
            take(Sizes.of(ref.tuple()));
            StagedEntity entry = ours.take(ref, LoadedRow.MERGE_PLACE);
            take(Sizes.of(entry.before()));
            Map<Integer, Object> their = read(theirs, ref);
            if (!Objects.equals(entry.before(), their)) {
                differing.add(entry);
            }
            if (isUnmoved) {
                offered.put(ref, their);
            }
            Map<Integer, Object> before =
                    isUnmoved
                            ? entry.before()
                            : base.read(branchOverlay -> read(branchOverlay, ref));
            var row = sides.versions(ref, before, entry.before(), their);
            versions.put(ref, row);
            changeSet.set(entry, threeWayMerge.merge(row));
        }
        var goneWithEdges = new ArrayList<NodeRef>();
        for (StagedEntity entry : List.copyOf(changeSet.all())) {
            if (entry.isGone() && entry.ref() instanceof NodeRef node && !canDelete(entry, node)) {
                goneWithEdges.add(node);
            }
        }
        goneWithEdges.forEach(this::removeEdges);
        for (RowVersions row : versions.values()) {
            if (row.ref() instanceof EdgeRef edge) {
                addition(row, edge);
            } else if (row.ref() instanceof NodeRef node
                    && KeptEdges.isDeletedOnOneSide(base, row)
                    && ours.exists(node)) {
                keptEdges.of(node, this::keep);
            }
        }
        for (NodeRef join : joins) {
            take(Sizes.of(join.tuple()));
            changeSet.set(ours.take(join, LoadedRow.MERGE_PLACE), Incarnations.row(join));
        }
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
                                entry.after(), offered.getOrDefault(entry.ref(), entry.before())));
    }

    private void keep(EdgeRef edge, Map<Integer, Object> values) {
        take(Sizes.of(edge.tuple()) + rowMapper.encode(edge, values).length);
        changeSet.set(ours.take(edge, LoadedRow.MERGE_PLACE), values);
    }

    private @Nullable Map<Integer, Object> read(BranchOverlay branchOverlay, Ref ref) {
        return branchOverlay
                .get(space -> space.row(ref))
                .map(entry -> {
                    take(entry.value().length);
                    return schemas.read(branchOverlay, ref, entry.value(), rowMapper.schema());
                })
                .orElse(null);
    }

    private void take(long bytes) {
        room -= bytes;
        if (room < 0) {
            throw new TooLarge();
        }
        memory.accept(bytes);
    }

    /**
     * Decides whether a deleted node can be deleted here, where edges may have been added that the
     * other branch does not have. Without a resolution for the other side, the node stays.
     *
     * @return whether the node has no such edges, or stays
     */
    private boolean canDelete(StagedEntity node, NodeRef ref) {
        RowVersions row = versions.get(ref);
        for (EdgeRef edge : ours.edgesOf(ref)) {
            StagedEntity entry = ours.take(edge, LoadedRow.MERGE_PLACE);
            if (entry.after() != null && row != null) {
                if (threeWayMerge.settleWhole(row, heldBy(rowMapper, edge))) {
                    return false;
                }
                changeSet.set(node, node.before());
                return true;
            }
        }
        return true;
    }

    /** The reason of a conflict: a node that was deleted there has edges here. */
    static String heldBy(RowMapper rowMapper, EdgeRef edge) {
        return "it was deleted there, and has the edge %s here".formatted(rowMapper.key(edge));
    }

    /** Deletes edges after all nodes are decided, so that the order of nodes does not matter. */
    private void removeEdges(NodeRef node) {
        for (EdgeRef edge : ours.edgesOf(node)) {
            changeSet.set(ours.take(edge, LoadedRow.MERGE_PLACE), null);
        }
    }

    /** Checks the ends of an edge that is added, because a node may have been deleted here. */
    private void addition(RowVersions row, EdgeRef edge) {
        StagedEntity entry = ours.take(edge, LoadedRow.MERGE_PLACE);
        if (entry.isNew()
                && !(ours.exists(changeSet.from(edge)) && ours.exists(changeSet.to(edge)))) {
            if (!threeWayMerge.settleWhole(row, END_LOST)) {
                changeSet.set(entry, null);
            }
        }
    }
}
