package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.branch.DeletedAnnotations;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.load.LoadedRows.Match;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.DegreeLimit;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.Constraints;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.graph.write.UnreadRows;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Validates the sorted rows of a load or a large merge, and passes the resulting changes to a
 * {@link BulkLoadSink}.
 *
 * <p>A transaction checks constraints by point reads, and keeps what it has read. Here each check
 * is a sort-merge join instead, so memory does not depend on the number of rows. {@link #write}
 * makes these passes:
 *
 * <ol>
 *   <li>Nodes, joined with the stored ones ({@link LoadedRows}). {@link LoadedNodes} records which
 *       exist afterwards.
 *   <li>Relationships by source, joined with the stored relationships and with their source nodes
 *       ({@link EndpointCheck}).
 *   <li>Inserted and deleted relationships by target, joined with their target nodes. This writes
 *       the index of incoming relationships.
 *   <li>The ids that an open graph retires.
 *   <li>The degrees ({@link BulkCardinalityCheck}) and unique values ({@link BulkUniqueCheck}) that
 *       the passes have collected.
 * </ol>
 *
 * <p>A violation stops nothing, so that one answer has all problems, and invalid rows can reach the
 * sink. The caller publishes only if there are no violations and no {@link #outdated} rows. An
 * instance writes once, on one thread.
 */
public final class LoadWriter implements AutoCloseable {
    private final BulkLoadSink target;
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final LoadRequest.Limits limits;
    private final boolean retiresIds;
    private final Input input;
    private final Violations violations;
    private final LoadedNodes nodes;
    private final BulkUniqueCheck uniques;
    private final BulkCardinalityCheck degrees;
    private final IndexedRowWriter rowWriter;
    private final DeletedAnnotations annotations;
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
     *     relationship
     * @param deleted gets the values of each deleted row
     * @param merge present if the rows are the result of a merge
     */
    public record Input(
            SourceLocations locations,
            Optional<String> sync,
            UnreadRows unread,
            LongConsumer progress,
            Consumer<Map<Integer, Object>> deleted,
            Optional<Merge> merge) {}

    /**
     * The rows of a merge are complete: each is written, and none retires an id or deletes a
     * relationship implicitly. Its schema can also be new to the branch.
     *
     * @param limits those that the stored nodes did not have to obey
     * @param rebuilt by type, the unique rules whose entries must be built
     * @param isRewritten whether a type can have stale rows, which lack their ends
     */
    public record Merge(
            List<DegreeLimit> limits,
            IntFunction<List<Constraint.Unique>> rebuilt,
            IntPredicate isRewritten) {}

    /**
     * @param target receives the changes
     */
    public LoadWriter(
            BulkLoadSink target,
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            GraphContext context,
            Input input,
            Violations violations) {
        this.target = target;
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        limits = context.loads();
        retiresIds = context.policy().origin().isEmpty();
        this.input = input;
        this.violations = violations;
        nodes = new LoadedNodes(limits.folder());
        uniques = new BulkUniqueCheck(branchOverlay, rowMapper, limits, violations);
        degrees =
                new BulkCardinalityCheck(
                        branchOverlay, rowMapper, limits, violations::add, input.locations());
        Reader top = branchOverlay.top().reader();
        annotations = new DeletedAnnotations(context.policy(), top, branchOverlay.space());
        rowWriter =
                new IndexedRowWriter(
                        input.merge().isPresent()
                                ? Ownership.of(context.policy(), top, branchOverlay.space())
                                : Ownership.ofWrites(context, top, branchOverlay.space()),
                        target,
                        branchOverlay,
                        uniques,
                        degrees,
                        rowMapper.pending(),
                        violations::add);
        incoming = new ExternalSorter(limits.folder(), limits.partBytes());
        types = LoadedTypes.of(branchOverlay, rowMapper, input.locations());
        retired = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /**
     * Makes all passes.
     *
     * @param sorted rows in the form of {@link LoadedRow}
     */
    public void write(Iterator<KeyedBytes> sorted) {
        try (var loaded =
                new LoadedRows(
                        sorted, branchOverlay, rowMapper, limits, input.sync(), violations)) {
            for (LoadedType type : types.nodes()) {
                for (var next = loaded.peek(type); next != null; next = loaded.peek(type)) {
                    Change.Kind kind = writeRow(loaded.take(next));
                    nodes.add(next, kind);
                    if (kind == Change.Kind.DELETED && input.merge().isEmpty()) {
                        loaded.cascade(next);
                    }
                }
            }
            for (LoadedType type : types.edges()) {
                writeBySource(type, loaded);
            }
            assert loaded.isExhausted() : "the load has rows of a type that the schema lacks";
            outdated = loaded.outdated();
        }
        writeByTarget();
        finish();
    }

    /** The same for a first load, whose rows need no join. */
    void write(RankedRows rows) {
        for (LoadedType type : types.all()) {
            boolean hasMinimum =
                    rowMapper.minima().stream()
                            .anyMatch(limit -> limit.end().number() == type.type().number());
            rows.rows(
                    type,
                    true,
                    row -> {
                        Change.Kind kind = writeRow(new Match(row, Optional.empty(), false));
                        if (hasMinimum) {
                            nodes.add(row, kind);
                        }
                    });
            addDegrees(type, true, rows);
        }
        Key prefix = branchOverlay.space().incomingPrefix();
        for (LoadedType type : types.edges()) {
            rows.targets(
                    type,
                    key -> {
                        step();
                        target.put(prefix.with(key, 0, key.length), BranchOverlay.PRESENT);
                    });
            addDegrees(type, false, rows);
        }
        finish();
    }

    /** Counts the new relationships at each node, if their type has a limit. */
    private void addDegrees(LoadedType type, boolean outgoing, RankedRows rows) {
        if (!(type.type() instanceof EdgeType edge) || !edge.cardinality(outgoing).isLimited()) {
            return;
        }
        var degree =
                new Object() {
                    @Nullable LoadedRow first;
                    long count;

                    void end() {
                        if (first != null) {
                            degrees.add(
                                    edge,
                                    outgoing,
                                    first.end(outgoing),
                                    count,
                                    0,
                                    first.encodedLocation());
                        }
                    }
                };
        rows.rows(
                type,
                outgoing,
                row -> {
                    if (degree.first == null
                            || !Arrays.equals(degree.first.end(outgoing), row.end(outgoing))) {
                        ResourceAccount.current().checkpoint();
                        degree.end();
                        degree.first = row;
                        degree.count = 0;
                    }
                    degree.count++;
                });
        degree.end();
    }

    private void finish() {
        retireIds();
        input.merge().ifPresent(this::addNewRules);
        if (input.unread().isEmpty()) {
            degrees.check(nodes);
        }
        uniques.write(target);
        target.finish();
    }

    private void addNewRules(Merge merge) {
        merge.limits().forEach(limit -> degrees.addAll(limit, nodes));
        for (LoadedType type : types.all()) {
            merge.rebuilt()
                    .apply(type.type().number())
                    .forEach(unique -> uniques.rebuild(type.rows(), unique, target));
        }
    }

    /**
     * The keys of rows whose {@code ifVersion} does not match. Such a load must not be published.
     */
    List<String> outdated() {
        return outdated;
    }

    public Counts counts() {
        return types.counts();
    }

    /** What the rows have deleted of other writers, if they are those of a source. */
    public DeletedAnnotations annotations() {
        return annotations;
    }

    /** The changes of the counters. */
    public Map<Key, Long> deltas() {
        return types.deltas(branchOverlay.space());
    }

    private void step() {
        if (++steps % limits.progressRows() == 0) {
            input.progress().accept(steps);
        }
    }

    /**
     * Writes a row with its indexes, if it changes.
     *
     * @return whether the row is new, exists before and after, or is deleted
     */
    private Change.Kind writeRow(Match match) {
        step();
        if (input.merge().isPresent()) {
            return writeMerged(match);
        }
        TypeRowCodec type = match.row().type().rows();
        boolean isNew = match.before().isEmpty();
        if (rowMapper.schema().isOpen() && type.type().name().equals(OpenRow.RETIRED)) {
            retired.add(match.row().key(), BranchOverlay.PRESENT);
        }
        if (match.row().isDeletion()) {
            if (!isNew) {
                Map<Integer, Object> before = type.decode(match.before().get().value());
                rowWriter.derived(match.row(), Change.Kind.DELETED, before, null);
                input.deleted().accept(before);
                annotations.add(type.type(), before);
                retire(match.row(), before, null);
            }
            return Change.Kind.DELETED;
        }
        Change.Kind kind = isNew ? Change.Kind.INSERTED : Change.Kind.UPDATED;
        if (match.row().isRefused()) {
            // The corrected row can give up its unique values.
            match.before()
                    .ifPresent(entry ->
                            uniques.add(
                                    match.row(),
                                    match.row().ref(),
                                    type.decode(entry.value()),
                                    null));
            return kind;
        }
        LoadedRow row = completed(match);
        if (!isNew && Arrays.equals(match.before().get().value(), row.row())) {
            return kind;
        }
        if (isNew && rowWriter.isPlain(type)) {
            rowWriter.plain(row, kind);
            return kind;
        }
        if (isNew && row.isValidated() && rowWriter.hasOnlySchemaRules(type)) {
            rowWriter.plain(row, kind);
            uniques.addValidated(row);
            return kind;
        }
        Map<Integer, Object> after = type.decode(row.row());
        Map<Integer, Object> before =
                match.before().map(entry -> type.decode(entry.value())).orElse(null);
        if (!after.equals(before)) {
            rowWriter.derived(row, kind, before, after);
            retire(row, before, after);
        }
        return kind;
    }

    private Change.Kind writeMerged(Match match) {
        LoadedRow row = match.row();
        TypeRowCodec type = row.type().rows();
        Change.Kind kind =
                row.isDeletion()
                        ? Change.Kind.DELETED
                        : match.before().isEmpty() ? Change.Kind.INSERTED : Change.Kind.UPDATED;
        if (row.isDeletion() && annotations.covers(type.type())) {
            match.before()
                    .ifPresent(entry -> annotations.add(type.type(), type.decode(entry.value())));
        }
        if (rowWriter.isPlain(type)) {
            rowWriter.plain(row, kind);
        } else {
            rowWriter.derived(
                    row,
                    kind,
                    match.before().map(entry -> type.decode(entry.value())).orElse(null),
                    row.isDeletion() ? null : type.decode(row.row()));
        }
        return kind;
    }

    /**
     * The complete row: properties that it does not have are taken from the stored row or from the
     * defaults.
     */
    private LoadedRow completed(Match match) {
        LoadedRow row = match.row();
        if (!row.isPartial() || (row.isComplete() && match.before().isEmpty())) {
            return row;
        }
        TypeRowCodec type = row.type().rows();
        Map<Integer, @Nullable Object> given = row.given();
        if (match.before().isPresent()) {
            byte[] before = match.before().get().value();
            return row.whole(
                    type.encode(
                            TypedRow.applied(
                                    type.check(),
                                    type.decode(before),
                                    given,
                                    row.location(),
                                    violations)));
        }
        return switch (type.check().complete(given, row.location())) {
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
        if (retiresIds && before != null && row.type().rows().isOpen()) {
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
                rowWriter.plain(
                        LoadedRow.read(
                                type,
                                new KeyedBytes(
                                        first.key(),
                                        LoadedRow.value(
                                                RowOperation.INSERT,
                                                LoadedRow.mergeLocation(),
                                                false,
                                                false,
                                                row))),
                        Change.Kind.INSERTED);
            }
        }
    }

    /** Writes all relationships of a type, ordered by source. */
    private void writeBySource(LoadedType type, LoadedRows loaded) {
        var edgeType = (EdgeType) type.type();
        var check = new EndpointCheck(branchOverlay, edgeType.from(), nodes);
        boolean canBeStale =
                input.merge()
                        .filter(merge -> merge.isRewritten().test(edgeType.number()))
                        .isPresent();
        LoadedRow next = loaded.peek(type);
        while (next != null) {
            LoadedRow first = next;
            byte[] from = first.from();
            boolean exists = check.exists(from);
            long inserted = 0;
            long deleted = 0;
            while (next != null && first.hasSourceOf(next)) {
                Match match = loaded.take(next);
                Change.Kind kind = writeRow(match);
                boolean isDeleted = kind == Change.Kind.DELETED;
                boolean changesDegree = match.before().isPresent() == isDeleted;
                if (changesDegree) {
                    inserted += isDeleted ? 0 : 1;
                    deleted += isDeleted ? 1 : 0;
                }
                // the input can keep a relationship whose target it deletes, which the next pass
                // reports
                if (changesDegree || ((match.hasDeletedEnd() || canBeStale) && !isDeleted)) {
                    incoming.add(next.byTarget(), EdgeByTarget.value(kind, next.encodedLocation()));
                }
                if (!exists && !isDeleted) {
                    reportMissingEnd((EdgeRef) next.ref(), true, next.location());
                }
                next = loaded.peek(type);
            }
            if (exists) {
                degrees.add(edgeType, true, from, inserted, deleted, first.encodedLocation());
            }
        }
    }

    private void reportMissingEnd(EdgeRef edge, boolean source, String location) {
        if (!input.unread().canHave(rowMapper.schema().edge(edge.type()).end(source))) {
            violations.add(Constraints.endMissing(location, rowMapper, edge, source));
        }
    }

    /**
     * Writes all new and deleted relationships again, ordered by target, and the relationships of
     * deleted nodes.
     */
    private void writeByTarget() {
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
                long inserted = 0;
                long deleted = 0;
                while (next != null && next.isOf(type) && first.hasTargetOf(next, type)) {
                    step();
                    Key entry = prefix.with(next.key(), 0, next.key().length);
                    switch (next.kind()) {
                        case DELETED -> {
                            deleted++;
                            target.remove(entry);
                        }
                        case INSERTED -> {
                            inserted++;
                            target.put(entry, BranchOverlay.PRESENT);
                        }
                        case UPDATED -> {}
                    }
                    if (!exists && next.kind() != Change.Kind.DELETED) {
                        reportMissingEnd(
                                next.edge(),
                                false,
                                input.locations()
                                        .decode(next.location(), 0, next.location().length));
                    }
                    next = EdgeByTarget.read(sorted);
                }
                if (exists) {
                    degrees.add(edgeType, false, to, inserted, deleted, first.location());
                }
            }
        }
        assert next == null : "a relationship is missing from the index of incoming relationships";
    }

    /**
     * A relationship in the order of its target.
     *
     * @param key from {@link LoadedRow#byTarget}
     * @param value from {@link #value}
     */
    private record EdgeByTarget(byte[] key, byte[] value) {
        private static final List<Change.Kind> KINDS = List.of(Change.Kind.values());

        static byte[] value(Change.Kind kind, byte[] encodedLocation) {
            var value = new byte[1 + encodedLocation.length];
            value[0] = (byte) KINDS.indexOf(kind);
            System.arraycopy(encodedLocation, 0, value, 1, encodedLocation.length);
            return value;
        }

        Change.Kind kind() {
            return KINDS.get(value[0]);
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
            return LoadedRow.nodeKeyAt(key, type.number().length);
        }

        boolean hasTargetOf(EdgeByTarget other, LoadedType type) {
            int end = Tuple.end(key, type.number().length);
            return end <= other.key.length && Arrays.equals(key, 0, end, other.key, 0, end);
        }

        EdgeRef edge() {
            return LoadedRow.edgeByTarget(key);
        }

        byte[] location() {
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
