package dev.hedgerow.reviews;

import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.reviews.ReviewChanges.Opened;
import dev.hedgerow.reviews.ReviewIndex.Row;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The difference between the results of two versions of a review, like {@code git range-diff}.
 *
 * <p>A diff of the two commits would not do. It has all that the branch has merged from its target,
 * and lacks a row that has entered the review only because the merge base has moved.
 */
final class Interdiff {
    private Interdiff() {}

    /** The merge that a reviewer had read at an event. Only their own decisions count as read. */
    static MergeRequest seenAt(Reader reader, Graph graph, StoredReview review, ReviewEvent event) {
        var decisions = ReviewStore.decisions(reader, graph.id(), review.id());
        decisions
                .values()
                .removeIf(each ->
                        !each.actor().equals(event.actor()) || each.at().isAfter(event.at()));
        return review.merge(decisions)
                .part(
                        Optional.of(
                                part(reader, graph, review, event, event.commit().orElseThrow())));
    }

    /** The branch up to a commit, without the rows that were left out of it until an event. */
    static MergeRequest.Part part(
            Reader reader,
            Graph graph,
            StoredReview review,
            ReviewEvent until,
            CommitTimestamp commit) {
        return new MergeRequest.Part(
                commit,
                Timeline.of(graph, review)
                        .events(reader)
                        .limit(until.id())
                        .filter(each -> each.commit().equals(Optional.of(commit)))
                        .flatMap(each -> each.skipped().stream())
                        .collect(Collectors.toSet()));
    }

    /**
     * Visits each row that the two merges leave in different states.
     *
     * @throws HedgerowException LIMIT_EXCEEDED; WRONG_STATE if the rows have different types
     */
    static void visit(Opened old, Opened now, MergePreview.Visitor visitor) {
        if (!Schemas.compare(old.index().preview().schema(), now.index().preview().schema())
                .stream()
                .allMatch(step -> step.category() == SchemaStep.Category.ADDITIVE)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot show only the changes since your last review: types or properties have changed. Read the whole review");
        }
        var earlier = new LinkedHashMap<EntityKey, Row>();
        rows(old).forEach(row -> earlier.put(row.key(), row));
        for (Row row : rows(now)) {
            ChangedRow change = row.read(now.target(), now.source());
            Row seen = earlier.remove(row.key());
            if (seen == null) {
                visitor.visit(row.position(), change.change(), row.bytes());
                continue;
            }
            ChangedRow before = seen.read(old.target(), old.source());
            (before.before().equals(change.before())
                            ? between(before.change(), change.change())
                            : Optional.of(whole(before.change(), change.change())))
                    .ifPresent(each ->
                            visitor.visit(row.position(), each, row.bytes() + seen.bytes()));
        }
        for (Row dropped : earlier.values()) {
            Change before = dropped.read(old.target(), old.source()).change();
            between(
                            before,
                            ReviewIndex.between(dropped.key(), now.target(), now.target())
                                    .orElse(null))
                    .ifPresent(each ->
                            visitor.visit(
                                    dropped.position(), each, dropped.bytes() + each.heapBytes()));
        }
    }

    /**
     * For a row that has changed in the target: all that the merge does to it now, because an
     * unchanged result can overwrite a newer value. Values that only the old merge changed appear
     * as reversed.
     */
    private static Change whole(Change old, Change now) {
        if (old.kind() != Change.Kind.UPDATED || now.kind() != Change.Kind.UPDATED) {
            return now;
        }
        List<Map<Integer, Object>> rows =
                Stream.of(old.oldValues(), old.newValues(), now.oldValues(), now.newValues())
                        .map(Optional::orElseThrow)
                        .toList();
        Map<Integer, Object> values;
        if (ChangedRow.of(now).isOpen()) {
            OpenRow row = OpenRow.of(rows.get(2));
            Map<String, Object> properties =
                    withDropped(
                            rows.stream()
                                    .<Map<String, Object>>map(each -> OpenRow.of(each).properties())
                                    .toList());
            values =
                    new OpenRow(
                                    row.id(),
                                    row.labels(),
                                    row.identity(),
                                    OpenValues.ByName.of(properties))
                            .values(now instanceof Change.OfNode);
        } else {
            values = withDropped(rows);
        }
        return switch (now) {
            case Change.OfNode node ->
                    new Change.OfNode(
                            node.kind(),
                            node.key(),
                            node.before()
                                    .map(row ->
                                            new Node(row.type(), row.key(), values, row.version())),
                            node.after(),
                            node.isJoined());
            case Change.OfEdge edge ->
                    new Change.OfEdge(
                            edge.kind(),
                            edge.key(),
                            edge.before()
                                    .map(row ->
                                            new Edge(
                                                    row.type(),
                                                    row.from(),
                                                    row.to(),
                                                    row.key(),
                                                    values,
                                                    row.version())),
                            edge.after());
        };
    }

    /**
     * @param states before and after the old merge, then before and after the present one
     */
    private static <K> Map<K, Object> withDropped(List<Map<K, Object>> states) {
        var before = new HashMap<>(states.get(2));
        states.stream()
                .flatMap(state -> state.keySet().stream())
                .filter(name ->
                        !Objects.equals(states.get(0).get(name), states.get(1).get(name))
                                && Objects.equals(states.get(2).get(name), states.get(3).get(name)))
                .forEach(name -> before.compute(name, (_, _) -> states.get(1).get(name)));
        return before;
    }

    private static List<Row> rows(Opened version) {
        return version.index()
                .rows()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "Cannot show only the changes since your last review: the review has too many rows. Compare its commits with 'hedgerow diff'"));
    }

    /**
     * The change from the result of one change to that of another, or to nothing; empty if they are
     * equal.
     */
    private static Optional<Change> between(Change first, @Nullable Change second) {
        ResourceAccount.current().checkpoint();
        Optional<Change> change =
                switch (first) {
                    case Change.OfNode node -> {
                        Optional<Node> after =
                                second instanceof Change.OfNode other
                                        ? other.after()
                                        : Optional.empty();
                        yield ReviewIndex.kind(node.after(), after)
                                .map(kind ->
                                        new Change.OfNode(kind, node.key(), node.after(), after));
                    }
                    case Change.OfEdge edge -> {
                        Optional<Edge> after =
                                second instanceof Change.OfEdge other
                                        ? other.after()
                                        : Optional.empty();
                        yield ReviewIndex.kind(edge.after(), after)
                                .map(kind ->
                                        new Change.OfEdge(kind, edge.key(), edge.after(), after));
                    }
                };
        return change.map(ChangedRow::of)
                .filter(row ->
                        !row.differing().isEmpty()
                                || !row.before()
                                        .map(ChangedRow.State::labels)
                                        .equals(row.after().map(ChangedRow.State::labels))
                                || (row.isOpen() && !row.before().equals(row.after())))
                .map(ChangedRow::change);
    }
}
