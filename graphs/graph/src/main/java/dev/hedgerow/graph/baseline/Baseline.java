package dev.hedgerow.graph.baseline;

import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.graph.load.tables.SelectedRows;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * What one dataset last read from its files, by the stored key of each row. Not thread-safe.
 *
 * <p>A large import that creates a graph would write everything twice. So its commit, which is
 * protected like a tag, is the <i>initial</i> baseline, and hidden rows store only later
 * differences. A hidden row without values is a tombstone for an initial row.
 *
 * <p>A hidden row names the schema version of its values, which are converted on read. They skip
 * the expressions of {@code @convert}, because they stand for cells of the files: cleaning a column
 * is an edit.
 */
public final class Baseline {
    // The properties of SystemTypes.BASELINE beside its key.
    private static final int VALUES = 4;
    private static final int VERSION = 5;
    private static final int OWNED = 6;
    private static final int TABLE = 7;
    private static final int ABSENT = 8;
    private static final int OUTLIVES_REMOVAL = 9;
    private static final int OVERRULED = 10;

    private static final TypeRowCodec CODEC = new TypeRowCodec(Schema.BASELINE);
    private static final int MOVED_ROW_BYTES = 400;

    private final ImportMappings mappings;
    private final RowMapper rows;
    private final String name;
    private final boolean exists;
    private final boolean isInitial;
    private final Map<List<Integer>, UnaryOperator<byte[]>> converters = new HashMap<>();
    private final Map<Integer, BiFunction<byte[], byte[], Imported>> initialRows = new HashMap<>();

    private @Nullable Set<Ref> lostEnds;

    /** What this import has changed, which later reads must see. */
    private final TreeMap<byte[], Imported> moved = new TreeMap<>(Arrays::compareUnsigned);

    /**
     * An imported node or relationship.
     *
     * @param key see {@link SortKeys#of}
     * @param values a stored row of the current schema; empty in a tombstone
     * @param table in an open graph, the table that has the row; empty in a typed one
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record Imported(
            byte[] key, byte[] values, boolean isOwned, String table, RowDecisions decisions) {
        /** A row without decisions. */
        public Imported(byte[] key, byte[] values, boolean isOwned, String table) {
            this(key, values, isOwned, table, RowDecisions.NONE);
        }

        public Imported with(byte[] otherKey, byte[] otherValues) {
            return new Imported(otherKey, otherValues, isOwned, table, decisions);
        }

        public Imported with(RowDecisions others) {
            return new Imported(key, values, isOwned, table, others);
        }

        public Imported owned() {
            return new Imported(key, values, true, table, decisions);
        }

        /** The values of its hidden row. */
        public Map<Integer, Object> stored(RowMapper rows) {
            Map<Integer, Object> row =
                    Map.of(
                            VALUES,
                            new Blob(values),
                            VERSION,
                            (long) rows.schema().version(),
                            OWNED,
                            isOwned,
                            TABLE,
                            table);
            if (decisions.equals(RowDecisions.NONE)) {
                return row;
            }
            var all = new HashMap<>(row);
            all.putAll(
                    Map.of(
                            ABSENT,
                            decisions.isAbsent(),
                            OUTLIVES_REMOVAL,
                            decisions.outlivesRemoval(),
                            OVERRULED,
                            decisions.overruled()));
            return all;
        }
    }

    /** Receives a key with its imported row and its stored row, of which at least one exists. */
    public interface Pairs {
        void accept(byte[] key, @Nullable Imported imported, byte @Nullable [] stored);
    }

    Baseline(ImportMappings mappings, String name) {
        this.mappings = mappings;
        this.rows = mappings.rows;
        this.name = name;
        exists = mappings.exists(name);
        isInitial = mappings.isInitial(name);
    }

    public boolean exists() {
        return exists;
    }

    public boolean isInitial() {
        return isInitial;
    }

    /** The hidden row for the row with a sort key. */
    public Ref.NodeRef hidden(byte[] key) {
        return new Ref.NodeRef(
                Schema.BASELINE.number(), Tuple.of(name, Tuple.decode(key).number(1), key));
    }

    /** The node or relationship that a hidden row describes. */
    public static Ref subject(Ref hidden) {
        return SortKeys.ref(hidden.tuple().bytes(2));
    }

    /**
     * A hidden row without the values of some properties, whatever their schema version. Empty if
     * it has none.
     *
     * @param strip does the same for a stored row
     */
    public static Optional<byte[]> without(
            byte[] hidden, Set<?> properties, Function<byte[], Optional<byte[]>> strip) {
        Map<Integer, Object> old = CODEC.decode(hidden);
        var row = new HashMap<>(old);
        row.computeIfPresent(
                VALUES,
                (_, values) ->
                        strip.apply(((Blob) values).bytes()).<Object>map(Blob::new).orElse(values));
        row.computeIfPresent(OVERRULED, (_, _) -> decisions(old).without(properties).overruled());
        return row.equals(old) ? Optional.empty() : Optional.of(CODEC.encode(row));
    }

    private static RowDecisions decisions(Map<Integer, Object> hidden) {
        return hidden.containsKey(ABSENT)
                ? new RowDecisions(
                        Objects.equals(hidden.get(ABSENT), true),
                        Objects.equals(hidden.get(OUTLIVES_REMOVAL), true),
                        OpenRow.names(hidden.get(OVERRULED)))
                : RowDecisions.NONE;
    }

    /** The imported row, which can be absent now; null if the baseline lacks it. */
    public @Nullable Imported get(Ref ref) {
        byte[] key = SortKeys.of(ref);
        if (!exists || moved.containsKey(key)) {
            return present(moved.get(key));
        }
        return resolve(
                ref,
                mappings.state
                        .get(space -> space.row(hidden(key)))
                        .map(row -> CODEC.decode(row.value()))
                        .orElse(null));
    }

    /** Whether the files have a row, or may have it because the initial baseline is gone. */
    public boolean mayHave(Ref ref) {
        return ifKept(
                () ->
                        Optional.ofNullable(get(ref))
                                .filter(row -> !row.decisions().isAbsent())
                                .isPresent(),
                true);
    }

    /** The same as {@link #get}, but also empty if the initial baseline is gone. */
    public Optional<Imported> find(Ref ref) {
        return ifKept(() -> Optional.ofNullable(get(ref)), Optional.empty());
    }

    private static <T> T ifKept(Supplier<T> read, T otherwise) {
        try {
            return read.get();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return otherwise;
        }
    }

    /** The imported row that the values of a hidden row, or its absence, stand for. */
    @Nullable Imported resolve(Ref ref, @Nullable Map<Integer, Object> hidden) {
        byte[] key = SortKeys.of(ref);
        if (hidden != null || !isInitial) {
            return hidden == null ? null : present(decoded(key, ref.type(), hidden));
        }
        return mappings.initial(name)
                .layers()
                .get(space -> space.row(ref))
                .map(row -> initialRows(rows.of(ref)).apply(key, row.value()))
                .orElse(null);
    }

    private static @Nullable Imported present(@Nullable Imported row) {
        return row == null || row.values().length == 0 ? null : row;
    }

    private Imported decoded(byte[] key, int type, Map<Integer, Object> hidden) {
        return new Imported(
                key,
                hidden.get(VALUES) instanceof Blob(byte[] values)
                                && hidden.get(VERSION) instanceof Long version
                        ? converter(version.intValue(), type).apply(values)
                        : BranchOverlay.TOMBSTONE,
                Objects.equals(hidden.get(OWNED), true),
                hidden.get(TABLE) instanceof String table ? table : "",
                decisions(hidden));
    }

    /** Converts the keys and stored rows of the first import, in which each label had one table. */
    private BiFunction<byte[], byte[], Imported> initialRows(TypeRowCodec type) {
        return initialRows.computeIfAbsent(
                type.type().number(),
                number -> {
                    BranchSnapshot first = mappings.initial(name);
                    UnaryOperator<byte[]> converter =
                            converter(first.branch().schemaVersion(), number);
                    var tables = new HashMap<ByteBuffer, String>();
                    try (var then = new ImportMappings(mappings.context, first.layers(), rows)) {
                        then.list().stream()
                                .flatMap(dataset -> dataset.tables().stream())
                                .filter(table ->
                                        type.isOpen()
                                                && !table.declaration().isEmpty()
                                                && table.isOfNodes()
                                                        == (type.type() instanceof NodeType))
                                .forEach(table ->
                                        tables.put(
                                                ByteBuffer.wrap(
                                                        Values.encode(
                                                                table.isOfNodes()
                                                                        ? List.of(table.label())
                                                                        : table.label())),
                                                table.name()));
                    }
                    return (key, row) ->
                            new Imported(
                                    key,
                                    converter.apply(row),
                                    true,
                                    tables.isEmpty()
                                            ? ""
                                            : Objects.requireNonNull(
                                                    tables.get(RowParts.names(row))));
                });
    }

    private UnaryOperator<byte[]> converter(int version, int number) {
        if (version == rows.schema().version() || rows.schema().isOpen()) {
            return UnaryOperator.identity();
        }
        return converters.computeIfAbsent(
                List.of(version, number),
                _ -> {
                    RowMapper old = mappings.context.rows(version);
                    EntityType from = old.schema().find(number).orElse(null);
                    EntityType to = rows.schema().find(number).orElseThrow();
                    SchemaHistory history = mappings.context.history();
                    if (from == null || history.isReadableAs(old.schema(), to)) {
                        return UnaryOperator.identity();
                    }
                    var converter = RowConverter.casting(history, version, from, to);
                    return row -> {
                        Map<Integer, Object> values = converter.convert(old.of(from).decode(row));
                        values.values().removeIf(RowConverter.Failed.class::isInstance);
                        return rows.of(to).encode(values);
                    };
                });
    }

    /** The imported rows of a type, in key order. */
    public Iterator<Imported> scan(EntityType type) {
        if (!exists || (rows.schema().isOpen() && !OpenRow.isOpen(type))) {
            return Collections.emptyIterator();
        }
        Iterator<Imported> initial =
                isInitial
                        ? scan(mappings.initial(name).layers(), type, initialRows(rows.of(type)))
                        : Collections.emptyIterator();
        Iterator<Imported> stored =
                StreamSupport.stream(
                                mappings.scan(Schema.BASELINE, Tuple.of(name, type.number()))
                                        .spliterator(),
                                false)
                        .map(row ->
                                decoded(
                                        GraphKeys.node(row.key()).key().bytes(2),
                                        type.number(),
                                        CODEC.decode(row.value())))
                        .iterator();
        List<Imported> pending =
                moved.values().stream()
                        .filter(row -> PeekingCursor.begins(row.key(), SortKeys.prefix(type)))
                        .toList();
        return new Overlay(new Overlay(initial, stored), pending.iterator());
    }

    private static Iterator<Imported> scan(
            BranchOverlay state, EntityType type, BiFunction<byte[], byte[], Imported> converter) {
        var prefix = Key.wrap(SortKeys.prefix(type));
        return StreamSupport.stream(state.scan(space -> space.rows(type)).spliterator(), false)
                .map(row ->
                        converter.apply(
                                prefix.with(row.key(), GraphKeys.BRANCH_DEPTH + 2).bytes(),
                                row.value()))
                .iterator();
    }

    /**
     * The full outer join of a type's imported rows with those of the branch, in key order.
     *
     * @param names the labels or relationship types of an open graph that matter. Other rows can be
     *     left out unless they were imported
     */
    public void join(EntityType type, Set<String> names, Pairs pairs) {
        try (var selected = new SelectedRows(mappings.context, mappings.state, type)) {
            if (rows.schema().isOpen() && selected.addAll(mappings.context, names)) {
                scan(type).forEachRemaining(row -> selected.add(row.key()));
                join(
                        scan(type),
                        selected.read()
                                .map(row -> new Imported(row.key(), row.value(), false, ""))
                                .iterator(),
                        pairs);
            } else {
                join(
                        scan(type),
                        scan(mappings.state, type, (key, row) -> new Imported(key, row, false, "")),
                        pairs);
            }
        }
    }

    private static void join(Iterator<Imported> all, Iterator<Imported> branch, Pairs pairs) {
        Imported imported = next(all);
        Imported stored = next(branch);
        while (imported != null || stored != null) {
            ResourceAccount.current().checkpoint();
            int order = compare(imported, stored);
            pairs.accept(
                    Objects.requireNonNull(order <= 0 ? imported : stored).key(),
                    order <= 0 ? imported : null,
                    stored != null && order >= 0 ? stored.values() : null);
            imported = order <= 0 ? next(all) : imported;
            stored = order >= 0 ? next(branch) : stored;
        }
    }

    public static @Nullable Imported next(Iterator<Imported> rows) {
        return rows.hasNext() ? rows.next() : null;
    }

    private static int compare(@Nullable Imported one, @Nullable Imported other) {
        return one == null
                ? 1
                : other == null ? -1 : Arrays.compareUnsigned(one.key(), other.key());
    }

    public void put(Imported row, PlannedRows out) {
        out.put(hidden(row.key()), CODEC.encode(row.stored(rows)));
    }

    public void remove(Ref ref, PlannedRows out) {
        Ref hidden = hidden(SortKeys.of(ref));
        if (resolve(ref, null) != null) {
            out.put(hidden, CODEC.encode(Map.of()));
        } else if (mappings.state.has(hidden)) {
            out.delete(hidden);
        } else {
            out.cancel(hidden);
        }
    }

    /** Follows an open graph's entity to another id, or a relationship to other ends. */
    public void move(Ref from, Ref to, PlannedRows out) {
        Imported old = get(from);
        if (old != null) {

            var values = new HashMap<>(rows.values(from, old.values()));
            values.put(OpenRow.ID, Objects.requireNonNull(to.tuple().elements().getLast()));
            values.remove(OpenRow.IDENTITY);
            Imported next = old.with(SortKeys.of(to), rows.encode(to, values));
            moved.put(old.key(), old.with(old.key(), BranchOverlay.TOMBSTONE));
            remove(from, out);
            stage(next, out);
        }
    }

    /** Writes a row that the rest of this import reads. */
    public void stage(Imported row, PlannedRows out) {
        ResourceAccount.current().reserve((long) MOVED_ROW_BYTES + row.values().length);
        moved.put(row.key(), row);
        put(row, out);
    }

    /** Whether a node is an end of an imported relationship that the branch no longer has. */
    public boolean hasLostEnd(Ref node) {
        if (lostEnds == null) {
            var ends = new HashSet<Ref>();
            for (EdgeType type : exists ? rows.schema().edges() : List.<EdgeType>of()) {
                join(
                        type,
                        Set.of(),
                        (key, imported, stored) -> {
                            if (stored == null
                                    && !Objects.requireNonNull(imported).decisions().isAbsent()
                                    && SortKeys.ref(key) instanceof Ref.EdgeRef edge) {
                                for (Ref end :
                                        List.of(
                                                rows.endOf(edge.type(), edge.from(), true),
                                                rows.endOf(edge.type(), edge.to(), false))) {
                                    if (!mappings.state.has(end) && ends.add(end)) {
                                        ResourceAccount.current().reserve(MOVED_ROW_BYTES);
                                    }
                                }
                            }
                        });
            }
            lostEnds = ends;
        }
        return lostEnds.contains(node);
    }

    /**
     * Merges a hidden row that two branches have changed, without a conflict. Where they disagree,
     * it takes their value if the merged visible row has it, and else ours.
     *
     * @param visible the result of the merge for the node or relationship
     */
    public @Nullable Map<Integer, Object> merge(
            Ref subject,
            @Nullable Map<Integer, Object> base,
            @Nullable Map<Integer, Object> ours,
            @Nullable Map<Integer, Object> theirs,
            @Nullable Map<Integer, Object> visible) {
        Imported old = resolve(subject, base);
        Imported our = resolve(subject, ours);
        Imported their = resolve(subject, theirs);
        if (our == null || their == null) {
            return (our == null) == (visible == null) ? ours : theirs;
        }
        TypeRowCodec type = rows.of(subject);
        Map<?, Object> oldParts = parts(subject, old);
        Map<?, Object> theirParts = parts(subject, their);
        Map<?, Object> result = RowParts.of(type, visible);
        var merged = new LinkedHashMap<Object, Object>(parts(subject, our));
        for (Object part : RowParts.differing(oldParts, theirParts)) {
            Object value = theirParts.get(part);
            merged.compute(
                    part,
                    (_, own) ->
                            Objects.equals(own, oldParts.get(part))
                                            || Objects.equals(value, result.get(part))
                                    ? value
                                    : own);
        }
        boolean isOwned =
                (old != null && old.isOwned() == our.isOwned()) ? their.isOwned() : our.isOwned();
        return new Imported(
                        our.key(),
                        type.encode(RowParts.row(type, merged, type.decode(our.values()))),
                        isOwned,
                        our.table(),
                        our.decisions()
                                .merge(
                                        old == null ? RowDecisions.NONE : old.decisions(),
                                        their.decisions()))
                .stored(rows);
    }

    Map<?, Object> parts(Ref subject, @Nullable Imported row) {
        return RowParts.of(
                rows.of(subject), row == null ? null : rows.values(subject, row.values()));
    }

    /** Merges two sorted layers. The upper one wins, and its tombstones hide rows. */
    private static final class Overlay implements Iterator<Imported> {
        private final Iterator<Imported> lower;
        private final Iterator<Imported> upper;
        private @Nullable Imported below;
        private @Nullable Imported above;
        private @Nullable Imported found;

        Overlay(Iterator<Imported> lower, Iterator<Imported> upper) {
            this.lower = lower;
            this.upper = upper;
            below = Baseline.next(lower);
            above = Baseline.next(upper);
        }

        @Override
        public boolean hasNext() {
            while (found == null && (below != null || above != null)) {
                int order = compare(below, above);
                found = present(order < 0 ? below : above);
                below = order <= 0 ? Baseline.next(lower) : below;
                above = order >= 0 ? Baseline.next(upper) : above;
            }
            return found != null;
        }

        @Override
        public Imported next() {
            Imported row = hasNext() ? found : null;
            if (row == null) {
                throw new NoSuchElementException();
            }
            found = null;
            return row;
        }
    }
}
