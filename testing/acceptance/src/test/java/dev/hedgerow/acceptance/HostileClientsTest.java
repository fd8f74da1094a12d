package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Attacks by other programs on the machine or in the network, on a packaged server of the default
 * size.
 */
@Timeout(300)
@SystemTier
class HostileClientsTest {
    private static final int BODY_BYTES = 16 << 20;
    private static final int CLIENTS = 8;

    private static final String QUERY = "{\"cypher\":\"RETURN 1\",\"parameters\":{\"a\":[%s0]}}";
    private static final String ITEM =
            "{\"TableName\":\"t\",\"Item\":{\"id\":{\"S\":\"a\"},\"l\":{\"L\":[%s{\"L\":[]}]}}}";

    @TempDir Path folder;

    /** A body of the maximum length. */
    private static String body(String template, String value) {
        return template.formatted(value.repeat((BODY_BYTES - template.length()) / value.length()));
    }

    @Test
    @LongTier
    void bodiesOfManySmallValuesDoNotEndAServer() throws Exception {
        try (PackagedServer server =
                        AcceptanceFixture.server(
                                folder, "--dynamodb-port", "0", "--dynamodb-unsigned");
                HttpClient http = HttpClient.newHttpClient()) {
            server.start();
            var client = server.client(Duration.ofMinutes(2));
            var _ = client.graphs().create("towns", "node Town { code: String @key }");
            var requested =
                    new Token.CreateToken(
                            "reader",
                            Optional.of("read"),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty());
            String token =
                    client.call(AccessEndpoints.CREATE_TOKEN, requested).token().orElseThrow();
            HttpRequest.Builder query =
                    HttpRequest.newBuilder(URI.create(server.url() + "/v1/graphs/towns/query"))
                            .header("Authorization", "Bearer " + token);
            HttpRequest.Builder put =
                    HttpRequest.newBuilder(URI.create(server.dynamodb().orElseThrow()))
                            .header("X-Amz-Target", "DynamoDB_20120810.PutItem")
                            .header("Content-Type", "application/x-amz-json-1.0");

            for (String value : List.of("[],", "0,", "{\"a\":\"\"},", "0.12345678,")) {
                for (var answer : answers(server, http, query, body(QUERY, value))) {
                    if (answer.statusCode() == 200) {
                        assertThat(answer.body()).contains("\"rows\":[[1]]");
                    } else {
                        assertRefused(answer);
                    }
                }
            }
            for (String value : List.of("{\"L\":[]},", "{\"M\":{}},", "0,")) {
                answers(server, http, put, body(ITEM, value))
                        .forEach(HostileClientsTest::assertRefused);
            }
            assertThat(client.graphs().list(Optional.of(10), Optional.empty()).graphs()).hasSize(1);
        }
    }

    /**
     * Sends the body from all clients at once, and checks that the server answers its probes
     * meanwhile.
     */
    private static List<HttpResponse<String>> answers(
            PackagedServer server, HttpClient http, HttpRequest.Builder request, String body)
            throws Exception {
        HttpRequest whole = request.POST(HttpRequest.BodyPublishers.ofString(body)).build();
        List<CompletableFuture<HttpResponse<String>>> sent =
                IntStream.range(0, CLIENTS)
                        .mapToObj(_ -> http.sendAsync(whole, BodyHandlers.ofString()))
                        .toList();
        URI probe = URI.create(server.url() + "/healthz");
        while (!sent.stream().allMatch(CompletableFuture::isDone)) {
            var health = http.send(HttpRequest.newBuilder(probe).build(), BodyHandlers.ofString());
            assertThat(health.statusCode()).isEqualTo(200);
        }
        return sent.stream().map(CompletableFuture::join).toList();
    }

    private static void assertRefused(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isBetween(400, 503).isNotEqualTo(500);
    }

    @Test
    void killedServerLeavesNothingInTheTemporaryFolder() throws IOException {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        try (PackagedServer server = AcceptanceFixture.server(folder)) {
            server.set(
                    "HEDGEROW_JAVA_OPTS",
                    PackagedServer.javaOptions("-Djava.io.tmpdir=" + temporary));
            for (int i = 0; i < 2; i++) {
                server.start();
                server.kill();
            }
        }
        assertThat(below(temporary)).containsExactly(temporary);
        assertThat(below(folder.resolve("data")))
                .filteredOn(file -> file.toString().contains("librocksdbjni"))
                .hasSize(1);
    }

    private static List<Path> below(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.toList();
        }
    }

    @Test
    void otherUsersReadNothingOfAServerAndItsBackup() throws IOException {
        Path backup = folder.resolve("backup");
        try (PackagedServer server = AcceptanceFixture.server(folder)) {
            server.start();
            var client = server.client(Duration.ofMinutes(2));
            var _ = client.graphs().create("towns", "node Town { code: String @key }");
            var _ =
                    client.call(
                            StorageEndpoints.BACK_UP_LOCALLY,
                            new ServerStatus.Backup.CreateBackup(backup.toString()));
            for (Path root : List.of(folder.resolve("data"), backup)) {
                for (Path path : below(root)) {
                    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                            .as("%s", path)
                            .endsWith("------");
                }
            }
        }
    }
}
