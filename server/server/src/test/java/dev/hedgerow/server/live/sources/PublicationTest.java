package dev.hedgerow.server.live.sources;

import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.SeaweedFs;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.ClonePair;
import dev.hedgerow.server.live.ClonePair.Kind;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.store.Store;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Publications in a directory and in S3, and what a clone does with damaged ones. */
@Timeout(180)
@SystemTier
final class PublicationTest {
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

    private static ObjectNode manifest(ClonePair pair) {
        return (ObjectNode) LiveServer.JSON.readTree(pair.publication().resolve("manifest.json"));
    }

    private static void assertRejected(ClonePair pair, JsonNode manifest, String reason)
            throws IOException {
        Set<JsonNode> before = pair.content(local);
        Files.writeString(pair.publication().resolve("manifest.json"), manifest.toString());
        for (Answer answer :
                List.of(
                        local.post(pair.path("/pull"), Map.of()),
                        local.post(
                                "/v1/clones",
                                Map.of(
                                        "address",
                                        pair.publication().toString(),
                                        "name",
                                        "never")))) {
            assertThat(answer.code()).as(answer.body()).isNotIn("", "internal");
            assertThat(answer.body()).containsPattern(reason);
        }
        assertThat(pair.content(local)).isEqualTo(before);
        assertThat(local.get("/v1/graphs/never").status()).isEqualTo(404);
    }

    /** A valid manifest whose only log file has this text, so many times. */
    private static JsonNode withLog(ClonePair pair, ObjectNode manifest, String text, int times)
            throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            for (int i = 0; i < times; i++) {
                out.write(text.getBytes(StandardCharsets.UTF_8));
            }
        }
        Files.write(pair.publication().resolve("log/forged.gz"), bytes.toByteArray());
        ObjectNode forged = manifest.deepCopy();
        ((ObjectNode) forged.at("/publication/log/0"))
                .putPOJO("file", Manifest.File.of("log/forged.gz", bytes.toByteArray()));
        return forged;
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED_PUBLISHED", "OPEN_PUBLISHED"})
    void hostileFilesChangeNothing(Kind kind) throws IOException {
        ClonePair pair = cloned(kind);
        String commit = pair.write("CREATE (:Item {k: 4})");
        done(origin, pair.publish(false));
        ObjectNode good = manifest(pair);
        for (List<String> change :
                List.of(
                        List.of("sha256", "0".repeat(64), "SHA-256"),
                        List.of("name", "../../data/token", "manifest"))) {
            ObjectNode bad = good.deepCopy();
            ((ObjectNode) bad.at("/publication/log/0/file")).put(change.get(0), change.get(1));
            assertRejected(pair, bad, change.get(2));
        }
        String part =
                "{'commit': '%s', 'actor': 'a', 'message': '', 'needsSnapshot': false, 'last': %s, 'changes': [%s]}\n"
                        .replace('\'', '"');
        assertRejected(pair, withLog(pair, good, " ".repeat(1 << 20), 70), "at most 64 MiB|memory");
        assertRejected(
                pair,
                withLog(pair, good, part.formatted(commit, false, ""), 30_000),
                "is incomplete");
        assertRejected(
                pair,
                withLog(
                        pair,
                        good,
                        part.formatted(commit, false, "{\"type\": \"Item\", \"data\": {\"k\": 9}}"),
                        1),
                "ends before");
        assertRejected(
                pair,
                withLog(
                        pair,
                        good,
                        part.formatted(
                                commit, true, "{\"edge\": \"Next\", \"from\": 1, \"to\": 77}"),
                        1),
                "rows_invalid");
        Files.writeString(pair.publication().resolve("manifest.json"), good.toString());
        pair.pulled();
    }

    @Test
    void logStaysShortAndAnOlderManifestIsIgnored() throws IOException {
        ClonePair pair = cloned(Kind.OPEN_PUBLISHED);
        ObjectNode first = manifest(pair);
        for (int k = 10; k < 115; k++) {
            pair.write("CREATE (:Item {k: %d})".formatted(k));
            done(origin, pair.publish(false));
        }
        assertThat(manifest(pair).at("/publication/log")).hasSizeBetween(90, 100);
        assertThat(pair.pulled().get("snapshot").asBoolean()).isFalse();
        Files.writeString(pair.publication().resolve("manifest.json"), first.toString());
        ok(local.post(pair.path("/pull"), Map.of()));
        pair.assertEqual();
    }

    @Test
    void staticWebServerServesItAndAnIdlePullMakesOneRequest(@TempDir Path own) throws IOException {
        var requests = new AtomicInteger();
        HttpServer web =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        SimpleFileServer.createFileHandler(origin.files()),
                        Filter.beforeHandler("count", _ -> requests.incrementAndGet()));
        web.start();
        String host = "127.0.0.1:" + web.getAddress().getPort();
        try (var reader = LiveServer.withFlags(own, List.of("--source-hosts", host))) {
            ClonePair pair = ClonePair.create(origin, reader, Kind.TYPED_PUBLISHED);
            done(origin, pair.publish(false));
            String address = "http://%s/%s/manifest.json".formatted(host, pair.name());
            web.createContext("/moved", HttpHandlers.of(302, Headers.of("Location", address), ""));
            assertThat(
                            reader.post(
                                            "/v1/clones",
                                            Map.of(
                                                    "address",
                                                    "http://%s/moved/manifest.json"
                                                            .formatted(host)))
                                    .body())
                    .contains("redirects");
            ok(reader.post("/v1/clones", Map.of("address", address)));
            pair.write("CREATE (:Item {k: 4})");
            pair.pulled();
            requests.set(0);
            pair.pulled();
            assertThat(requests).hasValue(1);
        } finally {
            web.stop(0);
        }
    }

    @Test
    void oneOfTwoPublishersStopsAndAReplicaFollowsTheOtherInS3(@TempDir Path own) throws Exception {
        try (var s3 = SeaweedFs.start(own)) {
            var flags = new ArrayList<>(s3.flags());
            flags.addAll(
                    List.of(
                            "--export-locations",
                            "s3://lake/pub",
                            "--source-locations",
                            "s3://lake/pub"));
            try (var one = LiveServer.withFlags(own.resolve("one"), flags);
                    var other = LiveServer.withFlags(own.resolve("other"), flags)) {
                List<ClonePair> pairs =
                        List.of(
                                ClonePair.create(one, other, Kind.TYPED),
                                ClonePair.create(other, one, Kind.OPEN));
                String to = "s3://lake/pub/g";
                Map<ClonePair, String> runs =
                        pairs.stream()
                                .collect(
                                        Collectors.toMap(
                                                each -> each,
                                                each ->
                                                        ok(each.origin()
                                                                        .post(
                                                                                each.path(
                                                                                        "/publish"),
                                                                                Map.of("to", to)))
                                                                .text("id")));
                runs.entrySet()
                        .removeIf(run ->
                                run.getKey()
                                        .origin()
                                        .ended(run.getValue())
                                        .toString()
                                        .contains("another publisher"));
                assertThat(runs).hasSize(1);
                ClonePair winner = runs.keySet().iterator().next();
                done(
                        winner.origin(),
                        winner.origin()
                                .post(winner.path("/publish"), Map.of("to", to, "everyMs", 5_000)));
                ok(winner.local().post("/v1/clones", Map.of("address", to, "follow", true)));
                winner.write("CREATE (:Item {k: 4})");
                await(
                        one,
                        () ->
                                winner.rows("main", "MATCH (i:Item) RETURN count(i)")
                                        .equals("[[4]]"));
                winner.assertEqual();
            }
        }
    }

    @Test
    void erasureReachesThePublicationOfACloneAndItsReaders(@TempDir Path own) throws IOException {
        ClonePair first = cloned(Kind.TYPED);
        try (var reader = ClonePair.reader(own, local)) {
            var second = new ClonePair(local, reader, first.name(), Kind.TYPED_PUBLISHED);
            ok(second.cloneWith(Map.of()));
            Path old =
                    second.publication()
                            .resolve(
                                    manifest(second).at("/publication/folder").asString()
                                            + "schema.pg");
            assertThat(old).exists();
            assertThat(
                            local.post(
                                            first.path("/erase"),
                                            Map.of("type", "Item", "key", List.of("1")))
                                    .body())
                    .contains("in the origin");
            first.erase(1);
            first.pulled();
            local.ended(local.newest("erase-publication"));
            assertThat(old).doesNotExist();
            assertThat(ok(second.pull(Map.of("reset", true))).body()).contains("has erased");
        }
    }

    @Test
    void damagedManifestStopsNoErasure() throws IOException {
        ClonePair pair = cloned(Kind.OPEN_PUBLISHED);
        Path old =
                pair.publication()
                        .resolve(manifest(pair).at("/publication/folder").asString() + "schema.pg");
        Files.writeString(pair.publication().resolve("manifest.json"), "{");
        pair.erase(1);
        origin.ended(origin.newest("erase-publication"));
        assertThat(old).doesNotExist();
    }

    private static JsonNode erased(ClonePair pair, int k) {
        pair.erase(k);
        return origin.ended(origin.newest("erase-publication")).get("output");
    }

    private static List<String> files(ClonePair pair) throws IOException {
        return FileSearch.below(pair.publication()).stream()
                .filter(Files::isRegularFile)
                .map(file -> pair.publication().relativize(file).toString())
                .filter(name -> !name.equals(".lock"))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED_PUBLISHED", "OPEN_PUBLISHED"})
    void erasureRemovesFromThePublishedCommitAndAddsNothing(Kind kind) {
        ClonePair pair = cloned(kind);
        pair.write("CREATE (:Item {k: 4})");
        done(origin, pair.publish(false));
        pair.write("CREATE (:Item {k: 5})");
        ok(origin.post(pair.path("/rules"), Map.of("captions", Map.of("Item", "n"))));
        String keys = "MATCH (i:Item) WITH i ORDER BY i.k RETURN collect(i.k)";

        for (int k : List.of(1, 4)) {
            assertThat(erased(pair, k).hasNonNull("note")).isFalse();
            ok(local.post(pair.path("/pull"), Map.of()));
            assertThat(pair.rows("main", keys)).isEqualTo(k == 1 ? "[[[2,3,4]]]" : "[[[2,3]]]");
        }

        assertThat(manifest(pair).at("/settings/captions")).isEmpty();
        assertThat(origin.ended(origin.newest("erase")).toString())
                .contains("rewritten or withdrawn")
                .doesNotContain("written to");
        pair.pulled();
    }

    @Test
    void erasureWithdrawsWhatItCannotRewriteAndRecreatesNothing() throws IOException {
        ClonePair pair = cloned(Kind.TYPED_PUBLISHED);
        pair.write("CREATE (:Item {k: 4})");
        pair.write("CREATE (:Item {k: 5})");
        Store store = origin.runtime().core().store();
        Graph graph = origin.runtime().core().graphs().find("default", pair.name()).orElseThrow();
        store.transact(tx -> {
            Store.Scope.find(tx, graph.keys()).orElseThrow().retain(tx, Optional.of(Duration.ZERO));
            return graph;
        });
        var _ = store.collect();

        assertThat(erased(pair, 1).get("note").asString()).contains("withdrawn");
        erased(pair, 2);

        assertThat(files(pair)).isEmpty();
        assertThat(origin.get(pair.path("/publications")).body())
                .contains("no longer has the published commit");
        done(origin, pair.publish(false));
        assertThat(origin.get(pair.path("/publications")).body())
                .contains("co_")
                .doesNotContain("withdrawn");
    }

    @Test
    void removalDeletesItsScheduleAndOnlyItsOwnFiles() throws IOException {
        ClonePair pair = cloned(Kind.OPEN_PUBLISHED);
        pair.write("CREATE (:Item {k: 4})");
        done(
                origin,
                origin.post(
                        pair.path("/publish"),
                        Map.of("to", pair.publication().toString(), "everyMs", 3_600_000)));
        List<String> others =
                List.of(
                        "README",
                        "log/2027-notes.txt",
                        manifest(pair).at("/publication/folder").asString() + "README");
        for (String name : others) {
            Files.writeString(pair.publication().resolve(name), "mine");
        }
        String path = pair.path("/publications?location=" + pair.publication());
        String writer =
                origin.post("/v1/tokens", Map.of("name", "w", "right", "write")).text("token");
        assertThat(origin.ask(writer, "DELETE", path, null).code()).isEqualTo("forbidden");
        assertThat(origin.get(pair.path("/publications")).body()).contains("3600000");

        done(origin, origin.delete(path));
        pair.erase(1);

        assertThat(files(pair)).isEqualTo(others);
        assertThat(origin.get(pair.path("/publications")).json().get("publications")).isEmpty();
        assertThat(origin.get(pair.path("/schedules")).json().get("schedules")).isEmpty();
        assertThat(origin.delete(path).code()).isEqualTo("not_found");
    }

    @Test
    void publicationThatAnotherGraphHasTakenOverIsNeitherErasedNorRemoved() throws IOException {
        ClonePair first = cloned(Kind.TYPED_PUBLISHED);
        ClonePair second = ClonePair.create(origin, local, Kind.OPEN);
        done(
                origin,
                origin.post(
                        second.path("/publish"),
                        Map.of("to", first.publication().toString(), "replace", true)));
        List<String> before = files(first);

        erased(first, 1);
        done(origin, origin.delete(first.path("/publications?location=" + first.publication())));

        assertThat(files(first)).isEqualTo(before).contains("manifest.json");
    }
}
