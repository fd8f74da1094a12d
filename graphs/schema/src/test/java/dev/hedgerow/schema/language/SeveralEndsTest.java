package dev.hedgerow.schema.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Relationship types with several ends, shared names, and names in backticks. */
class SeveralEndsTest {
    private static final String NODES =
            """
            interface Message { id: I64 @key }
            node Person { id: I64 @key }
            node Post implements Message {}
            node Comment implements Message {}
            """;

    private static Schema parse(String edges) {
        return Schemas.parse("s.pg", NODES + edges);
    }

    private static List<String> plan(String before, String after) {
        Schemas.Plan plan = Schemas.evolve(parse(before), parse(after));
        Schema stored = Schemas.decode(Schemas.encode(plan.result()));
        assertThat(stored.toString()).isEqualTo(parse(after).toString());
        assertThat(Schemas.compare(parse(before), stored)).hasSameSizeAs(plan.steps());
        return plan.steps().stream().map(Object::toString).toList();
    }

    @Test
    void eachPairOfEndsIsATypeWithAUniqueName() {
        Schema schema =
                parse(
                        """
                        edge LIKES: Person -> Message
                        edge LIKES: Person -> Person { why: String }
                        edge KNOWS: Person -> Person
                        edge Post: Person -> Post
                        """);
        assertThat(schema.edges())
                .extracting(EdgeType::name)
                .containsExactly(
                        "Person:LIKES:Post",
                        "Person:LIKES:Comment",
                        "Person:LIKES:Person",
                        "KNOWS",
                        "Person:Post:Post");
        assertThat(schema.edges("LIKES")).hasSize(3);
        assertThat(schema.edge("LIKES")).isEmpty();
        assertThat(schema.edge("Person:KNOWS:Person")).isPresent().isEqualTo(schema.edge("KNOWS"));
        assertThat(schema.edge("Post")).isPresent();
        assertThat(schema.node("Post")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "edge R: Person -> Post | Comment @card(0..1)",
                "edge R: Message | Person -> Message @multi",
                "edge R: Person -> Post\n\nedge R: Person -> Comment"
            })
    void declarationIsPrintedAndStoredAsWritten(String edges) {
        assertThat(Schemas.decode(Schemas.encode(parse(edges))).toString())
                .endsWith("}\n\n" + edges + "\n");
    }

    @Test
    void addedEndKeepsTheNumberOfTheOtherPair() {
        String before = "edge R: Comment -> Post @card(1..1)";
        String after = "edge R: Comment -> Person | Post @card(1..1)";
        assertThat(plan(before, after))
                .containsExactly(
                        "add edge Comment:R:Person", "call the rows of edge R Comment:R:Post");
        var ready = Schemas.evolve(parse(before), parse(after));
        assertThat(ready.result().edge("Comment:R:Post").orElseThrow().number())
                .isEqualTo(parse(before).edge("R").orElseThrow().number());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    R: Person -> Message; R: Person -> Message node Video implements Message {}; add edge Person:R:Video
                    R: Person -> Post | Comment; R: Person -> Message; declare edge Person:R:Post as part of Person -> Message
                    R: Person -> Message; S: Person -> Message @rename_from("R"); rename edge Person:R:Post to Person:S:Post
                    R: Person -> Message; R: Person -> Message { n: I32? }; add Person:R:Comment.n: I32?
                    R: Person -> Message; R: Person -> Post; remove the ends Person -> Comment from R
                    R: Post -> Person @card(1..); R: Message -> Person @card(1..); allow 1.. outgoing relationships of Comment:R:Person at each Comment
                    R: Person -> Message @card(0..1); R: Person -> Post @card(0..1) edge R: Person -> Comment @card(0..1); declare edge Person:R:Post as part of Person -> Post
                    R: Person -> Post @card(0..1) edge R: Person -> Comment @card(0..1); R: Person -> Message @card(0..1); allow 0..1 outgoing relationships of Person:R:Post at each Person
                    R: Person -> Message @card(1..); R: Person -> Post @card(1..) edge R: Person -> Comment; allow 1.. outgoing relationships of Person:R:Post at each Person
                    """)
    void changeOfADeclarationIsPlannedForEachPair(String before, String after, String expected) {
        assertThat(plan("edge " + before, "edge " + after)).contains(expected);
    }

    @Test
    void pairsCountTowardsTheLimitOfTypes() {
        String nodes =
                IntStream.range(0, 32)
                        .mapToObj("node N%d implements Message {}\n"::formatted)
                        .collect(Collectors.joining());
        assertThatThrownBy(() -> parse(nodes + "edge R: Message -> Message"))
                .hasMessageContaining("each pair of source and target types as one");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "_x",
                "works_at",
                "__Entity__",
                "Größe",
                "from",
                "node",
                "true",
                "1st",
                "a b",
                "a-b",
                "a`b",
                "a:b",
                "a\"b",
                "//",
                "😀"
            })
    void anyNameSurvivesPrintingAndStorage(String name) {
        String text =
                """
                interface `I #` { #: I64 @range(0..) }
                node # implements `I #` { k: I64 @key(k, #) @index(#, k) }
                edge #: `I #` -> # { #: String @check(#, "a") @unique(@src, #) }
                """
                        .replace("`I #`", Schemas.quoted("I " + name))
                        .replace("#", Schemas.quoted(name));
        Schema stored = Schemas.decode(Schemas.encode(Schemas.parse("s.pg", text)));
        Schema schema = Schemas.parse("printed.pg", stored.toString());
        assertThat(schema.node(name).orElseThrow().key())
                .extracting(Property::name)
                .containsExactly("k", name);
        assertThat(schema.edge(name).orElseThrow().property(name)).isPresent();
    }

    @Test
    void namesAreCaseSensitive() {
        Schema schema = parse("node post { name: String Name: String }");
        assertThat(schema.node("post").orElseThrow().properties()).hasSize(2);
    }
}
