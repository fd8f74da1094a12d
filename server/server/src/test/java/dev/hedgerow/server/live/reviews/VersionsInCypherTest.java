package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.neo4j.driver.Driver;
import org.neo4j.driver.QueryConfig;
import tools.jackson.databind.JsonNode;

/** The recipes of the guide, and the procedures for versions with tokens, reviews and releases. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class VersionsInCypherTest {
    private static final String PRODUCT =
            "interface Vip {}\nnode Product %s { sku: I64 @key  price: I64?  %s }";

    private LiveServer server;
    private String agent = "";
    private String name = "";
    private String graph = "";
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
        agent =
                ok(server.post(
                                "/v1/tokens",
                                Map.of("name", "robin", "right", "write", "branches", "agent/")))
                        .text("token");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private static String recipe(String name) throws IOException {
        String guide =
                Files.readString(Repository.file("docs/how-to/versions/versions-in-cypher.md"));
        int start = guide.indexOf("// " + name + ":");
        return guide.substring(start, guide.indexOf("```", start));
    }

    /** A protected graph with twenty products that cost 100. */
    private void create(String schema, Map<String, String> checks) {
        name = "g" + serial++;
        graph = "/v1/graphs/" + name;
        ok(
                server.post(
                        "/v1/graphs",
                        schema.isEmpty()
                                ? Map.of("name", name)
                                : Map.of("name", name, "schema", schema)));
        rows(
                server.token(),
                "main",
                "UNWIND range(1, 20) AS i CREATE (:Product {sku: i, price: 100})");
        checks.forEach((check, cypher) ->
                ok(
                        server.ask(
                                server.token(),
                                "PUT",
                                graph + "/stored-queries/" + check,
                                Map.of("kind", "check", "cypher", cypher))));
        ok(server.ask(server.token(), "PUT", graph + "/branches/main", Map.of("protected", true)));
    }

    private String rows(String token, String at, String cypher) {
        return ok(server.cypher(token, name, at, cypher))
                .json()
                .get("rows")
                .toString()
                .replace("\"", "");
    }

    private String branch(String from, String cypher) {
        String branch = "agent/" + serial++;
        rows(agent, from, "CALL hedgerow.branch.create('%s')".formatted(branch));
        rows(agent, branch, cypher);
        return branch;
    }

    private String migrated(String schema) {
        return migrated(branch("main", "RETURN 1"), schema);
    }

    private String migrated(String branch, String schema) {
        done(
                server,
                server.ask(
                        agent,
                        "POST",
                        graph + "/schema/apply",
                        Map.of("on", branch, "schema", schema)));
        return branch;
    }

    private JsonNode merge(String branch) {
        return ok(server.cypher(agent, name, "main", "CALL hedgerow.merge('%s')".formatted(branch)))
                .json()
                .at("/rows/0");
    }

    private String review(String branch) {
        return graph + "/reviews/" + merge(branch).get(2).asString();
    }

    private List<String> failed(String branch) {
        JsonNode effect = ok(server.get(review(branch))).json().get("effect");
        assertThat(effect.path("checksNotRun")).isEmpty();
        return effect.get("failedChecks").valueStream().map(JsonNode::asString).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checksOfTheGuideSeeEveryWayOfWritingRows(boolean isOpen) throws IOException {
        create(
                isOpen ? "" : PRODUCT.formatted("", "admin: Bool?"),
                Map.of(
                        "admin",
                        recipe("admin"),
                        "price",
                        recipe("price"),
                        "deletions",
                        recipe("deletions")));
        String set = branch("main", "MATCH (p {sku: 1}) SET p.admin = true");
        String picked = branch("main", "RETURN 1");
        ok(
                server.ask(
                        agent,
                        "POST",
                        graph + "/cherry-pick",
                        Map.of(
                                "on",
                                picked,
                                "commit",
                                ok(server.cypher(agent, name, set, "RETURN 1")).text("commit"))));
        for (String each :
                List.of(
                        set,
                        picked,
                        branch(set, "MATCH (p {sku: 2}) SET p.price = 101"),
                        branch("main", "CREATE (:Product {sku: 99, admin: true})"))) {
            assertThat(failed(each)).containsExactly("admin");
        }
        for (String at : List.of("main", set)) {
            String commit = ok(server.cypher(agent, name, at, "RETURN 1")).text("commit");
            assertThat(rows(agent, commit, recipe("admin")).equals("[]"))
                    .isEqualTo(at.equals("main"));
        }
        assertThat(failed(branch("main", "MATCH (p {sku: 1}) SET p.price = 121")))
                .containsExactly("price");
        assertThat(failed(branch("main", "MATCH (p {sku: 1}) SET p.price = null")))
                .containsExactly("price");
        assertThat(failed(branch("main", "MATCH (p) WHERE p.sku <= 11 DELETE p")))
                .containsExactly("deletions");
        if (isOpen) {
            assertThat(failed(branch("main", "MATCH (p) REMOVE p:Product")))
                    .containsExactly("deletions");
        }
        ok(
                server.post(
                        graph + "/rules",
                        Map.of(
                                "merges",
                                Map.of(
                                        "main",
                                        Map.of(
                                                "rows",
                                                5,
                                                "rowsPerHour",
                                                50,
                                                "updates",
                                                Map.of("Product", List.of("price", "admin")))))));
        assertThat(merge(branch("main", "MATCH (p {sku: 3}) SET p.admin = true")).get(0).asString())
                .isEqualTo("review");
        assertThat(merge(branch("main", "MATCH (p {sku: 3}) SET p.price = 120")).get(0).asString())
                .isEqualTo("merged");
        assertHistoryHasTheMerge();
    }

    private void assertHistoryHasTheMerge() throws IOException {
        JsonNode authors =
                ok(server.post(
                                graph + "/query",
                                Map.of("cypher", recipe("who"), "parameters", Map.of("sku", 3))))
                        .json()
                        .get("rows");
        assertThat(authors.valueStream().map(row -> row.get(1).asString() + " " + row.get(2)))
                .containsExactly("robin 120", "admin 100");
        assertThat(
                        ok(server.post(
                                        graph + "/query",
                                        Map.of(
                                                "cypher",
                                                recipe("since"),
                                                "parameters",
                                                Map.of("hours", 0))))
                                .json()
                                .get("rows"))
                .isEmpty();
        assertThat(
                        server.post(
                                        graph + "/query",
                                        Map.of(
                                                "cypher",
                                                recipe("since"),
                                                "parameters",
                                                Map.of("hours", 24)))
                                .code())
                .isEqualTo("commit_not_found");
        assertThat(
                        rows(
                                agent,
                                "main",
                                "CALL hedgerow.log() YIELD time WITH time SKIP 1 LIMIT 1 CALL hedgerow.diff(time) YIELD after RETURN after.price"))
                .isEqualTo("[[120]]");
    }

    @Test
    void checksSeeWhatASchemaChanges() throws IOException {
        create(
                PRODUCT.formatted("", ""),
                Map.of(
                        "admin",
                        recipe("admin"),
                        "price",
                        recipe("price"),
                        "vip",
                        "CALL hedgerow.changes() YIELD addedLabels WHERE 'Vip' IN addedLabels RETURN 1"));
        assertThat(failed(migrated(PRODUCT.formatted("", "admin: Bool @default(true)"))))
                .containsExactly("admin");
        assertThat(failed(migrated(PRODUCT.formatted("implements Vip", ""))))
                .containsExactly("vip");
        assertThat(
                        failed(
                                migrated(
                                        PRODUCT.formatted("", "")
                                                .replace(
                                                        "I64?", "F64? @convert(\"price * 2.0\")"))))
                .containsExactly("price");
        assertThat(
                        failed(
                                migrated(
                                        PRODUCT.formatted("", "")
                                                .replace(
                                                        "price: I64?",
                                                        "admin: I64? @rename_from(\"price\")"))))
                .containsExactly("admin", "price");
        assertThat(failed(migrated(PRODUCT.formatted("", "note: String?")))).isEmpty();
    }

    @Test
    void checksSeeBothRowsThatHaveOneElementId() throws IOException {
        String product = PRODUCT.formatted("", "admin: Bool?");
        create(product, Map.of("admin", recipe("admin"), "deletions", recipe("deletions")));
        String refill = "UNWIND range(1, 20) AS i CREATE (:Product {sku: i, admin: true})";
        String renamed = product.replace("Product", "Old");
        String replaced = migrated(renamed.replace("Old", "Old @rename_from(\"Product\")"));
        rows(agent, migrated(replaced, renamed + product.replace("interface Vip {}", "")), refill);
        assertThat(failed(replaced)).containsExactly("admin", "deletions");

        String dropped = migrated("node Other { k: I64 @key }");
        rows(agent, migrated(dropped, product), refill);
        assertThat(failed(dropped)).containsExactly("admin", "deletions");
    }

    @Test
    void baseIsTheHeadOfTheTargetAndOtherVersionsAreNotCached() throws IOException {
        create(
                "",
                Map.of(
                        "price",
                        recipe("price"),
                        "frozen",
                        "CALL hedgerow.diff('main', 'agent/other') YIELD change WHERE change = 'created' RETURN 1"));
        rows(agent, "main", "CALL hedgerow.branch.create('agent/other')");
        String branch = branch("main", "MATCH (p {sku: 1}) SET p.price = 200");
        assertThat(failed(branch)).containsExactly("price");
        rows(server.token(), "main", "MATCH (p {sku: 1}) SET p.price = 200, p.note = 'agreed'");
        assertThat(failed(branch)).isEmpty();
        rows(agent, "agent/other", "CREATE ()");
        assertThat(failed(branch)).containsExactly("frozen");

        rows(agent, branch, "MATCH (p {sku: 1}) SET p.size = 3");
        Function<String, String> previewed =
                call ->
                        ok(server.post(
                                        graph + "/query",
                                        Map.of(
                                                "merge",
                                                branch,
                                                "cypher",
                                                "CALL %s YIELD changed RETURN changed"
                                                        .formatted(call))))
                                .json()
                                .get("rows")
                                .toString()
                                .replace("\"", "");
        assertThat(previewed.apply("hedgerow.changes()")).isEqualTo("[[[size]]]");
        assertThat(previewed.apply("hedgerow.diff('%s')".formatted(branch)))
                .isEqualTo("[[[note]]]");
    }

    @Test
    void releaseIsTheBaseOfAPromotionAndHidesLaterCommits() throws IOException {
        create("", Map.of("price", recipe("price")));
        rows(server.token(), "main", "CALL hedgerow.tag.create('start')");
        ok(server.post(graph + "/release", Map.of("action", "promote")));
        String hidden =
                ok(server.cypher(
                                server.token(),
                                name,
                                "main",
                                "MATCH (p {sku: 1}) SET p.price = 777"))
                        .text("commit");
        assertThat(server.post(graph + "/release", Map.of("action", "promote")).code())
                .isEqualTo("check_failed");
        for (String cypher :
                List.of(
                        "CALL hedgerow.log()",
                        "CALL hedgerow.branches()",
                        "MATCH (p {sku: 1}) CALL hedgerow.history(p) YIELD commit, after RETURN commit, after")) {
            assertThat(rows(agent, "main", cypher)).doesNotContain("price:777", hidden);
        }
        assertThat(rows(agent, "main", "CALL hedgerow.diff('start', 'main')"))
                .contains("price:777");
        assertThat(rows(agent, "main", "CALL hedgerow.diff(datetime())")).isEqualTo("[]");
    }

    @Test
    void callsHaveTheRightsOfTheirRoutes() {
        create("", Map.of());
        String reader =
                ok(server.post("/v1/tokens", Map.of("name", "reader", "right", "read")))
                        .text("token");
        String branch = branch("main", "CREATE ()");
        String head = ok(server.cypher(agent, name, "main", "RETURN 1")).text("commit");
        for (String call :
                List.of(
                        "branch.create('mine')",
                        "tag.create('mine')",
                        "revert('%s')".formatted(head))) {
            assertThat(server.cypher(agent, name, "main", "CALL hedgerow." + call).code())
                    .as(call)
                    .isEqualTo("forbidden");
        }
        String merge = "CALL hedgerow.merge('%s')".formatted(branch);
        assertThat(
                        server.tool(
                                        agent,
                                        "write",
                                        Map.of("graph", name, "branch", "main", "cypher", merge))
                                .body())
                .contains("Use the dedicated route or tool");
        assertThat(server.cypher(reader, name, "main", merge).code()).isEqualTo("forbidden");
        assertThat(server.post(graph + "/query", Map.of("cypher", merge, "readOnly", true)).code())
                .isEqualTo("invalid_request");
        assertThat(
                        server.ask(
                                        server.token(),
                                        "PUT",
                                        graph + "/stored-queries/q",
                                        Map.of("kind", "mutation", "cypher", merge))
                                .code())
                .isEqualTo("invalid_request");
        assertThat(rows(reader, "main", "CALL hedgerow.reviews()")).isEqualTo("[]");

        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        graph + "/stored-queries/q",
                        Map.of("cypher", "CALL hedgerow.diff('main', '%s')".formatted(branch))));
        String limited =
                ok(server.post(
                                "/v1/tokens",
                                Map.of(
                                        "name",
                                        "app",
                                        "right",
                                        "read",
                                        "graphs",
                                        List.of(name),
                                        "queries",
                                        List.of("q"))))
                        .text("token");
        assertThat(
                        ok(server.ask(reader, "POST", graph + "/stored-queries/q/run", Map.of()))
                                .json()
                                .get("rows"))
                .hasSize(1);
        Answer refused = server.ask(limited, "POST", graph + "/stored-queries/q/run", Map.of());
        assertThat(refused.code()).isEqualTo("forbidden");
        assertThat(refused.body()).doesNotContain(branch);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CALL hedgerow.branch.create('late')", "CREATE DATABASE `%s@late`"})
    void callThatWasHeldBackEndsWithItsToken(String cypher) {
        create("", Map.of());
        Answer made =
                ok(server.post("/v1/tokens", Map.of("name", "late" + serial, "right", "write")));
        Answer late =
                server.askLate(
                        made.text("token"),
                        "POST",
                        graph + "/query",
                        Map.of("cypher", cypher.formatted(name)),
                        () -> ok(server.delete("/v1/tokens/" + made.text("id"))));
        assertThat(rows(agent, "main", "CALL hedgerow.branches() YIELD name"))
                .isEqualTo("[[main]]");
        assertThat(late.status()).isEqualTo(401);
    }

    @Test
    void openReviewIsNeverMergedAndShowsTheAnswerOfItsReviewer() {
        create("", Map.of());
        String branch = branch("main", "CREATE (:Fact)");
        String review = review(branch);
        assertThat(review(branch)).isEqualTo(review);
        assertThat(
                        rows(
                                server.token(),
                                "main",
                                "CALL hedgerow.merge('%s') YIELD outcome".formatted(branch)))
                .isEqualTo("[[review]]");
        ok(server.post(review + "/request-changes", Map.of("message", "name it")));
        String states = "CALL hedgerow.reviews() YIELD state, reviewer, answer";
        assertThat(review(branch)).isEqualTo(review);
        assertThat(rows(agent, "main", states)).isEqualTo("[[changes_requested,admin,name it]]");
        rows(agent, branch, "MATCH (f:Fact) SET f.name = 'x'");
        assertThat(review(branch)).isEqualTo(review);
        ok(server.post(review + "/merge", Map.of("ifFrom", ok(server.get(review)).text("commit"))));
        assertThat(rows(agent, "main", states)).isEqualTo("[[merged,admin,null]]");
        assertThat(merge(branch).get(0).asString()).isEqualTo("unchanged");
    }

    @Test
    void driverMergesTheBranchOfItsOwnSessionThroughAnotherCell(@TempDir Path folder)
            throws IOException {
        try (var fleet = new LiveFleet(folder, "east");
                var own = new BoltDrivers()) {
            fleet.create("far", "east");
            fleet.cell("east").openBolt(BoltLimits.DEFAULT);
            Driver driver =
                    own.connect(
                            fleet.control().openBolt(BoltLimits.DEFAULT),
                            "far",
                            fleet.control().token());
            assertThat(
                            BoltDrivers.rows(
                                    driver,
                                    "CALL hedgerow.branch.create('dev', {deleteOnMerge: true}) YIELD created"))
                    .isEqualTo("[[TRUE]]");
            var merged =
                    driver.executableQuery("CALL hedgerow.merge('dev', {into: 'main'})")
                            .withConfig(QueryConfig.builder().withDatabase("far@dev").build());
            assertThat(merged.execute().records().getFirst().get("outcome").asString())
                    .isEqualTo("unchanged");
            ok(
                    fleet.control()
                            .cypher(
                                    fleet.control().token(),
                                    "far",
                                    "dev",
                                    "MATCH (t) WITH t LIMIT 1 DETACH DELETE t"));
            assertThat(merged.execute().records().getFirst().get("outcome").asString())
                    .isEqualTo("merged");
        }
    }
}
