package dev.hedgerow.server.live.archives;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.archives.GraphBackup;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.UnlistedGraphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.Requests;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Backups survive a wrong clock, damage is noticed, and a restored graph appears only when right.
 */
@Timeout(120)
@SystemTier
final class BackupSafetyTest {
    private static final String FAILING = "hedgerow.backup.checks.failing";

    @TempDir static Path folder;

    private static LiveServer server;
    private static Core core;

    @BeforeAll
    static void start() throws IOException {
        server = LiveServer.withFlags(folder, List.of("--backup-check-interval", "1d"));
        core = server.runtime().core();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static List<Path> files(String directory) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("archive").resolve(directory))) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private static void change(String directory, UnaryOperator<byte[]> damage) throws IOException {
        for (Path file : files(directory)) {
            Files.write(file, damage.apply(Files.readAllBytes(file)));
        }
    }

    private static byte[] flipped(byte[] content) {
        content[content.length / 2] ^= 1;
        return content;
    }

    private static String problems() {
        return ok(server.get("/v1/archive")).json().get("problems").toString();
    }

    private static String failure(Answer started) {
        return server.ended(ok(started).text("id")).at("/failure/code").asString();
    }

    private static Answer restore(String graph, String name, Map<String, String> more) {
        var body = new HashMap<>(more);
        body.putAll(Map.of("graph", graph, "name", name));
        return server.post("/v1/restores", body);
    }

    @Test
    void backupAtATimeThatNoClockConfirmsThinsNothing() {
        var graph = core.graphs().open(new GraphId(server.towns("clock")));
        done(server, server.post("/v1/graphs/clock/backups", null));

        var _ =
                new GraphBackup(core)
                        .write(
                                graph.entry(),
                                core.store().time().plus(Duration.ofDays(30)),
                                false,
                                _ -> {});

        assertThat(server.get("/v1/backups?graph=clock").json().get("backups")).hasSize(2);
    }

    @Test
    void emptiedChunksAreReportedAndTheNextBackupReplacesThem() throws IOException {
        server.towns("emptied");
        done(server, server.post("/v1/graphs/emptied/backups", null));
        change("graphs/default/emptied/chunks", _ -> new byte[0]);
        assertThat(problems()).contains("emptied/chunks");

        done(server, server.post("/v1/graphs/emptied/backups", null));

        assertThat(problems()).doesNotContain("emptied");
        ok(restore("emptied", "refilled", Map.of()));
        assertThat(towns(server, "refilled")).isEqualTo("A B");
    }

    @Test
    void failedCheckIsAnAlertUntilABackupHasRepairedTheChunks() throws IOException {
        server.towns("shop");
        assertThat(server.post(SHOP + "/backups/check", Map.of()).code()).isEqualTo("not_found");
        for (String backup : List.of(SHOP + "/backups", "/v1/backups")) {
            String id = done(server, server.post(backup, null)).get("backup").asString();
            JsonNode checked = done(server, server.post(backup + "/check", Map.of("backup", id)));
            assertThat(checked.get("chunks").asInt()).isPositive();
            change(
                    backup.startsWith(SHOP) ? "graphs/default/shop/chunks" : "cells/control/chunks",
                    BackupSafetyTest::flipped);

            assertThat(failure(server.post(backup + "/check", Map.of()))).isEqualTo("corrupt");
            await(server, () -> server.gauge(FAILING) == 1);
            assertThat(problems()).contains("backup check");

            done(server, server.post(backup, null));
            done(server, server.post(backup + "/check", Map.of()));
            await(server, () -> server.gauge(FAILING) == 0);
        }
    }

    @Test
    void intactOlderBackupEndsNeitherAlertNorRepair() throws IOException {
        String id = server.towns("mixed");
        String backup = "/v1/graphs/mixed/backups";
        String chunks = "graphs/default/mixed/chunks";
        var older = Map.of("backup", done(server, server.post(backup, null)).get("backup"));
        ok(query(server, "mixed", "MATCH (t:Town {code: 'B'}) DETACH DELETE t"));
        List<Path> intact = files(chunks);
        done(server, server.post(backup, null));
        for (Path file : files(chunks)) {
            if (!intact.contains(file)) {
                Files.write(file, flipped(Files.readAllBytes(file)));
            }
        }
        assertThat(failure(server.post(backup + "/check", Map.of()))).isEqualTo("corrupt");

        done(server, server.post(backup + "/check", older));

        assertThat(problems()).contains(id, "hedgerow backup create");
        done(server, server.post(backup, null));
        ok(restore("mixed", "mended", Map.of()));
        done(server, server.post(backup + "/check", Map.of()));
        assertThat(problems()).doesNotContain(id);
    }

    @Test
    void actionOfAScheduleFindsAChangedManifest() throws IOException {
        server.towns("planned");
        done(server, server.post("/v1/graphs/planned/backups", null));
        var tasks = Requests.task("check-backup", "planned");
        for (String code : List.of("corrupt", "")) {
            change(
                    "graphs/default/planned/backups",
                    manifest ->
                            new String(manifest, StandardCharsets.UTF_8)
                                    .replace(
                                            code.isEmpty() ? "hedgerowLump" : "hedgerowDump",
                                            code.isEmpty() ? "hedgerowDump" : "hedgerowLump")
                                    .getBytes(StandardCharsets.UTF_8));
            String id =
                    ok(server.post("/v1/operations", tasks))
                            .json()
                            .at("/operations/0/id")
                            .asString();
            assertThat(server.ended(id).at("/failure/code").asString("")).isEqualTo(code);
        }
        await(server, () -> server.gauge(FAILING) == 0);
        assertThat(new Schedules(core.operations()).find("check-backup")).isPresent();
    }

    /** Returns a time at which the graph has the towns A and B, which it lacks afterwards. */
    private static Instant emptiedAfter(LiveServer server, String graph) {
        Store store = server.runtime().core().store();
        Instant time = store.time().plusMillis(1);
        await(server, () -> store.time().isAfter(time.plusMillis(1)));
        ok(query(server, graph, "MATCH (t:Town) DETACH DELETE t"));
        return time;
    }

    @Test
    void restoredGraphGetsItsNameAfterItsLastCommit() {
        server.towns("typed");
        ok(server.post("/v1/graphs", Map.of("name", "open")));
        ok(query(server, "open", "CREATE (:Town {code: 'A'}), (:Town {code: 'B'})"));
        for (String graph : List.of("typed", "open")) {
            Instant time = emptiedAfter(server, graph);
            done(server, server.post("/v1/graphs/%s/backups".formatted(graph), null));

            Answer restored = ok(restore(graph, graph + "-then", Map.of("at", time.toString())));

            assertThat(towns(server, graph + "-then")).isEqualTo("A B");
            try (var then =
                    core.store()
                            .snapshot(
                                    CommitTimestamp.parse(restored.text("commit")).orElseThrow())) {
                assertThat(core.graphs().find(then, "default", graph + "-then")).isEmpty();
            }
        }
    }

    @Test
    void stageOfARestoreIsChargedToTheCaller() {
        server.towns("charged");
        byte[] dump =
                ok(server.get("/v1/graphs/charged/dump")).body().getBytes(StandardCharsets.UTF_8);
        var caller = Principal.ofServer("ann", "ann", "default", Privilege.ADMINISTER);
        Function<RequestOperation, Graphs.Staged> stage =
                _ -> {
                    assertThat(ResourceAccount.current()).isNotSameAs(ResourceAccount.UNLIMITED);
                    return core.graphs()
                            .stageDump(
                                    new ByteArrayInputStream(dump),
                                    core.engine().parts().attachments());
                };

        var _ = core.catalog().load(caller, "paid", Optional.empty(), "restore", stage);

        assertThat(towns(server, "paid")).isEqualTo("A B");
    }

    @Test
    void clusterRestoresABackupToATime() throws IOException {
        try (var member = LiveServer.inCluster(folder.resolve("member"))) {
            member.towns("shop");
            Instant time = emptiedAfter(member, "shop");
            done(member, member.post(SHOP + "/backups", null));

            ok(
                    member.post(
                            "/v1/restores",
                            Map.of("graph", "shop", "name", "then", "at", time.toString())));

            assertThat(towns(member, "then")).isEqualTo("A B");
        }
    }

    @Test
    void rowsOfAnInterruptedRestoreAreRemoved() {
        server.towns("killed");
        Instant time = emptiedAfter(server, "killed");
        done(server, server.post("/v1/graphs/killed/backups", null));
        byte[] dump =
                ok(server.get("/v1/graphs/killed/dump")).body().getBytes(StandardCharsets.UTF_8);
        var revert =
                new MergeRequest.RevertTo(
                        "main",
                        new ViewAddress.AtTime("main", time),
                        Optional.empty(),
                        "",
                        "ann",
                        Optional.empty());
        try (Graphs.Staged staged =
                core.graphs().stageDump(new ByteArrayInputStream(dump), List.of())) {
            UnlistedGraphs.publish(staged, "default", "unlisted", "ann");
            UnlistedGraphs.revert(staged, revert, _ -> {});
        }
        Store store = core.store();
        GraphId id = store.transact(UnlistedGraphs::list).getFirst().id();
        assertThat(server.get("/v1/graphs/" + id).code()).isEqualTo("graph_not_found");

        // a failed restore cleans up like the hourly operation, also after others
        assertThat(restore("killed", "early", Map.of("at", "2020-01-01T00:00:00Z")).body())
                .contains("choose another time");

        assertThat(store.transact(UnlistedGraphs::list)).isEmpty();
        await(
                server,
                () ->
                        store.transact(tx ->
                                Store.Scope.find(tx, Graphs.keys(id)).isEmpty()
                                        && tx.scan(Graphs.keys(id), 1, Reader.Direction.ASCENDING)
                                                .isEmpty()));
    }
}
