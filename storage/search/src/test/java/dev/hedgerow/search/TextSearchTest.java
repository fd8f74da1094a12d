package dev.hedgerow.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.Notes.Note;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a text query matches, in which order, and what it shows. */
final class TextSearchTest {
    private static final Notes BIRDS =
            Notes.of(
                    new Note("Red kite", "A kite circles over the hedges", null),
                    new Note("Wren", "It sings in a red hedge", null),
                    new Note("Kites", "", null),
                    new Note("Black kite", "", null));

    @AutoClose
    private final SearchIndexes indexes =
            SearchIndexes.inMemory(32 << 20, Environment.system().clock());

    private Searcher searcher(IndexDefinition definition, Notes notes) {
        return indexes.of("graph", 0).searcher(definition, notes, ResourceAccount.UNLIMITED);
    }

    private List<Hit> hits(Notes notes, TextQuery query) {
        return searcher(Notes.texts(query.analyzer()), notes).text(query, 10, null);
    }

    private static TextQuery words(String text, boolean needsAll, int edits, String analyzer) {
        return new TextQuery(
                text, new TextQuery.Words(needsAll, edits), Notes.PROPERTIES, analyzer);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    RED           | [0, 1]
                    title:red     | [0]
                    kite -red     | [3]
                    kite*         | [0, 2, 3]
                    *ren          | [1]
                    "red hedge"   | [1]
                    "hedge red"   | []
                    /bl.ck/       | [3]
                    """)
    void luceneSyntaxSelectsItsMatches(String query, String expected) {
        assertThat(hits(BIRDS, Notes.lucene(query)).stream().map(Hit::entity).sorted().toList())
                .hasToString(expected);
    }

    @Test
    void plainWordsHaveNoSyntaxAndMatchAnyOrAll() {
        assertThat(hits(BIRDS, words("kite -(red", false, 0, Notes.ANALYZER)))
                .extracting(Hit::entity)
                .containsExactlyInAnyOrder(0L, 1L, 3L);
        assertThat(hits(BIRDS, words("kite -(red", true, 0, Notes.ANALYZER)))
                .extracting(Hit::entity)
                .containsExactly(0L);
    }

    @Test
    void analyzerOfALanguageMatchesStems() {
        assertThat(hits(BIRDS, words("hedge", false, 0, "english")))
                .extracting(Hit::entity)
                .containsExactlyInAnyOrder(0L, 1L);
        assertThat(hits(BIRDS, words("hedge", false, 0, Notes.ANALYZER)))
                .extracting(Hit::entity)
                .containsExactly(1L);
    }

    @Test
    void eachEditHalvesTheScore() {
        Notes notes = Notes.of(Note.of("bike"), Note.of("bite"), Note.of("kite"), Note.of("wren"));

        List<Hit> hits = hits(notes, words("kite", false, 2, Notes.ANALYZER));

        float exact = hits.getFirst().score();
        assertThat(hits)
                .containsExactly(new Hit(2, exact), new Hit(1, exact / 2), new Hit(0, exact / 4));
    }

    @Test
    void filterAppliesBeforeTheLimitAndTiesFollowTheKeys() {
        Notes notes = Notes.of(200, i -> Note.of(i % 50 == 49 ? "kite kite" : "kite wren"));
        var among = new Population();
        List.of(170, 3, 99, 70).forEach(among::add);

        assertThat(searcher(Notes.TEXTS, notes).text(Notes.lucene("kite"), 3, among))
                .extracting(Hit::entity)
                .containsExactly(99L, 3L, 70L);
    }

    @Test
    void invalidQuerySaysWhy() {
        assertInvalid("(kite", "with a backslash");
        assertInvalid("k".repeat(501) + "*", "longer than 500 characters");
        assertInvalid("/(a{100}){100}/", "longer than 500 characters");
        assertInvalid("kite ".repeat(20_000), "more than 65,536 characters");
        assertInvalid("kite ".repeat(2_000), "terms for all properties together");
    }

    private void assertInvalid(String query, String reason) {
        assertThatThrownBy(() -> hits(BIRDS, Notes.lucene(query)))
                .isInstanceOf(TextQuery.Invalid.class)
                .hasMessageContaining(reason);
    }

    @Test
    void passageIsTheShortPartWithTheMatches() {
        String filler = "over the fields ".repeat(100);
        Searcher searcher =
                searcher(
                        Notes.TEXTS,
                        Notes.of(new Note("Kite", filler + "a Red kite " + filler, null)));

        Passage passage = searcher.highlight(Notes.lucene("red kite"), 0).orElseThrow();

        assertThat(passage.property()).isEqualTo("body");
        assertThat(passage.text()).hasSizeLessThan(300);
        assertThat(passage.matches())
                .extracting(match -> passage.text().substring(match.from(), match.to()))
                .containsExactly("Red", "kite");
        assertThat(searcher.highlight(Notes.lucene("wren"), 0)).isEmpty();
    }
}
