package dev.hedgerow.graph;

import dev.hedgerow.graph.archive.StagedDump;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Graphs that are changed before they get their name. A change needs visible rows, so the rows of a
 * dump are published under its new id, which no request can open. {@link Graphs#publish} then adds
 * the graph to the catalog. A failure in between leaves a mark, for {@link
 * DeletedGraphs#abandonUnlisted}.
 */
public final class UnlistedGraphs {
    private UnlistedGraphs() {}

    /**
     * Makes the rows of a staged dump visible, without a name.
     *
     * @param name the future name of the graph
     */
    public static void publish(Graphs.Staged dump, String tenant, String name, String actor) {
        GraphId id = dump.rows.id();
        ((StagedDump) dump.rows)
                .publishUnlisted(created ->
                        Graphs.encode(
                                        new CatalogEntry(
                                                id,
                                                tenant,
                                                name,
                                                created,
                                                actor,
                                                dump.rows.hidden()))
                                .tuple());
    }

    /** Reverts a branch of an unlisted dump, like {@link Graph#revertTo}, even a protected one. */
    public static void revert(
            Graphs.Staged dump, MergeRequest.RevertTo request, MergeRequest.Progress progress) {
        ((StagedDump) dump.rows).revert(request, progress);
    }

    /**
     * Gives an unlisted graph the branch protections and the retention of the graph that it
     * replaces, and at least its erasure epoch. Branches are matched by name.
     *
     * @return the protected branches that the unlisted graph lacks
     */
    public static List<String> inherit(Transaction tx, GraphId unlisted, GraphId replaced) {
        var missing = new ArrayList<String>();
        for (Reader.Entry row : tx.stream(GraphKeys.branches(replaced))) {
            String name = row.key().tuple().string(2);
            BranchRecord current = BranchRecord.decode(name, row.tuple());
            Optional<BranchRecord> restored = BranchRecord.find(tx.snapshot(), unlisted, name);
            if (restored.isPresent()) {
                protectLike(tx, unlisted, restored.get(), current);
            } else if (current.rules().isProtected()) {
                missing.add(name);
            }
        }
        GraphKeys.scope(tx, unlisted).retain(tx, GraphKeys.scope(tx, replaced).retention());
        ErasedRows.raiseEpoch(tx, unlisted, ErasedRows.epoch(tx, replaced));
        return missing;
    }

    private static void protectLike(
            Transaction tx, GraphId graph, BranchRecord branch, BranchRecord replaced) {
        Branch.Rules current = replaced.rules();
        var rules =
                new Branch.Rules(
                        current.isProtected(),
                        current.allowsSelfMerge(),
                        branch.rules().isPrivate(),
                        current.approvals(),
                        // otherwise an empty backup would reopen a protected main for its creator
                        false);
        BranchRecord next = branch.withRules(rules).withRestrictionsOf(replaced);
        if (!next.equals(branch)) {
            tx.put(GraphKeys.branch(graph, branch.name()), next.value(false));
        }
    }

    /** The first page of the unlisted graphs, with their future names. */
    public static List<CatalogEntry> list(Reader reader) {
        return reader.scan(GraphKeys.unlisted(), Reader.PAGE, Reader.Direction.ASCENDING).stream()
                .map(row -> Graphs.decode(new GraphId(row.key().tuple().string(1)), row.fields()))
                .toList();
    }

    /** Whether the graph is still unlisted. */
    public static boolean contains(Reader reader, GraphId graph) {
        return reader.get(GraphKeys.unlisted(graph)).isPresent();
    }
}
