package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.DerivedValues;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.branch.RowFields;
import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitCodec.ChangedKey;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two views of a graph. Rows that neither side has changed since their common state are
 * not read, so the cost depends on the number of changes and not on the size of the graph. The
 * first page compares them all, and leaves a {@link ReadAhead} for the next ones.
 */
public final class Differences {
    private static final int SEEN_BYTES = 64;
    private static final int KEY_BYTES = 40;

    private final GraphContext graphContext;

    public Differences(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /** What the pages of one list have in common. */
    private record Subject(
            DerivedValues.State from,
            DerivedValues.State to,
            Optional<String> type,
            Optional<Change.Kind> kind) {}

    /**
     * What a comparison of all changed rows leaves for the following pages, which then read only
     * their own rows.
     *
     * @param counted whether it has reached the last row
     */
    private record ReadAhead(Counts counts, boolean counted, ReadAheadWindow<Key, Key> positions) {}

    public Difference between(
            ViewAddress first, ViewAddress second, Difference.Selection selection) {
        try (var from = BranchSnapshot.open(graphContext, first);
                var to = BranchSnapshot.open(graphContext, second)) {
            var pair = new Pair(from, to, false, false);
            var subject = new Subject(state(from), state(to), selection.type(), selection.kind());
            var slot = graphContext.derived().slot(graphContext.id(), ReadAhead.class, subject);
            return slot.get()
                    .flatMap(ahead -> comparePage(pair, selection, ahead))
                    .orElseGet(() -> compareAll(pair, selection, slot));
        }
    }

    private DerivedValues.State state(BranchSnapshot view) {
        return DerivedValues.State.of(
                new Commit.Lineage(
                        view.branch().schemaVersion(),
                        ErasedRows.epoch(view.now(), graphContext.id()),
                        view.layers().lineage().asOf(view.layers().head())));
    }

    /** Empty if the page is not within what was read ahead. */
    private static Optional<Difference> comparePage(
            Pair pair, Difference.Selection selection, ReadAhead ahead) {
        Optional<SortedMap<Key, Key>> positions = ahead.positions().following(selection.position());
        if (positions.isEmpty()) {
            return Optional.empty();
        }
        var page = new ChangePage(selection);
        for (var rest = positions.get().keySet().iterator(); rest.hasNext() && !page.hasMore(); ) {
            Ref ref = ChangePage.ref(rest.next());
            Change change = pair.compare(ref);
            // an erasure that is under way can have removed the row
            if (change != null) {
                page.add(ref, change.kind(), pair.schemaOf(ref), () -> change);
            }
        }
        return page.hasMore() || (ahead.counted() && ahead.positions().reachesEnd())
                ? Optional.of(pair.difference(ahead.counts(), ahead.counted(), page))
                : Optional.empty();
    }

    private static Difference compareAll(
            Pair pair, Difference.Selection selection, DerivedValues.Slot<ReadAhead> slot) {
        var page = new ChangePage(selection);
        var tally = new Counts.Tally();
        var ahead =
                new ReadAheadWindow<Key, Key>(
                        selection.position(), key -> KEY_BYTES + key.bytes().length);
        boolean isPaged = selection.limit() > 0 && selection.limit() < History.KEYS_MAX;
        if (isPaged) {
            page.onSelected((position, _) -> ahead.add(position, () -> position));
        }
        Ref ref = pair.nextRef(_ -> {});
        for (;
                ref != null && !(page.hasMore() && pair.seen.size() > History.KEYS_MAX);
                ref = pair.nextRef(_ -> {})) {
            History.refuseTooMany(pair.seen.size());
            Change change = pair.compare(ref);
            if (change != null) {
                tally.add(change.key().type(), change.kind());
                page.add(ref, change.kind(), pair.schemaOf(ref), () -> change);
            }
        }
        if (isPaged && page.hasMore()) {
            Counts counts = tally.counts();
            slot.keep(
                    new ReadAhead(counts, ref == null, ahead),
                    ahead.bytes()
                            + HeapSize.of(List.of(counts.byType(), counts.byType().keySet())));
        }
        return pair.difference(tally.counts(), ref == null, page);
    }

    /** See {@code Graph.candidates} and {@code Graph.storedChanges}. */
    public Change.Cursor candidates(
            ViewAddress first, ViewAddress second, boolean showsRecreation) {
        var from = BranchSnapshot.open(graphContext, first);
        try {
            return new Pair(from, BranchSnapshot.open(graphContext, second), true, showsRecreation);
        } catch (RuntimeException | Error e) {
            from.close();
            throw e;
        }
    }

    /** Two views, and the rows that can differ between them. */
    private final class Pair implements Change.Cursor {
        private final BranchSnapshot from;
        private final BranchSnapshot to;
        private final RowMapper before;
        private final RowMapper after;
        private final SeenRefs seen = new SeenRefs();
        private @Nullable Iterator<Ref> refs;
        private @Nullable Ref last;

        /** Whether names count, so that rows with equal stored values can differ. */
        private final boolean byName;

        private final boolean showsRecreation;

        Pair(BranchSnapshot from, BranchSnapshot to, boolean byName, boolean showsRecreation) {
            this.showsRecreation = showsRecreation;
            this.from = from;
            this.to = to;
            this.byName = byName;
            this.before = graphContext.rows(from.branch().schemaVersion());
            this.after = graphContext.rows(to.branch().schemaVersion());
        }

        Schema schemaOf(Ref ref) {
            return namer(ref, before, after).schema();
        }

        Difference difference(Counts counts, boolean counted, ChangePage page) {
            return new Difference(
                    from.layers().head(),
                    to.layers().head(),
                    counts,
                    counted,
                    page.changes(),
                    page.hasMore(),
                    page.next());
        }

        /** Each row once; null at the end. */
        @Nullable Ref nextRef(LongConsumer step) {
            if (refs == null) {
                CommitTimestamp common = from.layers().lineage().commonUntil(to.layers().lineage());
                refs =
                        flat(
                                        List.of(
                                                logged(from, common),
                                                logged(to, common),
                                                redefined(from, before.schema(), after.schema()),
                                                redefined(to, after.schema(), before.schema())),
                                        each -> each)
                                .iterator();
            }
            while (refs.hasNext()) {
                Ref ref = refs.next();
                boolean isNew = !ref.isHidden() && seen.add(ref);
                step.accept(isNew ? SEEN_BYTES : 0);
                if (isNew) {
                    return ref;
                }
            }
            return null;
        }

        /**
         * The rows of a view whose type was converted or dropped on the way, or has got a property
         * with a filler: no log lists them.
         */
        private Iterable<Ref> redefined(BranchSnapshot view, Schema own, Schema other) {
            SchemaHistory history = graphContext.history();
            var types = new LinkedHashSet<>(history.unreadable(other, own));
            Stream.<EntityType>concat(own.nodes().stream(), own.edges().stream())
                    .filter(type -> SchemaHistory.hasNewFiller(other, type))
                    .forEach(types::add);
            if (byName) {
                types.addAll(history.redefined(own, other));
                types.addAll(own.relabelledIn(other));
            }
            return flat(
                    types,
                    type ->
                            flat(
                                    view.layers().scan(space -> space.rows(type)),
                                    entry -> List.of(GraphKeys.ref(type, entry.key()))));
        }

        @Nullable Change compare(Ref ref) {
            Side old = side(from, before, ref);
            Side stored = side(to, after, ref);
            Side now =
                    showsRecreation && isRecreated(ref, old, stored)
                            ? stored
                            : stored.aligned(ref, old);
            boolean isSame =
                    byName ? old.values() == null && now.values() == null : old.isSameAs(ref, now);
            return isSame ? null : change(ref, old, now);
        }

        private boolean isRecreated(Ref ref, Side old, Side now) {
            return old.values() != null
                    && now.values() != null
                    && after.of(ref).isOpen()
                    && !new Incarnations(
                                    _ -> null,
                                    from.layers(),
                                    to.layers(),
                                    after,
                                    Optional.empty(),
                                    ref)
                            .continues(now.values(), old.values());
        }

        @Override
        public @Nullable Change next(LongConsumer step) {
            for (Ref ref = nextRef(step); ref != null; ref = nextRef(step)) {
                Change change = compare(ref);
                if (change != null) {
                    last = ref;
                    return change;
                }
            }
            return null;
        }

        @Override
        public Key position() {
            return ChangePage.position(Objects.requireNonNull(last));
        }

        @Override
        public @Nullable Change at(Key position) {
            return compare(ChangePage.ref(position));
        }

        @Override
        public void close() {
            try (from) {
                to.close();
            }
        }
    }

    /** The keys that the commits of a view have changed after a timestamp. */
    private static Iterable<Ref> logged(BranchSnapshot view, CommitTimestamp after) {
        return flat(
                view.layers().lineage().since(after),
                segment -> {
                    Layer layer = view.layers().layer(segment);
                    BranchKeys space = layer.space();
                    Iterable<List<ChangedKey>> chunks =
                            flat(
                                    layer.reader()
                                            .appended(space.commit(after), after, space.log().to()),
                                    commit ->
                                            CommitCodec.changedChunks(
                                                    layer.reader(), space, commit));
                    return flat(chunks, chunk -> chunk.stream().map(ChangedKey::ref).toList());
                });
    }

    /** The iterator of {@link Stream#flatMap} would buffer each inner sequence. */
    private static <A, B> Iterable<B> flat(Iterable<A> outer, Function<A, Iterable<B>> inner) {
        return () ->
                new Iterator<>() {
                    private final Iterator<A> rest = outer.iterator();
                    private Iterator<B> current = Collections.emptyIterator();

                    @Override
                    public boolean hasNext() {
                        while (!current.hasNext() && rest.hasNext()) {
                            current = inner.apply(rest.next()).iterator();
                        }
                        return current.hasNext();
                    }

                    @Override
                    public B next() {
                        var _ = hasNext();
                        return current.next();
                    }
                };
    }

    /** The row on one side; without an entry if it does not exist there. */
    private record Side(
            RowMapper rows, Optional<Entry> entry, @Nullable Map<Integer, Object> values) {
        /** Whether the values are equal, or only converted to the same ones. */
        boolean isSameAs(Ref ref, Side other) {
            Map<Integer, Object> others = other.values();
            if (values == null
                    || others == null
                    || rows.schema().version() == other.rows().schema().version()) {
                return Objects.equals(values, others);
            }
            EntityType type = other.rows().of(ref).type();
            return RowFields.comparable(rows.of(ref).type(), values, type)
                    .equals(RowFields.comparable(type, others, type));
        }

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

    private static Change change(Ref ref, Side before, Side after) {
        Change.Kind kind =
                before.entry().isEmpty()
                        ? Change.Kind.INSERTED
                        : after.entry().isEmpty() ? Change.Kind.DELETED : Change.Kind.UPDATED;

        RowMapper rowMapper = namer(ref, before.rows(), after.rows());
        return switch (ref) {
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
        };
    }
}
