package dev.hedgerow.core.row;

import dev.hedgerow.files.JsonRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowChange;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Violation;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the operations of a mutation: rows, and changes of all rows with some values. */
final class RowChanges {
    private static final Set<String> FIELDS = Set.of("op", "type", "edge", "where", "data");

    private RowChanges() {}

    static RowChange read(SourceLocation place, Map<String, @Nullable Object> op) {
        if (!op.containsKey("where")) {
            return new RowChange.OneRow(JsonRows.read(place, op));
        }
        boolean delete = "delete".equals(op.get("op"));
        if ((delete || "update".equals(op.get("op")))
                && (op.containsKey("edge") ? op.get("edge") : op.get("type")) instanceof String type
                && op.get("where") instanceof Map<?, ?> where
                && op.getOrDefault("data", Map.of()) instanceof Map<?, ?> data
                && data.isEmpty() == delete
                && FIELDS.containsAll(op.keySet())) {
            return new RowChange.MatchingRows(
                    place,
                    delete ? RowOperation.DELETE : RowOperation.UPDATE,
                    type,
                    op.containsKey("edge"),
                    named(where),
                    named(data));
        }
        return new RowChange.OneRow(
                new Row.BadRow(
                        place,
                        new Violation(
                                place.toString(),
                                "the update or deletion of matching rows is incomplete",
                                "it must have \"op\": \"update\" with \"data\", or \"op\": \"delete\"; a \"type\" or \"edge\";"
                                        + " and an object \"where\"")));
    }

    /** Keys of JSON objects are always texts. */
    @SuppressWarnings("unchecked")
    private static Map<String, @Nullable Object> named(Map<?, ?> values) {
        return (Map<String, @Nullable Object>) values;
    }
}
