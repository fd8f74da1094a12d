package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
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
}
