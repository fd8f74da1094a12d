package dev.hedgerow.core.row;

import dev.hedgerow.api.History;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MaskedRows;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two views without hidden properties. A row that differs only in those is
 * neither listed nor counted, so a position is an offset, and each page reads all changes.
 */
public record MaskedDiff(Engine engine, Graph graph) {
    public History.Diff between(ViewAddress from, ViewAddress to, Difference.Selection page) {
        int first = Parameters.integer("after", page.after(), 0, Integer.MAX_VALUE / 2, 0);
        ResourceAccount account = ResourceAccount.current();
        var counts = new Counts.Tally();
        var listed = new ArrayList<Change>();
        long selected = 0;
        try (GraphView before = graph.view(from);
                GraphView after = graph.view(to);
                Change.Cursor changes = graph.candidates(before.address(), after.address())) {
            var rows = new MaskedRows(new GraphMarks(engine.graphs()).of(graph.id()));
            for (Change stored = next(changes); stored != null; stored = next(changes)) {
                Change change = rows.change(stored).filter(MaskedDiff::isShown).orElse(null);
                if (change == null) {
                    continue;
                }
                counts.add(change.key().type(), change.kind());
                if (isSelected(change, page)
                        && selected++ >= first
                        && listed.size() < page.limit()) {
                    account.reserve(change.heapBytes());
                    listed.add(change);
                }
            }
            var captions =
                    new Captions(GraphSettings.captions(engine.store(), graph.id()), rows.hidden());
            long end = (long) first + listed.size();
            return new History.Diff(
                    graph.entry().name(),
                    before.commit().toString(),
                    after.commit().toString(),
                    GraphViews.counts(counts.counts()),
                    true,
                    RowViews.changes(listed, captions, List.of(after, before)),
                    selected > end,
                    selected > end ? Optional.of(Long.toString(end)) : Optional.empty(),
                    Optional.empty());
        }
    }

    private static @Nullable Change next(Change.Cursor changes) {
        ResourceAccount account = ResourceAccount.current();
        return changes.next(bytes -> {
            account.checkpoint();
            account.reserve(bytes);
        });
    }

    /** The baseline of an import has the values of its file. */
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
