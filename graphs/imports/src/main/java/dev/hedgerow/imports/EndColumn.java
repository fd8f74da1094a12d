package dev.hedgerow.imports;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.Row;
import dev.hedgerow.imports.TableLayout.End;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.LongMap;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.TextMap;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A column whose values name nodes: it converts them to keys, and counts those that have a node.
 */
final class EndColumn {
    private final TableLayout layout;
    private final End end;
    private final CellValue values;
    private final Targets targets;
    private final RowProblems problems;

    /** For references by another property than the key: the keys by the hashes of its values. */
    private final TextMap lookup = new TextMap();

    private RowProblems.@Nullable Entry missing;
    private long rows;
    private long matches;
    private boolean findsNode;

    /** The first value, while none has found a node. */
    private @Nullable Object unresolved;

    /**
     * The nodes of a type, by the hashes of their keys.
     *
     * @param known those of the files and of the graph
     * @param synced those of the graph that a sync deletes, unless the files have or name them
     * @param creates whether a reference to another node creates it
     */
    record Targets(LongSet known, LongSet synced, LongSet created, boolean creates) {}

    EndColumn(TableLayout layout, End end, Targets targets, RowProblems problems) {
        this.layout = layout;
        this.end = end;
        this.values = CellValue.ofReference(end);
        this.targets = targets;
        this.problems = problems;
    }

    End end() {
        return end;
    }

    CellValue values() {
        return values;
    }

    /**
     * Reads the values by which the column finds its nodes, unless these are keys. The files
     * override the graph.
     */
    void readLookup(List<TableLayout> layouts, Optional<CurrentGraph> current) {
        if (end.by().isEmpty()) {
            return;
        }
        var newest = new LongMap();
        readNodes(
                layouts,
                current,
                (key, value) -> {
                    var _ = newest.put(Cells.hash(key), Cells.hash(value));
                });
        readNodes(
                layouts,
                current,
                (key, value) -> {
                    long hash = Cells.hash(value);
                    if (newest.get(Cells.hash(key)).orElseThrow() != hash) {
                        return;
                    }
                    Optional<String> other = lookup.get(hash);
                    if (other.isEmpty()) {
                        lookup.put(hash, key);
                    } else if (!other.get().equals(key)) {
                        throw HedgerowException.of(
                                Failure.ROWS_INVALID,
                                "The column '%s' refers to %s by %s, but several nodes have '%.100s': make these values unique"
                                        .formatted(
                                                end.column().name(),
                                                end.target().name(),
                                                end.property().name(),
                                                value));
                    }
                });
        newest.discard();
    }

    /** Passes the key and the value of each node that has both. */
    private void readNodes(
            List<TableLayout> layouts,
            Optional<CurrentGraph> current,
            BiConsumer<String, String> consumer) {
        Property key = end.target().key().getFirst();
        Property by = end.property();
        BiConsumer<@Nullable Object, @Nullable Object> add =
                (id, value) -> {
                    if (id != null && value != null) {
                        String text = value.toString();
                        consumer.accept(
                                id.toString(), end.column().hasStrings() ? text : text.strip());
                    }
                };
        current.ifPresent(graph ->
                graph.read(
                        Set.of(end.target().name()),
                        row -> {
                            if (row instanceof Row.NodeRow node
                                    && node.type().equals(end.target().name())) {
                                add.accept(
                                        node.values().get(key.name()),
                                        node.values().get(by.name()));
                            }
                        }));
        for (TableLayout other : layouts) {
            ColumnProfile ids = other.properties().get(key);
            ColumnProfile column = other.properties().get(by);
            if (other.type().equals(end.target()) && ids != null && column != null) {
                var keys = new CellValue(key, ids, true);
                var names = new CellValue(by, column, true);
                other.table()
                        .read(
                                ReferenceSearch.STEP,
                                List.of(ids.name(), column.name()),
                                batch -> {
                                    RawVector first = keys.values(keys.cells(batch));
                                    RawVector second = names.values(names.cells(batch));
                                    for (int row = 0; row < batch.size(); row++) {
                                        add.accept(first.raw(row), second.raw(row));
                                    }
                                });
            }
        }
    }

    /** The keys of the nodes that cells name; null where a cell cannot name one. */
    RawVector keys(RawVector cells) {
        RawVector converted = values.values(cells);
        if (end.by().isEmpty()) {
            return converted;
        }
        boolean isInteger = end.target().key().getFirst().type() == ValueType.Scalar.I64;
        var keys = new RawVector(cells.name());
        for (int row = 0; row < cells.size(); row++) {
            Optional<String> key =
                    converted.isNull(row)
                            ? Optional.empty()
                            : lookup.get(Cells.hash(converted, row));
            keys.add(key.<Object>map(text -> isInteger ? Long.valueOf(text) : text).orElse(null));
            Cells.checkRepeated(keys);
        }
        return keys;
    }

    /** The hashes of keys that are about to be resolved. */
    long[] hashes(RawVector keys) {
        long[] hashes = Cells.hashes(List.of(keys), keys.size());
        targets.known().prefetch(hashes);
        return hashes;
    }

    /** Whether a node has the key, or was created for an earlier row. */
    boolean hasNode(RawVector keys, int row) {
        if (keys.isNull(row)) {
            return false;
        }
        long hash = Cells.hash(keys, row);
        return targets.known().contains(hash) || targets.created().contains(hash);
    }

    /** Notes whether any of the cells names a node that exists. */
    void observe(Supplier<RawVector> cells, RawVector keys) {
        RawVector all = findsNode ? null : cells.get();
        for (int row = 0; all != null && row < keys.size() && !findsNode; row++) {
            findsNode =
                    !keys.isNull(row)
                            && (targets.known().contains(Cells.hash(keys, row))
                                    || targets.synced().contains(Cells.hash(keys, row)));
            if (unresolved == null && !all.isNull(row) && !Cells.isNullWord(all, row)) {
                Object cell = Cells.value(all, row);
                unresolved =
                        cell.toString().isBlank() || values.isInvalidKey(all.raw(row))
                                ? null
                                : cell;
            }
        }
    }

    /** Why a sync must stop: the column has imported relationships, and now finds no node. */
    Optional<Violation> lostTargets(TargetGraph graph) {
        if (findsNode
                || unresolved == null
                || layout.table().choice().isDeclared()
                || ColumnNames.hasOnlyValues(end.target())
                || !graph.hasImported(end.edge())) {
            return Optional.empty();
        }
        return Optional.of(
                new Violation(
                        layout.table().name(),
                        "no value of %s, such as %.100s, matches a %s, so a sync would delete the relationships %s"
                                .formatted(
                                        layout.table().inFile(end.column().name()),
                                        unresolved,
                                        end.target().name(),
                                        end.edge().name()),
                        layout.referenceAdvice(end)
                                + ". To delete them, remove these values from the file"));
    }

    /** Counts a cell that is no key. */
    void addInvalid(Object cell) {
        rows++;
        problems.of(RowProblem.Kind.NO_NODE, layout, end.column().name(), end.target().name())
                .add(() -> cell);
    }

    /**
     * Counts a reference, and returns whether its node exists or is created.
     *
     * @param created gets the row if it is the first to need a new node
     */
    boolean resolve(RawVector keys, int row, long hash, BitSet created) {
        rows++;
        if (targets.known().contains(hash)) {
            matches++;
            return true;
        }
        if (missing == null) {
            missing =
                    problems.of(
                            targets.creates()
                                    ? RowProblem.Kind.CREATED_NODE
                                    : RowProblem.Kind.NO_NODE,
                            layout,
                            end.column().name(),
                            end.target().name());
        }
        missing.add(() -> Cells.value(keys, row));
        if (targets.creates()) {
            if (!targets.synced().contains(hash)) {
                missing.addCreated(hash);
            }
            created.set(row, targets.created().add(hash));
        }
        return targets.creates();
    }

    /** The numbers so far. */
    ProposedTable.Reference reference() {
        return new ProposedTable.Reference(
                end.column().name(),
                end.edge().name(),
                end.target().name() + end.by().map(by -> "." + by.name()).orElse(""),
                rows,
                matches);
    }
}
