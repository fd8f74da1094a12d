package dev.hedgerow.graph.load.tables;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.TextValues;
import dev.hedgerow.store.TupleWriter;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The columns of some rows of a load into an open graph, and what their cells become.
 *
 * @param name a label, or a relationship type
 * @param ends the labels of the source and the target; empty for nodes
 * @param inferred by column, its type, if the file has only texts
 */
record TableShape(
        String name,
        List<String> ends,
        List<String> columns,
        Optional<List<TextValues.Column>> inferred) {

    boolean isOfNodes() {
        return ends.isEmpty();
    }

    /** The value of a cell; null for none. It can fail like {@link OpenValues#ofCell}. */
    static @Nullable Object cell(RawVector vector, int row) {
        return switch (vector.kind(row)) {
            case NULL, TEXT, INTEGER -> vector.raw(row);
            case REAL -> vector.real(row);
            case DATE -> LocalDate.ofEpochDay(vector.integer(row));
            case INSTANT ->
                    Instant.EPOCH
                            .plus(vector.integer(row), ChronoUnit.MICROS)
                            .atZone(ZoneOffset.UTC);
            case OBJECT -> OpenValues.ofCell(Objects.requireNonNull(vector.raw(row)));
        };
    }

    /** The cells of a row by column, and then encoded. The columns are sorted. */
    byte[] encode(@Nullable Object[] cells) {
        var out = new TupleWriter();
        var encoder = new OpenValues.Encoder(out);
        out.beginNested();
        for (int i = 0; i < cells.length; i++) {
            Object cell = cells[i];
            if (cell != null) {
                encoder.name(columns.get(i));
                encoder.value(cell);
            }
        }
        out.endNested();
        return out.bytes();
    }

    /** The result decodes the cells only if a value is read. */
    static OpenValues.ByName decode(byte[] cells) {
        return new OpenValues.Encoded(cells);
    }

    /**
     * The properties of a row of a text file, once all rows are read.
     *
     * @param declared by property, the type that a constraint demands
     */
    OpenValues.ByName properties(OpenValues.ByName cells, Map<String, String> declared) {
        return cells.map((column, cell) ->
                cell instanceof String text ? parsed(column, text, declared.get(column)) : cell);
    }

    private Object parsed(String column, String text, @Nullable String type) {
        if ("String".equals(type)) {
            return text;
        }
        // With a declared type, each value speaks for itself, so that only the wrong ones are
        // reported.
        Object value =
                type == null
                        ? inferred.orElseThrow()
                                .get(Collections.binarySearch(columns, column))
                                .value(text)
                        : TextValues.guessed(text);
        try {
            return value instanceof Long number && "F64".equals(type)
                    ? OpenValues.ofCell(BigDecimal.valueOf(number))
                    : OpenValues.ofCell(value);
        } catch (IllegalArgumentException _) {
            // JSON that no property can have stays its text.
            return text;
        }
    }

    /**
     * The properties of an entity after a row has changed it.
     *
     * @param key keeps its stored value, which a text file may spell with another type
     */
    OpenValues.ByName applied(
            OpenValues.ByName row,
            OpenValues.ByName stored,
            @Nullable String key,
            boolean replaces) {
        var all = new HashMap<String, Object>(replaces ? Map.of() : stored);
        columns.forEach(all::remove);
        all.putAll(row);
        if (key != null && inferred.isPresent()) {
            all.computeIfPresent(key, (_, own) -> stored.getOrDefault(key, own));
        }
        return OpenValues.ByName.of(all);
    }
}
