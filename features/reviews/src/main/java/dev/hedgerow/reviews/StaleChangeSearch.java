package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Review;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangeViews;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stale changes among those of a preview: the target has changed their node, their
 * relationship or one of its ends since they were written. A three-way merge has no conflict there,
 * as snapshot isolation has none in a write skew.
 *
 * <p>The merge base cannot tell that, because a merge of the target into the branch moves it
 * although nobody has looked at the change again. So each change is compared with the basis of the
 * oldest {@linkplain MergePreview.Round round} that has written one of its values.
 *
 * <p>A change costs a few point reads for each round. In a large review, the few rows that the
 * target has changed are read once instead. The result keeps the lowest positions, so it does not
 * depend on the order of the visits. Not thread-safe.
 */
final class StaleChangeSearch implements MergePreview.Visitor, AutoCloseable {
    private static final int ROUNDS_MAX = 8;
    private static final int COUNTED_MAX = 10_000;
    private static final int LISTED_MAX = 100;
    private static final int FIELDS_MAX = 12;
    private static final int MARK_BYTES = 200;

    /** After this many changes, the target's changed rows are read at once, up to this number. */
    private static final int BULK_ROWS = 1_000;

    private record Round(GraphView basis, GraphView last) {}

    private final Graph graph;
    private final String into;
    private final Map<String, String> naming;
    private final List<GraphView> views = new ArrayList<>();
    private final List<Round> rounds = new ArrayList<>();
    private final MemoryReservation memory = new MemoryReservation();
    private final TreeMap<Key, String> digests = new TreeMap<>();
    private final TreeMap<Key, Review.StaleChange> listed = new TreeMap<>();
    private long visited;

    /** The entities that can differ between any basis and the target; null if not known. */
    private @Nullable Set<EntityKey> changedOnTarget;

    private boolean hasMore;
    private boolean hasExpired;

    /**
     * @param naming by label, the property that gives the caption
     */
    StaleChangeSearch(Graph graph, String into, Map<String, String> naming) {
        this.graph = graph;
        this.into = into;
        this.naming = naming;
    }

    /** Previews a merge, and searches its changes. An instance does that once. */
    MergePreview preview(MergeRequest merge, MergePreview.Page page, CommitTimestamp target) {
        views.add(graph.view(new ViewAddress.AtTimestamp(into, target)));
        for (MergePreview.Round each : target().rounds(merge, ROUNDS_MAX)) {
            try {
                rounds.add(new Round(open(each.basis()), open(each.last())));
            } catch (HedgerowException e) {
                if (e.failure() != Failure.HISTORY_GONE) {
                    throw e;
                }
                hasExpired = true;
            }
        }
        boolean hasMoved = rounds.stream().anyMatch(each -> !each.basis().commit().equals(target));
        return graph.previewMerge(merge, hasMoved ? page.visitedBy(this) : page, target);
    }

    private GraphView open(CommitTimestamp commit) {
        views.add(graph.view(new ViewAddress.AtCommit(commit)));
        return views.getLast();
    }

    private GraphView target() {
        return views.getFirst();
    }

    @Override
    public void visit(Key position, Change change, long bytes) {
        if (!RowViews.isShown(change)
                || Schema.isSystem(change.key().type())
                || digests.containsKey(position)) {
            return;
        }
        if (++visited == BULK_ROWS) {
            changedOnTarget = changedOnTarget();
        }
        if (changedOnTarget != null
                && !changedOnTarget.contains(change.key())
                && Collections.disjoint(changedOnTarget, ChangedRow.nodes(change))) {
            return;
        }
        ChangedRow row = ChangedRow.of(change);
        Round round =
                rounds.stream()
                        .limit(rounds.size() - 1L)
                        .filter(each -> hasWritten(each, row))
                        .findFirst()
                        .orElse(rounds.getLast());
        List<ChangedRow> onTarget =
                Stream.<EntityKey>concat(row.nodes().stream(), Stream.of(change.key()))
                        .distinct()
                        .filter(key ->
                                change.kind() != Change.Kind.INSERTED || !key.equals(change.key()))
                        .flatMap(key -> difference(key, round.basis(), target()).stream())
                        .filter(each -> each.change().kind() == Change.Kind.UPDATED)
                        .toList();
        if (!onTarget.isEmpty()) {
            add(position, row, onTarget);
        }
    }

    private @Nullable Set<EntityKey> changedOnTarget() {
        var changed = new HashSet<EntityKey>();
        LongConsumer step = _ -> ResourceAccount.current().checkpoint();
        for (Round each : rounds) {
            Commit.Lineage basis = each.basis().lineage();
            if (basis.schemaVersion() != target().lineage().schemaVersion()
                    || target().distanceFrom(basis, BULK_ROWS).isEmpty()) {
                return null;
            }
            try (var changes = graph.candidates(each.basis().address(), target().address())) {
                for (Change next = changes.next(step); next != null; next = changes.next(step)) {
                    memory.accept(MARK_BYTES + changes.position().bytes().length);
                    changed.add(next.key());
                }
            }
        }
        return changed;
    }

    /** How a row differs between two views; empty if its labels and properties are equal. */
    private static Optional<ChangedRow> difference(
            EntityKey key, GraphView before, GraphView after) {
        return ReviewIndex.between(key, before, after)
                .map(ChangedRow::of)
                .filter(row -> isRelabelled(row) || !row.differing().isEmpty());
    }

    /** Also true for a row that is created or deleted. */
    private static boolean isRelabelled(ChangedRow row) {
        return !labels(row.before()).equals(labels(row.after()));
    }

    private static Optional<List<String>> labels(Optional<ChangedRow.State> state) {
        return state.map(ChangedRow.State::labels);
    }

    /** Whether a part of the change is still as a round has left it. */
    private static boolean hasWritten(Round round, ChangedRow row) {
        return difference(row.change().key(), round.basis(), round.last())
                .filter(then ->
                        (isRelabelled(then) && labels(then.after()).equals(labels(row.after())))
                                || then.differing().stream()
                                        .anyMatch(name ->
                                                row.differing().contains(name)
                                                        && Objects.equals(
                                                                then.after(name), row.after(name))))
                .isPresent();
    }

    private void add(Key position, ChangedRow row, List<ChangedRow> onTarget) {
        // the digest omits the values, or a counter on a popular node would invalidate every
        // approval
        var basis = new ArrayList<Object>();
        for (ChangedRow each : onTarget) {
            // the digests of the preview and the conflicts cover a property that both sides have
            // changed
            List<String> others =
                    each.differing().stream()
                            .filter(name ->
                                    !each.change().key().equals(row.change().key())
                                            || !row.differing().contains(name))
                            .sorted()
                            .toList();
            if (isRelabelled(each) || !others.isEmpty()) {
                basis.add(List.of(ChangedRow.id(each.change().key()), isRelabelled(each), others));
            }
        }
        digests.put(
                position,
                basis.isEmpty()
                        ? ""
                        : hash(ChangedRow.id(row.change().key()) + ValueTexts.of(basis)));
        if (digests.size() > COUNTED_MAX) {
            digests.remove(digests.lastKey());
            hasMore = true;
        } else {
            memory.accept(MARK_BYTES + position.bytes().length);
        }
        if (listed.size() < LISTED_MAX || position.compareTo(listed.lastKey()) < 0) {
            listed.put(position, view(row, onTarget));
            if (listed.size() > LISTED_MAX) {
                listed.remove(listed.lastKey());
            } else {
                memory.accept(heapBytes(Objects.requireNonNull(listed.get(position))));
            }
        }
    }

    private Review.StaleChange view(ChangedRow row, List<ChangedRow> onTarget) {
        var captions = new Captions(naming);
        onTarget.forEach(captions::add);
        captions.add(row);
        var _ = captions.complete(List.of(target(), rounds.getLast().last()));
        History.Change change = RowViews.change(row, captions);
        List<History.Change> others =
                onTarget.stream().map(each -> RowViews.change(each, captions)).toList();
        return new Review.StaleChange(
                change.view().id(),
                quote(change),
                others.stream().map(StaleChangeSearch::quote).toList(),
                change.line()
                        + others.stream()
                                .map(each -> "\n    since on %s: %s".formatted(into, each.line()))
                                .collect(Collectors.joining()));
    }

    private static ChangeView.Quote quote(History.Change change) {
        return ChangeQuotes.of(change, FIELDS_MAX, ChangeViews.VALUE_MAX);
    }

    /** Approximate: the quotes have the values of the text once more. */
    static long heapBytes(Review.StaleChange change) {
        return 2_000 + 3 * HeapSize.of(change.text());
    }

    private static String hash(String text) {
        return HexFormat.of().formatHex(Digests.sha256(text));
    }

    /**
     * Extends the digest of the preview, so that whoever has read it has seen which changes are
     * stale, and why.
     */
    String digest(MergePreview preview) {
        String marks = String.join("", digests.values());
        return marks.isEmpty() ? preview.digest() : hash(preview.digest() + marks);
    }

    /** Empty if no change can be stale. */
    Optional<Review.StaleChanges> result() {
        int total = digests.size();
        var sentences = new ArrayList<String>();
        if (total > 0) {
            sentences.add(
                    String.format(
                            Locale.ROOT,
                            total == 1
                                    ? "%s%,d change is stale: since it was written, %s has changed a node or relationship that it concerns"
                                    : "%s%,d changes are stale: since they were written, %s has changed nodes or relationships that they concern",
                            hasMore ? "At least " : "",
                            total,
                            into));
        }
        if (total > listed.size()) {
            sentences.add("The review lists the first " + listed.size());
        }
        if (hasExpired) {
            sentences.add("Changes that are older than the retention can be stale without a mark");
        }
        return sentences.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Review.StaleChanges(
                                total,
                                !hasMore && !hasExpired,
                                String.join(". ", sentences),
                                List.copyOf(listed.values())));
    }

    @Override
    public void close() {
        views.forEach(GraphView::close);
        memory.close();
    }
}
