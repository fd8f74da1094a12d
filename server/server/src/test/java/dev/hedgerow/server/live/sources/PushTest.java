package dev.hedgerow.server.live.sources;

import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.server.live.ClonePair;
import dev.hedgerow.server.live.ClonePair.Kind;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Pushes with a token that is restricted to some branches. */
@Timeout(180)
@SystemTier
final class PushTest {
    /** All rows without their generated ids. */
    private static final String ROWS =
            "MATCH (a) OPTIONAL MATCH (a)-[r]->(b) RETURN a.k, a.text, a.name, a.n, type(r), r.w, b.k";

    private static final List<String> EDITS =
            List.of(
                    "MERGE (i:Item {k: #a}) SET i.n = #n",
                    "MATCH (i:Item {k: #a}) SET i.name = 'n#n'",
                    "MATCH (i:Item {k: #a}) SET i.n = null",
                    "MERGE (a:Item {k: #a}) MERGE (b:Item {k: #b}) MERGE (a)-[r:Next]->(b) SET r.w = #n",
                    "MATCH (i:Item {k: #a}) CREATE (n:Note {text: 't#n'})-[:About]->(i), (n)-[:About]->(i)",
                    "MATCH (n:Note)-[r:About]->(:Item {k: #a}) SET r.w = #n, n.text = 't#n'",
                    "MATCH ()-[r]->(:Item {k: #a}) DELETE r",
                    "MATCH (i:Item {k: #a}) DETACH DELETE i");

    @TempDir static Path folder;
    private static LiveServer origin;
    private static LiveServer local;

    @BeforeAll
    static void start() throws IOException {
        origin = new LiveServer(folder.resolve("origin"));
        local = ClonePair.reader(folder.resolve("local"), origin);
    }

    @AfterAll
    static void stop() {
        local.close();
        origin.close();
    }

    private static ClonePair cloned(Kind kind) {
        ClonePair pair = ClonePair.create(origin, local, kind);
        ok(pair.cloneWith(Map.of()));
        pair.assertEqual();
        return pair;
    }

    private static Map<String, Object> as(String user) {
        return new HashMap<>(
                Map.of(
                        "token",
                        ok(origin.post(
                                        "/v1/tokens",
                                        Map.of(
                                                "name",
                                                user,
                                                "right",
                                                "write",
                                                "branches",
                                                user + "/")))
                                .text("token")));
    }

    private static List<String> rows(LiveServer server, String graph, String at) {
        return ok(server.cypher(server.token(), graph, at, ROWS))
                .json()
                .get("rows")
                .valueStream()
                .map(JsonNode::toString)
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void pushBringsNoErasedNodeBack(Kind kind) {
        ClonePair pair = cloned(kind);
        pair.branch("early", "MERGE (i:Item {k: 90}) SET i.name = 'Ada'");
        pair.write("MERGE (i:Item {k: 90}) SET i.name = 'Ada'");
        pair.erase(90);
        var _ = pair.pulled();

        assertThat(pair.push("early", Map.of()).body())
                .contains("this node was erased", "--allow-return");
        assertThat(origin.get(pair.path("/branches")).body()).doesNotContain("early");
    }

    @Test
    void pushRemovesTheLabelsAndPropertiesThatItsUpdatesOmit() {
        ClonePair pair = cloned(Kind.OPEN);
        pair.write("CREATE (:Box:Old {k: 90, n: 1})-[:Holds {w: 1, v: 2}]->(:Box {k: 91})");
        var _ = pair.pulled();
        pair.branch("less", "MATCH (a:Old)-[r]->() REMOVE a:Old, a.n, r.w");

        ok(pair.merge(ok(pair.push("less", Map.of())).text("review")));

        var _ = pair.pulled();
        assertThat(pair.rows("main", "MATCH (a)-[r:Holds]->() RETURN labels(a), keys(a), keys(r)"))
                .isEqualTo("[[[\"Box\"],[\"k\"],[\"v\"]]]");
    }

    @Test
    void pushPassesTheChecksOfMainAndOfItsProtectedBranch() {
        ClonePair pair = cloned(Kind.TYPED);
        var check = Map.of("kind", "check", "cypher", "MATCH (i:Item) WHERE i.n < 0 RETURN i");
        ok(origin.ask(origin.token(), "PUT", pair.path("/stored-queries/stock"), check));
        var _ = pair.pulled();
        pair.branch("sale", "CREATE (:Item {k: 90, n: -1})");

        Answer merged = pair.merge(ok(pair.push("sale", Map.of())).text("review"));
        assertThat(merged.code()).isEqualTo("check_failed");

        ok(
                origin.ask(
                        origin.token(),
                        "PUT",
                        pair.path("/branches/sale"),
                        Map.of("protected", true)));
        ok(pair.query("sale", "CREATE (:Item {k: 91, n: -2})"));
        Answer pushed = pair.push("sale", Map.of());

        assertThat(pushed.body()).contains("fails stock");
        assertThat(rows(origin, pair.name(), "sale").toString())
                .contains("90")
                .doesNotContain("91");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void finishedBranchDoesNotGetItsRowsAgainFromMain(Kind kind) {
        ClonePair pair = cloned(kind);
        pair.branch("mia/a", "CREATE (:Note {text: 'mine'})");
        String review = ok(pair.push("mia/a", as("mia"))).text("review");
        ok(pair.merge(review));
        var _ = pair.pulled();

        Answer merged = local.post(pair.path("/merge"), Map.of("from", "main", "into", "mia/a"));

        assertThat(pair.rows("mia/a", "MATCH (n:Note {text: 'mine'}) RETURN count(n)"))
                .isEqualTo("[[1]]");
        assertThat(merged.body()).contains("wrong_state", "Continue on a new branch");
    }

    private static Answer mergeLocally(ClonePair pair, String from, String into) {
        return local.post(pair.path("/merge"), Map.of("from", from, "into", into));
    }

    @Test
    void commitsOfAFinishedBranchMeetTheirCopiesOnNoBranch() {
        ClonePair pair = cloned(Kind.TYPED);
        pair.branch("apart", "CREATE (:Note {text: 'other'})");
        pair.branch("mia/a", "CREATE (:Note {text: 'mine'})");
        ok(local.post(pair.path("/branches"), Map.of("name", "fork", "from", "mia/a")));
        ok(pair.merge(ok(pair.push("mia/a", as("mia"))).text("review")));
        var _ = pair.pulled();
        pair.branch("fresh", "CREATE (:Note {text: 'later'})");

        assertThat(
                        List.of(
                                mergeLocally(pair, "main", "fork"),
                                mergeLocally(pair, "fresh", "fork"),
                                mergeLocally(pair, "fork", "fresh")))
                .allSatisfy(each -> assertThat(each.body()).contains("Continue on a new branch"));
        ok(pair.query("mia/a", "CREATE (:Note {text: 'more'})"));
        ok(mergeLocally(pair, "mia/a", "fork"));
        ok(local.delete(pair.path("/branches/mia%2Fa")));
        assertThat(mergeLocally(pair, "main", "fork").body()).contains("Continue on a new branch");
        ok(mergeLocally(pair, "main", "apart"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pushedBranchWaitsForItsReviewAfterAPullFromAPublication(boolean isMerged) {
        ClonePair pair = cloned(Kind.TYPED);
        var published = new ClonePair(origin, local, pair.name(), Kind.TYPED_PUBLISHED);
        ok(published.pull(Map.of("address", pair.publication().toString())));
        ok(pair.pull(Map.of("address", origin.url("/" + pair.name()).toString())));
        pair.branch("mia/a", "CREATE (:Note {text: 'mine'})");
        String review = ok(pair.push("mia/a", as("mia"))).text("review");
        if (isMerged) {
            ok(pair.merge(review));
        }
        pair.write("CREATE (:Note {text: 'theirs'})");
        ok(published.pull(Map.of("address", pair.publication().toString())));

        assertThat(mergeLocally(pair, "main", "mia/a").body())
                .contains("wrong_state", "pull --from");

        ok(pair.pull(Map.of("address", origin.url("/" + pair.name()).toString())));
        assertThat(mergeLocally(pair, "main", "mia/a").body().contains("wrong_state"))
                .isEqualTo(isMerged);
        assertThat(pair.rows("mia/a", "MATCH (n:Note {text: 'mine'}) RETURN count(n)"))
                .isEqualTo("[[1]]");
    }

    @ParameterizedTest
    @CsvSource({"TYPED, 0", "OPEN, 0", "TYPED, 1000"})
    void pushSaysWhichValuesWereComputed(Kind kind, int laterCommits) {
        ClonePair pair = cloned(kind);
        pair.branch("count", "MERGE (i:Item {k: 1}) SET i.n = coalesce(i.n, 0) * 0 + 77");
        for (int i = 0; i < laterCommits; i++) {
            ok(pair.query("count", "MATCH (i:Item {k: 2}) SET i.name = 'n%d'".formatted(i)));
        }
        ok(
                origin.cypher(
                        origin.token(), pair.name(), "main", "MERGE (i:Item {k: 1}) SET i.n = 77"));

        Answer merged = pair.merge(ok(pair.push("count", Map.of())).text("review"));

        assertThat(merged.code()).isEqualTo("merge_conflict");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void pushesGiveTheRowsAndConflictsOfBranchesInOneGraph(Kind kind) {
        var random = new Random(Seeds.next());
        ClonePair pair = cloned(kind);
        ClonePair model = ClonePair.create(origin, origin, kind);
        Map<String, Map<String, Object>> users =
                new TreeMap<>(Map.of("mia", as("mia"), "admin", Map.of()));
        for (int round = 0; round < Scale.of(40, 3); round++) {
            var reviews = new TreeMap<String, String>();
            for (var user : users.entrySet()) {
                String branch = user.getKey() + "/r" + round;
                List.of(pair, model)
                        .forEach(each -> each.branch(branch, "CREATE (:Note {text: 'start'})"));
                for (int step = 1; step <= 6; step++) {
                    String edit =
                            EDITS.get(random.nextInt(EDITS.size()))
                                    .replace("#a", "" + random.nextInt(5))
                                    .replace("#b", "" + random.nextInt(5))
                                    .replace("#n", "" + random.nextInt(1000));
                    List.of(pair, model).forEach(each -> ok(each.query(branch, edit)));
                    if (step % 2 == 0) {
                        String review = ok(pair.push(branch, user.getValue())).text("review");
                        assertThat(reviews.computeIfAbsent(branch, _ -> review)).isEqualTo(review);
                        assertThat(rows(origin, pair.name(), branch))
                                .isEqualTo(rows(origin, model.name(), branch));
                    }
                }
            }
            reviews.forEach((branch, review) -> {
                Answer merged = pair.merge(review);
                Answer expected = origin.post(model.path("/merge"), Map.of("from", branch));
                assertThat(merged.code()).as("%s%n%s", merged, expected).isEqualTo(expected.code());
            });
            pair.pulled();
            assertThat(rows(local, pair.name(), "main"))
                    .isEqualTo(rows(origin, model.name(), "main"));
        }
        assertThat(origin.get(pair.path("/branches")).body()).doesNotContain(".push-");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void correctionsOfAReviewerSurviveOrConflict(Kind kind) {
        ClonePair pair = cloned(kind);
        Map<String, Object> mia = as("mia");
        pair.branch("mia/a", "MATCH (i:Item) SET i.name = 'mine'");
        ok(pair.push("mia/a", mia));
        ok(
                origin.cypher(
                        origin.token(),
                        pair.name(),
                        "mia/a",
                        "MATCH (i:Item {k: 1}) SET i.name = 'corrected'"));
        for (int n : List.of(7, 8)) {
            ok(pair.query("mia/a", "MATCH (i:Item) SET i.n = " + n));
            ok(pair.push("mia/a", mia));
            assertThat(rows(origin, pair.name(), "mia/a").toString())
                    .contains("\"corrected\"," + n);
        }
        ok(pair.query("mia/a", "MATCH (i:Item) SET i.name = 'again'"));
        assertThat(pair.push("mia/a", mia).code()).isEqualTo("merge_conflict");
        assertThat(rows(origin, pair.name(), "mia/a").toString()).doesNotContain("again");
        ok(pair.query("mia/a", "MATCH (i:Item {k: 1}) SET i.name = 'corrected'"));
        ok(pair.merge(ok(pair.push("mia/a", mia)).text("review")));
        assertThat(rows(origin, pair.name(), "main")).isEqualTo(rows(local, pair.name(), "mia/a"));
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void finishedBranchesAndTheirForksAreRefusedButTheNameIsFree(Kind kind) {
        ClonePair pair = cloned(kind);
        pair.branch("a", "CREATE (:Note {text: 'once'})");
        assertThat(pair.push("a", as("mia")).code()).isEqualTo("forbidden");
        ok(pair.merge(ok(pair.push("a", Map.of())).text("review")));
        ok(local.post(pair.path("/branches"), Map.of("name", "fork", "from", "a")));
        pair.branch("merger", "CREATE (:Item {k: 9})");
        ok(local.post(pair.path("/merge"), Map.of("from", "a", "into", "merger")));
        String later = ok(pair.query("a", "CREATE (:Item {k: 4})")).text("commit");
        assertThat(pair.push("a", Map.of("replace", true)).body()).contains("is merged", later);
        ok(local.delete(pair.path("/branches/a")));
        for (String branch : List.of("fork", "merger")) {
            assertThat(pair.push(branch, Map.of()).body()).contains("pushed with the branch 'a'");
        }
        pair.pulled();
        pair.branch("a", "CREATE (:Item {k: 5})");
        assertThat(ok(pair.push("a", Map.of())).text("review")).isEqualTo("2");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void noRuleMergesTheSuccessorOfAReturnedReview(Kind kind) {
        ClonePair pair = cloned(kind);
        Map<String, Object> mia = as("mia");
        pair.branch("mia/a", "CREATE (:Item {k: 4})");
        ok(pair.push("mia/a", mia));
        pair.write("CREATE (:Item {k: 5})");
        ok(
                origin.ask(
                        origin.token(),
                        "PUT",
                        pair.path("/branches/main"),
                        Map.of("protected", true)));
        ok(origin.post(pair.path("/rules"), Map.of("merges", Map.of("main", Map.of("rows", 9)))));
        ok(origin.post(pair.path("/reviews/1/request-changes"), Map.of("message", "No")));
        pair.pulled();
        ok(local.post(pair.path("/merge"), Map.of("from", "main", "into", "mia/a")));
        assertThat(pair.push("mia/a", mia).body()).contains("--replace");
        mia.put("replace", true);
        assertThat(ok(pair.push("mia/a", mia)).body())
                .contains("\"review\":\"2\",\"state\":\"open\"", "\"rows\":1");
        pair.branch("mia/b", "CREATE (:Item {k: 6})");
        assertThat(ok(pair.push("mia/b", mia)).text("state")).isEqualTo("merged");
    }

    @Test
    void olderBranchPushesAdditionsToTheSchemaButNoDrop() {
        ClonePair pair = cloned(Kind.TYPED);
        pair.branch("mia/a", "MATCH (i:Item {k: 1}) SET i.name = 'mine'");
        String added =
                ClonePair.SCHEMA.replace(
                        "text: String", "text: String  stars: I64? @default(3) @index");
        pair.apply(local, "mia/a", added);
        ok(pair.query("mia/a", "MATCH (n:Note) SET n.stars = null"));
        pair.apply(
                origin,
                "main",
                ClonePair.SCHEMA.replace("name: String?", "title: String? @rename_from(\"name\")"));
        pair.pulled();
        ok(pair.push("mia/a", as("mia")));
        pair.apply(local, "mia/a", added.replace("v: Vector(1536)?", ""));
        assertThat(pair.push("mia/a", as("mia")).body()).contains("only add to the schema");
        ok(pair.merge("1"));
        pair.pulled();
        assertThat(pair.rows("main", "MATCH (n:Note)-->(i) RETURN n.stars, i.title"))
                .isEqualTo("[[null,\"mine\"]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void olderBranchCannotPushAnErasedNodeBack(Kind kind) {
        ClonePair pair = cloned(kind);
        pair.branch("a", "MATCH (i:Item {k: 1}) SET i.n = 5");
        pair.branch("b", "MATCH (i:Item {k: 2}) SET i.n = 5");
        pair.erase(1);
        assertThat(pair.push("a", Map.of()).code()).isEqualTo("rows_invalid");
        assertThat(origin.get(pair.path("/branches/a")).status()).isEqualTo(404);
        ok(pair.merge(ok(pair.push("b", Map.of())).text("review")));
        assertThat(rows(origin, pair.name(), "main").toString()).doesNotContain("item 1");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void lostAnswerGivesEachChangeOnceAndOneReview(Kind kind, @TempDir Path own)
            throws IOException {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        String token = String.valueOf(as("mia").get("token"));
        HttpServer proxy =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        exchange -> {
                            try (exchange) {
                                var headers = new HashMap<String, String>();
                                List.of("Idempotency-Key", "Content-Type")
                                        .forEach(name ->
                                                headers.computeIfAbsent(
                                                        name,
                                                        exchange.getRequestHeaders()::getFirst));
                                Answer answer =
                                        origin.ask(
                                                token,
                                                exchange.getRequestMethod(),
                                                exchange.getRequestURI().toString(),
                                                exchange.getRequestBody().readAllBytes(),
                                                headers);
                                if (Optional.ofNullable(headers.get("Idempotency-Key"))
                                        .filter(seen::add)
                                        .isEmpty()) {
                                    exchange.sendResponseHeaders(answer.status(), 0);
                                    exchange.getResponseBody()
                                            .write(answer.body().getBytes(StandardCharsets.UTF_8));
                                }
                            }
                        });
        proxy.start();
        String host = "127.0.0.1:" + proxy.getAddress().getPort();
        try (var reader =
                LiveServer.withFlags(
                        own, List.of("--source-hosts", host + ",127.0.0.1:" + origin.port()))) {
            ClonePair pair = ClonePair.create(origin, reader, kind);
            ok(pair.cloneWith(Map.of()));
            ok(pair.pull(Map.of("address", "http://%s/%s".formatted(host, pair.name()))));
            pair.branch(
                    "mia/a",
                    kind.isOpen()
                            ? "CREATE CONSTRAINT FOR (i:Item) REQUIRE i.k IS UNIQUE"
                            : "CREATE (:Item {k: 4})");
            for (int round = 0; round < 2; round++) {
                ok(
                        pair.query(
                                "mia/a",
                                "MATCH (i:Item) CREATE (:Note {text: 'new'})-[:About]->(i)"));
                assertThat(
                                ok(Stream.generate(() -> pair.push("mia/a", Map.of()))
                                                .limit(5)
                                                .filter(each ->
                                                        !each.code()
                                                                .equals(
                                                                        Failure.INPUT_OUTPUT
                                                                                .code()))
                                                .findFirst()
                                                .orElseThrow())
                                        .text("review"))
                        .isEqualTo("1");
                assertThat(rows(origin, pair.name(), "mia/a"))
                        .isEqualTo(rows(reader, pair.name(), "mia/a"));
            }
            assertThat(seen).hasSize(2);
            assertThat(origin.get(pair.path("/branches")).json().get("branches")).hasSize(2);
        } finally {
            proxy.stop(0);
        }
    }

    @Test
    void schemaChangesAndRowsArriveInTheirOrder() {
        ClonePair pair = cloned(Kind.TYPED);
        pair.branch("a", "MATCH (i:Item) SET i.n = i.k");
        for (String z : List.of("I64?", "I64? @default(5)")) {
            pair.apply(
                    local,
                    "a",
                    ClonePair.SCHEMA.replace("@default(1)", "@default(1) @unique  z: " + z));
        }
        ok(pair.push("a", Map.of()));
        assertThat(
                        origin.cypher(
                                        origin.token(),
                                        pair.name(),
                                        "a",
                                        "MATCH (i:Item) RETURN sum(i.n), count(i.z)")
                                .body())
                .contains("[[6,0]]");
    }

    @Test
    void rejectedReplacementKeepsTheReview() {
        ClonePair pair = cloned(Kind.TYPED);
        pair.branch("a", "MATCH (i:Item) SET i.n = 7");
        ok(pair.push("a", Map.of()));
        pair.erase(3);
        assertThat(pair.push("a", Map.of("replace", true)).code()).isEqualTo("rows_invalid");
        assertThat(origin.get(pair.path("/reviews/1")).text("state")).isEqualTo("open");
        assertThat(origin.get(pair.path("/branches")).json().get("branches")).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void laterPushFindsItsRowsAlthoughMainHasTheirLocalIds(Kind kind) {
        ClonePair pair = cloned(kind);
        String before = pair.write("CREATE (:Item {k: 4})");
        pair.write("MATCH (n:Note) DETACH DELETE n");
        pair.pulled();
        pair.branch("mia/a", "CREATE (:Item {k: 5})");
        ok(local.post(pair.path("/revert-to"), Map.of("at", before, "on", "mia/a")));
        ok(pair.push("mia/a", as("mia")));
        ok(origin.post(pair.path("/revert-to"), Map.of("at", before)));
        ok(pair.query("mia/a", "MATCH (:Note)-[r]->() SET r.w = 1"));
        ok(pair.push("mia/a", as("mia")));
        assertThat(rows(origin, pair.name(), "mia/a")).isEqualTo(rows(local, pair.name(), "mia/a"));
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void rowsThatWereLeftOutStayOut(Kind kind) {
        ClonePair pair = cloned(kind);
        pair.branch("mia/a", "CREATE (:Note {text: 'unwanted'})");
        ok(pair.push("mia/a", as("mia")));
        String review = pair.path("/reviews/1");
        ok(
                origin.post(
                        review + "/leave-out",
                        Map.of(
                                "ids",
                                List.of(origin.get(review + "/groups").json().at("/groups/0/id")),
                                "ifFrom",
                                origin.get(review).text("commit"))));
        ok(pair.query("mia/a", "CREATE (:Note {text: 'better'})"));
        ok(pair.merge(ok(pair.push("mia/a", as("mia"))).text("review")));
        assertThat(rows(origin, pair.name(), "main").toString())
                .contains("better")
                .doesNotContain("unwanted");
    }

    private static Answer receive(LiveServer server, ClonePair pair, String patches) {
        String base = server.get(pair.path("/branches/main")).text("commit");
        return server.post(
                pair.path("/pushes?branch=raw&base=" + base),
                patches.replace('\'', '"'),
                "Content-Type",
                "application/x-ndjson");
    }

    private static String insertion(int k, boolean isLast) {
        return "{'message': '', 'last': %s, 'changes': [{'op': 'insert', 'type': 'Item', 'data': {'k': %d}}]}\n"
                .formatted(isLast, k);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'message': '', 'last': true, 'changes': [], 'actor': 'boss'}",
                "{'message': '', 'last': true, 'changes': [], 'captions': {'Item': 'n'}}",
                "{'message': '', 'last': true, 'changes': [], 'migrations': [{'number': 1, 'file': 'a b', 'checksum': ''}]}",
                "{'message': '', 'last': false, 'changes': []}",
                "{'message': '', 'last': tr"
            })
    void originRejectsAnIncompleteOrPresumptuousPushAndKeepsNoBranch(String second) {
        ClonePair pair = ClonePair.create(origin, local, Kind.TYPED);

        assertThat(receive(origin, pair, insertion(7, true) + second).code())
                .isEqualTo("invalid_request");

        assertThat(origin.get(pair.path("/branches")).json().get("branches")).hasSize(1);
        assertThat(
                        ok(receive(origin, pair, insertion(7, false) + insertion(8, true)))
                                .text("review"))
                .isEqualTo("1");
    }

    @Test
    void originThatStopsDuringAPushDeletesItsBranchAfterTheRestart(@TempDir Path own)
            throws IOException {
        ClonePair pair;
        try (var first = new LiveServer(own)) {
            pair = ClonePair.create(first, local, Kind.TYPED);
            String patches =
                    IntStream.range(10, 110)
                            .mapToObj(k -> insertion(k, true))
                            .collect(Collectors.joining());
            var push = CompletableFuture.supplyAsync(() -> receive(first, pair, patches));
            await(
                    first,
                    () -> push.isDone() || first.get(pair.path("/branches/raw")).status() == 200);
            // Without its store, the request cannot clean up, as after a crash.
            first.runtime().core().store().close();
        }
        try (var second = new LiveServer(own)) {
            boolean hasFinished = second.get(pair.path("/reviews/1")).status() == 200;
            await(
                    second,
                    () ->
                            second.get(pair.path("/branches/raw")).status()
                                    == (hasFinished ? 200 : 404));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void pushedMigrationIsReviewedByAPersonAndDoesNotRunAgain(Kind kind) {
        ClonePair pair = cloned(kind);
        ok(
                origin.ask(
                        origin.token(),
                        "PUT",
                        pair.path("/branches/main"),
                        Map.of("protected", true)));
        ok(origin.post(pair.path("/rules"), Map.of("merges", Map.of("main", Map.of("rows", 9)))));
        pair.branch("mia/a", "MATCH (i:Item {k: 1}) SET i.n = 4");
        pair.migrate(local, "mia/a");

        assertThat(ok(pair.push("mia/a", as("mia"))).text("state")).isEqualTo("open");

        assertThat(origin.get(pair.path("/reviews/1")).body())
                .contains("1_cents.cypher counts as applied", "Push 2 commits of mia/a");
        ok(pair.merge("1"));
        pair.migrate(origin, "main");
        pair.pulled();
        assertThat(pair.rows("main", "MATCH (i:Item {k: 1}) RETURN i.n")).isEqualTo("[[400]]");
    }

    @Test
    void cloneWithoutTheSeedPushesNoDerivedEntity() {
        ClonePair pair = ClonePair.create(origin, local, Kind.OPEN);
        String reader =
                origin.post("/v1/tokens", Map.of("name", "seedless", "right", "read"))
                        .text("token");
        ok(pair.cloneWith(Map.of("token", reader)));
        pair.branch("a", "MERGE (:Item {k: 9})");
        pair.branch("b", "MATCH (i:Item {k: 1}) SET i.n = 5 CREATE (:Note {text: 'new'})");

        assertThat(pair.push("a", Map.of()).body()).contains("lacks the seed");
        ok(pair.push("b", Map.of()));
    }

    @Test
    void largePushArrivesInPartsAsOneCommitAndNeedsItsFirstPusher() {
        ClonePair pair = cloned(Kind.OPEN);
        pair.branch(
                "mia/a",
                "UNWIND range(10, 49) AS k MERGE (i:Item {k: k}) SET i.v = [x IN range(1, 1536) | x / 7.0] CREATE (:Note {text: 'x'})-[:About]->(i)");

        assertThat(ok(pair.push("mia/a", as("mia"))).text("rows")).isEqualTo("120");

        assertThat(rows(origin, pair.name(), "mia/a")).isEqualTo(rows(local, pair.name(), "mia/a"));
        assertThat(origin.get(pair.path("/branches/mia%2Fa")).text("ahead")).isEqualTo("1");
        ok(pair.query("mia/a", "MATCH (n:Note) SET n.text = 'y'"));
        assertThat(pair.push("mia/a", Map.of()).body()).contains("same user or token name");
    }

    @Test
    void patchOfManyTinyRowsIsRefusedByItsMemory() {
        ClonePair pair = ClonePair.create(origin, local, Kind.TYPED);
        String rows = "{},".repeat(2_000_000);

        Answer answer =
                receive(
                        origin,
                        pair,
                        "{'message': '', 'last': true, 'changes': [%s{}]}".formatted(rows));

        assertThat(answer.status()).isGreaterThan(399);
        assertThat(answer.body()).contains("memory");
    }

    @Test
    void repeatedPushGetsItsOwnResponseAfterAnotherHasReusedTheName() {
        ClonePair pair = ClonePair.create(origin, local, Kind.TYPED);
        String path =
                pair.path(
                        "/pushes?branch=raw&base="
                                + origin.get(pair.path("/branches/main")).text("commit"));
        IntFunction<Answer> push =
                k ->
                        origin.post(
                                path,
                                insertion(k, true).replace('\'', '"'),
                                "Content-Type",
                                "application/x-ndjson",
                                "Idempotency-Key",
                                "push-" + k);
        String commit = ok(push.apply(7)).text("commit");
        ok(pair.merge("1"));
        assertThat(ok(push.apply(8)).text("review")).isEqualTo("2");

        assertThat(ok(push.apply(7)).body())
                .contains("\"review\":\"1\",\"state\":\"merged\"", commit);
    }

    @Test
    void replacementThatAMergeOvertakesOpensNoSecondReview() {
        ClonePair pair = ClonePair.create(origin, local, Kind.TYPED);
        String base = origin.get(pair.path("/branches/main")).text("commit");
        ok(receive(origin, pair, insertion(7, true)));
        String patches =
                IntStream.range(7, 107)
                        .mapToObj(k -> insertion(k, true).replace('\'', '"'))
                        .collect(Collectors.joining());
        var replacement =
                CompletableFuture.supplyAsync(() ->
                        origin.post(
                                pair.path("/pushes?branch=raw&review=1&replace=true&base=" + base),
                                patches,
                                "Content-Type",
                                "application/x-ndjson"));
        await(
                origin,
                () ->
                        replacement.isDone()
                                || origin.get(pair.path("/branches")).body().contains(".push-"));

        boolean isMerged =
                origin.post(pair.path("/merge"), Map.of("from", "raw")).status() == 200
                        && origin.get(pair.path("/reviews/1")).text("state").equals("merged");

        assertThat(replacement.join().status() == 200).isNotEqualTo(isMerged);
    }
}
