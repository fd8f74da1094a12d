package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Queries on stored rows with their right results. Each stands for a kind of error that an engine
 * had.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CypherCasesTest {
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(1), 64 << 20);

    private final Environment environment = Environment.system();
    private final Cypher cypher = new Cypher(environment);
    private Store store;
    private GraphVersion version;

    private static InputStream file(String name) {
        return CypherCasesTest.class.getResourceAsStream("/people/" + name);
    }

    @BeforeAll
    void load(@TempDir Path folder) throws IOException {
        store = Stores.open(folder, environment);
        var schema = new String(file("people.pg").readAllBytes(), StandardCharsets.UTF_8);
        Graph graph =
                new Graphs(store, environment)
                        .create(new CreateGraph("default", "people", schema, "people.pg", "ann"));
        var rows = JsonLines.of(file("people.jsonl"), "people.jsonl", OptionalLong.empty());
        graph.load(TRUSTED, LoadRequest.of("main", List.of(rows), "ann")).orThrow();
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

    static Stream<String> cases() throws IOException {
        return new String(file("queries.tsv").readAllBytes(), StandardCharsets.UTF_8).lines();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void queryReturnsTheRightRows(String line) {
        String[] parts = line.split("\t", -1);
        String query = parts[0].replaceAll("  // .*", "");
        var parameters = new HashMap<String, @Nullable Object>();
        if (parts[0].contains("// l = null")) {
            parameters.put("l", null);
        }
        PreparedQuery prepared = cypher.prepare(query, version.data());
        var rows = new ArrayList<List<@Nullable Object>>();
        prepared.run(version.data(), parameters, LIMITS, rows::add);
        var json = JsonMapper.builder().build();
        assertThat(json.readTree(json.writeValueAsString(plain(rows))))
                .isEqualTo(json.readTree(parts[1]));
    }

    private static @Nullable Object plain(@Nullable Object value) {
        return switch (value) {
            case BigDecimal decimal -> decimal.toPlainString();
            case List<?> list -> list.stream().map(CypherCasesTest::plain).toList();
            case Map<?, ?> map -> {
                var copy = new HashMap<Object, @Nullable Object>();
                map.forEach((key, each) -> copy.put(key, plain(each)));
                yield copy;
            }
            case null, default -> value;
        };
    }
}
