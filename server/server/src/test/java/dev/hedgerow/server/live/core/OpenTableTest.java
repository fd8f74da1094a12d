package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables in an open graph, beyond what {@code TableLoadTest} compares with {@code MERGE}. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OpenTableTest {
    private LiveServer server;
    private String graph = "";
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = LiveServer.withSmallTransactions(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @BeforeEach
    void create() {
        graph = "g" + serial++;
        ok(server.post("/v1/graphs", Map.of("name", graph)));
    }

    /**
     * @param fields such as {@code mode=sync}. In {@code node=A=…} and {@code edge=R=…}, the
     *     content of the file follows.
     */
    private Answer load(Map<String, String> headers, String... fields) {
        String part = "--x\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n%s\r\n";
        var body = new StringBuilder();
        for (String field : fields) {
            String[] words = field.split("=", field.matches("(?s)(node|edge)=.*") ? 3 : 2);
            String file = words[1].replace(':', '-') + ".csv";
            body.append(
                    part.formatted(
                            words[0], "", words.length == 2 ? words[1] : words[1] + "=" + file));
            body.append(
                    words.length == 2
                            ? ""
                            : part.formatted(
                                    "file", "; filename=\"%s\"".formatted(file), words[2]));
        }
        var all = new HashMap<>(headers);
        all.put("Content-Type", "multipart/form-data; boundary=x");
        return server.ask(
                server.token(),
                "POST",
                "/v1/graphs/%s/load".formatted(graph),
                body + "--x--\r\n",
                all);
    }

    private Answer load(String... fields) {
        return load(Map.of(), fields);
    }

    private String rows(String cypher) {
        return ok(server.cypher(server.token(), graph, "main", cypher))
                .json()
                .get("rows")
                .toString();
    }

    private static String counts(Answer answer) {
        return ok(answer)
                .json()
                .get("counts")
                .propertyStream()
                .map(each ->
                        "%s +%s ~%s -%s"
                                .formatted(
                                        each.getKey(),
                                        each.getValue().get("inserted"),
                                        each.getValue().get("updated"),
                                        each.getValue().get("deleted")))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    @Test
    void columnsGetTheTypeOfAllTheirValuesOrOfTheirConstraint() {
        rows("CREATE CONSTRAINT FOR (p:P) REQUIRE p.zip IS :: STRING");
        rows("CREATE CONSTRAINT FOR (p:P) REQUIRE p.size IS :: FLOAT");
        ok(
                load(
                        "node=P=id,code,zip,size,born,tags,json\n1,7,10115,2,1990-01-31,\"[1, 2]\",\"[[1]]\"\n2,x,,,,,"));

        assertThat(
                        rows(
                                "MATCH (p:P {id: 1}) RETURN p.code, p.zip, p.size, p.born.year, p.tags, p.json"))
                .isEqualTo("[[\"7\",\"10115\",2.0,1990,[1,2],\"[[1]]\"]]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fieldFindsAStringOrANumberAndLeavesItsType(boolean isUnique) {
        rows(isUnique ? "CREATE CONSTRAINT FOR (p:P) REQUIRE p.id IS UNIQUE" : "RETURN 1");
        rows("CREATE (:P {id: '1'}), (:P {id: 2.0}), (:P {id: '3.0'})");

        assertThat(counts(load("node=P=id,v\n1,a\n2,b\n3,c", "edge=R=from,to\n1,2")))
                .isEqualTo("P +1 ~2 -0, R +1 ~0 -0");
        assertThat(rows("MATCH (a)-[:R]->(b) RETURN a.id, b.id")).isEqualTo("[[\"1\",2.0]]");
    }

    @Test
    void badFileGetsAllItsProblemsAndChangesNothing() {
        rows("CREATE CONSTRAINT FOR (p:P) REQUIRE p.mail IS UNIQUE");
        rows("CREATE CONSTRAINT FOR (p:P) REQUIRE p.age IS :: INTEGER");
        rows("CREATE (:P {id: 1, mail: 'a'}), (:P {id: 1})");
        Answer refused =
                load(
                        "by=P=id",
                        "node=P=id,mail,age\n1,b,\n2,c,\n2,d,\n,e,\n3,a,\n4,f,old",
                        "edge=R=from,to\n2,9\n2,3\n2,3\n2,");

        assertThat(
                        refused.json()
                                .get("violations")
                                .valueStream()
                                .map(each ->
                                        each.get("place").asString()
                                                + " "
                                                + each.get("problem").asString()))
                .satisfiesExactly(
                        each ->
                                assertThat(each)
                                        .isEqualTo("P.csv:2 several nodes match P with id '1'"),
                        each ->
                                assertThat(each)
                                        .isEqualTo(
                                                "P.csv:4 P with id '2' already appears in P.csv:3"),
                        each -> assertThat(each).isEqualTo("P.csv:5 the row of P has no `id`"),
                        each ->
                                assertThat(each)
                                        .startsWith("P.csv:6")
                                        .contains("mail")
                                        .doesNotContain("Node"),
                        each -> assertThat(each).startsWith("P.csv:7 `age` of P"),
                        each ->
                                assertThat(each)
                                        .isEqualTo(
                                                "R.csv:2 cannot find P with id '9', which a relationship refers to in `to`"),
                        each ->
                                assertThat(each)
                                        .isEqualTo(
                                                "R.csv:4 a R with these endpoints already appears in R.csv:3"),
                        each -> assertThat(each).isEqualTo("R.csv:5 the row of R has no `to`"));
        assertThat(rows("MATCH (n) RETURN count(n)")).isEqualTo("[[2]]");
        assertThat(load("mode=sync", "node=Log=text\na").body())
                .contains("can only be added", "--by Log=PROPERTY");
        assertThat(load("by=Q=id", "node=P=id\n5").body())
                .contains("the load has no such label or relationship type");
    }

    @Test
    void rowWithAnAmbiguousKeyCausesNoOtherProblem() {
        rows("CREATE CONSTRAINT FOR (p:P) REQUIRE p.mail IS UNIQUE");
        rows("CREATE (:P {id: 1}), (:P {id: 1}), (:P {id: 2, mail: 'a'})");

        Answer refused = load("by=P=id", "node=P=id,mail\n1,a");

        assertThat(refused.json().get("violations").findValuesAsString("problem"))
                .containsExactly("several nodes match P with id '1'");
    }

    @Test
    void syncComparesParallelRelationshipsAsAMultisetAndCountsWhatGoesWithANode() {
        ok(
                load(
                        "mode=insert",
                        "node=P=id\n1\n2\n3",
                        "edge=R=from,to,v\n1,2,a\n1,2,a\n1,2,b\n1,2,c\n2,1,a",
                        "edge=S=from,to\n1,3"));
        rows("MATCH (p:P {id: 1}) CREATE (p)-[:R]->(:Other)");
        String[] sync = {"mode=sync", "node=P=id\n1\n2", "edge=R=from,to,v\n1,2,d\n1,2,b\n1,2,a"};
        String expected = "P +0 ~0 -1, R +1 ~0 -3, S +0 ~0 -1";

        assertThat(counts(load("dryRun=true", sync[0], sync[1], sync[2]))).isEqualTo(expected);
        assertThat(counts(load(sync))).isEqualTo(expected);
        assertThat(counts(load(sync))).isEmpty();
        assertThat(rows("MATCH ()-[r]->() RETURN r.v ORDER BY r.v"))
                .isEqualTo("[[\"a\"],[\"b\"],[\"d\"],[null]]");
    }

    @Test
    void syncDoesNotPassPropertiesToAnotherParallelRelationship() {
        ok(load("mode=sync", "node=P=id\n1\n2", "edge=R=from,to,day\n1,2,mon\n1,2,tue"));
        rows("MATCH ()-[r]->() SET r.approved = true");

        ok(load("mode=sync", "edge=P:R:P=from,to,day\n1,2,tue\n1,2,wed"));

        assertThat(rows("MATCH ()-[r]->() RETURN r.day, r.approved ORDER BY r.day"))
                .isEqualTo("[[\"tue\",true],[\"wed\",null]]");
    }

    @Test
    void keysWithFractionsStayStrings() {
        String[] tables = {"node=V=id,size\n1.10,1.50\n1.1,2\n2,3", "edge=R=from,to\n1.10,2"};
        ok(load(tables));

        assertThat(counts(load(tables))).isEmpty();
        assertThat(rows("MATCH (a)-->(b) RETURN a.id, a.size, b.id"))
                .isEqualTo("[[\"1.10\",1.5,\"2\"]]");
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "2000, 1"})
    void repeatedInsertCountsOnce(int size, int bulkLoads) {
        String[] insert = {
            "mode=insert",
            IntStream.range(0, size)
                    .mapToObj(String::valueOf)
                    .collect(Collectors.joining("\n", "node=P=id\n", "")),
            "edge=R=from,to\n1,2"
        };
        Map<String, String> key = Map.of("Idempotency-Key", "once");
        String first = counts(load(key, insert));
        assertThat(server.bulkLoads(graph)).hasSize(bulkLoads);

        assertThat(counts(load(key, insert)))
                .isEqualTo(first)
                .isEqualTo("P +%d ~0 -0, R +1 ~0 -0", size);
        assertThat(load(insert).body()).contains("already exists");
        assertThat(rows("MATCH ()-[r]->() RETURN count(r)")).isEqualTo("[[1]]");
    }

    /** Each load writes the whole row that it has read. */
    @Test
    void concurrentWritersLoseNoProperty() throws Exception {
        rows("CREATE (:P {id: 1})");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Answer>> loads =
                    IntStream.range(0, 24)
                            .mapToObj(i ->
                                    threads.submit(() -> load("node=P=id,c%d\n1,x".formatted(i))))
                            .toList();
            int written = 0;
            for (Future<Answer> each : loads) {
                Answer answer = each.get();
                assertThat(
                                answer.status() == 200
                                        || answer.status() == 429
                                        || answer.code().equals("locked"))
                        .as(answer.body())
                        .isTrue();
                written += answer.status() == 200 ? 1 : 0;
            }
            assertThat(rows("MATCH (p:P) RETURN size(keys(p)) - 1"))
                    .isEqualTo("[[%d]]", written)
                    .isNotEqualTo("[[0]]");
        }
    }

    @Test
    void loadWithoutTheEarlierKeyNamesTheOption() {
        assertThat(ok(load("node=V=email\na@x\n")).json().has("warnings")).isFalse();
        assertThat(ok(load("node=U=email\na@x\n")).json().has("warnings")).isFalse();

        assertThat(load("edge=U:R:U=from,to\na@x,a@x\n").body()).contains("--by U=PROPERTY");
        assertThat(ok(load("node=U=email\na@x\n")).json().path("warnings").toString())
                .contains("--by U=PROPERTY");
    }
}
