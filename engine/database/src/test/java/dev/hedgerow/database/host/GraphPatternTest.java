package dev.hedgerow.database.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.testsupport.TestStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GraphPatternTest {
    @ParameterizedTest
    @CsvSource({
        "cust/*, cust/1, true",
        "cust/*, cust/, true",
        "cust/*, cust, false",
        "*, a, true",
        "a, a, true",
        "a, ab, false",
        "a*a, a, false",
        "a*a, aa, true",
        "*b*c*, abxc, true",
        "*b*c*, acxb, false",
        "a*bc*c, abc, false",
        "a.c, abc, false",
    })
    void asteriskStandsForAnyCharacters(String pattern, String name, boolean matches) {
        assertThat(new GraphPattern(pattern).matches(name)).isEqualTo(matches);
    }

    @Test
    void allShortPatternsMatchLikeRegularExpressions() {
        List<String> names = words("ab", 5);
        for (String pattern : words("ab*", 6)) {
            assertThat(names.stream().filter(name -> GraphPattern.matches(pattern, name)).toList())
                    .as(pattern)
                    .isEqualTo(
                            names.stream()
                                    .filter(
                                            Pattern.compile(pattern.replace("*", ".*"))
                                                    .asMatchPredicate())
                                    .toList());
        }
    }

    private static List<String> words(String letters, int lengthMax) {
        var all = new ArrayList<>(List.of(""));
        for (int i = 0; all.get(i).length() < lengthMax; i++) {
            for (String letter : letters.split("", 0)) {
                all.add(all.get(i) + letter);
            }
        }
        return all;
    }

    @Test
    void matchingGraphsAreFoundPageByPage() {
        var environment = Environment.system();
        try (var store = TestStores.open(new MemoryDisk(environment.clock()), environment)) {
            var graphs = new Graphs(store, environment);
            for (String name : List.of("b", "cust", "cust.z", "cust/1", "cust/2", "cust/3", "d")) {
                graphs.create(new CreateGraph("t", name, "node A { a: String }", "a.pg", "ann"));
            }
            var pattern = new GraphPattern("cust/*");
            assertThat(pattern.find(graphs, "t", Optional.empty(), 2))
                    .extracting(CatalogEntry::name)
                    .containsExactly("cust/1", "cust/2");
            assertThat(pattern.find(graphs, "t", Optional.of("cust/2"), 2))
                    .extracting(CatalogEntry::name)
                    .containsExactly("cust/3");
            assertThat(new GraphPattern("*").find(graphs, "t", Optional.empty(), 9)).hasSize(7);
            assertThat(new GraphPattern("cust").find(graphs, "t", Optional.empty(), 9)).hasSize(1);
        }
    }
}
