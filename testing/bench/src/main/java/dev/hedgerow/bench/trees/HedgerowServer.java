package dev.hedgerow.bench.trees;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Schema;
import dev.hedgerow.bench.MeasuredServer;
import dev.hedgerow.bench.cluster.CompilerTime;
import dev.hedgerow.client.GraphClient;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A server with default settings, over REST. An open graph needs no change to add a property. */
final class HedgerowServer implements Contender {
    private static final String GRAPH = "shop";
    private static final String SCHEMA =
            """
            node Customer { id: I64 @key  name: String  paid: I64  balance: I64? }
            node Item { id: I64 @key  name: String  stock: I64 }
            node Purchase { id: I64 @key  lines: I64 }
            edge LINE: Purchase -> Item { amount: I64 }
            """;

    private final Path data;
    private final boolean isOpen;
    private final Map<String, String> schemas = new HashMap<>(Map.of("main", SCHEMA));
    private MeasuredServer server;

    /** What makes the clock of this process continue that of the previous one. */
    private long offsetNanos;

    HedgerowServer(Path data, boolean isOpen) {
        this.data = data;
        this.isOpen = isOpen;
        server = start();
        var graphs = server.client().graphs();
        var _ = isOpen ? graphs.create(GRAPH) : graphs.create(GRAPH, SCHEMA);
        for (String label : isOpen ? List.of("Customer", "Item", "Purchase") : List.<String>of()) {
            String unique = "CREATE CONSTRAINT FOR (n:%s) REQUIRE n.id IS UNIQUE".formatted(label);
            var _ = graph().query(Query.of(unique));
        }
    }

    /** A compiler thread that ends would take its CPU time out of sight. */
    private MeasuredServer start() {
        return MeasuredServer.start(
                data, Map.of("JAVA_TOOL_OPTIONS", "-XX:-UseDynamicNumberOfCompilerThreads"));
    }

    private GraphClient graph() {
        return server.client().graph(GRAPH);
    }

    @Override
    public void fork(String branch, String parent) {
        var _ = graph().createBranch(branch, parent);
        schemas.put(branch, Objects.requireNonNull(schemas.get(parent)));
    }

    @Override
    public void add(String branch, Property property) {
        if (isOpen) {
            return;
        }
        String added = property.name() + (property.hasDefault() ? ": I64 @default(0)" : ": I64?");
        String schema =
                Objects.requireNonNull(schemas.get(branch))
                        .replaceFirst(
                                "(node %s .*) }".formatted(property.type()), "$1  " + added + " }");
        schemas.put(branch, schema);
        var change =
                new Schema.ChangeSchema(
                        schema,
                        Optional.of(branch),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        graph().applySchema(change)
                .operation()
                .filter(started -> started.endedAt().isEmpty())
                .ifPresent(started -> server.client().operations().watch(started.id(), _ -> {}));
    }

    @Override
    public String run(String branch, Statement statement, String added, List<Integer> arguments) {
        var parameters = new HashMap<String, @Nullable Object>();
        arguments.forEach(each -> parameters.put(Integer.toString(parameters.size() + 1), each));
        var query = Query.builder(statement.cypher(added)).at(branch).parameters(parameters);
        return graph().query(query.build()).rows().toString();
    }

    @Override
    public void mergeIntoMain(String branch) {
        var _ =
                graph().merge(
                                new History.Merge(
                                        branch,
                                        "main",
                                        List.of(),
                                        Optional.empty(),
                                        Optional.empty()));
    }

    @Override
    public void delete(String branch) {
        var _ = graph().deleteBranch(branch);
    }

    @Override
    public void restart() {
        long before = cpuNanos();
        server.close();
        server = start();
        long after = cpuNanos();
        offsetNanos += before - after;
    }

    @Override
    public long cpuNanos() {
        long compilers = CompilerTime.of(server.pid()).nanosSince(new CompilerTime(Map.of()));
        return offsetNanos + server.processorNanos() - compilers;
    }

    @Override
    public void close() {
        server.close();
    }
}
