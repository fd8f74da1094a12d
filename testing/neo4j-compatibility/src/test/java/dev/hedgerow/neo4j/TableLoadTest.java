package dev.hedgerow.neo4j;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Query;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.Load;
import dev.hedgerow.cypher.neo4j.Neo4jProcess;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.Driver;
import org.neo4j.driver.GraphDatabase;

/**
 * Random tables are loaded into random open graphs, and compared with the equivalent {@code MERGE}
 * statements.
 */
@SystemTier
@Timeout(900)
final class TableLoadTest {
    private static final int LOADS = 6;
    private static final String NODE = "[%1$s:A, %1$s:B, %1$s:C, %1$s.id, %1$s.x, %1$s.y, %1$s.s]";
    private static final String DERIVED_ID =
            "CASE substring(elementId(e), 14, 1) WHEN '8' THEN elementId(e) END";

    @TempDir Path folder;
    private final Random random = new Random(Seeds.next());
    private int serial;

    /** Runs a statement, and returns its rows as texts. */
    private interface Database extends Function<String, List<String>> {}

    /** An empty cell is null. */
    private record Table(String name, List<String> columns, List<List<String>> rows) {
        String unwind() {
            return rows.stream()
                    .map(row ->
                            IntStream.range(0, columns.size())
                                    .mapToObj(i ->
                                            "`%s`: %s"
                                                    .formatted(columns.get(i), literal(row.get(i))))
                                    .collect(Collectors.joining(", ", "{", "}")))
                    .collect(Collectors.joining(", ", "[", "]"));
        }

        private static String literal(String cell) {
            return cell.isEmpty() ? "null" : cell.startsWith("t") ? "'" + cell + "'" : cell;
        }

        String mapping(Path folder) throws IOException {
            Path file = folder.resolve(name.replace(':', '-') + ".csv");
            return name
                    + "="
                    + Files.write(
                            file,
                            Stream.concat(Stream.of(columns), rows.stream())
                                    .map(row -> String.join(",", row))
                                    .toList());
        }
    }

    @Test
    void loadGivesTheGraphAndTheIdsOfMerge() throws IOException {
        try (var server = new BoltFixture(folder)) {
            for (int round = 0; round < Scale.of(100); round++) {
                GraphClient graph = start(server, List.of());
                for (int load = 0; load < LOADS; load++) {
                    var _ = graph.createBranch("twin" + load, "main");
                    compare(graph, at(graph, "twin" + load), DERIVED_ID);
                }
            }
        }
    }

    @Test
    @LongTier
    void loadGivesTheGraphOfMergeOnNeo4j() throws IOException, InterruptedException {
        int port;
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        try (var server = new BoltFixture(folder);
                var _ =
                        Neo4jProcess.withOpenGds(
                                Files.createDirectory(folder.resolve("oracle")), port);
                Driver driver = GraphDatabase.driver("bolt://127.0.0.1:" + port)) {
            Database neo4j =
                    cypher ->
                            driver.executableQuery(cypher).execute().records().stream()
                                    .map(row -> String.valueOf(row.get(0).asObject()))
                                    .toList();
            for (int round = 0; round < Scale.of(50); round++) {
                var _ = neo4j.apply("MATCH (n) DETACH DELETE n");
                GraphClient graph = start(server, List.of(neo4j));
                for (int load = 0; load < LOADS; load++) {
                    compare(graph, neo4j, "0");
                }
            }
        }
    }

    private static Database at(GraphClient graph, String branch) {
        return cypher ->
                graph.query(Query.builder(cypher).at(branch).build()).rows().stream()
                        .map(row -> String.valueOf(row.getFirst()))
                        .toList();
    }

    /**
     * A graph that {@code CREATE} has made, with nodes of two labels or without a key, and parallel
     * relationships.
     */
    private GraphClient start(BoltFixture server, List<Database> others) {
        GraphClient graph = server.rest().graph(server.graph("g" + serial++));
        if (random.nextBoolean()) {
            var _ = at(graph, "main").apply("CREATE CONSTRAINT FOR (a:A) REQUIRE a.id IS UNIQUE");
        }
        var parts = new ArrayList<>(List.of("(:A:B {x: 9})"));
        for (int id = 0; id < 6; id++) {
            parts.add(
                    "(n%d:%s {id: %1$d, x: 0, s: 't'})"
                            .formatted(id, pick(List.of("A", "B", "A:B", "A:C"))));
        }
        for (int i = 0; i < 16; i++) {
            parts.add(
                    "(n%d)-[:%s {x: 0%s}]->(n%d)"
                            .formatted(
                                    random.nextInt(4),
                                    pick(List.of("R", "R", "S")),
                                    random.nextBoolean() ? ", k: " + i : "",
                                    random.nextInt(4)));
        }
        Stream.concat(others.stream(), Stream.of(at(graph, "main")))
                .forEach(each -> {
                    var _ = each.apply("CREATE " + String.join(", ", parts));
                });
        return graph;
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private Table table(String name, List<String> keyColumns, Stream<List<String>> keys) {
        List<String> own = Stream.of("x", "y", "s").filter(_ -> random.nextBoolean()).toList();
        var rows =
                keys.map(key -> Stream.concat(key.stream(), own.stream().map(this::cell)).toList())
                        .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(rows, random);
        return new Table(name, Stream.concat(keyColumns.stream(), own.stream()).toList(), rows);
    }

    private String cell(String column) {
        return random.nextInt(4) == 0
                ? ""
                : (column.equals("s") ? "t" : "")
                        + random.nextInt(2)
                        + (column.equals("y") ? ".5" : "");
    }

    private void compare(GraphClient graph, Database oracle, String id) throws IOException {
        String mode = pick(List.of("merge", "replace", "insert", "sync"));
        boolean isKeyed = mode.equals("sync") || random.nextBoolean();
        // A node that loses its label in a sync also loses the relationships that the table lacks.
        var _ = oracle.apply("MATCH (:A)-[e:R]->(:B) SET e.covered = true");
        var nodes = new ArrayList<String>();
        for (String label : List.of("A", "B")) {
            List<String> known = ids(oracle, label);
            Table table =
                    table(
                            label,
                            List.of("id"),
                            IntStream.range(0, 9)
                                    .mapToObj(String::valueOf)
                                    .filter(key ->
                                            random.nextInt(4) > 0
                                                    && !(mode.equals("insert")
                                                            && known.contains(key)))
                                    .map(List::of));
            if (!table.rows().isEmpty() && random.nextInt(4) > 0) {
                nodes.add(table.mapping(folder));
                mergeNodes(oracle, table, mode);
            }
        }
        Table edges = edges(oracle, mode, isKeyed);
        if (!edges.rows().isEmpty()) {
            mergeEdges(oracle, edges, mode, isKeyed);
        }
        var _ = oracle.apply("MATCH ()-[e]->() REMOVE e.covered");
        var options =
                new Load.Options(
                        mode,
                        List.of(),
                        false,
                        Optional.empty(),
                        isKeyed && !edges.rows().isEmpty() ? List.of("R=k") : List.of());
        var _ =
                graph.load(
                        new Load(
                                "main",
                                nodes,
                                List.of(edges.mapping(folder)),
                                List.of(),
                                "",
                                null,
                                options),
                        Load.Listener.NONE);

        for (String dump :
                List.of(
                        "MATCH (e) RETURN [%s, %s]".formatted(NODE.formatted("e"), id),
                        "MATCH (a)-[e]->(b) RETURN [%s, type(e), e.k, e.x, e.y, e.s, %s, %s]"
                                .formatted(NODE.formatted("a"), NODE.formatted("b"), id))) {
            assertThat(at(graph, "main").apply(dump))
                    .as("%s of %s and %s", mode, nodes, edges)
                    .containsExactlyInAnyOrderElementsOf(oracle.apply(dump));
        }
    }

    private static List<String> ids(Database oracle, String label) {
        return oracle.apply(
                "MATCH (n:%s) WHERE n.id IS NOT NULL RETURN n.id ORDER BY n.id".formatted(label));
    }

    private static void mergeNodes(Database oracle, Table table, String mode) {
        var _ =
                oracle.apply(
                        "UNWIND %s AS row MERGE (n:%s {id: row.id}) SET n %s row"
                                .formatted(
                                        table.unwind(),
                                        table.name(),
                                        mode.equals("replace") ? "=" : "+="));
        if (mode.equals("sync")) {
            var _ =
                    oracle.apply(
                            "MATCH (n:%2$s) WHERE NOT n.id IN [row IN %1$s | row.id] REMOVE n:%2$s"
                                    .formatted(table.unwind(), table.name()));
            var _ = oracle.apply("MATCH (n) WHERE labels(n) = [] DETACH DELETE n");
        }
    }

    private Table edges(Database oracle, String mode, boolean isKeyed) {
        List<String> sources = ids(oracle, "A");
        List<String> targets = ids(oracle, "B");
        List<String> stored =
                oracle.apply(
                        "MATCH (a:A)-[e:R]->(b:B) WHERE e.k IS NOT NULL RETURN a.id + ' ' + b.id + ' ' + e.k ORDER BY a.id, b.id, e.k");
        Stream<List<String>> keys =
                Stream.concat(
                        stored.stream()
                                .filter(_ -> !mode.equals("insert") && random.nextBoolean())
                                .map(each -> List.of(each.split(" ", -1))),
                        Stream.generate(() ->
                                        List.of(
                                                pick(sources),
                                                pick(targets),
                                                String.valueOf(100 + serial++)))
                                .limit(sources.isEmpty() || targets.isEmpty() ? 0 : 8));
        // Unlike MERGE, a load refuses a row that matches several.
        List<String> parallel =
                oracle.apply(
                        "MATCH (a:A)-[e:R]->(b:B) WITH a, b, count(e) AS n WHERE n > 1 RETURN a.id + ' ' + b.id");
        Stream<List<String>> ends =
                keys.map(key -> key.subList(0, isKeyed ? 3 : 2))
                        .filter(key ->
                                mode.equals("insert") || !parallel.contains(String.join(" ", key)));
        return table(
                "A:R:B",
                List.of("from", "to", "k").subList(0, isKeyed ? 3 : 2),
                mode.equals("insert") ? ends : ends.distinct());
    }

    private static void mergeEdges(Database oracle, Table table, String mode, boolean isKeyed) {
        String values =
                table.columns().stream()
                        .skip(2)
                        .map("."::concat)
                        .collect(Collectors.joining(", ", "row {", "}"));
        var _ =
                oracle.apply(
                        "UNWIND %s AS row MATCH (a:A {id: row.from}), (b:B {id: row.to}) %s (a)-[e:R %s]->(b) SET e %s %s"
                                .formatted(
                                        table.unwind(),
                                        mode.equals("insert") && !isKeyed ? "CREATE" : "MERGE",
                                        isKeyed ? "{k: row.k}" : "",
                                        mode.equals("replace") ? "=" : "+=",
                                        table.columns().size() == 2 ? "{}" : values));
        if (mode.equals("sync")) {
            var _ =
                    oracle.apply(
                            "MATCH (a)-[e:R]->(b) WHERE e.covered AND e.k IS NOT NULL AND NOT [a.id, b.id, e.k] IN [row IN %s | [row.from, row.to, row.k]] DELETE e"
                                    .formatted(table.unwind()));
        }
    }
}
