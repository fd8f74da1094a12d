package dev.hedgerow.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schemas that begin with {@code open}. */
final class OpenSchemaTest {
    private static final String RULES =
            """
            open
            node `A b` {
                mail: Any? @unique(name: "mail") @index(kind: text)
                age: I64 | [F64] @required(name: "has age")
                created: Any? @merge(min)
                zone: Any? @merge(with: "created")
                @key(x, y)
                @card(R, 0..1)
                @card(`lives in`, 0..1, name: "home")
            }
            edge R { at: DateTime? @index }
            """;

    @Test
    void rulesSurvivePrintingAndStoring() {
        Schema schema = Schemas.parse("a.pg", RULES);

        assertThat(schema.labelRules()).hasSize(11);
        assertThat(Schemas.parse("b.pg", Schemas.print(schema)).labelRules())
                .containsExactlyInAnyOrderElementsOf(schema.labelRules());
        assertThat(Schemas.decode(Schemas.encode(schema)).labelRules())
                .isEqualTo(schema.labelRules());
    }

    @Test
    void editCompilesItsNewRulesAndKeepsTheLimits() {
        Schema schema = Schemas.parse("a.pg", RULES);
        LabelRule first = schema.labelRules().getFirst();
        var twice = new LabelRule("", LabelRule.Kind.RANGE_INDEX, true, "A", List.of("p", "p"), "");

        assertThatThrownBy(() -> Schemas.open(List.of(first, twice), schema))
                .hasMessageContaining("different properties");
        assertThatThrownBy(() -> Schemas.open(List.of(first, first), schema))
                .hasMessageContaining("has the same name as");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node A { a: I32? }",
                "node A { a: Any? @default(1) }",
                "edge R: A -> A",
                "edge R { @card(S, 0..1) }",
                "node A { @card(R, 1..1) }",
                "node A { @card(R, 0..2) }",
                "node A { @card(R, 0..1) @card(R, 0..1, name: \"n\") }",
                "node A { a: Any? @unique(name: \"n\")  b: Any? @index(name: \"n\") }"
            })
    void whatAnOpenGraphCannotKeepIsRefusedWithItsPosition(String declaration) {
        assertThatThrownBy(() -> Schemas.parse("a.pg", Schemas.OPEN + declaration))
                .hasMessageContaining("a.pg:2:");
    }
}
