package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.TestEngine.Table;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An open graph in a store, and statements that commit to it. */
public record OpenStore(Store store, Graph graph, GraphVersions versions, Environment environment) {
    /** Creates a graph with the rules of a schema, which follow its word {@code open}. */
    public static OpenStore create(Store store, GraphVersions versions, String name, String rules) {
        return create(store, versions, name, rules, LoadRequest.Limits.temporary());
    }

    /**
     * @param limits decide which merges are bulk loads
     */
    public static OpenStore create(
            Store store,
            GraphVersions versions,
            String name,
            String rules,
            LoadRequest.Limits limits) {
        Environment environment = Environment.system();
        return new OpenStore(
                store,
                new Graphs(store, environment, limits)
                        .create(
                                new CreateGraph(
                                        "default", name, Schemas.OPEN + rules, "open.pg", "ann")),
                versions,
                environment);
    }

    /** Creates a graph whose secret key is 0, for which tests know collisions. */
    static Graph withKeyZero(Store store, String name, String schema) {
        Graph graph =
                new Graphs(store, Environment.system())
                        .create(new CreateGraph("default", name, schema, "g.pg", "ann"));
        return store.transact(tx -> {
            tx.put(GraphKeys.hashKey(graph.id()), Tuple.of(0, 0));
            return graph;
        });
    }

    public GraphVersion version(String branch) {
        return versions.get(
                graph,
                new ViewAddress.Head(branch),
                environment.clock().deadline(Duration.ofMinutes(1)));
    }

    /** Runs work on a private version, and commits its changes. */
    public <T> T write(String branch, Function<GraphData, T> work) {
        var writable = new WritableVersion(version(branch), environment);
        T result = work.apply(writable.data());
        var _ = commit(branch, writable.finish()).orThrow();
        return result;
    }

    public WriteOutcome commit(String branch, WritableVersion.Changes changes) {
        return graph.commit(
                TRUSTED,
                new Statement.Write(
                        new Statement("", changes.reads()),
                        branch,
                        changes.version().schema().version(),
                        changes.version().epoch(),
                        changes.rows(),
                        changes.unchanged(),
                        "",
                        "ann",
                        Optional.empty()),
                Runnable::run);
    }

    public Table run(String branch, PreparedQuery query, Map<String, @Nullable Object> parameters) {
        return query.isUpdate()
                ? write(branch, data -> TestEngine.run(query, data, parameters))
                : TestEngine.run(query, version(branch).data(), parameters);
    }

    public List<List<@Nullable Object>> run(String branch, String cypher) {
        return run(
                        branch,
                        new Cypher(environment).prepare(cypher, version(branch).data()),
                        Map.of())
                .rows();
    }

    /** Gives a branch other rules. */
    public void migrate(String branch, String rules) {
        migrateTo(branch, Schemas.OPEN + rules);
    }

    /** Gives a branch another schema, which can also be typed. */
    public void migrateTo(String branch, String text) {
        Schema schema = Schemas.parse("open.pg", text);
        SchemaMigrationResult begun =
                store.transact(tx ->
                        graph.changeSchema(TRUSTED, tx, branch, schema, Optional.empty(), "ann"));
        graph.completeSchema(TRUSTED, branch, begun.version(), "ann", (_, _) -> {});
    }
}
