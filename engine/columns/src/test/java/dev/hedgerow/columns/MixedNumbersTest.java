package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A float finds the property that it was written to, whatever number type that has. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MixedNumbersTest {
    private static final String SCHEMA =
            """
            node P { id: I64 @key  price: Decimal(18,2)?  weight: F32?  prices: [Decimal(18,2)]? }
            node Wide { id: U64 @key }
            """;
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(1), 64 << 20);

    private final Environment environment = Environment.system();
    private final Cypher cypher = new Cypher(environment);
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private GraphVersion version;

    @BeforeAll
    void open() {
        var graph =
                new Graphs(store, environment)
                        .create(new CreateGraph("default", "shop", SCHEMA, "shop.pg", "ann"));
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
    @CsvSource(
            delimiterString = " # ",
            textBlock =
                    """
                    MATCH (p:P) WHERE p.price > 112.24 RETURN count(*) # 0
                    MATCH (p:P) WHERE p.price <= 112.24 RETURN count(*) # 1
                    MATCH (p:P) WHERE $x = p.price RETURN count(*) # 1
                    MATCH (p:P {price: 112.24, prices: [0.1]}) RETURN count(*) # 1
                    MATCH (p:P) WHERE p.price IN [1.1, 112.24] RETURN count(*) # 1
                    MATCH (p:P) SET p.price = 19.99 RETURN p.price = 19.99 # true
                    MATCH (p:P) UNWIND [p.price, 112.24] AS x RETURN count(DISTINCT x) # 1
                    MATCH (p:P) UNWIND [p.price, 112.24] AS x WITH x, count(*) AS c RETURN c # 2
                    MATCH (p:P) UNWIND [[112.24, 2], [p.price, 1]] AS x RETURN min(x)[1] # 1
                    MERGE (p:P {id: 1, price: 112.24}) RETURN p.weight # 0.1
                    MATCH (p:P {weight: 0.1}) WHERE p.weight <= 0.1 RETURN count(*) # 1
                    CREATE (:P {id: 4611686018427387904}) WITH 2.0 ^ 62 AS x MATCH (p:P {id: x}) RETURN count(*) # 1
                    CREATE (p:P {id: 2.0 ^ 62}) RETURN p.id = 2.0 ^ 62 # true
                    CREATE (:Wide {id: 1.1e19}) WITH 1.1e19 AS x MATCH (w:Wide {id: x}) RETURN count(*) # 1
                    MERGE (:Wide {id: 2.0 ^ 63}) MERGE (w:Wide {id: 2.0 ^ 63}) RETURN w.id # 9223372036854775808
                    """)
    void floatEqualsThePropertyItWasWrittenTo(String query, String expected) {
        GraphData data = new WritableVersion(version, environment).data();
        rows("CREATE (:P {id: 1, price: 112.24, weight: 0.1, prices: [0.1]})", data);
        assertThat(rows(query, data)).hasToString("[[" + expected + "]]");
    }

    private List<List<@Nullable Object>> rows(String query, GraphData data) {
        var rows = new ArrayList<List<@Nullable Object>>();
        cypher.prepare(query, version.data())
                .run(data, new HashMap<>(Map.of("x", 112.24)), LIMITS, rows::add);
        return rows;
    }
}
