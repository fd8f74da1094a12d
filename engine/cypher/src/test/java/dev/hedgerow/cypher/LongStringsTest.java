package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Environment;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Functions that convert a long string in pieces answer as the JDK does for the whole. */
class LongStringsTest {
    /** Characters that expand, combine, reorder, or depend on their neighbours. */
    private static final int[] ALPHABET =
            ("ae ßİΣΣΑ𐐀𐐨ﬁ가ｶ\uFF9E\u0301\u0323\u0F73\u1100\u1161\u11A8\u314F\u0B47\u0B3E"
                            + Character.toString(0x16D63)
                            + Character.toString(0x16D67))
                    .codePoints()
                    .toArray();

    @Test
    void cleanConvertsALongStringToLowerCase() {
        assertThat(rows("RETURN apoc.text.clean('%s')".formatted("ÄB ".repeat(100))))
                .containsExactly(List.of("aeb".repeat(100)));
    }

    @Test
    void helpSearchesLongDescriptionsInAnyCase() {
        assertThat(rows("CALL apoc.help('The share of pairs+') YIELD name RETURN name"))
                .containsExactly(List.of("apoc.text.sorensenDiceSimilarity"));
    }

    private static List<List<@Nullable Object>> rows(String cypher) {
        var graph = new MemoryGraph();
        PreparedQuery query = new Cypher(Environment.system()).prepare(cypher, graph);
        return TestEngine.run(query, graph, new HashMap<>()).rows();
    }

    @Test
    void piecesDoNotShow() {
        var graph = new MemoryGraph();
        PreparedQuery query =
                new Cypher(Environment.system())
                        .prepare(
                                "RETURN toUpper($s), toLower($s), normalize($s, NFC), normalize($s, NFKC),"
                                        + " normalize($s, NFKD), normalize($s) IS NORMALIZED, $s IS NFD NORMALIZED",
                                graph);
        for (int seed = 0; seed < 100; seed++) {
            var text = new StringBuilder();
            new Random(seed)
                    .ints(3_000, 0, ALPHABET.length)
                    .forEach(i -> text.appendCodePoint(ALPHABET[i]));
            String whole = text.toString();
            assertThat(
                            TestEngine.run(query, graph, new HashMap<>(Map.of("s", whole)))
                                    .rows()
                                    .getFirst())
                    .as("seed %d", seed)
                    .isEqualTo(
                            List.of(
                                    whole.toUpperCase(Locale.ROOT),
                                    whole.toLowerCase(Locale.ROOT),
                                    Normalizer.normalize(whole, Normalizer.Form.NFC),
                                    Normalizer.normalize(whole, Normalizer.Form.NFKC),
                                    Normalizer.normalize(whole, Normalizer.Form.NFKD),
                                    true,
                                    Normalizer.isNormalized(whole, Normalizer.Form.NFD)));
        }
    }
}
