package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Erased data is in no answer and in no file of any server. */
@Timeout(300)
final class ErasureTest {
    private static final String KEY = "kQ7x2-marker-key";
    private static final String VALUE = "vZ3p9-marker-value";
    private static final String GRAPH = "/v1/graphs/shop";
    private static final String SCHEMA =
            """
            node Customer { id: String @key  mail: String? @unique  note: String? @index }
            edge Knows: Customer -> Customer { why: String? }
            """;

    @TempDir Path folder;

    private static Answer ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer;
    }

    private static Answer query(LiveServer server, String at, String cypher) {
        return ok(server.post(GRAPH + "/query", Map.of("cypher", cypher, "at", at)));
    }

    /** Puts the markers into rows, indexes, messages, branches and a review. Returns a commit. */
    private static String fill(LiveServer server) {
        ok(server.post("/v1/graphs", Map.of("name", "shop", "schema", SCHEMA)));
        query(server, "main", "CREATE (:Customer {id: 'ann'})-[:Knows]->(:Customer {id: 'bob'})");
        String commit =
                query(
                                server,
                                "main",
                                "MATCH (a {id: 'ann'}) CREATE (a)-[:Knows]->(:Customer {id: '%s', mail: '%s'})"
                                        .formatted(KEY, VALUE))
                        .text("commit");
        ok(server.post(GRAPH + "/tags", Map.of("name", "v1", "message", "With " + KEY)));
        for (String branch : List.of("dropped", "open")) {
            ok(server.post(GRAPH + "/branches", Map.of("name", branch)));
            query(
                    server,
                    branch,
                    "MATCH (c {id: '%s'}) SET c.mail = '%s'".formatted(KEY, VALUE + branch));
        }
        ok(server.delete(GRAPH + "/branches/dropped"));
        query(
                server,
                "main",
                "MATCH (c {id: '%s'}) SET c.mail = '%s'".formatted(KEY, VALUE + "main"));
        String review =
                ok(server.post(GRAPH + "/reviews", Map.of("from", "open", "title", "About " + KEY)))
                        .text("id");
        JsonNode conflict =
                ok(server.post(GRAPH + "/merge/dry-run", Map.of("from", "open")))
                        .json()
                        .at("/conflicts/0");
        var decision =
                Map.of(
                        "conflict",
                        conflict.get("id").asString(),
                        "digest",
                        conflict.get("digest").asString(),
                        "take",
                        "value",
                        "value",
                        VALUE + "decided");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        GRAPH + "/reviews/" + review + "/resolutions",
                        Map.of("resolutions", List.of(decision))));
        server.ended(ok(server.post(GRAPH + "/compact", null)).text("id"));
        ok(server.post(GRAPH + "/release", Map.of("action", "promote")));
        return commit;
    }

    private static String erase(LiveServer server) {
        return ok(server.post(GRAPH + "/erase", Map.of("type", "Customer", "key", List.of(KEY))))
                .text("id");
    }

    private static JsonNode report(LiveServer server, String operation) {
        JsonNode ended = server.ended(operation);
        assertThat(ended.get("state").asString()).as(ended.toString()).isEqualTo("succeeded");
        return ended.get("output");
    }

    private static List<Path> files(LiveServer server, String marker) {
        return FileSearch.filesWith(server.data(), marker);
    }

    private static String everything(LiveServer server, String at) {
        return query(
                        server,
                        at,
                        "MATCH (c) OPTIONAL MATCH (c)-[k]->(d) RETURN c.id, c.mail, d.id ORDER BY c.id, d.id")
                .json()
                .get("rows")
                .toString();
    }

    private static void assertErased(LiveServer server, String commit) {
        for (String at : List.of("main", "open", "v1", commit)) {
            assertThat(everything(server, at))
                    .as(at)
                    .isEqualTo("[[\"ann\",null,\"bob\"],[\"bob\",null,null]]");
        }
        assertThat(files(server, KEY)).isEmpty();
        assertThat(files(server, VALUE)).isEmpty();
    }

    @Test
    void G12_nodeIsErasedFromAllFilesAndTheReportNamesTheBackup() throws IOException {
        String commit;
        try (var server = new LiveServer(folder)) {
            commit = fill(server);
            assertThat(everything(server, commit)).contains(KEY);
            assertThat(files(server, VALUE)).isNotEmpty();
            ok(
                    server.post(
                            "/v1/backups/local",
                            Map.of("directory", folder.resolve("backup").toString())));

            JsonNode report = report(server, erase(server));

            assertErased(server, commit);
            // the compaction has already discarded the version of the deleted branch
            assertThat(report.at("/removed/row versions").asInt()).isEqualTo(4);
            assertThat(report.at("/remaining/0/detail").asString())
                    .startsWith(folder.resolve("backup").toString());
            assertThat(server.get(GRAPH + "/log").json().at("/commits/0/message").asString())
                    .isEqualTo("erased a node of Customer from all history");
            ok(server.post(GRAPH + "/release", Map.of("action", "promote", "commit", commit)));
        }
        try (var server = new LiveServer(folder)) {
            assertErased(server, commit);
        }
    }

    @Test
    void nameIsErasedFromMessagesHoweverItIsWritten() throws IOException {
        try (var server = new LiveServer(folder)) {
            create(
                    server,
                    "node P { id: I64 @key  name: String }",
                    "CREATE (:P {id: 1, name: \"Seán O'Brien\"})");
            var messages =
                    List.of(
                            "{name: 'Seán O\\'Brien'}",
                            "SEÁN\nO'BRIEN",
                            "删除Seán O'Brien的",
                            "SET n = 'Seán O\\'B…",
                            "Seán Other");
            for (int i = 0; i < messages.size(); i++) {
                ok(
                        server.post(
                                GRAPH + "/tags",
                                Map.of("name", "t" + i, "message", messages.get(i))));
            }

            var _ = erased(server, "P", "1");

            assertThat(server.get(GRAPH + "/tags").json().findValuesAsString("message"))
                    .filteredOn(text -> !text.isEmpty() && !text.equals("[erased]"))
                    .containsExactly("Seán Other");
        }
    }

    @Test
    void purgedGraphIsInNoFileAlsoIfItWasDeletedBefore() throws IOException {
        try (var server = new LiveServer(folder)) {
            fill(server);
            server.towns("kept");
            ok(server.delete(GRAPH));
            assertThat(files(server, KEY)).isNotEmpty();

            report(server, ok(server.delete(GRAPH + "?purge=true")).text("id"));

            assertThat(files(server, KEY)).isEmpty();
            assertThat(files(server, VALUE)).isEmpty();
            assertThat(server.post(GRAPH + "/undelete", Map.of()).code())
                    .isEqualTo("graph_not_found");
            assertThat(server.get("/v1/graphs/kept").json().at("/counts/Town").asInt())
                    .isEqualTo(2);
        }
    }

    private static Answer apply(LiveServer server, String branch, String schema, boolean hard) {
        return server.post(
                GRAPH + "/schema/apply",
                Map.of("schema", schema, "on", branch, "allowDataLoss", hard));
    }

    private static JsonNode applied(LiveServer server, String branch, String schema, boolean hard) {
        return report(
                server,
                ok(apply(server, branch, schema, hard)).json().at("/operation/id").asString());
    }

    @Test
    void G12_hardDropErasesTheValuesOfEveryEarlierFormOfAProperty() throws IOException {
        try (var server = new LiveServer(folder)) {
            String commit = fill(server);
            ok(server.post(GRAPH + "/release", Map.of("action", "follow")));
            applied(
                    server,
                    "main",
                    SCHEMA.replace(
                                    "mail: String?",
                                    "post: [String]? @rename_from(\"mail\") @convert(\"[x IN [mail] WHERE x IS NOT NULL]\")")
                            .replace("@unique", ""),
                    false);
            String without = SCHEMA.replace("mail: String? @unique", "");

            assertThat(apply(server, "main", without, true).body())
                    .contains("the branch 'open' still has it");
            applied(server, "open", without, false);
            assertThat(everything(server, commit)).contains(VALUE);
            JsonNode report =
                    report(
                            server,
                            applied(server, "main", without, true).get("erasure").asString());

            assertThat(report.get("erased").asString()).isEqualTo("Customer.post");
            assertThat(files(server, VALUE)).isEmpty();
            assertThat(everything(server, "v1")).contains("[\"%s\",null,null]".formatted(KEY));
        }
    }

    @Test
    void G12_erasureFollowsANodeAndATypeThroughAChangeOfTheKey() throws IOException {
        String schema =
                "node Customer { id: String @key  mail: String }\nnode Other { n: I64 @key }\nedge Knows: Customer -> Customer";
        try (var server = new LiveServer(folder)) {
            ok(server.post("/v1/graphs", Map.of("name", "shop", "schema", schema)));
            String first =
                    query(
                                    server,
                                    "main",
                                    "CREATE (:Customer {id: 'second-one', mail: 'a'})-[:Knows]->(:Customer {id: '%s', mail: '%s'})"
                                            .formatted(KEY, VALUE))
                            .text("commit");
            applied(
                    server,
                    "main",
                    schema.replace("@key  mail: String", " mail: String @key"),
                    false);

            report(
                    server,
                    ok(server.post(
                                    GRAPH + "/erase",
                                    Map.of("type", "Customer", "key", List.of(VALUE))))
                            .text("id"));

            assertThat(files(server, KEY)).isEmpty();
            assertThat(files(server, VALUE)).isEmpty();
            assertThat(everything(server, first))
                    .isEqualTo(everything(server, "main"))
                    .contains("second-one");
            assertThat(server.get(GRAPH).json().get("counts"))
                    .hasToString("{\"Customer\":1,\"Other\":0,\"Knows\":0}");

            report(
                    server,
                    applied(server, "main", "node Other { n: I64 @key }", true)
                            .get("erasure")
                            .asString());

            assertThat(files(server, "second-one")).isEmpty();
            assertThat(everything(server, first)).isEqualTo("[]");
        }
    }

    @Test
    void hardDropOfARequiredPropertyLeavesOldCommitsReadableAndNeedsItsChange() throws IOException {
        String schema = "node Customer { id: String @key  mail: String  n: I64  note: String? }";
        String without = "node Customer { id: String @key  note: String? }";
        try (var server = new LiveServer(folder)) {
            ok(server.post("/v1/graphs", Map.of("name", "shop", "schema", schema)));
            String first =
                    query(
                                    server,
                                    "main",
                                    "CREATE (:Customer {id: 'a', mail: '%s', n: 7})"
                                            .formatted(VALUE))
                            .text("commit");
            String writer =
                    server.post("/v1/tokens", Map.of("name", "w", "right", "write")).text("token");
            assertThat(
                            server.ask(
                                            writer,
                                            "POST",
                                            GRAPH + "/schema/apply",
                                            Map.of("schema", without, "allowDataLoss", true))
                                    .status())
                    .isEqualTo(403);

            report(server, applied(server, "main", without, true).get("erasure").asString());

            assertThat(
                            query(server, first, "MATCH (c) RETURN c.id, c.mail, c.n, c.n IS NULL")
                                    .json()
                                    .get("rows"))
                    .hasToString("[[\"a\",null,null,true]]");
            assertThat(ok(server.get(GRAPH + "/export?at=" + first)).body()).doesNotContain(VALUE);
            assertThat(server.post(GRAPH + "/revert-to", Map.of("at", first)).status())
                    .as("every new commit satisfies its schema")
                    .isBetween(400, 499);
        }
    }

    @Test
    void erasureThatTheSchemaForbidsFailsAndItsErrorIsErasedLater() throws IOException {
        try (var server = new LiveServer(folder)) {
            ok(
                    server.post(
                            "/v1/graphs",
                            Map.of(
                                    "name",
                                    "shop",
                                    "schema",
                                    SCHEMA
                                            + "node Order { id: I64 @key }\nedge By: Order -> Customer @card(1..1)")));
            query(
                    server,
                    "main",
                    "CREATE (:Order {id: 1})-[:By]->(:Customer {id: '%s'})".formatted(KEY));

            assertThat(server.ended(erase(server)).at("/failure/code").asString())
                    .isEqualTo("rows_invalid");
            query(server, "main", "MATCH (o:Order) DETACH DELETE o");

            assertThat(report(server, erase(server)).at("/removed/operation records").asInt())
                    .isOne();
            assertThat(files(server, KEY)).isEmpty();
        }
    }

    private static LiveServer create(LiveServer server, String schema, String cypher) {
        ok(server.post("/v1/graphs", Map.of("name", "shop", "schema", schema)));
        query(server, "main", cypher);
        ok(server.post(GRAPH + "/tags", Map.of("name", "v1")));
        return server;
    }

    private static String values(LiveServer server, String at, String property) {
        return query(
                        server,
                        at,
                        "MATCH (n) WHERE n.%1$s IS NOT NULL RETURN n.%1$s ORDER BY n.%1$s"
                                .formatted(property))
                .json()
                .get("rows")
                .toString();
    }

    private static JsonNode erased(LiveServer server, String type, String key) {
        return server.ended(
                ok(server.post(GRAPH + "/erase", Map.of("type", type, "key", List.of(key))))
                        .text("id"));
    }

    @Test
    @LongTier
    void erasureThatWaitsForASchemaChangeOfItsGraphHoldsUpNoOtherGraph() throws IOException {
        try (var server = new LiveServer(folder)) {
            String schema = "node P { id: I64 @key  n: I64 %s }";
            create(
                    server,
                    schema.formatted(""),
                    "UNWIND range(1, 40000) AS i CREATE (:P {id: i, n: i})");
            ok(server.post("/v1/graphs", Map.of("name", "other", "schema", schema.formatted(""))));
            // the plan of the request searches only the first rows
            String slow =
                    "@convert(\"CASE WHEN n <= 10001 THEN n ELSE reduce(s = 0, i IN range(1, 30000) | s + n) END\")";
            String change =
                    ok(server.post(
                                    GRAPH + "/schema/apply",
                                    Map.of("schema", schema.formatted(slow))))
                            .json()
                            .at("/operation/id")
                            .asString();
            var node = Map.of("type", "P", "key", List.of("1"));
            String waiting = ok(server.post(GRAPH + "/erase", node)).text("id");

            var _ = report(server, ok(server.post("/v1/graphs/other/erase", node)).text("id"));

            assertThat(server.get("/v1/operations/" + change).text("state")).isEqualTo("running");
            ok(server.post("/v1/operations/" + change + "/cancel", null));
            var _ = report(server, waiting);
        }
    }

    @Test
    void erasureAfterARenumberingTakesTheOldKeyOfTheSameNode() throws IOException {
        String schema = "node P { id: I64 @key %s name: String }";
        try (var server = new LiveServer(folder)) {
            create(
                    server,
                    schema.formatted(""),
                    "CREATE (:P {id: 1, name: 'Ann'}), (:P {id: 2, name: 'Bob'})");
            applied(server, "main", schema.formatted("@convert(\"id + 1\")"), false);

            erased(server, "P", "2");

            assertThat(List.of(values(server, "main", "name"), values(server, "v1", "name")))
                    .containsOnly("[[\"Bob\"]]");
        }
    }

    @Test
    void nodeThatHasTheFormerKeyOfAnErasedOneStays() throws IOException {
        try (var server = new LiveServer(folder)) {
            create(
                    server,
                    "node P { phone: String @key  id: I64  name: String }",
                    "CREATE (:P {phone: '555', id: 1, name: 'Ann'}), (:P {phone: '777', id: 2, name: 'Cy'})");
            query(server, "main", "MATCH (p {name: 'Cy'}) DELETE p");
            applied(server, "main", "node P { id: I64 @key  phone: String  name: String }", false);
            query(server, "main", "CREATE (:P {phone: '555', id: 2, name: 'Bob'})");

            assertThat(erased(server, "P", "2").toString())
                    .contains("none of their nodes are erased");

            assertThat(values(server, "main", "name")).isEqualTo("[[\"Ann\"]]");
            assertThat(values(server, "v1", "name")).isEqualTo("[[\"Ann\"],[\"Cy\"]]");
        }
    }

    @Test
    void typesAndPropertiesThatOnceHadTheNameOfAnErasedOneStay() throws IOException {
        String company = "node Company { id: String @key  name: String  memo: String? %s }\n";
        String customer = "node Customer { id: String @key  name: String }";
        try (var server = new LiveServer(folder)) {
            create(
                    server,
                    "node Customer { id: I32 @key  name: String  note: I64? }",
                    "CREATE (:Customer {id: 1, name: 'Acme', note: 5})");
            applied(
                    server,
                    "main",
                    "node Customer { id: String @key  name: String  note: String? }",
                    false);
            applied(
                    server,
                    "main",
                    company.formatted("@rename_from(\"note\")")
                            .replace("Company", "Company @rename_from(\"Customer\")"),
                    false);
            applied(server, "main", company.formatted("note: String?") + customer, false);
            query(
                    server,
                    "main",
                    "MATCH (c) SET c.note = '%s' CREATE (:Customer {id: '1', name: 'Ann'})"
                            .formatted(VALUE));

            erased(server, "Customer", "1");
            report(
                    server,
                    applied(server, "main", company.formatted("") + customer, true)
                            .get("erasure")
                            .asString());

            assertThat(files(server, VALUE)).isEmpty();
            assertThat(values(server, "main", "name")).isEqualTo("[[\"Acme\"]]");
            assertThat(values(server, "main", "memo")).isEqualTo("[[\"5\"]]");
            assertThat(values(server, "v1", "note")).isEqualTo("[[5]]");
        }
    }

    @Test
    void restoreDoesNotBringBackARequiredPropertyWithoutItsValues() throws IOException {
        try (var server = new LiveServer(folder)) {
            create(server, "node P { id: I64 @key  ssn: String }", "CREATE (:P {id: 1, ssn: 'x'})");
            String first = query(server, "main", "CREATE (:P {id: 2, ssn: 'y'})").text("commit");
            report(
                    server,
                    applied(server, "main", "node P { id: I64 @key }", true)
                            .get("erasure")
                            .asString());

            assertThat(server.post(GRAPH + "/revert-to", Map.of("at", first)).body())
                    .contains("P.ssn, which is required and was erased");
        }
    }

    @Test
    void propertyThatADraftErasedEarlierCanBeRestored() throws IOException {
        String type = "node P { id: I64 @key  %s }";
        try (var server = new LiveServer(folder)) {
            create(server, type.formatted(""), "CREATE (:P {id: 1})");
            ok(server.post(GRAPH + "/branches", Map.of("name", "draft")));
            applied(server, "draft", type.formatted("ssn: String?"), false);
            report(
                    server,
                    applied(server, "draft", type.formatted(""), true).get("erasure").asString());
            applied(server, "main", type.formatted("ssn: String?"), false);
            query(server, "main", "MATCH (p:P) SET p.ssn = 'x'");
            applied(server, "main", type.formatted("ssn: String"), false);
            String last = query(server, "main", "CREATE (:P {id: 2, ssn: 'x'})").text("commit");
            applied(server, "main", type.formatted(""), false);

            ok(server.post(GRAPH + "/revert-to", Map.of("at", last)));

            assertThat(query(server, "main", "MATCH (p:P) RETURN collect(p.ssn)").body())
                    .contains("[\"x\",\"x\"]");
        }
    }

    @Test
    void erasureThatOneBranchForbidsChangesNoOther() throws IOException {
        try (var server = new LiveServer(folder)) {
            create(server, SCHEMA, "CREATE (:Customer {id: 'ann'})");
            ok(server.post(GRAPH + "/branches", Map.of("name", "z")));
            applied(
                    server,
                    "z",
                    SCHEMA + "node Order { n: I64 @key }\nedge By: Order -> Customer @card(1..1)",
                    false);
            query(server, "z", "MATCH (c:Customer) CREATE (:Order {n: 1})-[:By]->(c)");

            assertThat(erased(server, "Customer", "ann").at("/failure/code").asString())
                    .isEqualTo("rows_invalid");
            assertThat(values(server, "main", "id")).isEqualTo("[[\"ann\"]]");
        }
    }

    @Test
    void administratorOfSomeBranchesRemovesNothingFromTheOthers() throws IOException {
        try (var server = new LiveServer(folder)) {
            create(server, SCHEMA, "CREATE (:Customer {id: 'ann'})");
            String token =
                    ok(server.post(
                                    "/v1/tokens",
                                    Map.of(
                                            "name",
                                            "a",
                                            "right",
                                            "administer",
                                            "branches",
                                            "agent/")))
                            .text("token");

            assertThat(
                            List.of(
                                    server.ask(token, "DELETE", GRAPH, null),
                                    server.ask(token, "DELETE", GRAPH + "?purge=true", null),
                                    server.ask(
                                            token, "PUT", GRAPH + "/retention", Map.of("days", 1))))
                    .extracting(Answer::status)
                    .containsOnly(403);
        }
    }

    @LongTier
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void G12_memberThatIsDownKeepsTheErasureOpenUntilItsFilesAreClean(boolean inOwnGroup)
            throws IOException {
        try (var one = LiveServer.inCluster(folder.resolve("1"));
                var two = LiveServer.joining(folder.resolve("2"), one)) {
            String commit;
            try (var three = LiveServer.joining(folder.resolve("3"), one)) {
                commit = fill(two);
                if (inOwnGroup) {
                    String all = one.get("/v1/ranges").json().at("/ranges/0/from").asString();
                    ok(one.post("/v1/ranges/move", Map.of("range", all, "group", 1)));
                    query(
                            one,
                            "open",
                            "MATCH (c {id: '%s'}) SET c.note = '%s'".formatted(KEY, VALUE));
                }
                assertThat(everything(three, commit)).contains(KEY);
                assertThat(files(three, KEY)).anyMatch(file -> file.toString().contains("log_"));
            }
            String erasure = erase(two);
            while (!one.get("/v1/operations/" + erasure)
                    .json()
                    .at("/progress/unit")
                    .asString("")
                    .contains("waiting for in_")) {
                Thread.onSpinWait();
            }
            assertThat(one.post("/v1/operations/" + erasure + "/cancel", null).code())
                    .isEqualTo("wrong_state");
            assertThat(one.delete(GRAPH).code()).isEqualTo("locked");

            try (var three = new LiveServer(folder.resolve("3"))) {
                assertThat(report(one, erasure).get("members")).hasSize(3);
                List.of(one, two, three).forEach(server -> assertErased(server, commit));
            }
            // the logs begin later now: a member restarts, and a new one gets the history
            try (var three = new LiveServer(folder.resolve("3"));
                    var four = LiveServer.joining(folder.resolve("4"), one)) {
                assertErased(three, commit);
                assertErased(four, commit);
            }
        }
    }
}
