package dev.hedgerow.server.live.archives;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups and size queries of graphs that nobody uses. */
@Timeout(120)
final class IdleGraphTest {
    @TempDir Path folder;

    private static boolean uploads(LiveServer server) {
        return done(server, server.post(SHOP + "/backups", null)).get("uploadedBytes").asLong() > 0;
    }

    private static boolean isHibernated(LiveServer server) {
        return ok(server.get(SHOP)).json().get("hibernated").asBoolean();
    }

    private static void schedule(LiveServer server, long everyMs) {
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        SHOP + "/schedules/save",
                        Map.of("action", "backup", "everyMs", everyMs)));
    }

    @Test
    void backupUploadsOnceAfterEachKindOfChange() throws IOException {
        try (var server = new LiveServer(folder)) {
            List<Runnable> changes =
                    List.of(
                            () -> server.towns("shop"),
                            () -> ok(server.post(SHOP + "/branches", Map.of("name", "draft"))),
                            () ->
                                    ok(
                                            server.cypher(
                                                    server.token(),
                                                    "shop",
                                                    "draft",
                                                    "CREATE (:Town {code: 'C'})")),
                            () -> ok(server.post(SHOP + "/tags", Map.of("name", "v1"))),
                            () ->
                                    ok(
                                            server.post(
                                                    SHOP + "/reviews",
                                                    Map.of("from", "draft", "message", "C"))),
                            () ->
                                    ok(
                                            server.post(
                                                    SHOP + "/reviews/1/comments",
                                                    Map.of("message", "Why?"))),
                            () -> ok(server.delete(SHOP + "/tags/v1")),
                            () ->
                                    ok(
                                            server.ask(
                                                    server.token(),
                                                    "PUT",
                                                    SHOP + "/retention",
                                                    Map.of("days", 9))),
                            () ->
                                    done(
                                            server,
                                            server.post(
                                                    SHOP + "/erase",
                                                    Map.of("type", "Town", "key", List.of("A")))));
            for (int i = 0; i < changes.size(); i++) {
                changes.get(i).run();
                assertThat(uploads(server)).as("after change %d", i).isTrue();
                assertThat(uploads(server)).as("again after change %d", i).isFalse();
            }
        }
    }

    @Test
    void hibernatedGraphIsMeasuredBackedUpAndRestoredWithoutWaking() throws IOException {
        long bytes;
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            schedule(server, Duration.ofDays(1).toMillis());
            done(server, server.post(SHOP + "/backups", null));
            ok(query(server, "shop", "CREATE (:Town {code: 'C'})"));
            bytes = server.get(SHOP + "/storage").json().get("stateBytes").asLong();
            done(server, server.post(SHOP + "/hibernate", null));
        }
        try (var server = new LiveServer(folder)) {
            String asleep = server.runtime().core().store().time().toString();
            assertThat(server.get(SHOP + "/storage").json().get("stateBytes").asLong())
                    .isEqualTo(bytes);
            ok(server.get("/v1/usage"));
            assertThat(uploads(server)).isFalse();
            ok(server.post("/v1/restores", Map.of("graph", "shop", "name", "copy", "at", asleep)));
            assertThat(towns(server, "copy")).isEqualTo("A B C");
            assertThat(isHibernated(server)).isTrue();
        }
    }

    @Test
    @LongTier
    void scheduledBackupsLetAGraphHibernateAndOutliveTheirRetention() throws IOException {
        try (var server =
                LiveServer.withFlags(
                        folder, List.of("--hibernate-after", "3s", "--backup-retention", "1s"))) {
            server.towns("shop");
            schedule(server, 1_000);
            await(server, () -> isHibernated(server));
            String last =
                    server.get("/v1/backups?graph=shop").json().at("/backups/0/id").asString();
            await(server, () -> !server.get("/v1/backups?graph=shop").body().contains(last));
            ok(server.post("/v1/restores", Map.of("graph", "shop", "name", "copy")));
            assertThat(towns(server, "copy")).isEqualTo("A B");
            assertThat(server.counter("hedgerow.graphs.woken")).isZero();
        }
    }

    @Test
    void hibernationDoesNotRunAPausedSchedule() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("shop");
            schedule(server, Duration.ofDays(1).toMillis());
            ok(server.post(SHOP + "/schedules/save/pause", null));
            String last =
                    done(server, server.post(SHOP + "/backups", null)).get("backup").asString();
            done(server, server.post(SHOP + "/hibernate", null));
            assertThat(server.get("/v1/backups?graph=shop").json().at("/backups/0/id").asString())
                    .isEqualTo(last);
        }
    }
}
