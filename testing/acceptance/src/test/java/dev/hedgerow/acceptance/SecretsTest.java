package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Secrets never appear in files, logs and output. */
@Timeout(300)
@SystemTier
class SecretsTest {
    private static final String WRONG = "hr_wrongwrongwrongwrongwrongwrong";

    @TempDir Path folder;

    @Test
    void serverKeepsNoTokenButTheAdministratorsAndThatInOneFile() throws Exception {
        var secrets = new ArrayList<String>(List.of(WRONG));
        try (PackagedServer server = AcceptanceFixture.server(folder, "--log-level", "debug")) {
            server.start();
            String administrator = server.token().orElseThrow();
            var client = server.client(Duration.ofMinutes(2));
            var requested =
                    new Token.CreateToken(
                            "agent",
                            Optional.of("read"),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty());
            String made =
                    client.call(AccessEndpoints.CREATE_TOKEN, requested).token().orElseThrow();
            secrets.addAll(List.of(administrator, made));
            for (String token : secrets) {
                ask(server, "/v1/graphs", token);
                ask(server, "/v1/graphs/none?token=" + token, token);
            }
            server.terminate();
            assertThat(server.ended()).hasValue(0);
        }
        List<Path> files = files();
        assertThat(files).anyMatch(file -> file.toString().contains("logs"));
        for (Path file : files) {
            String content = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (!file.equals(folder.resolve("data/token"))) {
                assertThat(secrets).as("in %s", file).noneMatch(content::contains);
            }
        }
    }

    private static void ask(PackagedServer server, String path, String token) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(server.url() + path))
                        .header("Authorization", "Bearer " + token)
                        .timeout(Duration.ofMinutes(2))
                        .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            var answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).isLessThan(500);
        }
    }

    /** All files of the server, and its output. */
    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
