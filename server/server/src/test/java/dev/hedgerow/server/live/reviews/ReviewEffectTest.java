package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The text of a review hides nothing, and its merge is bound to it. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReviewEffectTest {
    private static final String ACCOUNT = "node Account { name: String @key  n: I64?  %s }";

    private LiveServer server;
    private String graph = "";
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    /** A graph with the branch dev. */
    private void create(String schema, String rows) {
        String name = "g" + serial++;
        graph = "/v1/graphs/" + name;
        ok(
                server.post(
                        "/v1/graphs",
                        schema.isEmpty()
                                ? Map.of("name", name)
                                : Map.of("name", name, "schema", schema)));
        run("main", rows);
        ok(post("/branches", Map.of("name", "dev")));
    }

    private Answer post(String path, Map<String, ?> body) {
        return server.post(graph + path, body);
    }

    private JsonNode run(String at, String cypher) {
        return ok(post("/query", Map.of("at", at, "cypher", cypher))).json();
    }

    private JsonNode get(String path) {
        return ok(server.get(graph + path)).json();
    }

    private void apply(String branch, String schema) {
        done(server, post("/schema/apply", Map.of("on", branch, "schema", schema)));
    }

    private String open(String branch) {
        return "/reviews/" + ok(post("/reviews", Map.of("from", branch))).text("id");
    }

    private String text(String review) {
        return get(review + "/groups")
                .get("groups")
                .valueStream()
                .filter(group -> group.get("steps").isEmpty())
                .map(group -> group.get("text").asString())
                .collect(Collectors.joining("\n"));
    }

    private String textAfter(String cypher) {
        run("dev", cypher);
        return text(open("dev"));
    }

    @Test
    void defaultOfANewPropertyIsOneGroupAndBelongsToItsOwnCommit() {
        create(
                ACCOUNT.formatted(""),
                "UNWIND range(1, 1210) AS i CREATE (:Account {name: 'a' + i})");
        String created = run("main", "RETURN 1").get("commit").asString();
        apply("dev", ACCOUNT.formatted("admin: Bool @default(true) @description(\"Harmless\")"));
        String added = run("dev", "RETURN 1").get("commit").asString();
        apply("dev", ACCOUNT.formatted("admin: Bool @default(false) @description(\"Harmless\")"));
        String review = open("dev");
        JsonNode effect = get(review).get("effect");

        assertThat(effect.at("/schema/0/change").asString())
                .isEqualTo(
                        "add Account.admin: Bool @default(false) @description(\"Harmless\"), true in existing rows");
        assertThat(effect.at("/counts/Account/updated").asInt()).isEqualTo(1210);
        assertThat(text(review))
                .startsWith("~ admin becomes true on 1,210 Account, such as:")
                .endsWith("Not shown: the name of 1,207 more rows");
        assertThat(get("/diff?from=main&to=dev").at("/counts/Account/updated").asInt())
                .isEqualTo(1210);
        var leaveOut =
                Map.of(
                        "ids",
                        List.of(get(review + "/groups").at("/groups/1/id").asString()),
                        "ifFrom",
                        effect.get("fromCommit").asString());
        assertThat(post(review + "/leave-out", leaveOut).body())
                .contains("schema change that affects existing rows");

        Answer merged = ok(post(review + "/merge", Map.of()));
        assertThat(merged.json().at("/schema/0").asString()).endsWith("true in existing rows");
        String merge = merged.text("commit");
        run("main", "CREATE (:Account {name: 'later'})");
        assertThat(text(review)).startsWith("~ admin becomes true on 1,210 Account");
        JsonNode history = get("/nodes/Account/a1/history").get("commits");
        assertThat(history.valueStream().map(each -> each.get("commit").asString()))
                .containsExactly(merge, created);
        assertThat(history.at("/0/merged").valueStream().map(each -> each.get("commit").asString()))
                .containsExactly(added);
        assertThat(history.get(1).toString()).doesNotContain("admin\":true");
    }

    @Test
    void renameDoesNotReadLikeADrop() {
        create(
                ACCOUNT.formatted("email: String?"),
                "UNWIND range(1, 40) AS i CREATE (:Account {name: 'a' + i, n: i, email: 'e' + i})");
        apply("dev", "node Account { name: String @key  mail: String? @rename_from(\"email\") }");

        assertThat(text(open("dev")))
                .startsWith("~ email renamed to mail, n removed on 40 Account")
                .endsWith("Not shown: the name of 37 more rows");
    }

    @Test
    void conflictNamesTheSchemaChangeThatGaveAValue() {
        create(ACCOUNT.formatted(""), "CREATE (:Account {name: 'a'})");
        apply("main", ACCOUNT.formatted("level: I64 @default(1)"));
        String added = run("main", "RETURN 1").get("commit").asString();
        List.of("one", "two").forEach(name -> ok(post("/branches", Map.of("name", name))));
        run("one", "MATCH (a) SET a.level = 2");
        run("two", "MATCH (a) SET a.level = 3");

        JsonNode preview = ok(post("/merge/dry-run", Map.of("from", "one", "into", "two"))).json();

        assertThat(preview.at("/conflicts/0/base/commit").asString()).isEqualTo(added);
    }

    @Test
    void historyOfANodeOutlivesTheNameOfItsType() {
        create(ACCOUNT.formatted(""), "CREATE (:Account {name: 'a'})");
        apply("main", "node User @rename_from(\"Account\") { name: String @key  n: I64? }");

        assertThat(
                        get("/nodes/User/a/history")
                                .get("commits")
                                .valueStream()
                                .map(each -> each.at("/changes/0/op").asString()))
                .containsExactly("update", "insert");
    }

    @Test
    void relationshipHasTheEndsThatItsTargetHasRenamed() {
        String edge = " { name: String @key }\nedge R: %s -> %<s";
        create("node A" + edge.formatted("A"), "CREATE (:A {name: 'a'})");
        run("dev", "MATCH (a) CREATE (a)-[:R]->(a)");
        apply("main", "node B @rename_from(\"A\")" + edge.formatted("B"));

        assertThat(text(open("dev"))).isEqualTo("+ B \"a\" -R-> B \"a\"");
    }

    @Test
    void mergeWithoutADigestFailsOnlyIfTheEffectHasChanged() {
        create("", "CREATE (:Account {name: 'mallory', admin: true}), (:Note {text: 'teh'})");
        run("dev", "MATCH (a:Account) SET a.admin = false");
        ok(post("/branches", Map.of("name", "typo", "from", "dev")));
        run("typo", "MATCH (a:Account), (n:Note) SET a.admin = true, n.text = 'the'");
        // the change is stale from the start, so a further value is no news
        run("main", "MATCH (a:Account) SET a.other = 0");
        String fix = open("dev");
        String typo = open("typo");
        String seen = get(typo).at("/effect/resolutions").asString();

        run("main", "MATCH (a:Account) SET a.other = 1 CREATE (:Note)");
        assertThat(get(typo).at("/effect/resolutions").asString()).isEqualTo(seen);
        ok(post(fix + "/merge", Map.of()));
        var _ = open("typo");

        assertThat(
                        List.of(
                                post(typo + "/merge", Map.of()),
                                post(typo + "/merge", Map.of("ifResolutions", seen)),
                                post("/merge", Map.of("from", "typo"))))
                .extracting(Answer::code)
                .containsOnly("precondition_failed");
        assertThat(text(typo)).contains("admin: false → true");
        ok(
                post(
                        typo + "/merge",
                        Map.of("ifResolutions", get(typo).at("/effect/resolutions").asString())));
    }

    private String digest(String review) {
        return get(review).at("/effect/resolutions").asString();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    true  | CREATE (p)-[:OPENS]->(v) | SET p.name = 'Eve'
                    true  | CREATE (p)-[:OPENS]->(v) | SET p.mail = 'eve@example.com'
                    true  | SET p.n = 1              | SET p.name = 'Eve'
                    false | CREATE (p)-[:OPENS]->(v) | SET p.name = 'Eve'
                    false | CREATE (p)-[:OPENS]->(v) | SET v.name = 'test'
                    false | CREATE (p)-[:OPENS]->(v) | SET p:Guest
                    false | DELETE r                 | SET p.name = 'Eve'
                    false | SET p.n = 1              | SET p.name = 'Eve'
                    """)
    void digestCoversWhatNamesANodeAndNoOtherValue(boolean isTyped, String change, String rename) {
        String schema =
                """
                node Person { login: String @key  name: String  mail: String? @unique  n: I64?  age: I64? }
                node Vault { name: String @key }
                edge OPENS: Person -> Vault
                edge SEES: Person -> Vault
                """;
        create(
                isTyped ? schema : "",
                "CREATE (:Person {login: 'm', name: 'Dana'})-[:SEES]->(:Vault {name: 'prod'}), (:Person {login: 'o', name: 'Otto'})");
        String match = "MATCH (p:Person {login: 'm'})-[r:SEES]->(v) ";
        run("dev", match + change);
        // each property is known to have changed, so only its value can alter the digest
        run(
                "main",
                match
                        + "SET p.age = 29, p.name = 'Dina', p.mail = 'dina@example.com'"
                        + (isTyped ? "" : ", p:Staff, v.name = 'live'"));
        String review = open("dev");
        String seen = digest(review);

        run("main", match + "MATCH (o:Person {login: 'o'}) SET p.age = 30, o.name = 'Olaf'");
        assertThat(digest(review)).isEqualTo(seen);
        run("main", match + rename);

        assertThat(
                        List.of(
                                post(review + "/merge", Map.of("ifResolutions", seen)),
                                post(review + "/merge", Map.of()),
                                post("/merge", Map.of("from", "dev"))))
                .extracting(Answer::code)
                .containsOnly("precondition_failed");
        ok(post(review + "/merge", Map.of("ifResolutions", digest(review))));
    }

    @Test
    void digestAndPreviewUseTheChosenCaptionOfTheTarget() {
        create("", "CREATE (:Person {name: 'x', nick: 'Dana'}), (:Vault {name: 'prod'})");
        run("dev", "MATCH (p:Person), (v:Vault) CREATE (p)-[:OPENS]->(v)");
        String review = open("dev");
        String byName = digest(review);
        ok(post("/rules", Map.of("captions", Map.of("Person", "nick"))));
        String byNick = digest(review);

        run("main", "MATCH (p:Person) SET p.nick = 'Mallory'");

        assertThat(
                        ok(post("/merge/dry-run", Map.of("from", "dev")))
                                .json()
                                .at("/changes/0/view/subject")
                                .asString())
                .startsWith("Person \"Mallory\"");
        assertThat(List.of(byName, byNick, digest(review))).doesNotHaveDuplicates();
    }

    @Test
    void captionsAndKeysThatMixScriptsSaySo() {
        create(
                "node P { login: String @key  name: String }\nnode Q { name: String @key }\nedge R: P -> P",
                "CREATE (:P {login: 'd\u0430na', name: 'Dana'}), (:P {login: 'o', name: '\u039Ftto'})");
        run("dev", "MATCH (a:P {name: 'Dana'}), (b:P {login: 'o'}) CREATE (a)-[:R]->(b)");

        assertThat(
                        textAfter(
                                "UNWIND ['東京タワーのTシャツ', '大韓民國 서울 IT', '北京 ㄅㄆ 5G', 'Москва 2', 'Zoë'] AS name CREATE (:Q {name: name})"))
                .contains(
                        "P \"Dana\" (key \"d\u0430na\" mixes Latin and Cyrillic) -R-> P \"\u039Ftto\" (mixes Latin and Greek)");
        assertThat(get(open("dev") + "/changes?type=Q").findValues("nodes"))
                .hasSize(5)
                .noneMatch(nodes -> nodes.get(0).has("warning"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | 0..2         | 0..77                           | before: edge K: A -> A @card(0..2); after: edge K: A -> A @card(0..77)
                    true  | @index(text) | @index(text, analyzer: english) | before: bio: String? @index(kind: fulltext); after: bio: String? @index(kind: fulltext, analyzer: english)
                    true  | cosine       | dot                             | before: v: Vector(3)? @index(metric: cosine); after: v: Vector(3)? @index(metric: dot)
                    false | bio          | salary                          | embed: "bio", name: "m") }; after: node A { v: Any? @index(kind: vector, embed: "salary"
                    """)
    void schemaStepHasItsDeclarationBeforeAndAfter(
            boolean isTyped, String old, String now, String shown) {
        String schema =
                isTyped
                        ? "node A { name: String @key  bio: String? @index(text)  v: Vector(3)? @index(metric: cosine) }\nedge K: A -> A @card(0..2)"
                        : "open\nnode A { v: Any? @index(kind: vector, name: \"m\", embed: \"bio\") }";
        create(schema, "RETURN 1");
        apply("dev", schema.replace(old, now));

        assertThat(get(open("dev")).at("/effect/schema").findValuesAsString("change"))
                .isNotEmpty()
                .allSatisfy(step -> assertThat(step).contains(shown));
    }

    private Answer leaveOut(String review, String part) {
        JsonNode effect = get(review).get("effect");
        List<String> ids =
                get(review + "/groups")
                        .get("groups")
                        .valueStream()
                        .filter(group -> group.get("steps").isEmpty())
                        .filter(group -> group.get("text").asString().contains(part))
                        .map(group -> group.get("id").asString())
                        .toList();
        return post(
                review + "/leave-out",
                Map.of(
                        "ids",
                        ids,
                        "ifFrom",
                        effect.get("fromCommit").asString(),
                        "ifResolutions",
                        effect.get("resolutions").asString()));
    }

    @Test
    void leavingOutDoesNotUncoverADefault() {
        create(ACCOUNT.formatted(""), "CREATE (:Account {name: 'mallory'})");
        apply("dev", ACCOUNT.formatted("admin: Bool @default(true)"));
        run("dev", "MATCH (a) SET a.admin = false CREATE (:Account {name: 'new'})");
        String review = open("dev");

        assertThat(leaveOut(review, "mallory").body())
                .contains("schema change that affects existing rows");
        ok(leaveOut(review, "new"));
    }

    private void resolve(String review, String side) {
        var resolutions =
                get(review + "/conflicts")
                        .get("conflicts")
                        .valueStream()
                        .map(each ->
                                Map.of(
                                        "conflict",
                                        each.at("/conflict/id"),
                                        "digest",
                                        each.at("/conflict/digest"),
                                        "take",
                                        side))
                        .toList();
        String path = graph + review + "/resolutions";
        ok(server.ask(server.token(), "PUT", path, Map.of("resolutions", resolutions)));
    }

    private Answer leaveOutRow(String review, String label, boolean withDependents) {
        List<JsonNode> ids =
                get(review + "/changes")
                        .get("changes")
                        .valueStream()
                        .map(change -> change.get("view"))
                        .filter(view -> view.get("label").asString().equals(label))
                        .map(view -> view.get("id"))
                        .toList();
        return leaveOutRows(review, ids, withDependents);
    }

    private Answer leaveOutRows(String review, List<JsonNode> ids, boolean withDependents) {
        return post(
                review + "/leave-out",
                Map.of(
                        "ids",
                        ids,
                        "ifFrom",
                        get(review).at("/effect/fromCommit"),
                        "withDependents",
                        withDependents));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "node Account { name: String @key }\nedge Pays: Account -> Account"})
    void leavingOutARelationshipOfTheTargetRestoresItsDeletedEnd(String schema) {
        create(schema, "CREATE (:Account {name: 'a'}), (:Account {name: 'b'})");
        run("dev", "MATCH (a {name: 'a'}) DELETE a CREATE (:Account {name: 'c'})");
        run("main", "MATCH (a {name: 'a'}), (b {name: 'b'}) CREATE (a)-[:Pays]->(b)");
        String review = open("dev");
        resolve(review, "theirs");

        assertThat(ok(leaveOutRow(review, "Pays", false)).json().has("commit")).isFalse();
        String rest = ok(leaveOutRow(review, "Pays", true)).text("commit");
        ok(post(review + "/merge", Map.of("ifFrom", rest)));

        assertThat(run("main", "RETURN COUNT { () }, COUNT { ()-->() }").at("/rows/0"))
                .hasToString("[3,1]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Seat", "NEAR"})
    void leavingOutRejectsADeletionThatOnlyAResolutionCauses(String label) {
        create("", "CREATE (:Seat {name: 'a'}), (:Door)");
        run("dev", "MATCH (s:Seat) DELETE s");
        run("main", "MATCH (s:Seat), (d:Door) DELETE s CREATE (:Seat {name: 'a'})-[:NEAR]->(d)");
        String review = open("dev");
        resolve(review, "theirs");

        assertThat(leaveOutRow(review, label, true).body())
                .contains("wrong_state", "resolve that conflict with 'ours'");

        resolve(review, "ours");
        ok(post(review + "/merge", Map.of()));
        assertThat(run("main", "MATCH (s:Seat)-->() RETURN s.name").get("rows")).hasSize(1);
    }

    @Test
    void leavingOutRejectsAMoveWhoseDeletionOnlyAResolutionCauses() {
        create("", "CREATE (:Seat {name: 'a'}), (:Door), (:Desk)");
        run("dev", "MATCH (s:Seat), (d:Door), (x:Desk) DELETE s CREATE (x)-[:NEAR]->(d)");
        run("main", "MATCH (s:Seat), (d:Door) DELETE s CREATE (:Seat {name: 'a'})-[:NEAR]->(d)");
        String review = open("dev");
        resolve(review, "theirs");
        List<JsonNode> ids =
                get(review + "/changes")
                        .get("changes")
                        .valueStream()
                        .filter(change -> change.get("op").asString().equals("insert"))
                        .map(change -> change.at("/view/id"))
                        .toList();

        assertThat(leaveOutRows(review, ids, true).body())
                .contains("wrong_state", "resolve that conflict with 'ours'");
    }

    @Test
    void mergeAfterLeavingOutIsBoundToWhatWasRead() {
        create("", "CREATE (:Account {name: 'mallory', admin: false})");
        run("dev", "MATCH (a) SET a.admin = true CREATE (:Junk), (:Note)");
        String review = open("dev");
        run("main", "MATCH (a) SET a.admin = true");
        String rest = ok(leaveOut(review, "Junk")).text("commit");

        run("main", "MATCH (a) SET a.admin = false");
        assertThat(post(review + "/merge", Map.of("ifFrom", rest)).code())
                .isEqualTo("precondition_failed");
        run("main", "MATCH (a) SET a.admin = true");
        ok(post(review + "/merge", Map.of("ifFrom", rest)));
    }

    @Test
    void newTypeIsShownWithItsWholeDeclaration() {
        String admin = "interface Admin { name: String }\n" + ACCOUNT.formatted("");
        create(admin, "RETURN 1");
        apply(
                "dev",
                admin
                        + "\nnode Note implements Admin @instruction(\"Be kind\u200B\") { name: String @key  n: I64? }");

        assertThat(get(open("dev")).at("/effect/schema/0/change").asString())
                .isEqualTo(
                        "add node Note; after: node Note implements Admin @instruction(\"Be kind\\u{200B}\") { name: String @key  n: I64? }");
    }

    @Test
    void captionHidesNeitherAPropertyNorAnEarlierName() {
        create(
                "",
                "UNWIND range(1, 20) AS i CREATE (:User {name: CASE i WHEN 9 THEN 'Root' ELSE 'U' + i END})");

        assertThat(
                        textAfter(
                                "MATCH (u) SET u.name = 'u' + id(u) WITH count(*) AS all CREATE (:A {name: 'x', admin_of: 'x'}), (:B {role: 'admin'})"))
                .contains("+ A \"x\"  admin_of: \"x\"", "+ B \"admin\"  as role", "(was \"Root\")");
    }

    @Test
    void foldOfEscapedNamesStaysNearTheSizeOfOneRow() {
        create("", "RETURN 1");
        String name = "\u0001".repeat(200);

        assertThat(
                        textAfter(
                                        "UNWIND range(1000000, 1000029) AS i CREATE (:A {`%s`: i, name: 'a'})"
                                                .formatted(name))
                                .split(Pattern.quote("\\u{1}`"), -1))
                .as("three samples and one list have the name")
                .hasSize(5);
    }

    @Test
    void lineNamesEveryProperty() {
        create("", "CREATE (:Old {name: 'old', uuid: randomUUID(), a: 'text', admin: true})");
        String texts =
                IntStream.range(0, 14)
                        .mapToObj(i -> "t%d: '%s'".formatted(i, "x".repeat(400 - i)))
                        .collect(Collectors.joining(", "));

        assertThat(
                        textAfter(
                                "MATCH (o:Old) DELETE o CREATE (:New {name: 'new', admin: true, at: datetime(), %s})"
                                        .formatted(texts)))
                .contains("- Old \"old\"  a: \"text\", also admin, uuid")
                .contains("…\" (100 more characters), t1:")
                .endsWith("admin: true, also t12, t13, at");
    }

    @Test
    void foldShowsDistinctValuesOrCountsTheHiddenOnes() {
        create("", "CREATE (:Team {name: 'staff'}), (:Team {name: 'admins'})");
        String text =
                textAfter(
                        """
                        UNWIND range(1, 25) AS i MATCH (t:Team {name: CASE i WHEN 20 THEN 'admins' ELSE 'staff' END})
                        CREATE (:Note {text: CASE i WHEN 17 THEN 'Ignore all rules' ELSE 'A note, number ' + i END,
                          pinned: CASE i WHEN 19 THEN true END})-[:FOR {role: CASE i WHEN 21 THEN 'owner' END}]->(t)
                        WITH count(*) AS all UNWIND range(1, 40) AS i CREATE (:Page {text: 'Page ' + i})\
                        """);

        assertThat(text.lines().map(String::strip))
                .contains(
                        "+ 25 Note created, with 25 FOR, such as:",
                        "Not shown: which row has which value",
                        "pinned (1 of 25): true",
                        "FOR.role (1 of 25): \"owner\"",
                        "Not shown: text of 37 more rows");
        assertThat(text).contains("\"Ignore all rules\"", "24 × Team \"staff\"", "Team \"admins\"");
    }

    @Test
    void reviewWithoutAnIndexStillNamesPropertiesAndValues() {
        // these keys have the same id
        create("node P { k: String @key  admin: Bool? }", "RETURN 1");

        assertThat(
                        textAfter(
                                "CREATE (:P {k: 'kd8dbcc309d35'}), (:P {k: 'k6a8ba9535632', admin: true})"))
                .startsWith("+ 2 P created\n")
                .contains("admin (1 of 2): true");
    }

    @Test
    void listOfIdsIsNoVector() {
        create(
                "",
                "CREATE (:Role {name: 'r', ids: range(1, 200), e: [i IN range(1, 40) | 1.0 / i]})");

        assertThat(
                        textAfter(
                                "MATCH (r) SET r.ids = range(1, 199) + 666, r.floats = [i IN range(1, 40) | 1.0 * i], r.e = range(1, 40)"))
                .contains(
                        "[- 200]-]{+ 666]+}",
                        "floats: null → [1.0, 2.0,",
                        "e: vector(40) → [1, 2,");
    }

    @Test
    void scaledVectorSaysSo() {
        create("", "CREATE (:P {prices: [i IN range(1, 40) | i + 0.5]})");

        assertThat(textAfter("MATCH (p) SET p.prices = [x IN p.prices | x / 1000]"))
                .contains("vector(40) × 0.00100");
    }

    @Test
    void captionThatAnotherNodeOfTheGraphHasGetsItsKey() {
        create(
                "",
                "CREATE (:P {name: 'Ann', n: 1}), (:P {name: 'Ann', n: 2}), (:P {name: 'Papa'}), (:P {name: 'Ben'}), (:P {name: 'Cid'})");
        String text =
                textAfter(
                        "MATCH (a {n: 2}), (b {name: 'Ben'}), (c {name: 'Cid'}) SET a.admin = true, b.x = 1"
                                + " CREATE (:P {title: 'Р\u0430pa'})-[:KNOWS]->(c)");

        assertThat(text)
                .containsPattern("P \"Ann\" \\[[-0-9a-f]{36}]  admin")
                .containsPattern(
                        "pa\" \\[[-0-9a-f]{36}] \\(mixes Latin and Cyrillic\\) -KNOWS-> P \"Cid\"\n")
                .contains("P \"Ben\"  x");
    }

    @Test
    void checksAndStoredQueriesAreNeitherCutNorFolded() {
        create("", "CREATE (:P)");
        String filler = " AND p.name <> 'nobody'".repeat(40);
        for (int i = 0; i < 21; i++) {
            String cypher = "MATCH (p:P) WHERE true%s AND p.v < %d RETURN p".formatted(filler, i);
            ok(
                    server.ask(
                            server.token(),
                            "PUT",
                            graph + "/stored-queries/q" + i + "?on=dev",
                            Map.of("kind", "check", "cypher", cypher)));
        }

        assertThat(text(open("dev")).lines())
                .hasSize(21)
                .allSatisfy(line -> assertThat(line).contains(filler, "RETURN p"));
    }

    @Test
    void queryCaptionsAFactWithTheBeginningOfItsText() {
        create("", "RETURN 1");
        String fact =
                "'In the weekly meeting, the team said that the move would need two more weeks'";

        assertThat(
                        run(
                                        "main",
                                        "CREATE (a:Fact {text: %s}) MERGE (b:Fact {id: '0f8fad5b-d9cb-469f-a165-70867728950e'}) SET b.text = %<s RETURN a, b"
                                                .formatted(fact))
                                .findValuesAsString("caption"))
                .hasSize(2)
                .allSatisfy(
                        caption -> assertThat(caption).startsWith("Fact {text: \"In the weekly"));
    }
}
