package dev.hedgerow.files;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One operation of a mutation: a row, or a change of all rows with some values. */
public sealed interface RowChange {
    /** A row that names its node or relationship. */
    record OneRow(Row row) implements RowChange {}

    /**
     * An update or deletion of all rows with some values.
     *
     * @param type a node type, a relationship type or an interface
     * @param isEdge whether it is the relationship type, if a node type has the same name
     * @param where raw values by the names of properties; null finds rows without a value
     * @param data raw values to set; empty for a deletion
     */
    record MatchingRows(
            SourceLocation place,
            RowOperation operation,
            String type,
            boolean isEdge,
            Map<String, @Nullable Object> where,
            Map<String, @Nullable Object> data)
            implements RowChange {
        // not compact: javac drops the parameters' nullness from a compact constructor
        public MatchingRows(
                SourceLocation place,
                RowOperation operation,
                String type,
                boolean isEdge,
                Map<String, @Nullable Object> where,
                Map<String, @Nullable Object> data) {
            this.place = place;
            this.operation = operation;
            this.type = type;
            this.isEdge = isEdge;
            this.where = Collections.unmodifiableMap(new LinkedHashMap<>(where));
            this.data = Collections.unmodifiableMap(new LinkedHashMap<>(data));
        }
    }
}
