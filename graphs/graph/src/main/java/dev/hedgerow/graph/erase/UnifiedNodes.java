package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store.Version;
import dev.hedgerow.store.Tuple;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the other ids of an open graph's nodes. A unification deletes a node and creates it under
 * another id, and stores no link, also when a clone has pushed it. So two ids are one node if one
 * commit has deleted the first and written its labels and properties to the second, and if these
 * include the values of a uniqueness constraint.
 */
final class UnifiedNodes {
    private final StoredRows stored;
    private final RowMapper rows;
    private final int type;
    private final List<LabelRule> uniques;
    private boolean hasSharedId;

    /** What a commit has done to one of the known nodes. */
    private record Event(
            CommitTimestamp commit,
            boolean isDeletion,
            Set<String> labels,
            Map<String, Object> properties) {
        Event(CommitTimestamp commit, boolean isDeletion, OpenRow row) {
            this(commit, isDeletion, new HashSet<>(row.labels()), new HashMap<>(row.properties()));
        }
    }

    UnifiedNodes(RowMapper rows, TypeHistory schemas, StoredRows stored) {
        this.stored = stored;
        this.rows = rows;
        type = rows.schema().node(OpenRow.NODE).orElseThrow().number();
        uniques =
                schemas.of(type).stream()
                        .flatMap(each -> OpenRow.constraints(each).stream())
                        .filter(rule -> rule.kind().isUnique())
                        .distinct()
                        .toList();
    }

    /** The nodes with all their ids. */
    Set<NodeRef> of(Collection<NodeRef> nodes) {
        var all = new LinkedHashSet<>(nodes);
        for (List<NodeRef> last = nodes.stream().filter(each -> each.type() == type).toList();
                !last.isEmpty() && !uniques.isEmpty(); ) {
            var found = new LinkedHashSet<NodeRef>();
            for (BranchKeys space : stored.spaces()) {
                search(space, last, found);
            }
            last = found.stream().filter(all::add).toList();
        }
        return all;
    }

    private void search(BranchKeys space, List<NodeRef> nodes, Set<NodeRef> found) {
        var events = new HashMap<Event, OpenRow>();
        for (NodeRef node : nodes) {
            stored.versions(KeyRange.single(space.node(node)))
                    .forEach(version ->
                            states(version)
                                    .forEach(row ->
                                            events.put(
                                                    new Event(
                                                            version.commit(),
                                                            !StoredRows.isRow(version),
                                                            row),
                                                    row)));
        }
        var wanted = new HashSet<List<Object>>();
        events.keySet().forEach(each -> wanted.add(List.of(each.commit(), each.isDeletion())));
        if (wanted.isEmpty()) {
            return;
        }
        stored.versions(space.nodes(type))
                .filter(version ->
                        wanted.contains(List.of(version.commit(), StoredRows.isRow(version))))
                .forEach(version ->
                        states(version)
                                .forEach(row -> {
                                    boolean isWritten = StoredRows.isRow(version);
                                    OpenRow known =
                                            events.get(new Event(version.commit(), isWritten, row));
                                    if (known != null
                                            && !(isWritten
                                                    ? isSeparated(known, row)
                                                    : isSeparated(row, known))) {
                                        found.add(GraphKeys.node(version.key()));
                                    } else {
                                        hasSharedId |= known != null && !isWritten;
                                    }
                                }));
    }

    /**
     * The row that a version has written, or for a deletion all rows that the node has had; only
     * those with unique values.
     */
    private Stream<OpenRow> states(Version version) {
        NodeRef node = GraphKeys.node(version.key());
        return (StoredRows.isRow(version) ? version.value().stream() : stored.of(node))
                .map(row -> OpenRow.of(rows.values(node, row)))
                .filter(row -> uniques.stream().anyMatch(rule -> rule.values(row).isPresent()));
    }

    /** Whether a node got another id because a different node has the old one. */
    private static boolean isSeparated(OpenRow before, OpenRow after) {
        return after.id().equals(OpenRow.separatedId(before.id(), before.identity(), List.of()));
    }

    Optional<String> note() {
        return Optional.of(
                        "Before a unification, a node had the id of a different node. Its versions under that id stay, unless that node is erased too.")
                .filter(_ -> hasSharedId);
    }

    /** The ids that an import would derive from the unique values of a node. */
    Stream<NodeRef> derivedIds(NodeRef node) {
        var ids = rows.derivedIds();
        return stored.of(node)
                .filter(_ -> node.type() == type)
                .map(row -> OpenRow.of(rows.values(node, row)))
                .flatMap(row ->
                        uniques.stream()
                                .filter(rule -> rule.values(row).isPresent())
                                .map(rule ->
                                        new OpenRow(
                                                row.id(),
                                                row.labels(),
                                                OpenRow.identity(
                                                        List.of(rule.label()), rule.properties()),
                                                row.properties())))
                .map(row -> new NodeRef(type, Tuple.of(ids.of(row, List.of(), 0))));
    }
}
