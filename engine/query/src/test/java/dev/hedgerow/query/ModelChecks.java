package dev.hedgerow.query;

import static dev.hedgerow.query.ModelMerge.visible;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.query.ModelMerge.Version;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Store;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares graphs and their copies with the versions of {@link ModelMerge}. */
final class ModelChecks {
    private ModelChecks() {}

    static void checkStored(Graph of, ViewAddress address, Version version) {
        try (GraphView view = of.view(address)) {
            assertThat(ModelSchema.of(view.schema(), of)).isEqualTo(version.schema());
            NodeType type = view.schema().node("P").orElseThrow();
            var stored = new ArrayList<Object>();
            for (Node node : view.nodes(type)) {
                Map<String, @Nullable Object> values = new HashMap<>(node.properties());
                // through an index, if there is one
                assertThat(view.find(type, values, Optional.empty(), 2)).containsExactly(node);
                values.values().removeIf(Objects::isNull);
                stored.add(values);
            }
            assertThat(stored)
                    .as("%s", address)
                    .isEqualTo(visible(version))
                    .hasSize((int) view.count(type));
            checkResolved(of, view, address);
        }
    }

    /** Exports, diffs and histories reopen a state through the address that its view gives. */
    private static void checkResolved(Graph of, GraphView view, ViewAddress address) {
        for (ViewAddress resolved :
                List.of(view.address(), new ViewAddress.AtCommit(view.commit()))) {
            try (GraphView again = of.view(resolved)) {
                assertThat(again.commit())
                        .as("%s as %s", address, resolved)
                        .isEqualTo(view.commit());
            }
        }
    }

    static QueryRequest request(String cypher) {
        return new QueryRequest(
                cypher, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE);
    }

    private static Graph publish(Store store, Graphs graphs, String name, Graphs.Staged staged) {
        try (staged) {
            return graphs.open(
                    store.<GraphId>transact(
                            tx -> graphs.publish(tx, staged, "t", name, "ann", Branch.Rules.NONE)));
        }
    }

    static void checkRead(Queries queries, Graph graph, ViewAddress address, Version version) {
        var read = request("MATCH (p:P) RETURN properties(p) ORDER BY p.name");
        assertThat(queries.run(graph, address, read).rows())
                .as("readers of %s", address)
                .<Object>map(row -> row.getFirst())
                .isEqualTo(visible(version));
    }

    /** A graph that was loaded from a dump of this one. */
    static Graph restored(Store store, Graphs graphs, Graph graph) {
        var dump = new ByteArrayOutputStream();
        graphs.dump(
                graph,
                List.of(),
                line -> {
                    dump.writeBytes(line);
                    dump.write('\n');
                });
        return publish(
                store,
                graphs,
                "copy",
                graphs.stageDump(new ByteArrayInputStream(dump.toByteArray()), List.of()));
    }

    static Graph forked(Store store, Graphs graphs, Graph graph, String branch) {
        return publish(
                store,
                graphs,
                "fork",
                graphs.stageFork(graph, new ViewAddress.Head(branch), _ -> {}));
    }
}
