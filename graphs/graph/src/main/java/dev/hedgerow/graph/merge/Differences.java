package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.migration.SchemaHistory;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader.Entry;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two views of a graph. Rows that neither side has changed since their common state are
 * not read, so the cost depends on the number of changes and not on the size of the graph.
 */
public final class Differences {
    private final GraphContext graphContext;

    public Differences(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    public Difference between(
            ViewAddress first, ViewAddress second, Difference.Selection selection) {
        try (var from = BranchSnapshot.open(graphContext, first);
                var to = BranchSnapshot.open(graphContext, second)) {
            CommitTimestamp common = MergeBase.commonUntil(from.lineage(), to.lineage());
            RowMapper before = graphContext.rows(from.branch().schemaVersion());
            RowMapper after = graphContext.rows(to.branch().schemaVersion());
            var seen = new SeenRefs();
            var page = new ChangePage(selection);
            var tally = new Counts.Tally();
            Predicate<Ref> look =
                    ref -> {
                        if (!seen.add(ref)) {
                            return true;
                        }
                        if (page.hasMore() && seen.size() > History.KEYS_MAX) {
                            return false;
                        }
                        History.refuseTooMany(seen.size());
                        Side old = side(from, before, ref);
                        change(ref, old, side(to, after, ref).aligned(ref, old))
                                .ifPresent(change -> {
                                    tally.add(change.key().type(), change.kind());
                                    RowMapper rows = namer(ref, before, after);
                                    page.add(ref, change.kind(), rows.schema(), () -> change);
                                });
                        return true;
                    };
            boolean counted =
                    History.eachChangedSince(from.layers(), common, look)
                            && History.eachChangedSince(to.layers(), common, look)
                            && eachRedefined(from, to, look)
                            && eachRedefined(to, from, look);
            return new Difference(
                    from.layers().head(),
                    to.layers().head(),
                    tally.counts(),
                    counted,
                    page.changes(),
                    page.hasMore(),
                    page.next());
        }
    }

    /**
     * The rows of a view whose type was converted or dropped on the way, or has got a property with
     * a filler: no log lists them.
     */
    private boolean eachRedefined(BranchSnapshot view, BranchSnapshot other, Predicate<Ref> more) {
        Schema stored = graphContext.rows(other.branch().schemaVersion()).schema();
        Schema own = graphContext.rows(view.branch().schemaVersion()).schema();
        var types = new LinkedHashSet<>(graphContext.history().unreadable(stored, own));
        Stream.<EntityType>concat(own.nodes().stream(), own.edges().stream())
                .filter(type -> SchemaHistory.hasNewFiller(stored, type))
                .forEach(types::add);
        for (EntityType type : types) {
            for (Entry entry : view.layers().scan(space -> space.rows(type))) {
                if (!more.test(GraphKeys.ref(type, entry.key()))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The row on one side; without an entry if it does not exist there. */
    private record Side(
            RowMapper rows, Optional<Entry> entry, @Nullable Map<Integer, Object> values) {
        /** Branches that have created one entity have two incarnations, which no query can see. */
        Side aligned(Ref ref, Side other) {
            Map<Integer, Object> aligned =
                    values != null && rows.of(ref).isOpen()
                            ? Incarnations.as(other.values(), values)
                            : null;
            return aligned == null || aligned.equals(values)
                    ? this
                    : new Side(
                            rows,
                            entry.map(old ->
                                    new Entry(old.key(), rows.encode(ref, aligned), old.stamp())),
                            aligned);
        }
    }

    private static Side side(BranchSnapshot open, RowMapper rowMapper, Ref ref) {
        if (rowMapper.schema().find(ref.type()).isEmpty()) {
            return new Side(rowMapper, Optional.empty(), null);
        }
        Optional<Entry> entry = open.layers().get(space -> space.row(ref));
        return new Side(
                rowMapper,
                entry,
                entry.map(found -> rowMapper.values(ref, found.value())).orElse(null));
    }

    /**
     * The second view's names if it has the type, so that a renamed type has one name in the
     * result.
     */
    private static RowMapper namer(Ref ref, RowMapper before, RowMapper after) {
        return after.schema().find(ref.type()).isPresent() ? after : before;
    }

    private static Optional<Change> change(Ref ref, Side before, Side after) {
        if (Objects.equals(before.values(), after.values())) {
            return Optional.empty();
        }
        Change.Kind kind =
                before.entry().isEmpty()
                        ? Change.Kind.INSERTED
                        : after.entry().isEmpty() ? Change.Kind.DELETED : Change.Kind.UPDATED;

        RowMapper rowMapper = namer(ref, before.rows(), after.rows());
        return Optional.of(
                switch (ref) {
                    case NodeRef node ->
                            new Change.OfNode(
                                    kind,
                                    rowMapper.key(node),
                                    before.entry().map(entry -> before.rows().node(node, entry)),
                                    after.entry().map(entry -> rowMapper.node(node, entry)));
                    case EdgeRef edge ->
                            new Change.OfEdge(
                                    kind,
                                    rowMapper.key(edge),
                                    before.entry().map(entry -> before.rows().edge(edge, entry)),
                                    after.entry().map(entry -> rowMapper.edge(edge, entry)));
                });
    }
}
