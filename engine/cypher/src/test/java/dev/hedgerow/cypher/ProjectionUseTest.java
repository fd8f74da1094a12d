package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProjectionUseTest {
    @ParameterizedTest
    @CsvSource({
        "CALL gds.graph.list(), true",
        "RETURN 1.5 + `GDS`.version(), true",
        "gds., true",
        "MATCH (gds) RETURN n.gds, false",
        "ds.`., false",
        "., false"
    })
    void namespaceIsFoundInAnyCaseAndWithQuotes(String text, boolean expected) {
        assertThat(Cypher.mayUseProjections(text)).isEqualTo(expected);
    }
}
