package dev.hedgerow.server.live.runtime;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.archives.Archives;
import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.Load;
import dev.hedgerow.core.Core;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import dev.hedgerow.sources.SourceStore;
import dev.hedgerow.store.Subspace;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * This build opens what each released commit has stored, and continues the work in it. {@code
 * src/test/releases/write.py} writes a fixture with the build of that commit, and describes its
 * content. The tests of one fixture share its servers, and each changes only its own graphs.
 */
@Timeout(120)
@SystemTier
@ParameterizedClass
@MethodSource("releases")
final class UpgradeTest {
    private static final Path FIXTURES = Repository.file("server/server/src/test/releases");

    /** A failing test needs a conversion in the product, never another fixture or checksum. */
    private static final Map<String, String> SHA_256 =
            Map.of(
                    "fd66decb5.zip",
                    "57ac4b6cede5a78b82b83eb0fb1917101726758434e3ced74091a797b360614c",
                    "2547b6408.zip",
                    "8c6e4470c062664873497d5e5d905de0ad58c0680c226fbe9a0ab371a5e3f19b");

    private static final String PEOPLE = "MATCH (t:Town) RETURN t.code, t.people ORDER BY t.code";

    @TempDir static Path folder;

    @SuppressWarnings("NullAway.Init")
    private static ReleaseFixture fixture;

    @SuppressWarnings("NullAway.Init")
    private static LiveServer server;

    /** It has the clones. */
    @SuppressWarnings("NullAway.Init")
    private static LiveServer laptop;

    @Parameter String release = "";

    static List<String> releases() {
        return DurableFiles.names(FIXTURES).stream().filter(name -> name.endsWith(".zip")).toList();
    }

    @BeforeParameterizedClassInvocation
    static void start(String release) throws IOException {
        fixture =
                ReleaseFixture.unpack(
                        FIXTURES.resolve(release), Files.createDirectory(folder.resolve(release)));
        server = fixture.startWithArchive("");
        laptop =
                fixture.start(
                        "laptop",
                        "--source-hosts",
                        "127.0.0.1:" + server.port(),
                        "--source-locations",
                        server.files().toString());
        String root = fixture.folder().toString();
        Subspace clones = SourceStore.SETTINGS.space();
        ReleaseFixture.relocate(server, Archives.SPACE, fixture.text("root"), root);
        ReleaseFixture.relocate(laptop, clones, fixture.text("root"), root);
        ReleaseFixture.relocate(laptop, clones, fixture.text("url"), server.url("").toString());
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        laptop.close();
        server.close();
    }

    private static JsonNode cypher(LiveServer on, String graph, String at, String text) {
        return ok(on.cypher(on.token(), graph, at, text)).json().get("rows");
    }

    /** The rows without quotes. */
    private static String rows(LiveServer on, String graph, String at, String text) {
        return cypher(on, graph, at, text).toString().replace("\"", "");
    }

    private static void assertHasTheNotes(LiveServer on, String graph) {
        assertThat(fixture.expected().get("answers"))
                .isNotEmpty()
                .allSatisfy(each ->
                        assertThat(
                                        cypher(
                                                on,
                                                graph,
                                                each.get("at").asString(),
                                                each.get("cypher").asString()))
                                .as(graph)
                                .isEqualTo(each.get("rows")));
        assertThat(ok(on.get("/v1/graphs/%s/log".formatted(graph))).json().get("commits"))
                .hasSize(fixture.expected().get("commits").asInt());
    }

    @Test
    void fixturesAreThoseThatTheReleasesHaveWritten() throws IOException {
        assertThat(releases()).containsExactlyInAnyOrderElementsOf(SHA_256.keySet());
        byte[] digest = Digests.sha256().digest(Files.readAllBytes(FIXTURES.resolve(release)));
        assertThat(HexFormat.of().formatHex(digest))
                .as("The fixture %s must never change: restore it from Git", release)
                .isEqualTo(SHA_256.get(release));
    }

    @Test
    void graphItsDumpAndItsBackupGiveTheSameAnswersAndItsReviewMerges() throws IOException {
        String dump = Files.readString(fixture.folder().resolve("notes.dump"));
        ok(server.ask(server.token(), "PUT", "/v1/graphs/loaded/dump", dump));
        ok(server.post("/v1/restores", Map.of("graph", "notes", "name", "restored")));
        List.of("notes", "loaded", "restored").forEach(graph -> assertHasTheNotes(server, graph));

        ok(server.post("/v1/graphs/notes/reviews/1/merge", Map.of()));
        assertThat(rows(server, "notes", "main", "MATCH (n) RETURN count(n)")).isEqualTo("[[3]]");
    }

    @Test
    void backupOfTheCellIsRestored() throws IOException {
        Path fetched = Files.createDirectory(fixture.folder().resolve("fetched"));
        Archives.fetch(
                server.runtime().core().egress().archive(), "control", Optional.empty(), fetched);
        RestoredDataFolder.restore(
                fetched, fixture.folder().resolve("cell/data"), Credentials.KEEP);
        String key = fixture.folder().resolve("key").toString();
        try (var cell = fixture.start("cell", "--archive-key-file", key, "--restore-as", "cell")) {
            assertHasTheNotes(cell, "notes");
        }
    }

    @Test
    void memberReplaysItsRaftLog() throws IOException {
        // the port of the fixture can be in use
        Path member = fixture.folder().resolve("member/data/cluster/cluster.json");
        try (var free = new ServerSocket(0)) {
            Files.writeString(
                    member,
                    Files.readString(member)
                            .replaceFirst(":\\d+\"", ":" + free.getLocalPort() + '"'));
        }
        try (var started = LiveServer.inCluster(fixture.folder().resolve("member"))) {
            assertThat(LiveFleet.towns(started, "logged")).isEqualTo("A B");
        }
    }

    @Test
    void hibernatedGraphUserTableReleaseAndErasureRemain() {
        assertThat(LiveFleet.towns(server, "towns")).isEqualTo("A B");
        assertThat(server.get("/v1/users").body()).contains("noor");
        var query = Map.of("TableName", "items", "IndexName", "by-size");
        assertThat(ok(server.post("/v1/tables/Scan", query)).json().get("Items"))
                .containsExactly(
                        LiveServer.JSON.readTree(
                                """
                                {"id": {"S": "ß"}, "size": {"N": "-1.5"}, "parts": {"L": [{"B": "AAE="}, {"M": {"ok": {"BOOL": true}}}]}}
                                """));
        assertThat(LiveFleet.towns(server, "released"))
                .as("the release, without the erased town")
                .isEqualTo("B");
        ok(server.post("/v1/graphs/released/release", Map.of("action", "follow")));
        assertThat(LiveFleet.towns(server, "released")).isEqualTo("B C");
        assertThat(server.get("/v1/graphs/released/log").body()).contains("from all history");
    }

    @Test
    void unfinishedOperationsCanBeCancelledAndRetried() {
        for (String operation : List.of("task", "delivery")) {
            String id = fixture.text(operation);
            ok(server.post("/v1/operations/%s/cancel".formatted(id), null));
            assertThat(server.ended(id).get("state").asString())
                    .as(operation)
                    .isEqualTo("cancelled");
        }
        done(server, server.post("/v1/operations/%s/retry".formatted(fixture.text("task")), null));
    }

    @Test
    void waitingReviewKeepsItsResolutionAndItsApproval() {
        ok(server.post("/v1/graphs/guarded/reviews/1/merge", Map.of()));

        assertThat(rows(server, "guarded", "main", PEOPLE)).isEqualTo("[[A,2],[B,null]]");
        assertThat(server.get("/v1/graphs/guarded/reviews/1").json().at("/approvals/users"))
                .hasToString("[\"noor\"]");
    }

    @Test
    void exportsLoad() throws IOException {
        var address = new Address(server.url(""), Optional.of(server.token()));
        try (var client = HedgerowClient.connect(address)) {
            for (String name :
                    List.of("notes-parquet", "notes-csv", "census-parquet", "census-csv")) {
                Path export = fixture.folder().resolve(name);
                String schema = Files.readString(export.resolve("schema.pg"));
                ok(server.post("/v1/graphs", Map.of("name", name, "schema", schema)));
                var _ =
                        client.graph(name)
                                .load(
                                        new Load(
                                                "main",
                                                List.of(),
                                                List.of(),
                                                List.of(export),
                                                "",
                                                null),
                                        Load.Listener.NONE);

                JsonNode manifest = LiveServer.JSON.readTree(export.resolve("manifest.json"));
                String graph = manifest.get("graph").asString();
                String commit = manifest.get("commit").asString();
                String all =
                        "MATCH (a) OPTIONAL MATCH (a)-[r]->(b) RETURN labels(a), properties(a), type(r), properties(r), properties(b)";
                assertThat(cypher(server, name, "main", all))
                        .isNotEmpty()
                        .containsExactlyInAnyOrderElementsOf(cypher(server, graph, commit, all));
            }
        }
    }

    @Test
    void datasetsKeepTheirMappingsAndDecisions() throws IOException {
        String towns = Files.readString(fixture.folder().resolve("towns.csv"));
        String all = "MATCH (t:Town)-->(r) RETURN t.name, toFloat(t.share), r.name ORDER BY t.code";
        for (String graph : List.of("census", "open-census")) {
            assertThat(sync(graph, towns).at("/written/counts")).as("the same files").isEmpty();
            var _ = sync(graph, towns.replace("7.5%", "8%"));

            assertThat(rows(server, graph, "main", all))
                    .isEqualTo("[[Aby,12.0,North],[Bexley,8.0,North]]");
        }
    }

    private static JsonNode sync(String graph, String towns) throws IOException {
        String regions = Files.readString(fixture.folder().resolve("regions.csv"));
        ok(server.ask(server.token(), "PUT", "/v1/imports/next/files/towns.csv", towns));
        ok(server.ask(server.token(), "PUT", "/v1/imports/next/files/regions.csv", regions));
        ok(server.post("/v1/imports/next/proposal", Map.of("graph", graph, "sync", true)));
        JsonNode imported =
                ok(server.post("/v1/imports/next/load", Map.of("graph", graph, "on", "main")))
                        .json();
        ok(server.ask(server.token(), "DELETE", "/v1/imports/next", null));
        return imported;
    }

    @Test
    void memoryKeepsItsMergedWaitingAndRejectedFacts() {
        String memory = "/v1/graphs/memory/";
        var recall = Map.of("query", "hedges", "scope", "farm");
        assertThat(ok(server.post(memory + "memory/recall", recall)).body())
                .contains("laid in winter")
                .doesNotContain("wrens", "no light");
        ok(server.post(memory + "reviews/3/merge", Map.of()));
        assertThat(ok(server.post(memory + "memory/recall", recall)).body()).contains("wrens");

        var again = Map.of("facts", List.of(Map.of("text", "Hedges need no light.")));
        ok(server.ask(fixture.text("agent"), "POST", memory + "memory/remember", again));
        assertThat(ok(server.get(memory + "reviews/4/groups")).body())
                .contains("An earlier review has left it out or rejected it");
    }

    /** The server may not reach PostgreSQL here, so the source does not continue. */
    @Test
    void sourceKeepsItsDefinitionPasswordAndRows() {
        JsonNode source = ok(server.get("/v1/graphs/shop/source")).json();
        assertContains(source, fixture.expected().get("source"));
        assertThat(source.at("/where/value").asString()).isEqualTo("42");
        assertThat(source.get("warnings").toString())
                .contains("the rows of all tenants from public.products");
        assertThat(source.get("leftOut")).isNotEmpty();
        assertThat(source.get("notes").toString()).doesNotContain("will reach the graph");

        Core core = server.runtime().core();
        assertThat(SourceStore.SETTINGS.all(core.store()).values())
                .map(settings -> core.egress().secrets().open(settings.password()))
                .containsExactly("only for this fixture");
        String orders = "MATCH (o:Order)-[:Of]->(p) RETURN o.tenant, o.amount, p.sku ORDER BY o.id";
        assertThat(rows(server, "shop", "main", orders)).isEqualTo("[[42,2,tea],[42,5,jam]]");
        assertThat(
                        server.cypher(
                                        server.token(),
                                        "shop",
                                        "main",
                                        "MATCH (o:Order) SET o.amount = 0")
                                .body())
                .contains("source");
    }

    /** Equality, except that a later build may add fields. */
    private static void assertContains(JsonNode actual, JsonNode expected) {
        if (expected.isObject()) {
            expected.forEachEntry((name, value) -> assertContains(actual.path(name), value));
        } else if (expected.isArray()) {
            assertThat(actual).hasSameSizeAs(expected);
            for (int i = 0; i < expected.size(); i++) {
                assertContains(actual.get(i), expected.get(i));
            }
        } else {
            assertThat(actual).isEqualTo(expected);
        }
    }

    @Test
    void publicationsAreClonedPulledAndContinued() {
        for (String graph : List.of("typed", "open")) {
            String location = server.files().resolve(graph).toString();
            ok(laptop.post("/v1/clones", Map.of("address", location, "name", graph + "-before")));
            assertThat(LiveFleet.towns(laptop, graph + "-before")).isEqualTo("A B C D");

            var _ = cypher(server, graph, "main", "CREATE (:Town {code: 'E'})");
            done(
                    server,
                    server.post("/v1/graphs/%s/publish".formatted(graph), Map.of("to", location)));
            JsonNode pulled =
                    ok(laptop.post("/v1/graphs/%s/pull".formatted(graph), Map.of())).json();

            assertThat(pulled.get("commits").asInt())
                    .as("from the logs of both builds")
                    .isEqualTo(3);
            assertThat(pulled.get("snapshot").asBoolean()).isFalse();
            assertThat(LiveFleet.towns(laptop, graph)).isEqualTo("A B C D E");
            ok(laptop.post("/v1/clones", Map.of("address", location, "name", graph + "-after")));
            assertThat(LiveFleet.towns(laptop, graph + "-after")).isEqualTo("A B C D E");
        }
        assertThat(server.files().resolve("typed/manifest.json"))
                .as("the migration records, which the first layout lacks")
                .content()
                .contains("002_people.cypher");
    }

    @Test
    void cloneOfAServerPullsAndPushesItsWork() {
        ok(laptop.post("/v1/graphs/shared/pull", Map.of("token", server.token())));
        assertThat(LiveFleet.towns(laptop, "shared")).isEqualTo("A B C");

        var reviews = new TreeMap<String, String>();
        for (String branch :
                List.of("continued", "corrected", "replaced", "interrupted", "unpushed")) {
            var push =
                    Map.of(
                            "branch",
                            branch,
                            "replace",
                            branch.equals("replaced"),
                            "token",
                            server.token());
            reviews.put(branch, ok(laptop.post("/v1/graphs/shared/push", push)).text("review"));
        }
        assertThat(reviews)
                .hasToString("{continued=1, corrected=2, interrupted=5, replaced=4, unpushed=6}");

        for (String review : reviews.values()) {
            String path = "/v1/graphs/shared/reviews/" + review;
            String seen = ok(server.get(path)).json().at("/effect/fromCommit").asString();
            ok(server.post(path + "/merge", Map.of("ifFrom", seen)));
        }
        String pushed =
                "MATCH (t:Town) WHERE t.code > 'C' RETURN t.code, t.people, t.checked ORDER BY t.code";
        assertThat(rows(server, "shared", "main", pushed))
                .isEqualTo(
                        "[[continued,1,null],[corrected,2,true],[interrupted,null,null],[replaced,1,null],[unpushed,null,null]]");
    }
}
