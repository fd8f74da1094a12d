package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Lineage;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The path from any commit of a graph to a view: back to their common ancestor, then forwards. Only
 * rows that the log entries on this path list can differ. Their values are read from the view, so
 * the other commit can be older than the retention.
 *
 * <p>A type or property that only the view has is empty, or has its filler, in all rows that the
 * path does not list. This does not hold if the path crosses a conversion, or goes back across a
 * drop, so then all rows of that type count as changed.
 */
public final class CommitPath {

    private static final int POINT_READS_MAX = 64;

    private final GraphContext context;
    private final BranchSnapshot view;
    private final Lineage from;
    private final Lineage to;

    /**
     * @param to the lineage of the view
     */
    public CommitPath(GraphContext context, Lineage from, BranchSnapshot view, Lineage to) {
        this.context = context;
        this.view = view;
        this.from = from;
        this.to = to;
    }

    /** See {@code Graph.lineage}. */
    public static Lineage lineage(GraphContext context, CommitTimestamp commit) {
        try (var now = context.store().snapshot()) {
            BranchRecord branch = ResolvedView.branchOf(now, context.id(), commit);
            Entry entry =
                    now.get(new BranchKeys(context.id(), branch.number()).commit(commit))
                            .orElseThrow();
            return new Lineage(
                    CommitCodec.decode(branch.name(), entry).schemaVersion(),
                    ErasedRows.epoch(now, context.id()),
                    context.lineage(branch, commit));
        }
    }

    /** Receives log entries, and returns whether to continue. */
    @FunctionalInterface
    private interface Visitor {
        boolean visit(Reader reader, BranchKeys space, Entry entry);
    }

    /** Returns false if the visitor stopped, or if the log of the first commit was deleted. */
    private boolean walk(Visitor visitor) {
        CommitTimestamp common = from.commonUntil(to);
        if (from.commit().isAfter(common)) {
            try (var now = context.store().snapshot()) {
                boolean exists =
                        RetainedBranches.find(now, context.id(), from.tip().branch()).isPresent();
                if (!exists || !walk(now, from, common, visitor)) {
                    return false;
                }
            }
        }
        return walk(reader(), to, common, visitor);
    }

    /** The types whose rows differ without being listed. */
    private List<EntityType> rewritten() {
        return context.history()
                .unreadable(
                        context.rows(from.schemaVersion()).schema(),
                        context.rows(to.schemaVersion()).schema());
    }

    private Reader reader() {
        return view.layers().top().reader();
    }

    private boolean walk(Reader reader, Lineage side, CommitTimestamp after, Visitor visitor) {
        for (Segment segment : side.tip().since(after)) {
            var space = new BranchKeys(context.id(), segment.branch());
            Key end = space.commit(segment.upTo().next());
            for (Entry entry : reader.appended(space.commit(after), after, end)) {
                if (!visitor.visit(reader, space, entry)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** See {@code GraphView.distanceFrom}. */
    public Optional<Commit.Distance> distance(long max) {
        long[] commits = {0};
        long[] rows = {rewritten().stream().mapToLong(view.layers()::count).sum()};
        boolean complete =
                rows[0] <= max
                        && walk((_, _, entry) -> {
                            rows[0] += CommitCodec.decode("", entry).counts().total();
                            return ++commits[0] + rows[0] <= max;
                        });
        return complete ? Optional.of(new Commit.Distance(commits[0], rows[0])) : Optional.empty();
    }

    /** See {@code GraphView.eachChangeFrom}. */
    public boolean eachChange(Predicate<Change> visitor) {
        RowMapper mapper = context.rows(to.schemaVersion());
        Set<Ref> nodes = new LinkedHashSet<>();
        Set<Ref> edges = new LinkedHashSet<>();
        boolean complete =
                walk((reader, space, entry) ->
                        CommitCodec.changed(
                                reader,
                                space,
                                entry,
                                key -> {
                                    Ref ref = key.ref();
                                    (ref instanceof Ref.NodeRef ? nodes : edges).add(ref);
                                    return true;
                                }));
        if (!complete) {
            return false;
        }
        for (EntityType type : rewritten()) {
            for (Entry entry : view.layers().scan(space -> space.rows(type))) {
                Ref ref = GraphKeys.ref(type, entry.key());
                (ref instanceof Ref.NodeRef ? nodes : edges).add(ref);
            }
        }
        Predicate<Ref> isDropped =
                ref -> ref.isHidden() || mapper.schema().find(ref.type()).isEmpty();
        nodes.removeIf(isDropped);
        edges.removeIf(isDropped);
        var deleted = new ArrayList<Ref>();
        return eachRow(
                        nodes,
                        (ref, row) ->
                                row.isEmpty()
                                        ? deleted.add(ref)
                                        : visitor.test(change(mapper, ref, row)))
                && eachRow(edges, (ref, row) -> visitor.test(change(mapper, ref, row)))
                && deleted.stream()
                        .allMatch(ref -> visitor.test(change(mapper, ref, Optional.empty())));
    }

    /** Reads many rows in key order, and a few by point reads, which the row cache can answer. */
    private boolean eachRow(Set<Ref> refs, BiPredicate<Ref, Optional<Entry>> visitor) {
        if (refs.size() <= POINT_READS_MAX) {
            return refs.stream()
                    .allMatch(ref -> visitor.test(ref, view.layers().get(space -> space.row(ref))));
        }
        record Sought(byte[] key, Ref ref) {}
        var byType = new TreeMap<Integer, List<Sought>>();
        for (Ref ref : refs) {
            byType.computeIfAbsent(ref.type(), _ -> new ArrayList<>())
                    .add(new Sought(ref.tuple().encode(), ref));
        }
        for (List<Sought> sought : byType.values()) {
            EntityType type = context.rows(to.schemaVersion()).of(sought.getFirst().ref()).type();
            var lookup = new SortedLookup(view.layers(), space -> space.rowPrefix(type));
            sought.sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
            for (Sought each : sought) {
                if (!visitor.test(each.ref(), lookup.get(each.key(), 0, each.key().length))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static Change change(RowMapper mapper, Ref ref, Optional<Entry> row) {
        return row.isEmpty()
                ? mapper.change(Change.Kind.DELETED, ref, null, null)
                : mapper.change(
                        Change.Kind.UPDATED, ref, null, mapper.values(ref, row.get().value()));
    }
}
