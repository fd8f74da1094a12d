package dev.hedgerow.server.live.access;

import static dev.hedgerow.server.live.FedGraph.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.ClonePair;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Who reads hidden properties, and how their marks follow a graph. */
@Timeout(240)
final class HiddenPropertiesTest {
    private static final String PEOPLE =
            "node Person { id: I64 @key  name: String?  email: String? }\nnode Product { id: I64 @key  email: String? }\n";
    private static final String ALL = "MATCH (p:Person {id: 1}) RETURN properties(p)";
    private static final String MASKED = "[[{\"id\":1,\"name\":\"Ada\"}]]";

    @TempDir static Path folder;
    private static LiveServer server;
    private static String agent;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder.resolve("origin"));
        agent = token(server, "agent", Map.of("right", "write"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String token(LiveServer on, String name, Map<String, ?> options) {
        var body = new HashMap<String, Object>(options);
        body.put("name", name);
        return ok(on.post("/v1/tokens", body)).path("token").asString();
    }

    private static String people(String graph) {
        ok(server.post("/v1/graphs", Map.of("name", graph, "schema", PEOPLE)));
        ok(
                server.cypher(
                        server.token(),
                        graph,
                        "main",
                        "CREATE (:Person {id: 1, name: 'Ada', email: 'ada@example.org'}), (:Product {id: 1, email: 'sales@example.org'})"));
        return "/v1/graphs/" + graph;
    }

    private static Answer change(String path, String verb, String... properties) {
        return server.post(path + "/hidden", Map.of(verb, List.of(properties)));
    }

    private static String hidden(String graph) {
        String path = people(graph);
        ok(change(path, "hide", "Person.email"));
        return path;
    }

    private static String rows(String token, String graph, String at, String cypher) {
        return ok(server.cypher(token, graph, at, cypher)).path("rows").toString();
    }

    private static void migrate(String path, String schema) {
        JsonNode plan = ok(server.post(path + "/schema/apply", Map.of("schema", schema)));
        assertThat(server.ended(plan.at("/operation/id").asString()).path("state").asString())
                .isEqualTo("succeeded");
    }

    @Test
    void onlyAdministratorsAndHoldersOfTheRightReadOrChangeAMark() {
        String path = people("rights");
        String trusted = token(server, "trusted", Map.of("right", "write", "unmask", true));
        String ofBranches =
                token(server, "narrow", Map.of("right", "administer", "branches", "agent/"));

        JsonNode marked = ok(change(path, "hide", "Person.email"));

        assertThat(marked.at("/losing/tokens").toString())
                .contains("agent (", "narrow (")
                .doesNotContain("trusted", "admin");
        assertThat(rows(agent, "rights", "main", ALL)).isEqualTo(MASKED);
        assertThat(rows(ofBranches, "rights", "main", ALL)).isEqualTo(MASKED);
        assertThat(rows(agent, "rights", "main", "MATCH (n) RETURN collect(n.email)"))
                .isEqualTo("[[[\"sales@example.org\"]]]");
        assertThat(
                        ok(server.ask(ofBranches, "GET", path + "/hidden", null))
                                .path("properties")
                                .toString())
                .isEqualTo("[\"Person.email\"]");
        assertThat(rows(trusted, "rights", "main", ALL)).contains("ada@");
        assertThat(server.ask(agent, "GET", path + "/export", null).body())
                .contains("hidden properties", "'unmask'");
        assertThat(server.ask(trusted, "GET", path + "/export", null).body()).contains("ada@");
        for (String writer : List.of(agent, trusted, ofBranches)) {
            assertThat(
                            server.ask(
                                            writer,
                                            "POST",
                                            path + "/hidden",
                                            Map.of("unhide", List.of("Person.email")))
                                    .status())
                    .isEqualTo(403);
        }
        assertThat(server.audit("&graph=rights"))
                .contains("admin|change hidden properties|rights|done");
        ok(change(path, "unhide", "Person.email"));
        assertThat(rows(agent, "rights", "main", ALL)).contains("ada@");
    }

    @Test
    void tokenOfAUserGetsTheRightOnlyOnRequestAndWithinTheUsersGrants() {
        hidden("users");
        for (String user : List.of("mia", "tom")) {
            ok(server.post("/v1/users", Map.of("name", user, "password", "correct horse")));
        }
        server.policy(
                "rules: [{id: a, user: mia, graphs: [users], actions: [write, unmask]}, {id: b, user: tom, graphs: [users], actions: [write]}]");
        for (String user : List.of("mia", "tom")) {
            String session =
                    ok(server.ask(
                                    "",
                                    "POST",
                                    "/v1/sign-in",
                                    Map.of("user", user, "password", "correct horse")))
                            .path("token")
                            .asString();
            assertThat(rows(session, "users", "main", ALL).contains("ada@"))
                    .isEqualTo(user.equals("mia"));
            for (boolean asks : List.of(false, true)) {
                String own =
                        ok(server.ask(
                                        session,
                                        "POST",
                                        "/v1/tokens",
                                        Map.of("name", "bot", "validSeconds", 600, "unmask", asks)))
                                .path("token")
                                .asString();
                assertThat(rows(own, "users", "main", ALL).contains("ada@"))
                        .isEqualTo(asks && user.equals("mia"));
            }
        }
        assertThat(
                        ok(change("/v1/graphs/users", "hide", "Person.name"))
                                .at("/losing/users")
                                .toString())
                .isEqualTo("[\"tom\"]");
    }

    @Test
    void markOfAKeyOrOfAMisspeltPropertyIsRefused() {
        String path = people("typos");

        assertThat(change(path, "hide", "Person.id").body()).contains("is a key");
        assertThat(change(path, "hide", "Person.email", "Person.nane").body())
                .contains("Did you mean Person.name?");
        assertThat(change(path, "unhide", "Person.emial").body()).contains("are none");
        ok(change(path, "unhide", "Person.email"));
        assertThat(server.get(path + "/hidden").json().path("marks")).isEmpty();
        ok(server.post("/v1/graphs", Map.of("name", "loose")));
        assertThat(ok(change("/v1/graphs/loose", "hide", "Person.emial")).toString())
                .contains("*.emial", "check its spelling");
    }

    @Test
    void statementThatNamesAHiddenPropertyIsToldSo() {
        ok(change(people("named"), "hide", "Person.name"));

        for (String text :
                List.of("MATCH (p:Person) RETURN p.name", "MATCH (p:Person) SET p.name = 'Eve'")) {
            assertThat(server.cypher(agent, "named", "main", text).body())
                    .contains("'unmask'")
                    .doesNotContain("add-property");
        }
    }

    @Test
    void markFollowsRenamesConversionsAndComputedPropertiesInAllCommits() {
        String path = hidden("renames");
        String first = server.get(path).text("commit");

        migrate(
                path,
                PEOPLE.replaceFirst(
                        "email: String\\?",
                        "mail: String? @rename_from(\"email\")  domain: String? @convert(\"split(email, '@')[1]\")"));
        migrate(
                path,
                PEOPLE.replaceFirst(
                        "email: String\\?",
                        "mail: [String]? @convert(\"[mail]\")  domain: String?"));

        assertThat(rows(server.token(), "renames", "main", ALL))
                .contains("\"domain\":\"example.org\"");
        assertThat(rows(agent, "renames", "main", ALL)).isEqualTo(MASKED);
        assertThat(rows(agent, "renames", first, ALL)).isEqualTo(MASKED);
        assertThat(server.get(path + "/hidden").json().path("properties").toString())
                .isEqualTo("[\"Person.domain\",\"Person.mail\"]");
        ok(server.post(path + "/fork", Map.of("name", "forked")));
        assertThat(rows(agent, "forked", "main", ALL)).isEqualTo(MASKED);
        assertThat(change(path, "unhide", "Person.domain").body()).contains("computed from");
        assertThat(ok(change(path, "unhide", "Person.mail")).path("marks")).isEmpty();
        ok(change(path, "hide", "Person.mail"));
        assertThat(rows(agent, "renames", first, ALL)).isEqualTo(MASKED);
    }

    @Test
    void hiddenPropertyThatBecomesAKeyClosesTheGraph() {
        String path = hidden("rekeyed");

        migrate(
                path,
                PEOPLE.replaceFirst(
                        "id: I64 @key  name: String\\?  email: String\\?",
                        "id: I64  name: String?  email: String @key"));

        assertThat(server.cypher(agent, "rekeyed", "main", "MATCH (p:Person) RETURN p").body())
                .contains("is a key")
                .doesNotContain("ada@");
        for (String guess : List.of("ada@example.org", "eve@example.org")) {
            assertThat(server.ask(agent, "GET", path + "/nodes/Person/" + guess, null).status())
                    .isEqualTo(403);
        }
    }

    @Test
    void markCoversWhatAPropertyHasReplacedButNotAnInputThatStays() {
        String path = people("backwards");
        String first = server.get(path).text("commit");
        migrate(
                path,
                PEOPLE.replaceFirst(
                        "email: String\\?", "contact: String? @convert(\"name + email\")"));

        ok(change(path, "hide", "Person.contact"));

        assertThat(rows(agent, "backwards", first, ALL)).isEqualTo(MASKED);
        assertThat(rows(agent, "backwards", "main", ALL)).isEqualTo(MASKED);
    }

    @Test
    void formerKeyCannotBeHiddenWhileItsValuesAreTheIds() {
        String path = people("former");
        migrate(path, PEOPLE.replaceFirst("id: I64 @key", "id: I64"));

        assertThat(change(path, "hide", "Person.id").body())
                .contains("has given the rows their ids");
    }

    @Test
    void creationThatWouldTestAHiddenValueIsRefused() {
        String path = hidden("creations");
        migrate(
                path,
                PEOPLE
                        + "node Desk { id: I64 @key  room: I64  seat: I64 @default(1)  @unique(room, seat) }");
        ok(change(path, "hide", "Desk.seat"));
        String create = "CREATE (:Person {id: 1, name: 'Ada'})";

        for (String text :
                List.of("CREATE (:Desk {id: 1, room: 1})", "MATCH (p:Person) DELETE p " + create)) {
            assertThat(server.cypher(agent, "creations", "main", text).body()).contains("'unmask'");
        }
        try (var drivers = new BoltDrivers();
                var session =
                        drivers.connect(server.openBolt(BoltLimits.DEFAULT), "creations", agent)
                                .session();
                var transaction = session.beginTransaction()) {
            BoltDrivers.rows(transaction, "MATCH (p:Person) DELETE p");
            assertThat(BoltDrivers.code(() -> BoltDrivers.rows(transaction, create)))
                    .contains("Forbidden");
        }
        ok(
                server.cypher(
                        agent,
                        "creations",
                        "main",
                        "MATCH (p:Person) CREATE (:Person {id: 2}) DELETE p"));
    }

    @Test
    void storedQueryOfAMaskedAuthorReadsNoMessagesOfItsCaller() {
        String path = hidden("messages");
        ok(
                server.post(
                        path + "/query",
                        Map.of(
                                "cypher",
                                "CREATE (:Person {id: 2})",
                                "message",
                                "for ada@example.org")));
        ok(
                server.ask(
                        agent,
                        "PUT",
                        path + "/stored-queries/log",
                        Map.of("cypher", "CALL hedgerow.log() YIELD message RETURN message")));

        assertThat(ok(server.post(path + "/stored-queries/log/run", Map.of())).path("rows"))
                .isNotEmpty()
                .noneMatch(row -> row.toString().contains("ada@"));
    }

    @Test
    void markSurvivesRenameDumpHibernationAndTheRestoreOfAnOlderBackup() {
        String path = people("copies");
        server.ended(server.post(path + "/backups", null).text("id"));
        ok(change(path, "hide", "Person.email"));

        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/graphs/loaded/dump",
                        server.get(path + "/dump").body()));
        ok(server.post("/v1/graphs/loaded/rename", Map.of("name", "renamed")));
        server.ended(server.post("/v1/graphs/renamed/hibernate", null).text("id"));
        ok(server.post(path + "/restore", Map.of()));

        assertThat(server.ask(agent, "GET", "/v1/graphs/renamed/export", null).status())
                .isEqualTo(403);
        assertThat(rows(agent, "renamed", "main", ALL)).isEqualTo(MASKED);
        assertThat(rows(agent, "copies", "main", ALL)).isEqualTo(MASKED);
    }

    @ParameterizedTest
    @EnumSource
    void cloneGetsTheMarksOfItsOrigin(ClonePair.Kind kind) throws IOException {
        try (LiveServer local = ClonePair.reader(folder.resolve(kind.name()), server)) {
            ClonePair pair = ClonePair.create(server, local, kind);
            String reader = token(local, "reader", Map.of());
            String all = "MATCH (n) RETURN n";
            ok(change(pair.path(""), "hide", "Item.name"));
            ok(pair.cloneWith(Map.of()));
            assertThat(local.cypher(reader, pair.name(), "main", all).body())
                    .contains("first")
                    .doesNotContain("item 1");

            ok(change(pair.path(""), "hide", "Note.text"));
            var _ = pair.pulled();

            assertThat(ok(local.cypher(reader, pair.name(), "main", all)).toString())
                    .doesNotContain("first");
        }
    }

    @Test
    void markListsTheReplicasThatStop() {
        String path = people("replicated");
        ok(server.ask(agent, "GET", path + "/feed", null));
        ok(server.get(path + "/feed"));

        assertThat(ok(change(path, "hide", "Person.email")).at("/losing/replicas").toString())
                .isEqualTo("[\"agent at 127.0.0.1\"]");
        assertThat(server.ask(agent, "GET", path + "/feed", null).status()).isEqualTo(403);
    }

    @Test
    void applySetsMarksBeforeItsMigrationsAndReportsATypo() {
        ok(server.post("/v1/graphs", Map.of("name", "cust/1", "schema", "typed")));
        var files =
                new HashMap<>(
                        Map.of(
                                "1.pg",
                                PEOPLE,
                                "2.cypher",
                                "CREATE (:Person {id: 1, name: 'Ada', email: 'ada@example.org'})",
                                "hidden.txt",
                                "# personal\r\nPerson.email\r\n"));
        var request = Map.of("graphs", "cust/*", "files", files);

        assertThat(server.post("/v1/schema/plan", request).body()).contains("hide Person.email");
        server.ended(server.post("/v1/schema/apply", request).text("id"));

        assertThat(rows(agent, "cust%2F1", "main", ALL)).isEqualTo(MASKED);
        files.put("hidden.txt", "Person.nane");
        for (int run = 0; run < 2; run++) {
            assertThat(server.ended(server.post("/v1/schema/apply", request).text("id")).toString())
                    .contains("Did you mean Person.name?");
        }
        assertThat(rows(agent, "cust%2F1", "main", ALL)).isEqualTo(MASKED);
    }

    @Test
    void checksOfMainReadAllAndThoseOfAMaskedAuthorDoNot() {
        String path = hidden("checks");
        String mails =
                "MATCH (p:Person) WHERE p[toLower('EMAIL')] IS NOT NULL AND p.name = 'Eve' RETURN p";
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        path + "/stored-queries/theirs",
                        Map.of("cypher", mails, "kind", "check")));
        ok(
                server.ask(
                        agent,
                        "PUT",
                        path + "/stored-queries/own",
                        Map.of("cypher", mails, "kind", "check")));
        ok(
                server.ask(
                        agent,
                        "PUT",
                        path + "/stored-queries/copy",
                        Map.of(
                                "cypher",
                                "MATCH (p:Person) SET p.name = coalesce(p[toLower('EMAIL')], 'Ada')",
                                "kind",
                                "mutation")));
        ok(server.post(path + "/stored-queries/copy/run", Map.of()));
        assertThat(rows(agent, "checks", "main", ALL)).isEqualTo(MASKED);

        ok(server.ask(agent, "POST", path + "/branches", Map.of("name", "agent/eve")));
        ok(
                server.cypher(
                        agent,
                        "checks",
                        "agent/eve",
                        "MATCH (p:Person) SET p = {id: 1, name: 'Eve'}"));
        JsonNode review =
                ok(server.ask(agent, "POST", path + "/reviews", Map.of("from", "agent/eve")));

        assertThat(review.at("/effect/failedChecks").toString()).isEqualTo("[\"theirs\"]");
        assertThat(review.at("/effect/counts/Person/updated").asInt()).isOne();
        assertThat(
                        ok(server.ask(
                                        agent,
                                        "POST",
                                        path + "/stored-queries/theirs/run",
                                        Map.of("at", "agent/eve")))
                                .path("rows"))
                .isEmpty();
        ok(server.post(path + "/reviews/1/merge", Map.of("reason", "She may")));
        assertThat(rows(server.token(), "checks", "main", ALL)).contains("Eve", "ada@");
        assertThat(ok(server.ask(agent, "GET", path + "/reviews/1/changes", null)).toString())
                .contains("Eve")
                .doesNotContain("ada@", "email");
    }

    @Test
    void writesThatWouldSetLoseOrTestAHiddenValueAreRefused() {
        ok(server.post("/v1/graphs", Map.of("name", "writes")));
        for (String text :
                List.of(
                        "CREATE CONSTRAINT FOR (p:Person) REQUIRE (p.shop, p.email) IS UNIQUE",
                        "CREATE (:Person {shop: 1, email: 'a'})-[:Knows {email: 'b'}]->(:Guest {shop: 1, email: 'a'})")) {
            ok(server.cypher(server.token(), "writes", "main", text));
        }
        ok(change("/v1/graphs/writes", "hide", "email"));

        for (String text :
                List.of(
                        "CREATE (:Guest {email: 'x'})",
                        "MERGE (:Guest {email: 'a'})",
                        "MATCH ()-[r]->() SET r += {email: 'x'}",
                        "MATCH (g:Guest) SET g:Person",
                        "MATCH (p:Person) SET p.shop = 2",
                        "MATCH ()-[r]->() CALL apoc.refactor.setType(r, 'Met') YIELD output RETURN output",
                        "MATCH (p:Person), (g:Guest) CALL apoc.refactor.mergeNodes([p, g]) YIELD node RETURN node",
                        "CREATE CONSTRAINT FOR (g:Guest) REQUIRE g.email IS UNIQUE")) {
            assertThat(server.cypher(agent, "writes", "main", text).body())
                    .as(text)
                    .contains("'unmask'");
        }
    }

    @Test
    void markEndsOpenTransactionsAndBoltCanPropose() {
        String path = people("bolt");
        try (var drivers = new BoltDrivers();
                var session =
                        drivers.connect(server.openBolt(BoltLimits.DEFAULT), "bolt", agent)
                                .session()) {
            var transaction = session.beginTransaction();
            assertThat(BoltDrivers.rows(transaction, ALL)).contains("ada@");

            ok(change(path, "hide", "Person.email"));

            assertThat(BoltDrivers.code(() -> BoltDrivers.rows(transaction, ALL)))
                    .startsWith("TransientError");
            transaction.close();
            assertThat(BoltDrivers.rows(session, ALL)).contains("Ada").doesNotContain("ada@");
            BoltDrivers.rows(session, "CALL hedgerow.branch.create('agent/a')");
            ok(server.cypher(agent, "bolt", "agent/a", "MATCH (p:Person) SET p.name = 'Eve'"));
            assertThat(
                            BoltDrivers.code(() ->
                                    BoltDrivers.rows(
                                            session,
                                            "CALL hedgerow.merge('agent/a', {dryRun: true})")))
                    .contains("Forbidden");
            BoltDrivers.rows(session, "CALL hedgerow.merge('agent/a')");
            assertThat(server.get(path + "/reviews/1").text("state")).isEqualTo("open");
        }
    }

    @Test
    void markEndsAProjectionThatHasTheValues() {
        ok(server.post("/v1/graphs", Map.of("name", "gds")));
        ok(
                server.cypher(
                        server.token(),
                        "gds",
                        "main",
                        "CREATE (:Person)-[:Pays {salary: 4242}]->(:Person)"));
        ok(
                server.cypher(
                        agent,
                        "gds",
                        "main",
                        "CALL gds.graph.project('p', 'Person', {Pays: {properties: 'salary'}})"));
        String stream =
                "CALL gds.pageRank.stream('p', {relationshipWeightProperty: 'salary'}) YIELD score RETURN count(score)";
        assertThat(rows(agent, "gds", "main", stream)).isEqualTo("[[2]]");

        ok(change("/v1/graphs/gds", "hide", "salary"));

        assertThat(server.cypher(agent, "gds", "main", stream).body()).contains("does not exist");
    }
}
