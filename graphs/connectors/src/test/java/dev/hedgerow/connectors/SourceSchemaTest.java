package dev.hedgerow.connectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import org.junit.jupiter.api.Test;

/** Changes of a source's declaration, in a graph to which users have added their own. */
final class SourceSchemaTest {
    private static final SourceSchema BEFORE =
            SourceSchema.parse(
                    "node Item { id: I64 @key\n n: I64?\n old: I64? }\n node Gone { id: I64 @key }");
    private static final Schema GRAPH =
            Schemas.parse(
                    "graph",
                    """
                    node Item { id: I64 @key
                      n: I64? @range(0..)
                      old: I64?
                      note: String? }
                    node Gone { id: I64 @key }
                    node Own { id: I64 @key }
                    """);

    @Test
    void changeOfTheSourceKeepsWhatUsersHaveAdded() {
        var now = SourceSchema.parse("node Item { id: I64 @key\n n: I64?\n added: Date? }");

        assertThat(Schemas.print(now.applyTo(GRAPH, BEFORE)))
                .contains("@range(n, 0..)", "note: String?", "added: Date?", "node Own")
                .doesNotContain("old", "Gone");
        assertThat(now.dropped(BEFORE)).containsExactly("Gone", "Item.old");
    }

    @Test
    void namesOfUsersThatTheSourceNowDeclaresAreReported() {
        var now =
                SourceSchema.parse(
                        "node Item { id: I64 @key\n note: String? }\n node Own { id: I64 @key }");

        assertThat(now.takenOver(BEFORE, GRAPH)).containsExactly("Item.note", "Own");
    }

    @Test
    void otherKeyAndDroppedPropertyWithARuleAreRejected() {
        var otherKey = SourceSchema.parse("node Item { id: I64?\n n: I64 @key }");
        var withoutN = SourceSchema.parse("node Item { id: I64 @key }");

        assertThatThrownBy(() -> otherKey.applyTo(GRAPH, BEFORE))
                .hasMessageContaining("identified by [id] in the graph, and by [n]");
        assertThatThrownBy(() -> withoutN.applyTo(GRAPH, BEFORE))
                .hasMessageContaining("no longer has Item.n");
    }
}
