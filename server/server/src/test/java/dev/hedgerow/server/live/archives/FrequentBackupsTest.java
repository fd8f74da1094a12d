package dev.hedgerow.server.live.archives;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.archives.Archives;
import dev.hedgerow.archives.GraphBackup;
import dev.hedgerow.core.Core;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.runtime.ConfigurationReader;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Frequent backups: their cost, their thinning, and the restore to a point in time. */
@SystemTier
@Timeout(600)
final class FrequentBackupsTest {
    private static final Path IO = Path.of("/proc/self/io");

    @TempDir Path folder;

    private static String create(LiveServer server, String town) {
        return ok(query(server, "shop", "CREATE (:Town {code: '%s'})".formatted(town)))
                .text("commit");
    }

    /** A time after all commits so far, and before all later ones. */
    private static Instant now(LiveServer server) {
        Store store = server.runtime().core().store();
        Instant time = store.time().plusMillis(1);
        await(server, () -> store.time().isAfter(time.plusMillis(1)));
        return time;
    }

    private static Answer restore(LiveServer server, String name, Instant at) {
        return server.post(
                "/v1/restores",
                Map.of("graph", "shop", "name", name, "at", at.toString()),
                "Idempotency-Key",
                name);
    }

    @Test
    void graphIsRestoredToATimeBetweenItsBackups() throws IOException {
        try (var server = new LiveServer(folder)) {
            Instant beforeCreation = now(server);
            server.towns("shop");
            done(server, server.post(SHOP + "/backups", null));
            create(server, "C");
            Instant wanted = now(server);
            ok(query(server, "shop", "MATCH (t:Town) DETACH DELETE t"));
            create(server, "D");
            Instant unchanged = now(server);
            done(server, server.post(SHOP + "/backups", null));
            Instant tooLate = now(server);
            // only the first backup after the time still has C
            done(server, server.post(SHOP + "/erase", Map.of("type", "Town", "key", List.of("C"))));

            assertThat(restore(server, "late", tooLate).body())
                    .contains("not_found", "earlier time");
            done(server, server.post(SHOP + "/backups", null));
            ok(restore(server, "then", wanted));
            assertThat(towns(server, "then")).isEqualTo("A B C");
            ok(query(server, "then", "CREATE (:Town {code: 'E'})"));
            ok(restore(server, "then", wanted));
            assertThat(towns(server, "then")).as("after a retry").isEqualTo("A B C E");
            ok(restore(server, "same", unchanged));
            assertThat(towns(server, "same")).isEqualTo("D");
            assertThat(restore(server, "early", beforeCreation).body())
                    .contains("choose another time");
            assertThat(towns(server, "early")).isEqualTo("graph_not_found");
        }
    }

    @Test
    void timeIsNotRestoredFromAGraphThatGotTheNameLater() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            server.towns("staging");
            done(server, server.post(SHOP + "/backups", null));
            Instant wanted = now(server);
            ok(server.post(SHOP + "/rename", Map.of("name", "old")));
            ok(server.post("/v1/graphs/staging/rename", Map.of("name", "shop")));
            done(server, server.post(SHOP + "/backups", null));

            assertThat(restore(server, "then", wanted).body()).contains("the name passed");
            assertThat(server.get("/v1/backups?graph=shop").json().findValuesAsString("id"))
                    .allMatch(id -> id.endsWith("-manual"));
        }
    }

    @Test
    @LongTier
    void thinnedBackupsOfThreeDaysRestoreAndReachEachCommit() throws IOException {
        try (var server = new LiveServer(folder)) {
            Core core = server.runtime().core();
            var graph = core.graphs().open(new GraphId(server.towns("shop")));
            Instant first = Instant.parse("2020-01-01T00:00:00Z");
            var commits = new ArrayList<String>();
            for (int i = 0; i < 3 * 72; i++) {
                commits.add(create(server, "t" + i));
                var _ =
                        new GraphBackup(core)
                                .write(
                                        graph.entry(),
                                        first.plusSeconds(i * 1200L),
                                        i == 1,
                                        _ -> {});
            }
            JsonNode kept = server.get("/v1/backups?graph=shop").json().get("backups");
            // from 22:40 on, the ends of the 23 hours before, the end of the first day, and the
            // manual one
            assertThat(kept).hasSize(4 + 23 + 1 + 1);
            for (JsonNode backup : kept) {
                long number =
                        Duration.between(first, Instant.parse(backup.get("at").asString()))
                                        .toSeconds()
                                / 1200;
                Answer restored =
                        ok(
                                server.post(
                                        "/v1/restores",
                                        Map.of(
                                                "graph",
                                                "shop",
                                                "name",
                                                "b" + number,
                                                "backup",
                                                backup.get("id"))));
                assertThat(restored.json().at("/counts/Town").asLong()).isEqualTo(3 + number);
            }
            for (int i = 0; i < commits.size(); i++) {
                Answer count =
                        server.cypher(
                                server.token(),
                                "b215",
                                commits.get(i),
                                "MATCH (t:Town) RETURN count(*)");
                assertThat(ok(count).json().at("/rows/0/0").asInt()).isEqualTo(3 + i);
            }
            try (Stream<Path> all = Files.walk(folder.resolve("archive"))) {
                assertThat(all.filter(Files::isRegularFile).count()).isLessThan(5L * kept.size());
            }
        }
    }

    @Test
    void erasureNamesOnlyTheBackupsThatAreLeft() throws IOException {
        try (var server = LiveServer.withFlags(folder, List.of("--backup-retention", "1s"))) {
            server.towns("shop");
            done(server, server.post("/v1/backups", null));
            Instant first = now(server);
            await(
                    server,
                    () -> server.runtime().core().store().time().isAfter(first.plusMillis(1_001)));
            done(server, server.post("/v1/backups", null));

            JsonNode report =
                    done(
                            server,
                            server.post(
                                    SHOP + "/erase", Map.of("type", "Town", "key", List.of("A"))));

            assertThat(server.get("/v1/backups").json().get("backups")).hasSize(1);
            assertThat(report.get("remaining").findValuesAsString("detail"))
                    .filteredOn(each -> each.startsWith("cells/control"))
                    .hasSize(1);
        }
    }

    /** The bytes that this process has read, also from the page cache and from sockets. */
    private static long read() throws IOException {
        return Long.parseLong(Files.readAllLines(IO).getFirst().replace("rchar: ", ""));
    }

    /** Writes incompressible rows of 1 KB. */
    private static void fill(Store store, Random random, int megabytes) {
        var space = new Subspace(99, "filler");
        for (int i = 0; i < megabytes; i++) {
            long prefix = random.nextLong();
            store.transact(tx -> {
                for (long row = 0; row < 1_000; row++) {
                    var value = new byte[1_000];
                    random.nextBytes(value);
                    tx.put(space.key(prefix, row), value);
                }
                return prefix;
            });
        }
    }

    private void fetchAndRestore(String name) {
        var flags = List.of("--archive-location", folder.resolve("archive").toString());
        Archives.fetch(
                ConfigurationReader.read(flags, Map.of()).egress().archive(),
                "control",
                Optional.empty(),
                folder.resolve(name + "-fetched"));
        RestoredDataFolder.restore(
                folder.resolve(name + "-fetched"),
                folder.resolve(name + "/data"),
                Credentials.KEEP);
    }

    @Test
    @LongTier
    void backupOfAnIdleStoreReadsUnderOnePercent() throws IOException {
        assumeTrue(Files.exists(IO));
        try (var server = new LiveServer(folder)) {
            Store store = server.runtime().core().store();
            fill(store, new Random(1), 100);
            store.compact();
            done(server, server.post("/v1/backups", null));
            // one backup can meet a compaction, a scrub or the loading of classes
            long least = Long.MAX_VALUE;
            for (int i = 0; i < 5; i++) {
                long before = read();
                done(server, server.post("/v1/backups", null));
                least = Math.min(least, read() - before);
            }
            assertThat(least).isLessThan(store.bytes() / 100);
            // a remembered chunk that the archive has lost is uploaded again
            DurableFiles.delete(folder.resolve("archive/cells/control/chunks"));
            done(server, server.post("/v1/backups", null));
        }
        fetchAndRestore("new");
    }

    @Test
    @LongTier
    void restoredStoreThatReusesFileNamesIsBackedUpCorrectly() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            done(server, server.post("/v1/backups", null));
            fetchAndRestore("second");
            for (String town : List.of("a", "b", "c")) {
                create(server, town);
                done(server, server.post("/v1/backups", null));
            }
        }
        var flags =
                List.of(
                        "--archive-location",
                        folder.resolve("archive").toString(),
                        "--restore-as",
                        "cell");
        try (var server = LiveServer.withFlags(folder.resolve("second"), flags)) {
            for (String town : List.of("x", "y", "z")) {
                create(server, town);
                done(server, server.post("/v1/backups", null));
            }
        }
        fetchAndRestore("third");
        try (var server = new LiveServer(folder.resolve("third"))) {
            assertThat(towns(server, "shop")).isEqualTo("A B x y z");
        }
    }
}
