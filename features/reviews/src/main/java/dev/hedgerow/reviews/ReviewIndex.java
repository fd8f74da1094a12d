package dev.hedgerow.reviews;

import dev.hedgerow.api.Counts;
import dev.hedgerow.core.Captions;
import dev.hedgerow.core.ChangedRow;
import dev.hedgerow.core.GraphViews;
import dev.hedgerow.core.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that the merge of two commits changes, without their values: those are read from the two
 * branches when a page needs them. Immutable.
 *
 * @param preview lists no changes
 * @param rows in the order of their positions; empty if there are too many for the memory
 * @param labels all that the rows have before or after the merge; the empty text for a node without
 *     one
 * @param bytes its approximate heap
 */
record ReviewIndex(
        MergePreview preview,
        Optional<List<Row>> rows,
        List<ChangeGroups.Group> groups,
        Captions captions,
        Map<String, Counts> summary,
        Set<String> labels,
        long bytes) {
    /** With its keys, its caption and its places in lists and maps. */
    private static final int ROW_BYTES = 600;

    /**
     * @param effect of an update
     * @param bytes of its values
     * @param kept if it was merged from both branches, or converted
     */
    record Row(
            Key position,
            String id,
            EntityKey key,
            List<EntityKey.NodeKey> nodes,
            Change.Kind kind,
            String label,
            String effect,
            long bytes,
            @Nullable Change kept) {
        boolean isEdge() {
            return key instanceof EntityKey.EdgeKey;
        }

        ChangedRow read(GraphView target, GraphView source) {
            return ChangedRow.of(kept != null ? kept : between(key, target, source).orElseThrow());
        }
    }

    /** How a row differs between two views; empty if neither has it. */
    static Optional<Change> between(EntityKey key, GraphView before, GraphView after) {
        return switch (key) {
            case EntityKey.NodeKey node -> {
                Optional<Node> old = RowViews.find(before, node);
                Optional<Node> now = RowViews.find(after, node);
                yield kind(old, now).map(kind -> new Change.OfNode(kind, node, old, now));
            }
            case EntityKey.EdgeKey edge -> {
                Optional<Edge> old = RowViews.find(before, edge);
                Optional<Edge> now = RowViews.find(after, edge);
                yield kind(old, now).map(kind -> new Change.OfEdge(kind, edge, old, now));
            }
        };
    }

    private static Optional<Change.Kind> kind(Optional<?> before, Optional<?> after) {
        return before.isEmpty()
                ? after.map(_ -> Change.Kind.INSERTED)
                : Optional.of(after.isEmpty() ? Change.Kind.DELETED : Change.Kind.UPDATED);
    }

    /** Computes the merge once. The rows count against the current account. */
    static ReviewIndex of(
            Graph graph,
            MergeRequest merge,
            GraphView target,
            GraphView source,
            Captions captions,
            long bytesMax) {
        var collector = new Collector(target, source, captions, bytesMax);
        var nothing =
                new MergePreview.Page(
                        Difference.Selection.first(0), 0, Optional.empty(), Optional.of(collector));
        MergePreview preview = graph.previewMerge(merge, nothing, target.commit());
        if (collector.isFull) {
            return without(preview);
        }
        List<Row> rows = List.copyOf(collector.rows.values());
        var tally = new dev.hedgerow.graph.Counts.Tally();
        rows.forEach(row -> tally.add(row.label(), row.kind()));
        var summary = new TreeMap<String, Counts>();
        tally.counts()
                .byType()
                .forEach((label, count) ->
                        summary.put(
                                label,
                                new Counts(count.inserted(), count.updated(), count.deleted())));
        List<ChangeGroups.Group> groups =
                ChangeGroups.of(rows, captions.complete(List.of(target, source)));
        // ids are short, so that an author can make two alike
        List<String> ids =
                Stream.concat(
                                rows.stream().map(Row::id),
                                groups.stream()
                                        .filter(group -> group.title().isPresent())
                                        .map(ChangeGroups.Group::id))
                        .toList();
        return Set.copyOf(ids).size() < ids.size()
                ? without(preview)
                : new ReviewIndex(
                        preview,
                        Optional.of(rows),
                        groups,
                        captions,
                        summary,
                        collector.labels,
                        collector.bytes + ROW_BYTES);
    }

    private static ReviewIndex without(MergePreview preview) {
        return new ReviewIndex(
                preview,
                Optional.empty(),
                List.of(),
                new Captions(Map.of()),
                GraphViews.counts(preview.counts()),
                Set.of(),
                ROW_BYTES);
    }

    private static final class Collector implements MergePreview.Visitor {
        private final GraphView target;
        private final GraphView source;
        private final Captions captions;
        private final long bytesMax;
        private final Map<Key, Row> rows = new TreeMap<>();
        private final Set<String> labels = new TreeSet<>();
        private final Map<String, String> shared = new HashMap<>();
        private long bytes;
        private boolean isFull;

        Collector(GraphView target, GraphView source, Captions captions, long bytesMax) {
            this.target = target;
            this.source = source;
            this.captions = captions;
            this.bytesMax = bytesMax;
        }

        @Override
        public void visit(Key position, Change change, long values) {
            if (isFull || !RowViews.isShown(change)) {
                return;
            }
            ChangedRow row = ChangedRow.of(change);
            boolean isReadable =
                    between(change.key(), target, source)
                            .map(ChangedRow::of)
                            .filter(read ->
                                    read.before().equals(row.before())
                                            && read.after().equals(row.after()))
                            .isPresent();
            String effect = change.kind() == Change.Kind.UPDATED ? row.effect() : "";
            long needed =
                    ROW_BYTES
                            + 3L * position.bytes().length
                            + (isReadable ? 0 : ROW_BYTES + 2 * values)
                            + Stream.of(row.label(), effect)
                                    .filter(text -> !shared.containsKey(text))
                                    .mapToLong(text -> 4L * text.length())
                                    .sum();
            isFull = !reserve(needed);
            if (!isFull) {
                captions.add(row);
                Stream.concat(row.before().stream(), row.after().stream())
                        .forEach(state ->
                                labels.addAll(
                                        state.labels().isEmpty() ? List.of("") : state.labels()));
                rows.put(
                        position,
                        new Row(
                                position,
                                ChangedRow.id(change.key()),
                                change.key(),
                                row.nodes(),
                                change.kind(),
                                shared(row.label()),
                                shared(effect),
                                values,
                                isReadable ? null : change));
            }
        }

        private String shared(String text) {
            return shared.computeIfAbsent(text, _ -> text);
        }

        private boolean reserve(long more) {
            bytes += more;
            if (bytes > bytesMax) {
                return false;
            }
            ResourceAccount.current().reserve(more);
            return true;
        }
    }

    /**
     * The rows of groups, and single rows.
     *
     * @throws HedgerowException NOT_FOUND; LIMIT_EXCEEDED if there are no {@link #rows}
     */
    List<Row> select(Collection<String> ids) {
        List<Row> all =
                rows.orElseThrow(() ->
                        HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "The review has too many rows to select some: change its branch with Cypher"));
        var missing = new HashSet<>(ids);
        var wanted = Set.copyOf(ids);
        var found = new ArrayList<Row>();
        groups.stream()
                .filter(group -> wanted.contains(group.id()))
                .forEach(group -> {
                    missing.remove(group.id());
                    found.addAll(group.rows());
                });
        all.stream().filter(row -> missing.contains(row.id())).forEach(found::add);
        found.forEach(row -> missing.remove(row.id()));
        if (!missing.isEmpty()) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "The review has no row or group '%.40s': read it again"
                            .formatted(missing.iterator().next()));
        }
        return found.stream().sorted(Comparator.comparing(Row::position)).toList();
    }
}
