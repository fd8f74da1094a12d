package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.hedgerow.cypher.CheckClock;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.MemorySpill;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.cypher.SpillSpace;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries that change many rows of a private version check their deadline and their memory. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
class UpdateLimitsTest {
    private static final String SCHEMA =
            """
            node Item { id: I64 @key  value: I64?  text: String? }
            node Note { value: I64? }
            node Text { id: I64 @key  body: String  v: Vector(2)? @embed("body") }
            edge Next: Item -> Item @multi { value: I64? }
            """;

    private static final long MEMORY = 64L << 20;

    /** How much later than its deadline a change may end, in processor time. */
    private static final Duration LATE_MAX = Duration.ofMillis(50);

    private static final int RUNS = 20;

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private GraphVersion version;

    @BeforeAll
    void open() {
        var graph =
                new Graphs(store, environment)
                        .create(new CreateGraph("default", "items", SCHEMA, "items.pg", "ann"));
        version =
                new GraphVersions(environment.clock(), 64 << 20)
                        .get(
                                graph,
                                ViewAddress.MAIN,
                                environment.clock().deadline(Duration.ofMinutes(1)));
    }

    @AfterAll
    void close() {
        store.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UNWIND range(1, 10000000) AS x CREATE (:Item {id: x, value: x})",
                "UNWIND range(1, 10000000) AS x CREATE (:Note {value: x})",
                "FOREACH (x IN range(1, 10000000) | CREATE (:Note {value: x}))",
                "UNWIND range(1, 10000000) AS x MERGE (:Item {id: x})",
                "CREATE (a:Item {id: 0}) WITH a UNWIND range(1, 10000000) AS x CREATE (a)-[:Next]->(a)",
                "UNWIND range(1, 50000) AS x CREATE (i:Item {id: x}) WITH i MATCH (i)-[:Next]->(j) RETURN j",
                "UNWIND range(1, 50000) AS x CREATE (:Item {id: x}) WITH count(*) AS c MATCH (n:Item) RETURN count(n)",
                "CREATE (a:Item {id: 0}) WITH a UNWIND range(1, 20000) AS x CREATE (a)-[:Next]->(a)"
                        + " WITH count(*) AS c MATCH ()-[r:Next]->() RETURN count(r)",
                "UNWIND range(1, 50000) AS x CREATE (i:Item {id: x}) WITH i SET i.value = 1 WITH i SET i.value = 2",
            })
    void updateEndsInTimeAndWithinItsMemory(String text) {
        System.gc();
        long heapMax = CheckClock.used() + 2 * MEMORY;
        var heap = new CheckClock(heapMax);
        long late = run(text, heap);
        assertThat(heap.live()).isLessThan(heapMax);
        // The first runs are slow until the code is compiled. They all need the same memory.
        for (int run = 1; run < RUNS && late > LATE_MAX.toMillis(); run++) {
            late = Math.min(late, run(text, new CheckClock(Long.MAX_VALUE)));
        }
        assertThat(late).isLessThanOrEqualTo(LATE_MAX.toMillis());
    }

    @Test
    void embeddingsAreChargedAsTheyAreStored() {
        var open = OpenStore.create(store, new GraphVersions(environment.clock(), MEMORY), "o", "");
        // 100 lists of 1,536 floats have 0.6 MB
        String create =
                "UNWIND range(1, 100) AS x CREATE (:A {e: [i IN range(1, 1536) | i * 0.5]})";
        var _ =
                open.write(
                        "main",
                        data -> {
                            run(create, data, 2 << 20);
                            return data;
                        });

        for (String text :
                new String[] {
                    "MATCH (n) SET n.flag = true",
                    "MATCH (n) CREATE (n)-[:R {e: n.e}]->(n)",
                    "MATCH (n) RETURN collect(n.e)",
                    "MATCH (n) RETURN n {.*} AS p ORDER BY elementId(n)"
                }) {
            run(text, new WritableVersion(open.version("main"), environment).data(), 2 << 20);
        }
        GraphData data = new WritableVersion(open.version("main"), environment).data();
        assertThatThrownBy(() -> run("MATCH (n) CREATE (:B {e: n.e})", data, 500_000))
                .hasMessageContaining("needs more than");
    }

    /** A statement leaves the old values in the columns, but its commit encodes them again. */
    @ParameterizedTest
    @ValueSource(strings = {"SET n.flag = true", "SET n:B", "REMOVE n:A"})
    void oldValuesOfAnEntityAreChargedToTheCommit(String change) {
        var open =
                OpenStore.create(
                        store,
                        new GraphVersions(environment.clock(), MEMORY),
                        "g" + change.length(),
                        "");
        var _ =
                open.run(
                        "main",
                        "UNWIND range(1, 100) AS x CREATE (:A {e: [i IN range(1, 1536) | i * 0.5]})");
        var writable = new WritableVersion(open.version("main"), environment);
        run("MATCH (n) " + change, writable.data(), 500_000);
        WritableVersion.Changes changes = writable.finish();

        assertThatThrownBy(() ->
                        ResourceAccount.upTo(500_000).bind(() -> open.commit("main", changes)))
                .hasMessageContaining("needs more than");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UNWIND range(1, 300) AS x MERGE (i:Item {id: x % 70}) ON MATCH SET i.value = x",
                "UNWIND range(1, 300) AS x CREATE (i:Item {id: x})-[r:Next]->(i) SET r.value = x WITH * WHERE x % 3 = 0 DETACH DELETE i",
                "UNWIND range(1, 300) AS x CREATE (i:Item {id: x}) DELETE i CREATE (:Item {id: x, value: 1})",
                "UNWIND range(1, 300) AS x CREATE (t:Text {id: x, body: 'a'}) SET t.v = [1, 2] WITH t SET t.body = 'b'",
            })
    void typedChangesAreTheSameWhenTheyAreCompacted(String text) {
        var changes = new ArrayList<List<String>>();
        for (SpillSpace spill : List.of(SpillSpace.NONE, new MemorySpill(MemorySpill.ALWAYS))) {
            var writable = new WritableVersion(version, environment);
            new Cypher(environment)
                    .prepare(text, writable.data())
                    .run(writable.data(), Map.of(), TestEngine.LIMITS.spillingTo(spill), _ -> true);
            // the ids of relationships are random
            changes.add(
                    writable.finish().rows().stream()
                            .map(each ->
                                    switch (each) {
                                        case Change.OfNode node -> node.toString();
                                        case Change.OfEdge edge ->
                                                edge.key().from()
                                                        + " "
                                                        + edge.after().orElseThrow().values();
                                    })
                            .toList());
        }
        assertThat(changes.getLast()).isNotEmpty().isEqualTo(changes.getFirst());
    }

    @Test
    @Timeout(30)
    void changesOfParallelRelationshipsTakeLinearTime() {
        var writable = new WritableVersion(version, environment);
        run(
                "CREATE (a:Item {id: 0}) WITH a UNWIND range(1, 100000) AS x CREATE (a)-[:Next]->(a)",
                writable.data(),
                MEMORY);
        assertThat(writable.finish().rows().size()).isEqualTo(100_001);
    }

    @Test
    void typedChangesNeedLittleMemoryEach() {
        run(
                "UNWIND range(1, 20000) AS x CREATE (:Item {id: x, value: x})",
                new WritableVersion(version, environment).data(),
                12 << 20);
    }

    @Test
    void everyPropertyOfAChangedEntityIsCharged() {
        var open = OpenStore.create(store, new GraphVersions(environment.clock(), MEMORY), "p", "");
        GraphData data = new WritableVersion(open.version("main"), environment).data();
        String text =
                "UNWIND range(1, 100) AS x CREATE (n) FOREACH (i IN range(1, 20) | SET n['a' + i] = i)"
                        + " SET n.z = range(1, 1000)";

        assertThatThrownBy(() -> run(text, data, 2 << 20)).hasMessageContaining("more than 2 MiB");
    }

    /**
     * Allocation stands for work: both grew with the square of the rules, and with the versions.
     */
    @Test
    void newIndexCostsLittleForEachRuleAndNothingForEarlierVersions() {
        var open = OpenStore.create(store, new GraphVersions(environment.clock(), MEMORY), "i", "");
        var rules = new ArrayList<LabelRule>();
        for (int i = 0; i < 2_000; i++) {
            rules.add(
                    new LabelRule("", LabelRule.Kind.RANGE_INDEX, true, "L" + i, List.of("p"), ""));
        }
        Schema all = Schemas.open(rules);
        for (int missing = 30; missing > 0; missing--) {
            Schema fewer = Schemas.open(rules.subList(missing, rules.size()), all);
            store.transact(tx ->
                    open.graph().changeSchema(TRUSTED, tx, "main", fewer, Optional.empty(), "ann"));
        }
        var restarted = new Graphs(store, environment).open(open.graph().id());
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        Schema next = Schemas.open(rules, restarted.schema("main"));
        store.transact(
                tx -> restarted.changeSchema(TRUSTED, tx, "main", next, Optional.empty(), "ann"));

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(30L << 20);
        assertThat(restarted.schema("main").labelRules()).hasSameSizeAs(rules);
    }

    private void run(String text, GraphData data, long bytes) {
        new Cypher(environment)
                .prepare(text, data)
                .run(
                        data,
                        new HashMap<>(),
                        new QueryLimits(Duration.ofMinutes(1), bytes),
                        _ -> true);
    }

    /** Returns the longest milliseconds between two checks of the deadline. */
    private long run(String text, CheckClock clock) {
        var writable = new WritableVersion(version, environment);
        // the wall clock is not the subject: each check of a full heap costs a garbage collection
        var limits = new QueryLimits(Duration.ofMinutes(5), MEMORY);
        clock.reset();
        try {
            PreparedQuery query = new Cypher(clock.environment()).prepare(text, version.data());
            query.run(writable.data(), new HashMap<>(), limits, _ -> true);
        } catch (HedgerowException e) {
            assertThat(e.failure()).isEqualTo(Failure.LIMIT_EXCEEDED);
        }
        return clock.longest().toMillis();
    }
}
