package dev.hedgerow.query.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.schema.ColumnView;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The changes of several statements must not keep a version of the graph each. */
class WriteSetTest {
    private static final int TEXT = 10_000;

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);

    @AfterEach
    void close() {
        store.close();
    }

    private WritableVersion.Changes run(GraphVersion version, String cypher) {
        var writable = new WritableVersion(version, environment);
        new Cypher(environment)
                .prepare(cypher, writable.data())
                .run(
                        writable.data(),
                        Map.of(),
                        new QueryLimits(Duration.ofMinutes(1), 16 << 20),
                        _ -> true);
        return writable.finish();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node A { k: I64 @key  n: I64?  text: String }", Schemas.OPEN})
    void rowsOfManyStatementsStayInTheColumnsOfTwoVersions(String schema) {
        Graph graph =
                new Graphs(store, environment)
                        .create(new CreateGraph("default", "g", schema, "g.pg", "ann"));
        GraphVersion empty =
                new GraphVersions(environment.clock(), 16 << 20)
                        .get(
                                graph,
                                ViewAddress.MAIN,
                                environment.clock().deadline(Duration.ofMinutes(1)));
        GraphVersion base =
                run(
                                empty,
                                "UNWIND range(1, 20) AS k CREATE (:A {k: k, text: '%s'})"
                                        .formatted("x".repeat(TEXT)))
                        .version();
        GraphVersion version = base;
        var between = new ArrayList<WeakReference<GraphVersion>>();
        var writes = new WriteSet();
        var counted = new AtomicLong();

        for (int k = 1; k <= 20; k++) {
            WritableVersion.Changes changes =
                    run(version, "MATCH (a:A {k: %d}) SET a.n = 1".formatted(k));
            writes.add(changes, counted::addAndGet);
            version = changes.version();
            between.add(new WeakReference<>(version));
        }

        System.gc();

        assertThat(between.subList(0, 19)).allMatch(each -> each.refersTo(null));
        assertThat(counted)
                .as("the keys count, and not the texts")
                .hasValueBetween(20 * 100, 20 * 1_000);
        assertThat(writes.rows(base, version))
                .hasSize(20)
                .allSatisfy(change -> {
                    assertThat(values(change.oldValues()))
                            .isInstanceOf(ColumnView.class)
                            .hasSize(2);
                    assertThat(values(change.newValues()))
                            .isInstanceOf(ColumnView.class)
                            .hasSize(3);
                });
    }

    /** The properties of a typed or an open row. */
    private static Map<?, ?> values(Optional<Map<Integer, Object>> row) {
        return row.orElseThrow().get(OpenRow.PROPERTIES) instanceof Map<?, ?> open
                ? open
                : row.get();
    }
}
