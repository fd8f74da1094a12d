package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.load.LoadedRows.Found;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.Constraints;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks sorted rows against each other and against stored rows, and writes the changes with a bulk
 * load. Everything is read once in key order: rows together with stored rows, ends of edges
 * together with nodes ({@link EndpointCheck}), and unique values together ({@link
 * BulkUniqueCheck}). So memory does not depend on the number of rows.
 */
final class LoadWriter implements AutoCloseable {
    /** The number of steps between two progress reports. */
    private static final int STRIDE = 10_000;

    private final BulkLoadSink target;
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final LoadRequest.Limits limits;
    private final Input input;
    private final Violations violations;
    private final LoadedNodes nodes;
    private final BulkUniqueCheck uniques;
    private final BulkCardinalityCheck degrees;
    private final IndexedRowWriter puts;
    private final ExternalSorter incoming;
    private final LoadedTypes types;

    /** The keys of the ids that the load retires, with a value if it has a row for one itself. */
    private final ExternalSorter retired;

    private List<String> outdated = List.of();
    private long steps;

    /**
     * What the writer needs of a load besides its rows.
     *
     * @param sync the source location for stored rows that the load lacks, which are deleted; empty
     *     if they stay
     * @param unread the rows that are not among the sorted ones, because their key is unknown
     * @param progress gets the number of steps: one for each row, and one more for a new or deleted
     *     edge
     * @param deleted gets the values of each deleted row
     */
    record Input(
            Places places,
            Optional<String> sync,
            UnreadRows unread,
            LongConsumer progress,
            Consumer<Map<Integer, Object>> deleted) {}

    /**
     * @param target receives the changes
     */
    LoadWriter(
            BulkLoadSink target,
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            LoadRequest.Limits limits,
            Input input,
            Violations violations) {
        this.target = target;
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        this.limits = limits;
        this.input = input;
        this.violations = violations;
        nodes = new LoadedNodes(limits.folder());
        uniques = new BulkUniqueCheck(branchOverlay, rowMapper, limits, violations);
        degrees =
                new BulkCardinalityCheck(
                        branchOverlay, rowMapper, limits, violations::add, input.places());
        puts =
                new IndexedRowWriter(
                        target, branchOverlay, uniques, rowMapper.pending(), violations::add);
        incoming = new ExternalSorter(limits.folder(), limits.partBytes());
        types = LoadedTypes.of(branchOverlay, rowMapper, input.places());
        retired = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /**
     * Writes the rows to the load, unless one of them is invalid.
     *
     * @param sorted rows in the form of {@link LoadedRow}
     */
    void write(Iterator<KeyedBytes> sorted) {
        try (var loaded =
                new LoadedRows(
                        sorted, branchOverlay, rowMapper, limits, input.sync(), violations)) {
            for (LoadedType type : types.nodes()) {
                for (var next = loaded.peek(type); next != null; next = loaded.peek(type)) {
                    Change.Kind kind = put(loaded.take(next));
                    nodes.add(next, kind);
                    if (kind == Change.Kind.DELETED) {
                        loaded.deleteEdges(next);
                    }
                }
            }
            for (LoadedType type : types.edges()) {
                outgoing(type, loaded);
            }
            outdated = loaded.outdated();
        }
        incoming();
        retireIds();
        if (input.unread().isEmpty()) {
            degrees.check(nodes);
        }
        uniques.write(target);
        target.finish();
    }

    /**
     * The keys of rows whose {@code ifVersion} does not match. Such a load must not be published.
     */
    List<String> outdated() {
        return outdated;
    }

    Counts counts() {
        return types.counts();
    }

    /** The changes of the counters. */
    Map<Key, Long> deltas() {
        return types.deltas(branchOverlay.space());
    }

    private void step() {
        if (++steps % STRIDE == 0) {
            input.progress().accept(steps);
        }
    }

    /**
     * Writes a row with its indexes, if it changes.
     *
     * @return whether the row is new, exists before and after, or is deleted
     */
    private Change.Kind put(Found found) {
        step();
        TypeRowCodec type = found.row().type().rows();
        boolean isNew = found.before().isEmpty();
        if (rowMapper.schema().isOpen() && type.type().name().equals(OpenRow.RETIRED)) {
            retired.add(found.row().key(), BranchOverlay.PRESENT);
        }
        if (found.row().goes()) {
            if (!isNew) {
                Map<Integer, Object> before = type.decode(found.before().get().value());
                puts.derived(found.row(), Change.Kind.DELETED, before, null);
                input.deleted().accept(before);
                retire(found.row(), before, null);
            }
            return Change.Kind.DELETED;
        }
        Change.Kind kind = isNew ? Change.Kind.INSERTED : Change.Kind.UPDATED;
        if (found.row().isRefused()) {
            // The corrected row can give up its unique values.
            found.before()
                    .ifPresent(entry ->
                            uniques.add(
                                    found.row(),
                                    found.row().ref(),
                                    type.decode(entry.value()),
                                    null));
            return kind;
        }
        LoadedRow row = whole(found);
        if (!isNew && Arrays.equals(found.before().get().value(), row.row())) {
            return kind;
        }
        if (isNew && puts.isPlain(type)) {
            puts.plain(row, kind);
            return kind;
        }
        Map<Integer, Object> after = type.decode(row.row());
        Map<Integer, Object> before =
                found.before().map(entry -> type.decode(entry.value())).orElse(null);
        if (!after.equals(before)) {
            puts.derived(row, kind, before, after);
            retire(row, before, after);
        }
        return kind;
    }

    /**
     * The complete row: properties that it does not have are taken from the stored row or from the
     * defaults.
     */
    private LoadedRow whole(Found found) {
        LoadedRow row = found.row();
        if (!row.isPart() || (row.isComplete() && found.before().isEmpty())) {
            return row;
        }
        TypeRowCodec type = row.type().rows();
        Map<Integer, @Nullable Object> given = row.given();
        if (found.before().isPresent()) {
            byte[] before = found.before().get().value();
            return row.whole(
                    type.encode(TypedRow.updated(type.type().shape(), type.decode(before), given)));
        }
        return switch (type.check().complete(given, row.place())) {
            case RowCheck.Row(Map<Integer, @Nullable Object> values) ->
                    row.whole(type.encode(TypedRow.over(Map.of(), values)));
            case RowCheck.Refused(var refused) -> {
                refused.forEach(violations::add);
                yield row.whole(type.encode(TypedRow.over(Map.of(), given)));
            }
        };
    }

    private void retire(
            LoadedRow row,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        if (before != null && row.type().rows().isOpen()) {
            rowMapper
                    .retiredBy(row.ref(), before, after)
                    .ifPresent(id ->
                            retired.add(
                                    LoadedRow.key(rowMapper.retired(id)), BranchOverlay.TOMBSTONE));
        }
    }

    /** Retires the ids of an open graph's entities that have lost their identity. */
    private void retireIds() {
        if (!rowMapper.schema().isOpen()) {
            return;
        }
        LoadedType type =
                types.nodes().stream()
                        .filter(each -> each.type().name().equals(OpenRow.RETIRED))
                        .findFirst()
                        .orElseThrow();
        var ids = new PeekingCursor(retired.sorted());
        for (KeyedBytes first = ids.peek(); first != null; first = ids.peek()) {
            boolean isLoaded = false;
            for (KeyedBytes next = first;
                    next != null && Arrays.equals(next.key(), first.key());
                    next = ids.peek()) {
                isLoaded |= next.value().length > 0;
                ids.skip();
            }
            var ref = (Ref.NodeRef) LoadedRow.read(type, first).ref();
            if (!isLoaded && branchOverlay.get(space -> space.node(ref)).isEmpty()) {
                byte[] row =
                        type.rows()
                                .encode(
                                        Map.of(
                                                OpenRow.ID,
                                                Objects.requireNonNull(ref.key().get(0))));
                puts.plain(
                        LoadedRow.read(
                                type,
                                new KeyedBytes(
                                        first.key(), LoadedRow.value(Change.Kind.INSERTED, row))),
                        Change.Kind.INSERTED);
            }
        }
    }

    /** Writes all edges of a type, ordered by source. */
    private void outgoing(LoadedType type, LoadedRows loaded) {
        var edgeType = (EdgeType) type.type();
        var check = new EndpointCheck(branchOverlay, edgeType.from(), nodes);
        LoadedRow next = loaded.peek(type);
        while (next != null) {
            LoadedRow first = next;
            byte[] from = first.from();
            boolean exists = check.exists(from);
            long fresh = 0;
            long deleted = 0;
            while (next != null && first.leavesWhere(next)) {
                Found found = loaded.take(next);
                Change.Kind kind = put(found);
                boolean goes = kind == Change.Kind.DELETED;
                if (found.before().isPresent() == goes) {
                    fresh += goes ? 0 : 1;
                    deleted += goes ? 1 : 0;
                    incoming.add(next.byTarget(), EdgeByTarget.value(kind, next.placeText()));
                } else if (found.orphan() && !goes) {
                    incoming.add(next.byTarget(), EdgeByTarget.value(kind, next.placeText()));
                }
                if (!exists && !goes) {
                    missing((EdgeRef) next.ref(), true, next.place());
                }
                next = loaded.peek(type);
            }
            if (exists) {
                degrees.add(edgeType, true, from, fresh, deleted, first.placeText());
            }
        }
    }

    private void missing(EdgeRef edge, boolean source, String place) {
        if (!input.unread().canHave(rowMapper.schema().edge(edge.type()).end(source))) {
            violations.add(Constraints.endMissing(place, rowMapper, edge, source));
        }
    }

    /**
     * Writes all new and deleted edges again, ordered by target, and the edges of deleted nodes.
     */
    private void incoming() {
        Iterator<KeyedBytes> sorted = incoming.sorted();
        Key prefix = branchOverlay.space().incomingPrefix();
        EdgeByTarget next = EdgeByTarget.read(sorted);
        for (LoadedType type : types.edges()) {
            var edgeType = (EdgeType) type.type();
            var check = new EndpointCheck(branchOverlay, edgeType.to(), nodes);
            while (next != null && next.isOf(type)) {
                EdgeByTarget first = next;
                byte[] to = first.to(type);
                boolean exists = check.exists(to);
                long fresh = 0;
                long deleted = 0;
                while (next != null && next.isOf(type) && first.entersWhere(next, type)) {
                    step();
                    Key entry = prefix.with(next.key(), 0, next.key().length);
                    switch (next.kind()) {
                        case DELETED -> {
                            deleted++;
                            target.remove(entry);
                        }
                        case INSERTED -> {
                            fresh++;
                            target.put(entry, BranchOverlay.PRESENT);
                        }
                        case UPDATED -> {}
                    }
                    if (!exists && next.kind() != Change.Kind.DELETED) {
                        missing(
                                next.edge(),
                                false,
                                input.places().decode(next.place(), 0, next.place().length));
                    }
                    next = EdgeByTarget.read(sorted);
                }
                if (exists) {
                    degrees.add(edgeType, false, to, fresh, deleted, first.place());
                }
            }
        }
    }

    /**
     * An edge in the order of its target.
     *
     * @param key from {@link LoadedRow#byTarget}
     * @param value from {@link #value}
     */
    private record EdgeByTarget(byte[] key, byte[] value) {
        static byte[] value(Change.Kind kind, byte[] placeText) {
            var value = new byte[1 + placeText.length];
            value[0] = LoadedRow.code(kind);
            System.arraycopy(placeText, 0, value, 1, placeText.length);
            return value;
        }

        Change.Kind kind() {
            return LoadedRow.kind(value);
        }

        static @Nullable EdgeByTarget read(Iterator<KeyedBytes> sorted) {
            if (!sorted.hasNext()) {
                return null;
            }
            KeyedBytes next = sorted.next();
            return new EdgeByTarget(next.key(), next.value());
        }

        boolean isOf(LoadedType type) {
            byte[] number = type.number();
            return Arrays.equals(key, 0, number.length, number, 0, number.length);
        }

        byte[] to(LoadedType type) {
            int begin = type.number().length;
            return Arrays.copyOfRange(key, begin + 1, Tuple.end(key, begin) - 1);
        }

        boolean entersWhere(EdgeByTarget other, LoadedType type) {
            int end = Tuple.end(key, type.number().length);
            return end <= other.key.length && Arrays.equals(key, 0, end, other.key, 0, end);
        }

        EdgeRef edge() {
            return LoadedRow.edgeByTarget(key);
        }

        byte[] place() {
            return Arrays.copyOfRange(value, 1, value.length);
        }
    }

    @Override
    public void close() {
        nodes.close();
        uniques.close();
        degrees.close();
        incoming.close();
        retired.close();
    }
}
