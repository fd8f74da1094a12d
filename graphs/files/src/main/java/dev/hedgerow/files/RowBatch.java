package dev.hedgerow.files;

import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive rows of one type in columns, as vectorized engines pass them (Boncz et al.,
 * "MonetDB/X100", CIDR 2005). The rows have no operation of their own. Batches can share vectors
 * and lines, so none is modified.
 *
 * @param file the name that the user knows
 * @param lines for each row, the line on which it begins; its number if the format has no lines
 * @param type the name of the node or relationship type, not checked
 * @param values by the name of the property
 * @param from for relationships, the key of the source node, or its id; empty for nodes
 * @param to the target node, likewise
 */
@SuppressWarnings("ArrayRecordComponent")
public record RowBatch(
        String file,
        long[] lines,
        String type,
        Map<String, RawVector> values,
        Optional<RawVector> id,
        List<RawVector> from,
        List<RawVector> to)
        implements RowSource.Part {
    /** Readers end a batch at this many rows, or when its vectors have {@link #BYTES}. */
    public static final int ROWS = 4096;

    public static final int BYTES = 512 << 10;

    /** The batch itself and its collections. */
    private static final int BATCH_BYTES = 256;

    public int size() {
        return lines.length;
    }

    public boolean isOfEdges() {
        return !from.isEmpty();
    }

    /** The estimated memory of the rows. */
    public long bytes() {
        return vectors().mapToLong(RawVector::bytes).sum();
    }

    /** The estimated memory of the batch. With few rows, it is a multiple of {@link #bytes}. */
    public long allocatedBytes() {
        return BATCH_BYTES
                + (long) Long.BYTES * size()
                + vectors().mapToLong(RawVector::allocatedBytes).sum();
    }

    private Stream<RawVector> vectors() {
        return Stream.of(values.values(), id.stream().toList(), from, to)
                .flatMap(Collection::stream);
    }

    /** One row as objects. A relationship without one of its ends is a bad row. */
    public Row row(int row) {
        var place = new SourceLocation(file, lines[row]);
        var raw = LinkedHashMap.<String, @Nullable Object>newLinkedHashMap(values.size());
        values.forEach((property, vector) -> raw.put(property, vector.raw(row)));
        Optional<String> own = id.map(vector -> vector.raw(row)).map(Object::toString);
        if (!isOfEdges()) {
            return new Row.NodeRow(place, RowOperation.DEFAULT, type, own, Optional.empty(), raw);
        }
        return missing(CsvLayout.FROM, from, row)
                .or(() -> missing(CsvLayout.TO, to, row))
                .<Row>map(
                        problem -> new Row.BadRow(place, new Violation(place.toString(), problem)))
                .orElseGet(() ->
                        new Row.EdgeRow(
                                place,
                                RowOperation.DEFAULT,
                                type,
                                own,
                                key(from, row),
                                key(to, row),
                                Optional.empty(),
                                raw));
    }

    private static Optional<String> missing(String end, List<RawVector> key, int row) {
        for (RawVector part : key) {
            if (part.isNull(row)) {
                return Optional.of(
                        "the relationship has no '%s': column '%s' is empty"
                                .formatted(end, part.name()));
            }
        }
        return Optional.empty();
    }

    private static List<Object> key(List<RawVector> key, int row) {
        var parts = new ArrayList<Object>(key.size());
        key.forEach(part -> parts.add(Objects.requireNonNull(part.raw(row))));
        return parts;
    }

    /**
     * The type, the names and a CRC-32C of each column: a text that tells a repeated batch from
     * another one.
     */
    public String fingerprint() {
        var parts =
                new ArrayList<Object>(
                        List.of(
                                type,
                                values.keySet(),
                                id.isPresent(),
                                from.size(),
                                to.size(),
                                size()));
        vectors()
                .forEach(vector -> {
                    var sum = new CRC32C();
                    vector.sum(sum);
                    parts.add(sum.getValue());
                });
        return parts.toString();
    }

    /** The same rows with other properties. */
    public RowBatch with(Map<String, RawVector> others) {
        return new RowBatch(file, lines, type, others, id, from, to);
    }
}
