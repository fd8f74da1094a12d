package dev.hedgerow.imports.column;

import dev.hedgerow.files.RawVector;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cell of a composite reference such as {@code season+round}: one value per column. */
public record CompositeKey(List<?> parts) {
    /** Combines columns. As in an SQL foreign key, a row with a null part refers to nothing. */
    public static RawVector join(String name, List<RawVector> columns) {
        var keys = new RawVector(name);
        for (int i = 0; i < columns.getFirst().size(); i++) {
            int row = i;
            keys.add(
                    columns.stream().anyMatch(each -> each.isNull(row))
                            ? null
                            : new CompositeKey(
                                    columns.stream().map(each -> Cells.value(each, row)).toList()));
        }
        return keys;
    }

    /** One part of each key. No key may be null. */
    public static RawVector part(RawVector keys, int index) {
        var values = new RawVector(keys.name());
        for (int row = 0; row < keys.size(); row++) {
            values.add(((CompositeKey) Cells.value(keys, row)).parts.get(index));
        }
        return values;
    }

    /** The values with each composite key replaced by its parts. */
    public static List<Object> flattened(List<Object> values) {
        return values.stream()
                .<Object>flatMap(each ->
                        each instanceof CompositeKey key ? key.parts.stream() : Stream.of(each))
                .toList();
    }

    /** Escapes the separator, because {@link Hash} identifies a key by its text. */
    @Override
    public String toString() {
        return parts.stream()
                .map(part -> part.toString().replace("\\", "\\\\").replace("+", "\\+"))
                .collect(Collectors.joining("+"));
    }
}
