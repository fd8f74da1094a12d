package dev.hedgerow.files.text;

import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.files.Times;
import dev.hedgerow.kernel.PackedColumn;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the batches of {@link JsonLines#ofColumns}. A place has the number of a row, not of a line.
 */
public final class ColumnLinesSource extends BatchSource implements StreamSource {
    private static final Set<String> NODE_FIELDS = Set.of("type", "rows", "columns");
    private static final Set<String> EDGE_FIELDS = Set.of("edge", "rows", "columns", "from", "to");

    private static final int NANOS_PER_MICRO = 1_000;

    private final Input input;
    private final Times times;
    private final Lines lines;
    private long count;
    private boolean isBroken;

    public ColumnLinesSource(Input input, Times times) {
        this.times = times;
        this.input = input;
        this.lines = new Lines(input, JsonLines.MAX_LINE_BYTES);
    }

    @Override
    public Optional<Part> nextPart() {
        var place = new SourceLocation(input.name(), count + 1);
        try {
            return isBroken || !lines.next()
                    ? Optional.empty()
                    : Optional.of(batch(members(place)));
        } catch (IllegalArgumentException | CharacterCodingException e) {
            isBroken = true;
            boolean isMisencoded = e instanceof CharacterCodingException;
            String problem = isMisencoded ? "it is not UTF-8" : e.getMessage();
            return Optional.of(
                    new Row.BadRow(
                            place,
                            new Violation(
                                    place.toString(),
                                    "the batch that begins here cannot be read: " + problem),
                            isMisencoded));
        } catch (IOException e) {
            throw Input.failed(input.name(), e);
        }
    }

    private Map<String, @Nullable Object> members(SourceLocation place)
            throws CharacterCodingException {
        if (lines.tooLong()) {
            throw new IllegalArgumentException(
                    "it is longer than %d bytes".formatted(JsonLines.MAX_LINE_BYTES));
        }

        return switch (JsonTreeParser.parse(place, lines.text(), false)) {
            case JsonTreeParser.Parsed parsed -> parsed.members();
            case JsonTreeParser.Refused(Violation violation) ->
                    throw new IllegalArgumentException(violation.problem());
        };
    }

    private RowBatch batch(Map<String, @Nullable Object> json) {
        boolean isOfEdges = json.containsKey("edge");
        if (!json.keySet().equals(isOfEdges ? EDGE_FIELDS : NODE_FIELDS)
                || !(json.get(isOfEdges ? "edge" : "type") instanceof String type)
                || !(json.get("columns") instanceof Map<?, ?> columns)) {
            throw new IllegalArgumentException(
                    "expected exactly the fields 'type', 'rows' and 'columns' for nodes, or 'edge', 'from', 'to', 'rows' and 'columns' for relationships; 'type' and 'edge' must be strings, and 'columns' an object");
        }
        if (!(json.get("rows") instanceof Long size) || size < 1 || size > RowBatch.ROWS) {
            throw new IllegalArgumentException("'rows' must be between 1 and " + RowBatch.ROWS);
        }
        int rows = size.intValue();
        var values = new LinkedHashMap<String, RawVector>();
        columns.forEach((name, column) ->
                values.put(String.valueOf(name), vector(String.valueOf(name), column, rows)));
        long[] numbers = LongStream.rangeClosed(count + 1, count + rows).toArray();
        count += rows;
        return new RowBatch(
                input.name(),
                numbers,
                type,
                values,
                Optional.empty(),
                isOfEdges ? end("from", json.get("from"), rows) : List.of(),
                isOfEdges ? end("to", json.get("to"), rows) : List.of());
    }

    private List<RawVector> end(String name, @Nullable Object json, int rows) {
        if (!(json instanceof List<?> key) || key.isEmpty()) {
            throw new IllegalArgumentException(
                    "'%s' must be a list with a column for each part of the node's key"
                            .formatted(name));
        }
        return key.stream().map(column -> vector(name, column, rows)).toList();
    }

    private RawVector vector(String name, @Nullable Object json, int rows) {
        var vector = RawVector.withRoom(name, rows, 0);
        switch (json) {
            case List<?> values when values.size() == rows -> values.forEach(vector::add);
            case Map<?, ?> lists when lists.containsKey(PackedLists.LENGTHS) ->
                    PackedLists.read(lists, rows, vector);
            case Map<?, ?> members -> {
                var packed = PackedColumn.parse(members, rows);
                for (int row = 0; row < rows; row++) {
                    add(packed, row, vector);
                }
            }
            case null, default ->
                    throw new IllegalArgumentException(
                            "the column '%.100s' must have %d values".formatted(name, rows));
        }
        return vector;
    }

    private void add(PackedColumn packed, int row, RawVector vector) {
        if (packed.isNull(row)) {
            vector.addNull();
        } else if (packed.type() == PackedColumn.Type.INTEGER) {
            vector.addInteger(packed.number(row));
        } else if (packed.type() == PackedColumn.Type.FLOAT) {
            vector.addReal(Double.longBitsToDouble(packed.number(row)));
        } else if (packed.type() == PackedColumn.Type.DATE) {
            vector.addDate(packed.number(row));
        } else if (times == Times.OBJECTS) {
            vector.add(packed.value(row));
        } else if (packed.type() == PackedColumn.Type.MICROS && packed.hasZone()) {
            vector.addInstant(packed.number(row));
        } else if (packed.hasZone() && packed.number(row) % NANOS_PER_MICRO == 0) {
            vector.addInstant(packed.number(row) / NANOS_PER_MICRO);
        } else if (packed.value(row) instanceof ZonedDateTime time) {
            vector.add(time.toInstant().toString());
        } else if (packed.value(row) instanceof LocalDateTime time) {
            vector.add(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time));
        }
    }

    @Override
    public Input input() {
        return input;
    }

    @Override
    public boolean isBroken() {
        return isBroken;
    }
}
