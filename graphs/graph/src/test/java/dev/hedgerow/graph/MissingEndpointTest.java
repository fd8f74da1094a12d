package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.testsupport.TestStores;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MissingEndpointTest {
    private static final SourceLocation PLACE = new SourceLocation("test", 1);

    @Test
    void edgeRewrittenByTheRequestThatDeletesItsEndIsRefused() {
        var environment = Environment.system();
        try (var store = TestStores.open(new MemoryDisk(environment.clock()), environment)) {
            var schema = "node P { name: String @key } edge K: P -> P { since: I64? }";
            var graph =
                    new Graphs(store, environment)
                            .create(new CreateGraph("t", "g", schema, "g.pg", "test"));
            var edge =
                    new Row.EdgeRow(
                            PLACE,
                            RowOperation.UPSERT,
                            "K",
                            Optional.empty(),
                            List.of("a"),
                            List.of("b"),
                            Optional.empty(),
                            Map.of("since", 1L));
            graph.write(
                            TRUSTED,
                            WriteRequest.of(
                                    "main",
                                    List.of(
                                            person(RowOperation.UPSERT, "a"),
                                            person(RowOperation.UPSERT, "b"),
                                            edge),
                                    "test"))
                    .orThrow();
            var outcome =
                    graph.write(
                            TRUSTED,
                            WriteRequest.of(
                                    "main",
                                    List.of(person(RowOperation.DELETE, "a"), edge),
                                    "test"));
            assertThat(outcome).isInstanceOf(WriteOutcome.Rejected.class);
        }
    }

    private static Row person(RowOperation rowOperation, String name) {
        return new Row.NodeRow(
                PLACE, rowOperation, "P", Optional.empty(), Optional.empty(), Map.of("name", name));
    }
}
