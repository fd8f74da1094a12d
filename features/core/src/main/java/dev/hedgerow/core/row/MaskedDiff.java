package dev.hedgerow.core.row;

import dev.hedgerow.api.History;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.DerivedValues;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.MaskedRows;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two views without hidden properties. A row that differs only in those is
 * neither listed nor counted, so a position is an offset. The first page reads all changes, and
 * keeps an outline from which later pages read only their own rows.
 */
public record MaskedDiff(Store store, Graphs graphs, Graph graph) {
    /** A longer difference is read once for each window of this size. */
    private static final long OUTLINE_BYTES_MAX = DerivedValues.BYTES_MAX / 2;

    private static final int POSITION_BYTES = 48;

    /** What the pages of one list have in common. Changed marks give another {@code hidden}. */
    private record Subject(
            DerivedValues.State from,
            DerivedValues.State to,
            HiddenProperties hidden,
            Optional<String> type,
            Optional<Change.Kind> kind) {}

    /**
     * @param selected the number of changes on all pages
     * @param first the offset of the first of the positions
     */
    private record Outline(Counts counts, long selected, int first, List<Key> positions) {
        /** Empty if the page is not within the positions. */
        Optional<List<Key>> page(int offset, int limit) {
            long end = Math.min(selected, (long) offset + limit);
            if (end <= offset) {
                return Optional.of(List.of());
            }
            return offset < first || end > first + positions.size()
                    ? Optional.empty()
                    : Optional.of(positions.subList(offset - first, (int) end - first));
        }
    }

    public History.Diff between(ViewAddress from, ViewAddress to, Difference.Selection page) {
        int first = Parameters.integer("after", page.after(), 0, Integer.MAX_VALUE / 2, 0);
        try (GraphView before = graph.view(from);
                GraphView after = graph.view(to);
                Change.Cursor changes = graph.candidates(before.address(), after.address())) {
            var rows = new MaskedRows(new GraphMarks(graphs).of(graph.id()));
            var subject =
                    new Subject(
                            DerivedValues.State.of(before.lineage()),
                            DerivedValues.State.of(after.lineage()),
                            rows.hidden(),
                            page.type(),
                            page.kind());
            var slot = graphs.derived().slot(graph.id(), Outline.class, subject);
            Outline outline =
                    slot.get()
                            .filter(kept -> kept.page(first, page.limit()).isPresent())
                            .orElseGet(() -> outline(changes, rows, page, first, slot));
            List<Key> positions = outline.page(first, page.limit()).orElseThrow();
            var listed = new ArrayList<Change>();
            for (Key position : positions) {
                Optional.ofNullable(changes.at(position))
                        .flatMap(rows::change)
                        .ifPresent(change -> {
                            ResourceAccount.current().reserve(change.heapBytes());
                            listed.add(change);
                        });
            }
            var captions = new Captions(GraphSettings.captions(store, graph.id()), rows.hidden());
            long end = (long) first + positions.size();
            return new History.Diff(
                    graph.entry().name(),
                    before.commit().toString(),
                    after.commit().toString(),
                    GraphViews.counts(outline.counts()),
                    true,
                    RowViews.changes(listed, captions, List.of(after, before)),
                    outline.selected() > end,
                    outline.selected() > end ? Optional.of(Long.toString(end)) : Optional.empty(),
                    Optional.empty());
        }
    }

    /** Reads all changes. The outline begins at the page, and is kept if more pages follow. */
    private static Outline outline(
            Change.Cursor changes,
            MaskedRows rows,
            Difference.Selection page,
            int first,
            DerivedValues.Slot<Outline> slot) {
        var tally = new Counts.Tally();
        var positions = new ArrayList<Key>();
        long selected = 0;
        long bytes = 0;
        for (Change stored = next(changes); stored != null; stored = next(changes)) {
            Change change = rows.change(stored).filter(MaskedDiff::isShown).orElse(null);
            if (change == null) {
                continue;
            }
            tally.add(change.key().type(), change.kind());
            if (isSelected(change, page)
                    && selected++ >= first
                    && (positions.size() < page.limit() || bytes < OUTLINE_BYTES_MAX)) {
                positions.add(changes.position());
                bytes += POSITION_BYTES + positions.getLast().bytes().length;
            }
        }
        var outline = new Outline(tally.counts(), selected, first, List.copyOf(positions));
        if (selected > (long) first + page.limit()) {
            Map<String, ?> types = outline.counts().byType();
            slot.keep(outline, bytes + HeapSize.of(List.of(types, types.keySet())));
        }
        return outline;
    }

    private static @Nullable Change next(Change.Cursor changes) {
        ResourceAccount account = ResourceAccount.current();
        return changes.next(bytes -> {
            account.checkpoint();
            account.reserve(bytes);
        });
    }

    /** Omits system rows except stored queries: an import's baseline can have hidden values. */
    private static boolean isShown(Change change) {
        String type = change.key().type();
        return RowViews.isShown(change) && (type.equals(Schema.QUERIES) || !Schema.isSystem(type));
    }

    private static boolean isSelected(Change change, Difference.Selection page) {
        String declared =
                change instanceof Change.OfEdge edge
                        ? edge.after().or(edge::before).orElseThrow().type().declaredName()
                        : change.key().type();
        return page.kind().orElse(change.kind()) == change.kind()
                && page.type().stream()
                        .allMatch(
                                name -> name.equals(declared) || name.equals(change.key().type()));
    }
}
