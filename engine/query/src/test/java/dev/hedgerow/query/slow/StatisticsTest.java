package dev.hedgerow.query.slow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatisticsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '#',
            value = {
                "MATCH (a {iata: 'AB\\'E'}) RETURN a1.b2 | MATCH (a {iata: ?}) RETURN a1.b2",
                "RETURN \"secret\", $name, 12.5e3 | RETURN ?, $name, ?",
                "MATCH (a)-[*1..3]->() RETURN a LIMIT 10 | MATCH (a)-[*?..?]->() RETURN a LIMIT ?",
                "WITH [1, 2, 3] AS x  RETURN `it's 4` // secret | WITH [?, …] AS x RETURN `it's 4`",
                "RETURN /* secret */ 'never closed | RETURN ?",
            })
    void textsHaveNoValues(String query, String shown) {
        assertThat(QueryText.withoutValues(query)).isEqualTo(shown);
    }

    @Test
    void quantilesAreNearTheDurations() {
        var durations = new Durations();
        for (int ms = 1; ms <= 1000; ms++) {
            durations.add(ms * 1_000_000L);
        }

        assertThat(durations.count()).isEqualTo(1000);
        assertThat(durations.quantile(0.5)).isCloseTo(530, within(32.0));
        assertThat(durations.quantile(0.99)).isBetween(990.0, 1000.0);
        assertThat(durations.total()).isEqualTo(500_500);
    }

    @Test
    void commentThatEndsWithACarriageReturnHidesNoQuote() {
        assertThat(QueryText.withoutValues("RETURN 1 // c\r, 'x\nsecret' AS y"))
                .isEqualTo("RETURN ? , ? AS y");
    }
}
