package dev.hedgerow.graph.migration;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.commit.ChangeSink;
import dev.hedgerow.graph.commit.CheckOptions;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.load.rows.LoadedRow;
import dev.hedgerow.graph.load.rows.LoadedRows;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.LoadViolations;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.KeyCodec;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Copies the rows of types that get a new key to their successors, as a large load would insert
 * them. The ends of relationships are looked up and get the new keys of their nodes.
 */
public final class KeyCopy {
    private static final int STRIDE = 100;

    private final GraphContext context;
    private final BranchOverlay stored;
    private final RowMapper current;
    private final RowMapper target;
    private final Map<Integer, Copy> copies = new LinkedHashMap<>();

    private record Copy(
            EntityType before, TypeRowCodec after, RowConverter converter, RowConverter cells) {}

    public KeyCopy(
            GraphContext context,
            BranchOverlay stored,
            RowMapper current,
            RowMapper target,
            List<SchemaStep.ChangeKey> keys) {
        this.context = context;
        this.stored = stored;
        this.current = current;
        this.target = target;
        var history = context.history();
        for (SchemaStep.ChangeKey key : keys) {
            TypeRowCodec after = target.of(key.after());
            copies.put(
                    key.before().number(),
                    new Copy(
                            key.before(),
                            after,
                            new RowConverter(
                                    history,
                                    current.schema().version(),
                                    key.before(),
                                    after.type()),
                            RowConverter.casting(
                                    history,
                                    current.schema().version(),
                                    key.before(),
                                    after.type())));
        }
    }

    /** Writes the copies. Empty after a violation. */
    public Optional<CheckedChanges> write(
            ChangeSink sink, Violations violations, SchemaMigrationResult.Progress progress) {
        LoadRequest.Limits limits = context.loads();
        long total = copies.values().stream().mapToLong(copy -> stored.count(copy.before())).sum();
        long read = 0;
        var problems = new LoadViolations(WriteOutcome.VIOLATIONS_MAX);
        // every row is read once and written once
        try (var sorter = new ExternalSorter(limits.folder(), limits.partBytes())) {
            for (Copy copy : copies.values()) {
                for (Entry entry : stored.scan(space -> space.rows(copy.before()))) {
                    if (read++ % STRIDE == 0) {
                        progress.at(read / 2, total);
                    }
                    copy(copy, entry, sorter, violations);
                }
            }
            if (!violations.isEmpty()) {
                return Optional.empty();
            }
            copyBaselines(sorter, () -> progress.at(total / 2, total));
            CheckedChanges changes =
                    LoadedRows.check(
                            context,
                            TargetBranch.scanned(stored, target, new SourceLocations()),
                            sorter.sorted(),
                            sink,
                            problems,
                            CheckOptions.direct()
                                    .withProgress(steps ->
                                            progress.at(
                                                    (total + Math.min(steps, total)) / 2, total)));
            violations.addAll(problems.rejected());
            return Optional.of(changes).filter(_ -> violations.isEmpty());
        }
    }

    private void copy(Copy copy, Entry entry, ExternalSorter sorter, Violations violations) {
        Ref old = GraphKeys.ref(copy.before(), entry.key());
        String location = current.key(old).toString();
        Map<Integer, Object> row = copy.converter().convert(current.values(old, entry.value()));
        var given = new HashMap<Integer, @Nullable Object>();
        for (Property property : copy.after().type().properties()) {
            if (row.get(property.number()) instanceof RowConverter.Failed failed) {
                violations.add(location, failed.problem(), failed.fix());
                return;
            }
            given.put(property.number(), row.get(property.number()));
        }
        if (copy.after().check().checkTyped(given, location, RowCheck.Mode.WHOLE)
                instanceof RowCheck.Refused(var problems)) {
            problems.forEach(violations::add);
        } else if (violations.isEmpty()) {
            // nodes are copied before relationships, so all ends have valid keys
            sorter.add(
                    SortKeys.of(ref(copy, old, row, this::storedRow)),
                    LoadedRow.value(
                            RowOperation.INSERT,
                            SourceLocations.encode(location),
                            false,
                            true,
                            copy.after().encode(row)));
        }
    }

    /** Gives imported rows the new key of their stored row, or else that of their own values. */
    private void copyBaselines(ExternalSorter sorter, Runnable progress) {
        LoadRequest.Limits limits = context.loads();
        try (var datasets = new Datasets(context, stored, current);
                var hidden = new ExternalSorter(limits.folder(), limits.partBytes())) {
            for (Dataset dataset : datasets.list()) {
                Baseline baseline = datasets.baseline(dataset.name());
                for (Copy copy : copies.values()) {
                    baseline.scan(copy.before())
                            .forEachRemaining(row -> {
                                if (hidden.count() % STRIDE == 0) {
                                    progress.run();
                                }
                                copyImported(copy, baseline, row, hidden);
                            });
                }
            }
            // A deleted row can have the new key of another one. The best comes first.
            var sorted = hidden.sorted();
            for (byte[] last = {}; sorted.hasNext(); ) {
                KeyedBytes row = sorted.next();
                byte[] key = Tuple.decode(row.key()).bytes(0);
                if (!Arrays.equals(last, key)) {
                    sorter.add(key, row.value());
                }
                last = key;
            }
        }
    }

    private void copyImported(
            Copy copy, Baseline baseline, Baseline.Imported row, ExternalSorter out) {
        Function<Ref, Optional<byte[]>> read =
                ref ->
                        storedRow(ref)
                                .or(() ->
                                        Optional.ofNullable(baseline.get(ref))
                                                .map(Baseline.Imported::values));
        Ref old = SortKeys.ref(row.key());
        List<Ref> keyed =
                old instanceof Ref.EdgeRef edge
                        ? List.of(
                                old,
                                current.endOf(edge.type(), edge.from(), true),
                                current.endOf(edge.type(), edge.to(), false))
                        : List.of(old);
        for (Ref ref : keyed) {
            Copy own = copies.get(ref.type());
            if (own != null
                    && read.apply(ref)
                            .map(bytes -> converted(own, ref, bytes))
                            .filter(values ->
                                    own.after().type().key().stream()
                                            .map(Property::number)
                                            .allMatch(values::containsKey))
                            .isEmpty()) {
                return;
            }
        }
        byte[] key =
                SortKeys.of(
                        ref(copy, old, converted(copy, old, read.apply(old).orElseThrow()), read));
        Ref hidden = baseline.hidden(key);
        // As in any baseline, only the key is converted with its expression.
        Map<Integer, Object> cells = copy.cells().convert(current.values(old, row.values()));
        Map<Integer, Object> whole = converted(copy, old, row.values());
        copy.after()
                .type()
                .key()
                .forEach(each -> cells.compute(each.number(), (number, _) -> whole.get(number)));
        cells.values().removeIf(RowConverter.Failed.class::isInstance);
        byte[] values =
                target.encode(hidden, row.with(key, copy.after().encode(cells)).stored(target));
        long rank = (storedRow(old).isPresent() ? 0L : 2L) + (row.decisions().isAbsent() ? 1 : 0);
        out.add(
                Tuple.of(SortKeys.of(hidden), rank).encode(),
                LoadedRow.value(RowOperation.UPSERT, SourceLocations.merge(), false, true, values));
    }

    private Map<Integer, Object> converted(Copy copy, Ref ref, byte[] row) {
        Map<Integer, Object> values = copy.converter().convert(current.values(ref, row));
        values.values().removeIf(RowConverter.Failed.class::isInstance);
        return values;
    }

    private Optional<byte[]> storedRow(Ref ref) {
        return stored.get(space -> space.row(ref)).map(Entry::value);
    }

    private Ref ref(
            Copy copy, Ref old, Map<Integer, Object> row, Function<Ref, Optional<byte[]>> read) {
        EntityType type = copy.after().type();
        if (!(old instanceof Ref.EdgeRef edge)) {
            return new Ref.NodeRef(type.number(), newKey(current, (Ref.NodeRef) old, type, row));
        }
        Tuple own = type.key().isEmpty() ? Tuple.of() : keyOf(type, row);
        if (((EdgeType) type).isMulti() && type.key().isEmpty()) {
            own =
                    ((EdgeType) copy.before()).isMulti()
                            ? edge.key()
                            : Tuple.of(new Ids(context.environment()).body());
        }
        return new Ref.EdgeRef(
                type.number(),
                end(current.endOf(edge.type(), edge.from(), true), read),
                end(current.endOf(edge.type(), edge.to(), false), read),
                own);
    }

    /**
     * The key of the copy of a node. One that loses its key gets the text of that key as its id.
     *
     * @param row converted, with all properties of the new key
     */
    public static Tuple newKey(
            RowMapper current, Ref.NodeRef old, EntityType after, Map<Integer, Object> row) {
        return after.key().isEmpty()
                ? Tuple.of(
                        current.key(old).key().stream()
                                .map(value -> String.valueOf(Values.toJson(value, false)))
                                .collect(Collectors.joining(",")))
                : keyOf(after, row);
    }

    private static Tuple keyOf(EntityType type, Map<Integer, Object> row) {
        return KeyCodec.encode(
                type.key(),
                type.key().stream()
                        .map(property -> Objects.requireNonNull(row.get(property.number())))
                        .toList());
    }

    private Tuple end(Ref.NodeRef node, Function<Ref, Optional<byte[]>> read) {
        Copy copy = copies.get(node.type());
        if (copy == null) {
            return node.key();
        }
        byte[] row = read.apply(node).orElseThrow();
        return newKey(
                current,
                node,
                copy.after().type(),
                copy.converter().convert(current.values(node, row)));
    }
}
