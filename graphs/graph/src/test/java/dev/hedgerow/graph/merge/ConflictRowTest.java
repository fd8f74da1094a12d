package dev.hedgerow.graph.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeConflict.Side;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a listed conflict is charged for. */
final class ConflictRowTest {
    @Test
    void toOneConflictCountsItsSourceNode() {
        var id = new UUID(0, 1);
        var source =
                new OpenRow(
                        id,
                        List.of("Town"),
                        List.of(),
                        OpenValues.ByName.of(Map.of("story", "x".repeat(50_000))));
        Side none = Side.of(null);
        var conflict =
                new MergeConflict(
                        "id",
                        MergeConflict.Kind.TO_ONE,
                        EntityKey.NodeKey.of(OpenRow.NODE, id),
                        Optional.of(":In"),
                        none,
                        none,
                        none,
                        "",
                        "",
                        Optional.of(source),
                        List.of(),
                        List.of());
        var edge =
                new RowVersions(
                        new Ref.EdgeRef(2, Tuple.of(id), Tuple.of(id), Tuple.of("In")),
                        Map.of(),
                        null,
                        null);

        assertThat(new Conflicts.ConflictRow(conflict, edge, RowVersions.WHOLE_ROW).bytes())
                .isGreaterThan(50_000);
    }
}
