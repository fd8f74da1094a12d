package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schemas;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A graph of people for tests, with short methods to write and read it. */
public final class TestGraph implements AutoCloseable {
    public static final String PEOPLE =
            """
            node Person {
              name: String @key
              mail: String? @unique
              age: I32?
              city: String @default("Bonn")
            }
            node Note {
              text: String
            }
            node Dog {
              chip: I64 @key
            }
            edge Knows: Person -> Person { since: I32? }
            edge Owns: Person -> Dog @card(0..2)
            edge Wrote: Person -> Note @multi { at: I32? }
            """;

    public final InterceptingStore store;
    final Graphs graphs;
    public final Graph graph;
    private int line;

    public TestGraph(StoreKind kind, Path folder) {
        this(kind, folder, PEOPLE);
    }

    public TestGraph(StoreKind kind, Path folder, String schema) {
        this(
                kind,
                folder,
                schema,
                new LoadRequest.Limits(
                        LoadRequest.Limits.temporary().folder(), 15 << 20, 32 << 20, 2));
    }

    public TestGraph(StoreKind kind, Path folder, String schema, LoadRequest.Limits loads) {
        store = new InterceptingStore(kind.open(folder));
        graphs = new Graphs(store, Environment.system(), loads);
        graph = graphs.create(new CreateGraph("default", "people", schema, "people.pg", "ann"));
    }

    public Row node(RowOperation rowOperation, String type, @Nullable Object... values) {
        return new Row.NodeRow(
                place(), rowOperation, type, Optional.empty(), Optional.empty(), values(values));
    }

    Row edge(
            RowOperation rowOperation,
            String type,
            Object from,
            Object to,
            @Nullable Object... values) {
        return new Row.EdgeRow(
                place(),
                rowOperation,
                type,
                Optional.empty(),
                List.of(from),
                List.of(to),
                Optional.empty(),
                values(values));
    }

    public Row person(String name, @Nullable Object... values) {
        var all = new ArrayList<@Nullable Object>(List.of("name", name));
        all.addAll(Arrays.asList(values));
        return node(RowOperation.DEFAULT, "Person", all.toArray());
    }

    public Row knows(String from, String to, @Nullable Object... values) {
        return edge(RowOperation.DEFAULT, "Knows", from, to, values);
    }

    public Row noPerson(String name) {
        return node(RowOperation.DELETE, "Person", "name", name);
    }

    Row forgets(String from, String to) {
        return edge(RowOperation.DELETE, "Knows", from, to);
    }

    private SourceLocation place() {
        return new SourceLocation("ops", ++line);
    }

    private static Map<String, @Nullable Object> values(@Nullable Object... values) {
        var map = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < values.length; i += 2) {
            map.put((String) java.util.Objects.requireNonNull(values[i]), values[i + 1]);
        }
        return map;
    }

    /** The counts as text: each type with the numbers of inserted, changed and deleted rows. */
    public static Counts counts(Object... pairs) {
        var counts = new TreeMap<String, Counts.OfType>();
        for (int i = 0; i < pairs.length; i += 2) {
            long[] of = (long[]) pairs[i + 1];
            counts.put((String) pairs[i], new Counts.OfType(of[0], of[1], of[2]));
        }
        return new Counts(counts);
    }

    public static long[] of(long inserted, long changed, long deleted) {
        return new long[] {inserted, changed, deleted};
    }

    public WriteOutcome write(Row... rows) {
        return writeTo(Branch.MAIN, rows);
    }

    WriteOutcome writeTo(String branch, Row... rows) {
        return graph.write(TRUSTED, WriteRequest.of(branch, List.of(rows), "ann"));
    }

    public Committed commit(Row... rows) {
        return write(rows).orThrow();
    }

    public Committed commitTo(String branch, Row... rows) {
        return writeTo(branch, rows).orThrow();
    }

    /** A merge into main with an idempotency key. */
    public static MergeRequest repeatableMerge(String branch) {
        var key = new IdempotencyKey("m1", Environment.system().clock().instant());
        return new MergeRequest(
                MergeRequest.Source.BRANCH,
                branch,
                Branch.MAIN,
                Map.of(),
                Optional.empty(),
                MergeRequest.Heads.ANY,
                "",
                "ann",
                Optional.of(key));
    }

    /**
     * Cancels the work at its first progress report, then at its second one, and so on until it
     * succeeds. A cancelled run writes nothing, and releases its lock. Returns the number of
     * cancelled runs.
     */
    public int cancelEverywhere(Consumer<Runnable> work) {
        for (int last = 0; ; last++) {
            int end = last;
            var reports = new int[1];
            try {
                work.accept(() -> {
                    if (reports[0]++ == end) {
                        throw HedgerowException.of(Failure.CANCELLED);
                    }
                });
                return last;
            } catch (HedgerowException e) {
                assertThat(e.failure()).isEqualTo(Failure.CANCELLED);
            }
            assertThat(commit(person("hub", "age", last)).counts().total()).isEqualTo(1);
            assertThat(find("p1")).isEmpty();
        }
    }

    /** Makes a schema pending, or commits it if no rows must be read. */
    SchemaMigrationResult begin(String branch, String schema) {
        return store.transact(tx ->
                graph.changeSchema(
                        TRUSTED,
                        tx,
                        branch,
                        Schemas.parse("s.pg", schema),
                        Optional.empty(),
                        "ann"));
    }

    /** Completes a change as its operation does. */
    void complete(
            String branch, SchemaMigrationResult change, SchemaMigrationResult.Progress progress) {
        try {
            graph.completeSchema(TRUSTED, branch, change.version(), "ann", progress);
        } catch (HedgerowException e) {
            graph.abandonSchema(branch, change.version());
            throw e;
        }
        graph.dropIndexEntries(branch, change.dropped());
        graph.fillIndexes(branch, _ -> {});
    }

    void migrate(String branch, String schema) {
        complete(branch, begin(branch, schema), (_, _) -> {});
    }

    /** The complete content of a view as text. */
    public Map<String, String> state(ViewAddress address) {
        try (GraphView view = graph.view(address)) {
            return state(view);
        }
    }

    public Map<String, String> state(String branch) {
        return state(new ViewAddress.Head(branch));
    }

    /** One page of whole commits from the feed. */
    public static List<Feed.Part> feed(
            Graph graph, String branch, CommitTimestamp after, int commits) {
        List<Feed.Part> parts =
                graph.feed(branch, Feed.Position.after(after), commits, Integer.MAX_VALUE).parts();
        assertThat(parts).allMatch(Feed.Part::isLast);
        return parts;
    }

    /** The lines of a dump of a graph. */
    byte[] dump(Graph dumped) {
        var dump = new ByteArrayOutputStream();
        graphs.dump(
                dumped,
                List.of(),
                line -> {
                    dump.writeBytes(line);
                    dump.write('\n');
                });
        return dump.toByteArray();
    }

    Graph loadDump(String name, byte[] dump) {
        return publish(name, graphs.stageDump(new ByteArrayInputStream(dump), List.of()));
    }

    Graph fork(String name, ViewAddress at) {
        return publish(name, graphs.stageFork(graph, at, _ -> {}));
    }

    private Graph publish(String name, Graphs.Staged staged) {
        try (staged) {
            return graphs.open(
                    store.<GraphId>transact(tx ->
                            graphs.publish(tx, staged, "default", name, "ann", Branch.Rules.NONE)));
        }
    }

    void tag(String name, ViewAddress at) {
        store.transact(tx -> {
            graph.createTag(tx, CreateBranch.of(name, "ann").from(at), "", Branch.Quota.NONE);
            return name;
        });
    }

    static Map<String, String> state(Graph of, ViewAddress address) {
        try (GraphView view = of.view(address)) {
            return state(view);
        }
    }

    public static Map<String, String> state(GraphView view) {
        var state = new TreeMap<String, String>();
        for (NodeType type : view.schema().nodes()) {
            view.nodes(type).forEach(n -> state.put(n.entity().toString(), text(n.properties())));
        }
        for (EdgeType type : view.schema().edges()) {
            view.edges(type).forEach(e -> state.put(e.entity().toString(), text(e.properties())));
        }
        return state;
    }

    public static String text(Map<String, @Nullable Object> properties) {
        var given = new TreeMap<String, Object>();
        properties.forEach((name, value) -> {
            if (value != null) {
                given.put(name, value);
            }
        });
        return given.toString();
    }

    public Optional<Node> find(String name) {
        return find(Branch.MAIN, name);
    }

    Optional<Node> find(String branch, String name) {
        try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
            return view.node(NodeKey.of("Person", name));
        }
    }

    @Nullable
    public Object property(String branch, String name, String property) {
        return find(branch, name).orElseThrow().properties().get(property);
    }

    @Override
    public void close() {
        store.close();
    }
}
