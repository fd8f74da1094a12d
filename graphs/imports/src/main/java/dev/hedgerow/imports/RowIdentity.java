package dev.hedgerow.imports;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.imports.ImportOptions.RepeatedKeys;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.Hash;
import dev.hedgerow.imports.column.LongMap;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.Property;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What identifies the rows of a table in their type: the key of a node, or both ends and the key of
 * a relationship. It also knows which of several rows with one identity counts.
 *
 * <p>A pass over the identities finds the hashes that repeat. If there are any, a second pass
 * compares just these rows by an independent hash. So a row is only dropped if 128 bits are equal.
 */
final class RowIdentity {
    private static final String STEP = "keys";

    private final TableLayout layout;
    private final List<EndColumn> ends;

    /** The key properties that have a column. */
    private final Map<Property, CellValue> columns = new LinkedHashMap<>();

    private final LongSet repeated = new LongSet();

    /** By the second hash of an identity that may repeat, the number of the row that counts. */
    private final LongMap counting = new LongMap();

    /**
     * @param ends of a relationship; empty for nodes
     */
    RowIdentity(TableLayout layout, List<EndColumn> ends) {
        this.layout = layout;
        this.ends = ends;
        layout.properties()
                .forEach((property, column) -> {
                    if (layout.type().key().contains(property)) {
                        columns.put(property, new CellValue(property, column, true));
                    }
                });
    }

    /**
     * The identities of a batch.
     *
     * @param parts the ends of a relationship, and then the key properties
     * @param before the number of earlier rows in the table
     */
    record Keys(RowBatch batch, List<RawVector> parts, long before) {
        boolean isComplete(int row) {
            for (int i = 0; i < parts.size(); i++) {
                if (parts.get(i).isNull(row)) {
                    return false;
                }
            }
            return true;
        }

        List<Object> of(int row) {
            return parts.stream().map(part -> Cells.value(part, row)).toList();
        }

        long[] hashes() {
            return Cells.hashes(parts, batch.size());
        }
    }

    /** The converters of all columns that identify a row. */
    List<CellValue> columns() {
        return Stream.concat(
                        ends.stream().map(EndColumn::values),
                        layout.type().key().stream().filter(columns::containsKey).map(columns::get))
                .toList();
    }

    /** The names of these columns, for people. */
    String name() {
        return Stream.concat(
                        ends.stream().map(end -> end.values().column().name()),
                        layout.type().key().stream()
                                .map(property ->
                                        columns.containsKey(property)
                                                ? columns.get(property).column().name()
                                                : property.name()))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /**
     * Passes the batches of the table, which have the columns that identify a row and some others.
     */
    void read(String step, Collection<String> others, Consumer<Keys> consumer) {
        var names = new LinkedHashSet<>(others);
        columns().forEach(each -> names.add(each.column().name()));
        long[] inTable = {0};
        var inFiles = new HashMap<String, Long>();
        layout.table()
                .read(
                        step,
                        names,
                        batch -> {
                            long inFile =
                                    inFiles.merge(batch.file(), (long) batch.size(), Long::sum)
                                            - batch.size();
                            var parts = new ArrayList<RawVector>();
                            ends.forEach(end -> parts.add(end.keys(end.values().cells(batch))));
                            for (Property property : layout.type().key()) {
                                CellValue column = columns.get(property);
                                parts.add(
                                        column != null
                                                ? column.values(column.cells(batch))
                                                : position(
                                                        property.name(),
                                                        batch,
                                                        layout.isKeyedBy(ColumnNames.SOURCE_FILE)
                                                                ? inFile
                                                                : inTable[0]));
                            }
                            consumer.accept(new Keys(batch, parts, inTable[0]));
                            inTable[0] += batch.size();
                        });
    }

    /**
     * The values of a key property without a column: the file or the number of each row, or else
     * null.
     */
    private static RawVector position(String property, RowBatch batch, long before) {
        var values = new RawVector(property);
        for (int row = 1; row <= batch.size(); row++) {
            values.add(
                    property.startsWith(ColumnNames.SOURCE_FILE)
                            ? batch.file()
                            : property.startsWith(ColumnNames.ROW_NUMBER)
                                    ? (Object) (before + row)
                                    : null);
        }
        return values;
    }

    /**
     * Finds the identities that repeat.
     *
     * @param rule says which row of an identity counts
     * @param nodes gets the hashes of all identities, if references need them
     */
    void index(Function<List<Object>, RepeatedKeys> rule, Optional<LongSet> nodes) {
        if (layout.type() instanceof EdgeType edge && edge.isMulti() && edge.key().isEmpty()) {
            // Parallel relationships without a key all count.
            return;
        }
        var seen = new LongSet(layout.table().rows());
        read(
                STEP,
                List.of(),
                keys -> {
                    long[] hashes = keys.hashes();
                    seen.prefetch(hashes);
                    nodes.ifPresent(set -> set.prefetch(hashes));
                    for (int row = 0; row < hashes.length; row++) {
                        if (!keys.isComplete(row)) {
                            continue;
                        }
                        if (!seen.add(hashes[row])) {
                            repeated.add(hashes[row]);
                        } else if (nodes.isPresent()) {
                            nodes.get().add(hashes[row]);
                        }
                    }
                });
        seen.discard();
        if (repeated.size() > 0) {
            read(STEP, List.of(), keys -> choose(keys, rule));
        }
    }

    private void choose(Keys keys, Function<List<Object>, RepeatedKeys> rule) {
        long[] hashes = keys.hashes();
        for (int row = 0; row < hashes.length; row++) {
            if (repeated.contains(hashes[row]) && keys.isComplete(row)) {
                long hash = Hash.of(keys.of(row));
                if (counting.get(hash).isEmpty() || rule.apply(keys.of(row)) == RepeatedKeys.LAST) {
                    var _ = counting.put(hash, keys.before() + row);
                }
            }
        }
    }

    /** The rows of a batch whose identity another row probably has. */
    BitSet repeated(Keys keys) {
        var rows = new BitSet();
        if (repeated.size() > 0) {
            long[] hashes = keys.hashes();
            for (int row = 0; row < hashes.length; row++) {
                rows.set(row, repeated.contains(hashes[row]));
            }
        }
        return rows;
    }

    /** Whether such a row is the one that counts. */
    boolean counts(Keys keys, int row) {
        return counting.get(Hash.of(keys.of(row))).orElseThrow() == keys.before() + row;
    }
}
