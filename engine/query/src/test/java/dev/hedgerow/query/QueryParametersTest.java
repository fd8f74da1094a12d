package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Typed parameters are parsed before a query has a deadline. */
class QueryParametersTest {
    @Test
    void longDecimalIsRejectedUnparsed() {
        var parameters = new HashMap<String, @Nullable Object>();
        parameters.put("x", Map.of("$decimal", "9".repeat(10_000)));
        assertThatThrownBy(() -> QueryParameters.of(parameters, true))
                .hasMessageContaining("at most 1,000 characters");
    }

    @Test
    void rowsAreMapsOfTheirColumns() {
        var ids = Map.of("type", "integer", "data", "BwAAAAAAAAAAAAAAAAAAAA==", "nulls", "AAE=");
        assertThat(rows(2, Map.of("id", ids, "name", List.of("a", "b"))))
                .isEqualTo(List.of(Map.of("id", 7L, "name", "a"), row("b")));
    }

    @Test
    void columnsMustHaveAValueForEachRow() {
        assertThatThrownBy(() -> rows(Integer.MAX_VALUE, Map.of()))
                .hasMessageContaining("at least one column");
        assertThatThrownBy(() -> rows(2, Map.of("a", List.of(1))))
                .hasMessageContaining("expected a list of 2 values");
        assertThatThrownBy(() ->
                        rows(Integer.MAX_VALUE, Map.of("a", Map.of("type", "float", "data", ""))))
                .hasMessageContaining("'data' must be the base64 encoding of 17179869176 bytes");
        assertThatThrownBy(
                        () -> rows(1, Map.of("a", Map.of("type", "date", "data", "/////////38="))))
                .hasMessageContaining("The column 'a' of a $rows parameter is not valid");
    }

    @Test
    void textOfRowsDoesNotRepeatTheirNames() {
        var columns = Map.<String, Object>of("x".repeat(4_000), Collections.nCopies(1_000, 0));
        assertThat(String.valueOf(rows(1_000, columns)).length()).isLessThan(100);
    }

    @Test
    void valueThatWillBeCopiedHasNoRows() {
        var rows = Map.of("$rows", Map.of("rows", 1, "columns", Map.of("a", List.of(1))));
        assertThatThrownBy(() -> QueryParameters.withoutRows(List.of(rows)))
                .hasMessageContaining("as a list of maps");
    }

    private static Map<String, @Nullable Object> row(String name) {
        var row = new HashMap<String, @Nullable Object>();
        row.put("id", null);
        row.put("name", name);
        return row;
    }

    private static @Nullable Object rows(int rows, Map<String, Object> columns) {
        var parameters = new HashMap<String, @Nullable Object>();
        parameters.put("x", Map.of("$rows", Map.of("rows", rows, "columns", columns)));
        return QueryParameters.of(parameters, true).get("x");
    }
}
