package dev.hedgerow.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The declarations of full-text and vector indexes. */
class SearchIndexesTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '`',
            textBlock =
                    """
                    node A { t: String @index(text) } => full-text index 'A_t' on A(t) {}
                    node A { t: [String] @index(fulltext, analyzer = "english_v1") } => full-text index 'A_t' on A(t) {analyzer=english_v1}
                    node A { t: String u: String @index(t, u, name: "a b", analyzer: "standard-folding", kind: fulltext) } => full-text index 'a b' on A(t, u) {analyzer=standard-folding}
                    node A { v: Vector(3) @index(metric: l2, m: 8) } => vector index 'A_v' on A(v) {dimensions=3, m=8, metric=l2}
                    node A {} node B {} edge R: A | B -> A { t: String @index(text) } => full-text index 'R_t' on R(t) {}
                    interface I { v: Vector(3) @index(m: 8, name: "n") } node A implements I {} node B implements I {} => vector index 'n' on A|B(v) {dimensions=3, m=8}
                    open node A { t: Any? @index(text, name: "n", also: "B C", analyzer: cjk) } => full-text index 'n' on A|B C(t) {analyzer=cjk}
                    open edge R { v: Any? @index(metric: dot, dimensions: 3, name: "n", with: "x") } => vector index 'n' on R(v) {dimensions=3, metric=dot}
                    """)
    void declarationSurvivesPrinting(String text, String index) {
        Schema schema = Schemas.parse("s.pg", text);

        assertThat(Schemas.searchIndexes(schema))
                .map(each -> each + " " + each.options().settings())
                .containsExactly(index);
        assertThat(Schemas.searchIndexes(Schemas.parse("s.pg", Schemas.print(schema))))
                .isEqualTo(Schemas.searchIndexes(schema));
    }

    @Test
    void ruleInALineOfItsOwnNamesAProperty() {
        Schema schema =
                Schemas.parse("s.pg", "node A {\n text: String\n n: String\n @index(text)\n}");

        assertThat(Schemas.searchIndexes(schema)).isEmpty();
        assertThat(Schemas.print(schema)).contains("text: String @index\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '`',
            textBlock =
                    """
                    node A { t: String @index(text, analyzer: elvish) } => unknown analyzer 'elvish'
                    node A { t: I64 @index(text) } => requires strings
                    node A { t: String @index(kind: hash) } => fulltext
                    node A { t: String @index(analyzer: english) } => unknown or repeated index option
                    node A { t: String @index(text, metric: l2) } => unknown or repeated index option
                    node A { v: Vector(3) @index(metric: taxi) } => unknown metric 'taxi'
                    node A { v: Vector(3) @index(m: 0) } => from 1 to 512
                    node A { t: String @index(text, name: "n") u: String @index(text, name: "n") } => two different search indexes
                    open node A { t: Any? @index(text, analyzer: elvish) } => unknown analyzer 'elvish'
                    open node A { t: Any? @index(text, m: 3) } => unknown argument
                    open node A { @index(a, b, kind: vector) } => 1 to 1 different
                    """)
    void wrongDeclarationSaysWhy(String text, String message) {
        assertThatThrownBy(() -> Schemas.parse("s.pg", text)).hasMessageContaining(message);
    }
}
