package dev.hedgerow.server.live.archives;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.archives.Archives;
import dev.hedgerow.archives.CellBackup;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SeaweedFs;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.server.live.GraphTour;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.runtime.ConfigurationReader;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import dev.hedgerow.testsupport.Mutant;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Hibernation and backups. */
@SystemTier
@Timeout(300)
final class ArchivesTest {
    private static final String MARKER = "kQ7x2-marker-key";

    @TempDir Path folder;

    private static GraphTour tour(LiveServer server) {
        ok(server.post("/v1/graphs", Map.of("name", "shop", "schema", LiveServer.TOWNS)));
        return new GraphTour(server);
    }

    private static void hibernate(LiveServer server) {
        done(server, server.post(SHOP + "/hibernate", null));
        assertThat(isHibernated(server)).isTrue();
    }

    private static boolean isHibernated(LiveServer server) {
        return ok(server.get(SHOP)).json().get("hibernated").asBoolean();
    }

    private static Answer restore(LiveServer server, String name) {
        return server.post("/v1/restores", Map.of("graph", "shop", "name", name));
    }

    private List<Path> objects(String part) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("archive"))) {
            return all.filter(file ->
                            Files.isRegularFile(file)
                                    && folder.relativize(file).toString().contains(part))
                    .sorted()
                    .toList();
        }
    }

    @Test
    @LongTier
    void graphSleepsInABucketAndStaysWhereItIsWithoutOne() throws Exception {
        var flags = new ArrayList<>(List.of("--archive-location", "s3://lake/archive"));
        try (var s3 = SeaweedFs.start(Files.createDirectory(folder.resolve("s3")))) {
            flags.addAll(s3.flags());
            try (var server = LiveServer.withFlags(folder, flags)) {
                GraphTour tour = tour(server);
                server.towns("awake");
                List<String> content = tour.content("shop");
                hibernate(server);
                assertThat(server.get("/v1/graphs?sort=size").json().findValuesAsString("Town"))
                        .containsExactly("2", "2");
                assertThat(isHibernated(server)).as("after a list").isTrue();
                assertThat(tour.content("shop")).isEqualTo(content);
                done(server, server.post(SHOP + "/backups", null));
                ok(restore(server, "copy"));
                assertThat(tour.content("copy")).isEqualTo(content);
                done(
                        server,
                        server.post(SHOP + "/erase", Map.of("type", "Town", "key", List.of("A"))));
                hibernate(server);
            }
        }
        flags.addAll(List.of("--s3-endpoint", "http://127.0.0.1:1"));
        try (var server = LiveServer.withFlags(folder, flags)) {
            assertThat(server.post(SHOP + "/wake", null).body())
                    .contains("unavailable", "stays hibernated", "S3 does not answer");
            assertThat(
                            server.ended(server.post("/v1/graphs/awake/hibernate", null).text("id"))
                                    .toString())
                    .contains("S3 does not answer");
            assertThat(towns(server, "awake")).isEqualTo("A B");
        }
    }

    @Test
    @LongTier
    void everyRouteWorksOnAHibernatedGraph() throws IOException {
        try (var server = new LiveServer(folder)) {
            GraphTour tour = tour(server);
            for (HttpRoute route : tour.routes()) {
                hibernate(server);
                tour.ask(route);
            }
            assertThat(server.get("/v1/operations?limit=1000").body()).doesNotContain("\"moved\"");
            hibernate(server);
            done(server, server.delete(SHOP));
            ok(server.post(SHOP + "/undelete", Map.of()));
            hibernate(server);
            ok(server.post(SHOP + "/rename", Map.of("name", "store")));
            assertThat(towns(server, "store")).contains("A B");
        }
    }

    @Test
    void damagedArchiveIsReportedAndTheWakeContinuesAfterARestart() throws IOException {
        Path last;
        byte[] intact;
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            hibernate(server);
            last = objects("hibernated").get(1);
            intact = Files.readAllBytes(last);
            Files.write(last, Files.readAllBytes(last.resolveSibling("0")));
            assertThat(towns(server, "shop")).isEqualTo("corrupt");
            assertThat(isHibernated(server)).isTrue();
        }
        Files.write(last, intact);
        try (var server = new LiveServer(folder)) {
            assertThat(towns(server, "shop")).isEqualTo("A B");
        }
    }

    @Test
    void G12_erasureAndPurgeReachTheArchivesOfAGraph() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            ok(
                    query(
                            server,
                            "shop",
                            "CREATE (:Town {code: '%s'}), (:Town {code: 'second-marker'})"
                                    .formatted(MARKER)));
            hibernate(server);
            try (var page =
                    new GZIPInputStream(Files.newInputStream(objects("hibernated").getFirst()))) {
                assertThat(page.readAllBytes())
                        .asString(StandardCharsets.ISO_8859_1)
                        .contains(MARKER);
            }
            done(
                    server,
                    server.post(SHOP + "/erase", Map.of("type", "Town", "key", List.of(MARKER))));
            assertThat(objects("hibernated")).isEmpty();
            assertThat(FileSearch.filesWith(folder, MARKER)).isEmpty();

            done(server, server.post(SHOP + "/backups", null));
            hibernate(server);
            Files.writeString(objects("hibernated").getFirst(), "damaged");
            assertThat(
                            done(server, server.delete(SHOP + "?purge=true"))
                                    .get("remaining")
                                    .toString())
                    .contains("backups below graphs/default/shop");
            assertThat(objects("hibernated")).isEmpty();
            assertThat(FileSearch.filesWith(server.data(), "second-marker")).isEmpty();
            ok(restore(server, "shop"));
            assertThat(towns(server, "shop")).isEqualTo("A B second-marker");
        }
    }

    @Test
    void writeDuringAHibernationIsNeverLost() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            int towns = 2;
            for (int round = 0; round < 20; round++) {
                String operation = ok(server.post(SHOP + "/hibernate", null)).text("id");
                for (int i = 0; i < round % 5; i++) {
                    Answer answer =
                            query(server, "shop", "CREATE (:Town {code: 't%d'})".formatted(towns));
                    assertThat(answer.code()).isIn("", "moved");
                    towns += answer.code().isEmpty() ? 1 : 0;
                }
                server.ended(operation);
                assertThat(ok(server.post(SHOP + "/wake", null)).json().at("/counts/Town").asInt())
                        .isEqualTo(towns);
            }
        }
    }

    @Test
    void idleGraphHibernatesByItself() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
        }
        try (var server = LiveServer.withFlags(folder, List.of("--hibernate-after", "1s"))) {
            await(server, () -> server.gauge("hedgerow.graphs.hibernated") == 1);
        }
        try (var server = new LiveServer(folder)) {
            assertThat(isHibernated(server)).isTrue();
            assertThat(towns(server, "shop")).isEqualTo("A B");
        }
    }

    @Test
    @LongTier
    void backupOfAGraphIsIncrementalAndRepairsItsChunks() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            ok(
                    query(
                            server,
                            "shop",
                            "UNWIND range(1, 5000) AS i CREATE (:Town {code: toString(i) + '%s'})"
                                    .formatted("x".repeat(700))));
            String first =
                    done(server, server.post(SHOP + "/backups", null)).get("backup").asString();
            ok(query(server, "shop", "CREATE (:Town {code: '0'})"));
            JsonNode second = done(server, server.post(SHOP + "/backups", null));
            assertThat(second.get("uploadedBytes").asLong())
                    .isPositive()
                    .isLessThan(second.get("bytes").asLong() * 3 / 4);
            assertThat(
                            ok(server.post(
                                            "/v1/restores",
                                            Map.of(
                                                    "graph", "shop", "name", "old", "backup",
                                                    first)))
                                    .json()
                                    .at("/counts/Town")
                                    .asInt())
                    .isEqualTo(5_002);

            done(server, server.delete(SHOP));
            server.towns("shop");
            done(server, server.post(SHOP + "/backups", null));
            for (Path chunk : objects("chunks")) {
                Files.writeString(chunk, "damaged");
            }
            assertThat(restore(server, "copy").code()).isEqualTo("corrupt");
            assertThat(towns(server, "copy")).isEqualTo("graph_not_found");
            for (int i = 0; i < 16; i++) {
                done(server, server.post(SHOP + "/backups", null));
            }
            ok(restore(server, "copy"));
            String stranger = ok(server.post("/v1/tenants", Map.of("name", "acme"))).text("token");
            assertThat(
                            server.ask(stranger, "GET", "/v1/backups?graph=shop", null)
                                    .json()
                                    .get("backups"))
                    .isEmpty();
            assertThat(server.ask(stranger, "GET", "/v1/backups", null).code())
                    .isEqualTo("forbidden");
        }
    }

    @Test
    void scheduledBackupOfACellExpiresAndRestoresAHibernatedGraphToo() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            hibernate(server);
        }
        try (var server =
                LiveServer.withFlags(
                        folder, List.of("--backup-interval", "1s", "--backup-retention", "1s"))) {
            var seen = new TreeSet<String>();
            await(
                    server,
                    () -> {
                        List<String> now =
                                server.get("/v1/backups").json().findValuesAsString("id");
                        seen.addAll(now);
                        return !now.isEmpty() && !now.contains(seen.first());
                    });
            CellLink link = server.runtime().core().locator().link();
            assertThat(CellBackup.covers(link, 0, Instant.EPOCH)).isTrue();
            assertThat(
                            CellBackup.covers(
                                    link,
                                    0,
                                    server.environment().clock().instant().plusSeconds(600)))
                    .isFalse();
            assertThat(server.gauge("hedgerow.backup.age.seconds")).isStrictlyBetween(0.0, 300.0);
        }
        List<String> flags = List.of("--archive-location", folder.resolve("archive").toString());
        Archives.fetch(
                ConfigurationReader.read(flags, Map.of()).egress().archive(),
                "control",
                Optional.empty(),
                folder.resolve("fetched"));
        RestoredDataFolder.restore(
                folder.resolve("fetched"), folder.resolve("new/data"), Credentials.KEEP);
        assertThatThrownBy(() -> LiveServer.withFlags(folder.resolve("new"), flags))
                .hasMessageContaining("--restore-as copy");
        var asCell = Stream.concat(flags.stream(), Stream.of("--restore-as", "cell")).toList();
        try (var server = LiveServer.withFlags(folder.resolve("new"), asCell)) {
            assertThat(towns(server, "shop")).isEqualTo("A B");
        }
    }

    @Test
    void settingsAreNeverIgnoredAndTenantsCannotReachTheArchive() {
        assertThatThrownBy(() ->
                        ConfigurationReader.read(List.of("--hibernate-after", "1d"), Map.of()))
                .hasMessageContaining("archive-location");
        assertThatThrownBy(() ->
                        ConfigurationReader.read(
                                List.of(
                                        "--archive-location",
                                        "s3://lake/archive",
                                        "--source-locations",
                                        "s3://lake"),
                                Map.of()))
                .hasMessageContaining("does not overlap source-locations");
    }

    @Test
    void dumpAcrossAHibernationFails() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            Core all = server.runtime().core();
            var shop =
                    all.authorizer()
                            .whole(all.accessTokens().caller(server.token(), ""), "dump", "shop");
            assertThatThrownBy(() ->
                            all.graphs()
                                    .dump(
                                            shop,
                                            all.engine().parts().attachments(),
                                            _ -> {
                                                hibernate(server);
                                                ok(server.post(SHOP + "/wake", null));
                                            }))
                    .hasMessageContaining("repeat the dump");
        }
    }

    @Test
    @LongTier
    void cellIsRestoredFromABucketAfterItsDiskIsLost() throws Exception {
        var flags = new ArrayList<>(List.of("--archive-location", "s3://lake/archive"));
        try (var s3 = SeaweedFs.start(Files.createDirectory(folder.resolve("s3")))) {
            flags.addAll(s3.flags());
            try (var fleet = new LiveFleet(folder, flags, "east")) {
                LiveServer east = fleet.cell("east");
                fleet.create("shop", "east");
                fleet.create("awake", "east");
                hibernate(east);
                done(east, east.post("/v1/backups", null));
                ok(query(east, "awake", "CREATE (:Town {code: 'second'})"));
                JsonNode second = done(east, east.post("/v1/backups", null));
                assertThat(second.get("uploadedBytes").asLong())
                        .isPositive()
                        .isLessThan(second.get("bytes").asLong());
                ok(query(east, "awake", "CREATE (:Town {code: 'lost'})"));
                fleet.stop("east");
                Path data = folder.resolve("east/data");
                DurableFiles.delete(data);

                Archives.fetch(
                        ConfigurationReader.read(flags, Map.of()).egress().archive(),
                        "east",
                        Optional.empty(),
                        folder.resolve("fetched"));
                RestoredDataFolder.restore(folder.resolve("fetched"), data, Credentials.KEEP);
                Files.writeString(data.resolve("token"), fleet.control().token());
                fleet.startRestored("east");

                assertThat(towns(fleet.control(), "awake")).isEqualTo("awake second");
                assertThat(isHibernated(fleet.control())).isTrue();
                assertThat(towns(fleet.control(), "shop")).isEqualTo("shop");
            }
        }
    }

    @Test
    @LongTier
    void G12_latePageOfAWakeDoesNotReviveAPurgedGraph() throws Exception {
        try (var s3 = SeaweedFs.start(Files.createDirectory(folder.resolve("s3")));
                var proxy = new SlowProxy(URI.create(s3.flags().get(1)))) {
            var flags = new ArrayList<>(s3.flags());
            flags.addAll(
                    List.of(
                            "--archive-location",
                            "s3://lake/archive",
                            "--s3-endpoint",
                            proxy.endpoint()));
            try (var server = LiveServer.withFlags(folder, flags)) {
                server.towns("shop");
                ok(query(server, "shop", "CREATE (:Town {code: '%s'})".formatted(MARKER)));
                hibernate(server);
                var firstPage = proxy.hold("GET \\S+/0 ");
                var wake =
                        Task.call(
                                server.environment().threads(),
                                "wake",
                                () -> towns(server, "shop"));
                firstPage.get();
                done(server, server.delete(SHOP + "?purge=true"));
                proxy.release();
                String answer = wake.await();
                assertThat(FileSearch.filesWith(server.data(), MARKER)).as("purged rows").isEmpty();
                assertThat(answer).doesNotContain(MARKER);
            }
        }
    }

    @LongTier
    @Test
    void wakeWithoutTheCheckOfItsRowIsNoticed() throws Exception {
        var mutant =
                new Mutant(
                        "archives.Hibernation",
                        "isCurrent = isCurrent(tx, graph, row)",
                        "isCurrent = true");
        assertThat(mutant.run(getClass(), "G12_latePageOfAWakeDoesNotReviveAPurgedGraph", folder))
                .get()
                .asString()
                .contains("purged rows");
    }

    @Test
    void damagedArchiveDoesNotStopTheSchemaChangeOfOtherGraphs() throws IOException {
        try (var server = new LiveServer(folder)) {
            List.of("sale", "shop", "stock").forEach(server::towns);
            hibernate(server);
            Files.writeString(objects("hibernated").getFirst(), "damaged");

            var change =
                    server.post(
                            "/v1/schema/apply",
                            Map.of(
                                    "graphs",
                                    "s*",
                                    "schema",
                                    LiveServer.TOWNS + "node More { code: String @key }"));

            var report = server.ended(change.text("id")).path("output");
            assertThat(report.path("changed").asInt(0)).isEqualTo(2);
            assertThat(report.path("failures").toString()).contains("shop", "stays hibernated");
        }
    }
}
