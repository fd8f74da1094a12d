package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backup of a running server, and the server that is restored from it. */
@Timeout(300)
class BackupTest {
    @TempDir Path folder;

    @Test
    void restoredServerHasWhatWasThere() throws IOException {
        Path copy = folder.resolve("copy");
        String head;
        String secret;
        try (var server = new LiveServer(folder.resolve("first"))) {
            server.towns("towns");
            server.towns("plain");
            server.warmed("towns");
            secret = server.post("/v1/tokens", Map.of("name", "agent")).text("token");
            head = server.get("/v1/graphs/towns").text("commit");
            var made = server.post("/v1/backups/local", Map.of("directory", copy.toString()));
            assertThat(made.status()).as(made.body()).isEqualTo(201);
            var row = Map.of("type", "Town", "data", Map.of("code", "LATER"));
            server.post("/v1/graphs/towns/mutate", Map.of("ops", List.of(row)));
            var again = server.post("/v1/backups/local", Map.of("directory", copy.toString()));
            assertThat(again.code()).isEqualTo("already_exists");
        }

        Path second = folder.resolve("second");
        var restored = RestoredDataFolder.restore(copy, second.resolve("data"), Credentials.KEEP);

        assertThat(restored.bytes()).isPositive();
        for (Path made : List.of(copy, second.resolve("data"))) {
            assertThat(Files.getPosixFilePermissions(made))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
        try (var server = new LiveServer(second)) {
            assertThat(server.get("/v1/graphs/towns").text("commit")).isEqualTo(head);
            assertThat(server.get("/v1/graphs/towns/nodes/Town/LATER").status()).isEqualTo(404);
            assertThat(server.ask(secret, "GET", "/v1/graphs", null).status()).isEqualTo(200);
            var query = Map.of("cypher", "MATCH (t:Town) RETURN count(*)");
            var answer = server.post("/v1/graphs/towns/query", query);
            assertThat(answer.json().at("/rows/0/0").asInt()).isEqualTo(2);
            assertThat(server.get("/v1/graphs/plain").json().at("/freshness/state").asString())
                    .isEqualTo("fresh");
            assertThat(Files.exists(server.data().resolve("restored"))).isFalse();
        }
        try (var server = new LiveServer(second)) {
            var query = Map.of("cypher", "MATCH (t:Town) RETURN count(*)");
            assertThat(server.post("/v1/graphs/towns/query", query).status()).isEqualTo(200);
        }
    }

    @Test
    void backupIsRestoredOnlyWholeAndOnlyIntoAnEmptyFolder() throws IOException {
        Path copy = folder.resolve("copy");
        try (var server = new LiveServer(folder.resolve("first"))) {
            server.towns("towns");
            server.post("/v1/backups/local", Map.of("directory", copy.toString()));
        }
        Path full = Files.createDirectories(folder.resolve("full"));
        Files.writeString(full.resolve("mine"), "x");

        assertThatThrownBy(() -> RestoredDataFolder.restore(copy, full, Credentials.KEEP))
                .hasMessageContaining("not empty");
        assertThatThrownBy(() ->
                        RestoredDataFolder.restore(full, folder.resolve("new"), Credentials.KEEP))
                .hasMessageContaining("no completed backup");
        Path broken;
        try (var files = Files.walk(copy)) {
            broken =
                    files.filter(file -> file.toString().endsWith(".sst"))
                            .findFirst()
                            .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(broken);
        bytes[bytes.length / 2] ^= 1;
        Files.write(broken, bytes);
        assertThatThrownBy(() ->
                        RestoredDataFolder.restore(copy, folder.resolve("newer"), Credentials.KEEP))
                .hasMessageContaining("is missing or corrupt");
    }

    @Test
    void backupIsRefusedWhereItWouldNotSurvive() throws IOException {
        try (var server = new LiveServer(folder.resolve("first"))) {
            Path link = Files.createSymbolicLink(folder.resolve("link"), server.data());
            Path outside = Files.createDirectories(folder.resolve("mounted"));
            Files.createSymbolicLink(server.data().resolve("scratch"), outside);
            Path neighbour = Files.createDirectories(folder.resolve("neighbour/store"));
            Files.createFile(neighbour.resolveSibling("identity"));

            for (Object place :
                    List.of(
                            "s3://bucket/monday",
                            folder.resolve("gs://bucket/monday"),
                            folder.resolve("me@host:/backups"),
                            server.data().resolve("uploads/new/b"),
                            server.data().resolve("backups"),
                            folder.resolve("x/../first/data/logs/b"),
                            link.resolve("uploads/b"),
                            outside.resolve("b"),
                            neighbour.resolveSibling("uploads"))) {
                var refused =
                        server.post("/v1/backups/local", Map.of("directory", place.toString()));
                assertThat(refused.status()).as("%s", place).isEqualTo(400);
                assertThat(Path.of(place.toString())).doesNotExist();
            }
            assertThat(
                            server.post(
                                            "/v1/backups/local",
                                            Map.of("directory", server.data() + "-backup"))
                                    .status())
                    .isEqualTo(201);
        }
    }

    private static String addTown(LiveServer server, String code) {
        var row = Map.of("type", "Town", "data", Map.of("code", code));
        return server.post("/v1/graphs/towns/mutate", Map.of("ops", List.of(row))).text("commit");
    }

    private static List<Integer> statusesAfter(LiveServer server, String commit) {
        var query = Map.of("cypher", "MATCH (t:Town) RETURN t.code", "minCommit", commit);
        return List.of(
                server.get("/v1/graphs/towns/feed?after=" + commit).status(),
                server.post("/v1/graphs/towns/query", query).status());
    }

    @Test
    void restoredServerRejectsLostCommitsAndCanEndOldTokens() throws IOException {
        Path copy = folder.resolve("copy");
        String kept;
        String lost;
        String secret;
        try (var server = new LiveServer(folder.resolve("first"))) {
            server.towns("towns");
            secret = server.post("/v1/tokens", Map.of("name", "leaked")).text("token");
            assertThat(server.post("/v1/keys", Map.of("name", "leaked")).status()).isEqualTo(201);
            kept = addTown(server, "KEPT");
            server.post("/v1/backups/local", Map.of("directory", copy.toString()));
            lost = addTown(server, "LOST");
        }
        var _ = RestoredDataFolder.restore(copy, folder.resolve("second/data"), Credentials.REVOKE);

        String later;
        String newSecret;
        try (var server = new LiveServer(folder.resolve("second"))) {
            assertThat(statusesAfter(server, lost)).containsOnly(404);
            assertThat(server.ask(secret, "GET", "/v1/graphs", null).status()).isEqualTo(401);
            assertThat(server.get("/v1/keys").body()).doesNotContain("leaked");
            later = addTown(server, "NEW");
            newSecret = server.post("/v1/tokens", Map.of("name", "new")).text("token");
        }
        try (var server = new LiveServer(folder.resolve("second"))) {
            assertThat(statusesAfter(server, lost)).containsOnly(404);
            assertThat(statusesAfter(server, kept)).containsOnly(200);
            assertThat(statusesAfter(server, CommitTimestamp.MAX.toString())).containsOnly(404);
            assertThat(statusesAfter(server, later)).containsOnly(200);
            assertThat(server.ask(newSecret, "GET", "/v1/graphs", null).status()).isEqualTo(200);
        }
    }
}
