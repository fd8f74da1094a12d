package dev.hedgerow.server.live.archives;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.archives.ArchiveInspection;
import dev.hedgerow.archives.Archives;
import dev.hedgerow.egress.ArchiveKeys;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.runtime.ConfigurationReader;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Archives with {@code archive-key-file}. */
@SystemTier
@Timeout(300)
final class EncryptedArchivesTest {
    private static final String MARKER = "kQ7x2-marker-key";
    private static final String OLD = "o".repeat(42) + "A=";
    private static final String NEW = "n".repeat(42) + "A=";

    @TempDir Path folder;

    private List<String> flags(String... keys) throws IOException {
        return new ArrayList<>(
                List.of(
                        "--archive-location",
                                Files.createDirectories(folder.resolve("archive")).toString(),
                        "--archive-key-file",
                                Files.write(folder.resolve("keys"), List.of(keys)).toString()));
    }

    private LiveServer start(String... keys) throws IOException {
        return keys.length == 0
                ? new LiveServer(folder)
                : LiveServer.withFlags(folder, flags(keys));
    }

    private static String id(String key) {
        return ArchiveKeys.parse(List.of(key), false).current().orElseThrow();
    }

    /** Backs up a graph with the marker, hibernates it, and backs up the cell. */
    private static void archive(LiveServer server) {
        server.towns("shop");
        ok(query(server, "shop", "CREATE (:Town {code: '%s'})".formatted(MARKER)));
        done(server, server.post(SHOP + "/backups", null));
        done(server, server.post(SHOP + "/hibernate", null));
        done(server, server.post("/v1/backups", null));
    }

    private static Answer restore(LiveServer server) {
        return server.post("/v1/restores", Map.of("graph", "shop", "name", "copy"));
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

    private void fetch(String... keys) throws IOException {
        Archives.fetch(
                ConfigurationReader.read(flags(keys), Map.of()).egress().archive(),
                "control",
                Optional.empty(),
                Files.createDirectories(folder.resolve("fetched")));
    }

    @Test
    void objectsRevealNothingAndRestoreTheCell() throws Exception {
        try (var server = start(OLD)) {
            archive(server);
        }
        for (Path file : objects("")) {
            byte[] object = Files.readAllBytes(file);
            assertThat(new String(object, StandardCharsets.ISO_8859_1))
                    .doesNotContain(MARKER, "sha256");
            assertThatThrownBy(() -> new GZIPInputStream(new ByteArrayInputStream(object)).close())
                    .isInstanceOf(IOException.class);
        }
        Path chunk = objects("cells/control/chunks").getLast();
        byte[] intact = Files.readAllBytes(chunk);
        Files.write(chunk, Arrays.copyOf(intact, intact.length - 1));
        assertThatThrownBy(() -> fetch(OLD))
                .hasMessageContainingAll("is damaged", "restore another backup");
        Files.write(chunk, intact);
        assertThatThrownBy(() -> fetch(NEW)).hasMessageContainingAll(id(OLD), "archive-key-file");
        assertThat(folder.resolve("fetched")).isEmptyDirectory();

        fetch(OLD);
        byte[] known = Files.readAllBytes(folder.resolve("fetched/MANIFEST"));
        assertThat(
                        objects(
                                HexFormat.of()
                                        .formatHex(
                                                MessageDigest.getInstance("SHA-256")
                                                        .digest(known))))
                .as("chunks named by their sum")
                .isEmpty();
        RestoredDataFolder.restore(
                folder.resolve("fetched"), folder.resolve("new/data"), Credentials.KEEP);
        var asCell = Stream.concat(flags(OLD).stream(), Stream.of("--restore-as", "cell")).toList();
        try (var server = LiveServer.withFlags(folder.resolve("new"), asCell)) {
            assertThat(towns(server, "shop")).isEqualTo("A B " + MARKER);
            JsonNode report =
                    done(
                            server,
                            server.post(
                                    SHOP + "/erase",
                                    Map.of("type", "Town", "key", List.of(MARKER))));
            assertThat(report.get("remaining").toString())
                    .contains("backups below graphs/default/shop", "restored from");
            assertThat(objects("hibernated")).isEmpty();
        }
    }

    @Test
    void wrongOrMissingKeyChangesNothing() throws IOException {
        try (var server = start(OLD)) {
            archive(server);
            server.towns("awake");
        }
        List<Path> before = objects("");
        for (String[] keys : List.of(new String[] {NEW}, new String[0])) {
            try (var server = start(keys)) {
                for (Answer refused : List.of(server.post(SHOP + "/wake", null), restore(server))) {
                    assertThat(refused.body())
                            .contains("wrong_state", id(OLD), "archive-key-file")
                            .doesNotContain(OLD, NEW);
                }
                for (String write :
                        List.of(
                                "/v1/backups",
                                "/v1/graphs/awake/backups",
                                "/v1/graphs/awake/hibernate")) {
                    assertThat(server.ended(server.post(write, null).text("id")).toString())
                            .contains("has none of its keys", id(OLD));
                }
                assertThat(server.get("/v1/archive").json().get("problems")).hasSize(4);
                assertThat(ArchiveInspection.missingKeys(server.runtime().core()))
                        .singleElement()
                        .asString()
                        .contains("--archive-key-file", id(OLD));
                assertThat(towns(server, "copy")).isEqualTo("graph_not_found");
            }
        }
        assertThat(objects("")).isEqualTo(before);
        try (var server = start(OLD)) {
            assertThat(towns(server, "shop")).isEqualTo("A B " + MARKER);
        }
    }

    @Test
    void swappedAndPlaintextObjectsAreRefused() throws IOException {
        try (var server = start(OLD)) {
            archive(server);
            Path index = objects("hibernated").getLast();
            byte[] intact = Files.readAllBytes(index);
            Files.writeString(index, "damaged");
            assertThat(server.get("/v1/archive").json().get("problems"))
                    .singleElement()
                    .asString()
                    .contains("The hibernated graph", "index is damaged");
            Files.write(index, intact);

            done(server, server.post(SHOP + "/backups", null));
            List<Path> manifests = objects("shop/backups");
            Files.write(manifests.getLast(), Files.readAllBytes(manifests.getFirst()));
            assertThat(restore(server).code()).isEqualTo("corrupt");
            Files.writeString(manifests.getLast(), "{\"format\":1,\"number\":1,\"pieces\":[]}");
            assertThat(restore(server).body()).contains("is not encrypted", "archive-plaintext");
            assertThat(towns(server, "copy")).isEqualTo("graph_not_found");
        }
    }

    @Test
    @LongTier
    void archivesMigrateFromPlaintextAndFromKeyToKey() throws IOException {
        try (var server = start()) {
            archive(server);
        }
        try (var server = start(OLD)) {
            assertThat(server.post(SHOP + "/wake", null).body()).contains("archive-plaintext");
            assertThat(ArchiveInspection.missingKeys(server.runtime().core()))
                    .containsExactly("--archive-plaintext");
        }
        List<String> migration = flags(OLD);
        migration.addAll(List.of("--archive-plaintext"));
        try (var server = LiveServer.withFlags(folder, migration)) {
            ok(restore(server));
            done(server, server.post(SHOP + "/backups", null));
            done(server, server.post(SHOP + "/hibernate", null));
            assertThat(server.get("/v1/archive").json().get("plaintext").asBoolean()).isTrue();
        }
        List<String> rotation = flags(NEW, OLD);
        rotation.addAll(List.of("--backup-retention", "1s"));
        try (var server = LiveServer.withFlags(folder, rotation)) {
            assertThat(server.get("/v1/archive").json().get("neededKeys").toString())
                    .contains(id(OLD));
            await(
                    server,
                    () -> {
                        done(server, server.post(SHOP + "/backups", null));
                        done(server, server.post("/v1/backups", null));
                        JsonNode status = server.get("/v1/archive").json();
                        return !status.get("neededKeys").toString().contains(id(OLD))
                                && !status.get("plaintext").asBoolean();
                    });
            done(server, server.post(SHOP + "/hibernate", null));
        }
        try (var server = start(NEW)) {
            assertThat(server.get("/v1/archive").json().get("problems")).isEmpty();
            assertThat(towns(server, "shop")).isEqualTo("A B " + MARKER);
            ok(server.post("/v1/restores", Map.of("graph", "shop", "name", "rotated")));
            fetch(NEW);
        }
    }

    @Test
    void invalidKeyFileIsRefusedWithoutShowingIt() {
        assertThatThrownBy(
                        () -> ConfigurationReader.read(flags("# keys", OLD, "hunter2"), Map.of()))
                .hasMessageContainingAll("line 3", "openssl rand")
                .hasMessageNotContainingAny(OLD, "hunter2");
        assertThatThrownBy(() -> ConfigurationReader.read(flags(), Map.of()))
                .hasMessageContaining("has no key");
        assertThatThrownBy(() ->
                        ConfigurationReader.read(List.of("--archive-key-file", "absent"), Map.of()))
                .hasMessageContaining("archive-location");
        assertThatThrownBy(() ->
                        ConfigurationReader.read(
                                List.of(
                                        "--archive-location",
                                        "s3://lake",
                                        "--archive-key-file",
                                        "absent"),
                                Map.of()))
                .hasMessageContaining("Cannot read the keys");
        assertThatThrownBy(() -> ConfigurationReader.read(List.of("--archive-plaintext"), Map.of()))
                .hasMessageContaining("archive-key-file");
    }
}
