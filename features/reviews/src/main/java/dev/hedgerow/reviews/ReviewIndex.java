package dev.hedgerow.reviews;

import dev.hedgerow.api.Counts;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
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
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.store.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that queries read differently after the merge of two commits, without their values:
 * those are read from the two branches when a page needs them. Immutable.
 *
 * @param preview lists no changes
 * @param rows in the order of their positions; empty if there are too many for the memory
 * @param implied see {@link ChangeInterpreter.Interpretation}
 * @param bytes its approximate heap
 */
record ReviewIndex(
        MergePreview preview,
        Optional<List<Row>> rows,
        List<ChangeGroups.Group> groups,
        Set<EntityKey> implied,
        Captions captions,
        Map<String, Counts> summary,
        long bytes) {
    /** With its keys, its caption and its places in lists and maps. */
    static final int ROW_BYTES = 600;

    private static final String TOO_LARGE_TO_SELECT =
            "The review has too many rows to select individual ones: change its branch with Cypher";

    /**
     * @param effect of an update
     * @param isRecreated see {@link Change#isRecreated}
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
            boolean isRecreated,
            long bytes,
            @Nullable Change kept) {
        static Row of(Key position, ChangedRow row, long bytes, @Nullable Change kept) {
            return of(position, row, bytes, kept, text -> text);
        }

        /**
         * @param shared interns a text
         */
        private static Row of(
                Key position,
                ChangedRow row,
                long bytes,
                @Nullable Change kept,
                UnaryOperator<String> shared) {
            Change change = row.change();
            return new Row(
                    position,
                    ChangedRow.id(change.key()),
                    change.key(),
                    row.nodes(),
                    change.kind(),
                    shared.apply(row.label()),
                    shared.apply(change.kind() == Change.Kind.UPDATED ? row.effect() : ""),
                    change.isRecreated(),
                    bytes,
                    kept);
        }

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

    static Optional<Change.Kind> kind(Optional<?> before, Optional<?> after) {
        return before.isEmpty()
                ? after.map(_ -> Change.Kind.INSERTED)
                : Optional.of(after.isEmpty() ? Change.Kind.DELETED : Change.Kind.UPDATED);
    }

    /**
     * Computes the merge once. The rows count against the current account.
     *
     * @param naming by label, the property that gives the caption
     */
    static ReviewIndex of(
            Graph graph,
            MergeRequest merge,
            GraphView target,
            GraphView source,
            Map<String, String> naming,
            Captions.Census census,
            ChangeInterpreter interpreter,
            List<String> refused,
            long bytesMax) {
        var collector = new Collector(target, source, new Captions(naming), bytesMax);
        Optional<ReviewIndex> index;
        try {
            var page = MergePreview.Page.visiting(collector);
            MergePreview preview = graph.previewMerge(merge, page, target.commit());
            // The first review of a graph can bring the rules by which it is interpreted.
            ChangeInterpreter.Interpretation meaning =
                    interpreter.appliesTo(target.schema())
                                    || interpreter.appliesTo(preview.schema())
                            ? collector.interpret(
                                    interpreter, contested(graph, merge, preview), refused)
                            : ChangeInterpreter.Interpretation.NONE;
            index = indexed(preview, collector, census, meaning);
        } catch (Full _) {
            index = Optional.empty();
        }
        return index.orElseGet(() -> {
            collector.clear();
            return byType(graph, merge, target, source, naming);
        });
    }

    /**
     * Indexes other changes in place of those of this merge.
     *
     * @param changes passes them to its argument
     * @throws HedgerowException LIMIT_EXCEEDED
     */
    ReviewIndex withChanges(
            Consumer<MergePreview.Visitor> changes,
            GraphView before,
            GraphView after,
            Map<String, String> naming,
            Captions.Census census,
            ChangeInterpreter interpreter,
            List<String> refused,
            long bytesMax) {
        var collector = new Collector(before, after, new Captions(naming), bytesMax);
        try {
            changes.accept(collector);
            ReviewIndex index =
                    indexed(
                                    preview,
                                    collector,
                                    census,
                                    interpreter.appliesTo(preview.schema())
                                            ? collector.interpret(interpreter, Set.of(), refused)
                                            : ChangeInterpreter.Interpretation.NONE)
                            .orElseThrow(Full::new);
            return new ReviewIndex(
                    preview,
                    index.rows,
                    index.groups.stream().map(ChangeGroups.Group::renamed).toList(),
                    index.implied,
                    index.captions,
                    index.summary,
                    index.bytes);
        } catch (Full _) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "Cannot show only the changes since your last review: there are too many. Read the whole review");
        }
    }

    /** The rows among which are those that a conflict keeps out of a merge. */
    private static Set<EntityKey> contested(Graph graph, MergeRequest merge, MergePreview preview) {
        return preview.inConflict() == 0 && merge.resolutions().isEmpty()
                ? Set.of()
                : graph.changedBySource(merge);
    }

    /** Ends a preview whose rows do not fit. */
    private static final class Full extends RuntimeException {
        private static final long serialVersionUID = 1;

        Full() {
            super("full", null, false, false);
        }
    }

    /** Empty if the groups are too large, or if ids are ambiguous. */
    private static Optional<ReviewIndex> indexed(
            MergePreview preview,
            Collector collector,
            Captions.Census census,
            ChangeInterpreter.Interpretation meaning) {
        List<Row> rows = List.copyOf(collector.rows.values());
        var tally = new dev.hedgerow.graph.Counts.Tally();
        Set<EntityKey> interpreted = meaning.rows();
        rows.stream()
                .filter(row -> !row.isRecreated() || interpreted.contains(row.key()))
                .forEach(row -> tally.add(row.label(), row.kind()));
        var summary = new TreeMap<String, Counts>();
        tally.counts()
                .byType()
                .forEach((label, count) ->
                        summary.put(
                                label,
                                new Counts(count.inserted(), count.updated(), count.deleted())));
        Captions captions =
                collector
                        .captions
                        .complete(List.of(collector.target, collector.source))
                        .distinguish(census);
        return new ChangeGroups(captions, row -> row.read(collector.target, collector.source))
                .of(rows, meaning, collector::reserve)
                .filter(groups -> haveDistinctIds(rows, groups))
                .map(groups ->
                        new ReviewIndex(
                                preview,
                                Optional.of(rows),
                                groups,
                                meaning.implied(),
                                captions,
                                summary,
                                collector.reserved + ROW_BYTES));
    }

    /** Ids are short, so that an author can make two alike. */
    private static boolean haveDistinctIds(List<Row> rows, List<ChangeGroups.Group> groups) {
        List<String> ids =
                Stream.concat(
                                rows.stream().map(Row::id),
                                groups.stream()
                                        .filter(group -> group.title().isPresent())
                                        .map(ChangeGroups.Group::id))
                        .toList();
        return ValueMap.setOf(ids).size() == ids.size();
    }

    /** Keeps only what the groups say, for a merge whose rows do not fit. */
    static ReviewIndex byType(
            Graph graph,
            MergeRequest merge,
            GraphView target,
            GraphView source,
            Map<String, String> naming) {
        var captions = new Captions(naming);
        var types = new ChangeGroups.ByType(captions);
        MergePreview preview =
                graph.previewMerge(merge, MergePreview.Page.visiting(types), target.commit());
        // without all captions, none is known to be distinct
        var _ = captions.complete(List.of(target, source)).distinguish((_, _) -> Optional.empty());
        Map<String, Counts> summary = GraphViews.counts(preview.changed());
        List<ChangeGroups.Group> groups = types.groups(summary, preview.recreated().total());
        long bytes =
                ROW_BYTES
                        + groups.stream().mapToLong(ChangeGroups.Group::bytes).sum()
                        + groups.stream()
                                .flatMap(group -> group.rows().stream())
                                .mapToLong(row -> ROW_BYTES + 2 * row.bytes())
                                .sum();
        return new ReviewIndex(
                preview, Optional.empty(), groups, Set.of(), captions, summary, bytes);
    }

    private static final class Collector implements MergePreview.Visitor {
        private final GraphView target;
        private final GraphView source;
        private final Captions captions;
        private final long bytesMax;
        private final Map<Key, Row> rows = new TreeMap<>();
        private final Map<String, String> shared = new HashMap<>();
        private long reserved;
        private boolean isFull;

        Collector(GraphView target, GraphView source, Captions captions, long bytesMax) {
            this.target = target;
            this.source = source;
            this.captions = captions;
            this.bytesMax = bytesMax;
        }

        @Override
        public void visit(Key position, Change change, long values) {
            if (!RowViews.isShown(change)) {
                return;
            }
            ChangedRow row = ChangedRow.of(change);
            boolean isReadable =
                    !change.isJoined()
                            && between(change.key(), target, source)
                                    .map(ChangedRow::of)
                                    .filter(read ->
                                            read.before().equals(row.before())
                                                    && read.after().equals(row.after())
                                                    && read.nodes().equals(row.nodes()))
                                    .isPresent();
            Row indexed = Row.of(position, row, values, isReadable ? null : change, this::shared);
            var _ =
                    reserve(
                            ROW_BYTES
                                    + 3L * position.bytes().length
                                    + (isReadable ? 0 : ROW_BYTES + 2 * values));
            if (isFull) {
                throw new Full();
            }
            captions.add(row);
            rows.put(position, indexed);
        }

        /** An interpreter holds the values of all rows at once, so they must fit too. */
        private ChangeInterpreter.Interpretation interpret(
                ChangeInterpreter interpreter, Set<EntityKey> contested, List<String> refused) {
            long values = 2 * rows.values().stream().mapToLong(Row::bytes).sum();
            if (values > bytesMax) {
                return ChangeInterpreter.Interpretation.NONE;
            }
            ResourceAccount.current().reserve(values);
            Set<EntityKey> merged =
                    rows.values().stream().map(Row::key).collect(Collectors.toSet());
            ChangeInterpreter.Interpretation meaning =
                    interpreter.interpret(
                            rows.values().stream().map(row -> row.read(target, source)).toList(),
                            contested.stream()
                                    .filter(key -> !merged.contains(key))
                                    .flatMap(key -> between(key, target, source).stream())
                                    .peek(change ->
                                            ResourceAccount.current().reserve(change.heapBytes()))
                                    .map(ChangedRow::of)
                                    .toList(),
                            target,
                            refused);
            ResourceAccount.current().release(values);
            return meaning;
        }

        private String shared(String text) {
            return shared.computeIfAbsent(
                    text,
                    _ -> {
                        var _ = reserve(4L * text.length());
                        return text;
                    });
        }

        private boolean reserve(long more) {
            isFull |= reserved + more > bytesMax;
            if (!isFull) {
                ResourceAccount.current().reserve(more);
                reserved += more;
            }
            return !isFull;
        }

        private void clear() {
            rows.clear();
            ResourceAccount.current().release(reserved);
        }
    }

    Optional<String> selectionRefusal() {
        return rows.isEmpty() ? Optional.of(TOO_LARGE_TO_SELECT) : Optional.empty();
    }

    /**
     * The rows of groups, in the order in which each group shows them, and then single rows.
     *
     * @throws HedgerowException NOT_FOUND; LIMIT_EXCEEDED if there are no {@link #rows}
     */
    List<Row> select(Collection<String> ids) {
        if (ids.stream().anyMatch(id -> id.startsWith(StepGroups.ID_PREFIX))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A group of steps has no rows to list, comment on or leave out: comment on the review, or change its branch");
        }
        List<Row> all =
                rows.orElseThrow(
                        () -> HedgerowException.of(Failure.LIMIT_EXCEEDED, TOO_LARGE_TO_SELECT));
        var missing = new HashSet<>(ids);
        var wanted = ValueMap.setOf(ids);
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
                    "The review has no row or group of rows '%.40s': read it again to get the current ids. A change of the schema, an import or a migration cannot be selected: comment on the whole review, or request changes"
                            .formatted(missing.iterator().next()));
        }
        return found;
    }
}
