package dev.hedgerow.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
                @key(x, y)
            }
            edge R { at: DateTime? @index }
            """;

    @Test
    void rulesSurvivePrintingAndStoring() {
        Schema schema = Schemas.parse("a.pg", RULES);

        assertThat(schema.labelRules()).hasSize(8);
        assertThat(Schemas.parse("b.pg", Schemas.print(schema)).labelRules())
                .containsExactlyInAnyOrderElementsOf(schema.labelRules());
        assertThat(Schemas.decode(Schemas.encode(schema)).labelRules())
                .isEqualTo(schema.labelRules());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node A { a: I32? }",
                "node A { a: Any? @default(1) }",
                "edge R: A -> A",
                "node A { a: Any? @unique(name: \"n\")  b: Any? @index(name: \"n\") }"
            })
    void whatAnOpenGraphCannotKeepIsRefusedWithItsPosition(String declaration) {
        assertThatThrownBy(() -> Schemas.parse("a.pg", Schemas.OPEN + declaration))
                .hasMessageContaining("a.pg:2:");
    }
}
