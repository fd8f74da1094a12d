package dev.hedgerow.server.live.placement;

import static dev.hedgerow.server.live.LiveFleet.query;
import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup has the key of its cell, but only one store may be that cell. */
@Timeout(300)
@SystemTier
class RestoredCellTest {
    @TempDir Path folder;
    private LiveFleet fleet;
    private LiveServer control;

    @BeforeEach
    void start() throws IOException {
        fleet = new LiveFleet(folder, "east");
        control = fleet.control();
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    /** Restores a backup of now into the directory {@code second}. */
    private void restore(String cell) throws IOException {
        fleet.cell(cell)
                .post(
                        "/v1/backups/local",
                        Map.of("directory", folder.resolve("backup").toString()));
        RestoredDataFolder.restore(
                folder.resolve("backup"), folder.resolve("second/data"), Credentials.KEEP);
    }

    private LiveServer start(String directory, String role) throws IOException {
        if (role.equals("cell")) {
            Files.writeString(folder.resolve(directory + "/data/token"), control.token());
        }
        return LiveServer.withFlags(folder.resolve(directory), List.of("--restore-as", role));
    }

    @ParameterizedTest
    @ValueSource(strings = {"east", "control"})
    void backupOfARunningCellStartsOnlyAsACopyOutsideTheFleet(String cell) throws IOException {
        fleet.create("shop", cell);
        fleet.create("gone", cell);
        restore(cell);
        control.delete("/v1/graphs/gone");

        assertThatThrownBy(() -> fleet.start("second")).hasMessageContaining("--restore-as");
        assertThatThrownBy(() -> start("second", "cell")).hasMessageContaining("still answers");
        try (var copy = start("second", "copy")) {
            assertThat(query(copy, "shop", "CREATE (:Town {code: 'copy'})").status())
                    .isEqualTo(200);
            assertThat(copy.post("/v1/graphs/gone/rename", Map.of("name", "found")).status())
                    .isEqualTo(200);
            assertThat(towns(copy, "found")).isEqualTo("gone");
            assertThat(copy.get("/v1/cells").json().get("cells")).hasSize(1);
            assertThat(fleet.all()).allMatch(server -> towns(server, "shop").equals("shop"));
        }
    }

    @Test
    void formerStoreOfARestoredCellReturnsOnlyAsACopy() throws IOException {
        fleet.create("shop", "east");
        restore("east");
        query(control, "shop", "CREATE (:Town {code: 'later'})");
        fleet.stop("east");
        assertThatThrownBy(() -> start("east", "copy"))
                .hasMessageContaining("belongs to an active cell");

        try (var _ = start("second", "cell")) {
            assertThatThrownBy(() -> fleet.start("east"))
                    .hasMessageContaining("restored elsewhere");
            try (var former = start("east", "copy")) {
                assertThat(towns(former, "shop")).isEqualTo("later shop");
                assertThat(towns(control, "shop")).isEqualTo("shop");
            }
        }
    }

    @Test
    void graphsThatWereDeletedInTheBackupFollowTheRegistry() throws IOException {
        for (String graph : List.of("purged", "back", "moved", "deleted")) {
            fleet.create(graph, "east");
            control.ended(control.delete("/v1/graphs/" + graph).text("id"));
        }
        restore("east");
        control.ended(control.delete("/v1/graphs/purged?purge=true").text("id"));
        List.of("back", "moved")
                .forEach(
                        graph -> control.post("/v1/graphs/%s/undelete".formatted(graph), Map.of()));
        control.ended(
                control.post("/v1/moves", Map.of("graph", "moved", "to", "control")).text("id"));
        fleet.stop("east");

        try (var east = start("second", "cell")) {
            assertThat(east.get("/v1/deleted-graphs").json().findValuesAsString("name"))
                    .containsExactly("deleted");
            assertThat(List.of("back", "moved"))
                    .allMatch(graph -> towns(east, graph).equals(graph));
            assertThat(
                            control.ended(
                                            control.post(
                                                            "/v1/fleet/reconcile",
                                                            Map.of("dryRun", true))
                                                    .text("id"))
                                    .at("/output/findings"))
                    .isEmpty();
        }
    }

    @Test
    void copyOnlyReadsTheArchiveOfItsCell() throws IOException {
        fleet.create("shop", "east");
        control.ended(control.post("/v1/graphs/shop/hibernate", null).text("id"));
        restore("east");
        start("second", "copy").close();
        assertThatThrownBy(() ->
                        LiveServer.withFlags(
                                folder.resolve("second"), List.of("--restore-as", "cell")))
                .hasMessageContaining("restore the backup again");

        try (var copy =
                LiveServer.withFlags(
                        folder.resolve("second"),
                        List.of("--archive-location", folder.resolve("east/archive").toString()))) {
            assertThat(towns(copy, "shop")).isEqualTo("shop");
            assertThat(copy.ended(copy.delete("/v1/graphs/shop?purge=true").text("id")).toString())
                    .contains("only reads");
        }
        assertThat(towns(control, "shop")).isEqualTo("shop");
    }

    @Test
    void erasureNamesTheBackupThatTheStoreCameFromAndTheLaterOnes() throws IOException {
        fleet.create("shop", "east");
        restore("east");
        fleet.cell("east")
                .post("/v1/backups/local", Map.of("directory", folder.resolve("later").toString()));
        fleet.stop("east");

        try (var east = start("second", "cell")) {
            fleet.create("later", "east");

            assertThat(remainingAfterErasure(east, "shop"))
                    .contains(
                            "restored from",
                            "backups, forks, dumps and exports that were made between");
            assertThat(remainingAfterErasure(east, "later"))
                    .doesNotContain("restored from", "made between");
        }
    }

    private static String remainingAfterErasure(LiveServer server, String graph) {
        var erasure =
                server.post(
                        "/v1/graphs/%s/erase".formatted(graph),
                        Map.of("type", "Town", "key", List.of(graph)));
        return server.ended(erasure.text("id")).requiredAt("/output/remaining").toString();
    }

    @Test
    void graphThatWasDeletedAgainDoesNotExpireByItsFirstDeletion() throws IOException {
        fleet.create("shop", "east");
        control.ended(control.delete("/v1/graphs/shop").text("id"));
        restore("east");
        assertThat(control.post("/v1/graphs/shop/undelete", Map.of()).status()).isEqualTo(200);
        control.ended(control.delete("/v1/graphs/shop").text("id"));
        Instant promised = expiry(control);
        fleet.stop("east");

        try (var east = start("second", "cell")) {
            assertThat(expiry(east)).isAfterOrEqualTo(promised);
        }
    }

    private static Instant expiry(LiveServer server) {
        return Instant.parse(
                server.get("/v1/deleted-graphs").json().at("/graphs/0/expiresAt").asString());
    }

    @Test
    void formerControlCellDoesNotStartAndItsRevokedTokenStaysRevoked() throws IOException {
        fleet.create("shop", "east");
        var leaked = control.post("/v1/tokens", Map.of("name", "leaked", "right", "read"));
        restore("control");
        fleet.stop("control");

        try (var restored = start("second", "cell")) {
            restored.delete("/v1/tokens/" + leaked.text("id"));

            assertThatThrownBy(() -> fleet.start("control"))
                    .hasMessageContaining("restored elsewhere");
            assertThat(
                            fleet.cell("east")
                                    .ask(leaked.text("token"), "GET", "/v1/graphs/shop", null)
                                    .status())
                    .isEqualTo(401);
            assertThat(towns(restored, "shop")).isEqualTo("shop");
        }
    }
}
