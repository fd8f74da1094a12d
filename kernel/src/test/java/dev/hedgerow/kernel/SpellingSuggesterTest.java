package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingSuggesterTest {
    private static final List<String> WORDS = List.of("Airport", "Route", "Person");

    @ParameterizedTest
    @CsvSource({
        "Airprot,Airport",
        "airport,Airport",
        "Airpot,Airport",
        "Rout,Route",
        "Personn,Person"
    })
    void misspeltCommandGetsASuggestion(String written, String meant) {
        assertThat(SpellingSuggester.word(written, WORDS)).contains(meant);
        assertThat(SpellingSuggester.fix(written, WORDS))
                .isEqualTo("did you mean `" + meant + "`?");
    }

    @ParameterizedTest
    @CsvSource({"Continent", "A", "Rt", "''"})
    void differentWordIsNot(String written) {
        assertThat(SpellingSuggester.word(written, WORDS)).isEmpty();
        assertThat(SpellingSuggester.fix(written, WORDS))
                .isEqualTo("available: Airport, Route, Person");
    }

    @Test
    void longListIsNotPrinted() {
        List<String> many = IntStream.range(0, 100).mapToObj(i -> "Type" + i + "ABCDEF").toList();

        assertThat(SpellingSuggester.fix("Q", many)).isEmpty();
        assertThat(SpellingSuggester.fix("Q", List.of())).isEmpty();
    }

    @Test
    void endlessWordCostsNothing() {
        assertThat(SpellingSuggester.word("A".repeat(1_000_000), WORDS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ab,ba,1", "abc,abc,0", "ABC,abc,0", "kitten,sitting,3", "'',abc,3"})
    void distanceCountsInsertionsDeletionsReplacementsAndSwaps(String a, String b, int distance) {
        assertThat(SpellingSuggester.distance(a, b)).isEqualTo(distance);
        assertThat(SpellingSuggester.distance(b, a)).isEqualTo(distance);
    }
}
