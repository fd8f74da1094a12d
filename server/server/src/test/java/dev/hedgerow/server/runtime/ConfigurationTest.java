package dev.hedgerow.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.harness.GeneratedFile;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigurationTest {
    @TempDir Path folder;

    @Test
    void referenceIsWhatTheCodeSays() throws IOException {
        GeneratedFile.assertCurrent(
                "docs/reference/configuration.md", ConfigurationPage.markdown());
    }

    @Test
    void flagsOverrideTheEnvironmentWhichOverridesTheFile() throws IOException {
        Path file = folder.resolve("node.properties");
        Files.writeString(file, "port = 1\nworkers = 2\nlog-format = json\n");
        var flags = List.of("--config", file.toString(), "--port", "3");
        var environment =
                Map.of(
                        "HEDGEROW_PORT",
                        "4",
                        "HEDGEROW_WORKERS",
                        "5",
                        "HEDGEROW_RETENTION_DAYS",
                        "30");

        ServerConfiguration read = ConfigurationReader.read(flags, environment);

        assertThat(read.port()).isEqualTo(3);
        assertThat(read.workers()).isEqualTo(5);
        assertThat(read.store().retention()).contains(Duration.ofDays(30));
        assertThat(read.logging()).isEqualTo(new ServerConfiguration.LogOptions(true, "info"));
        assertThat(ConfigurationReader.effective(flags, environment))
                .extracting(ConfigurationReader.Effective::place)
                .contains("--port", "HEDGEROW_WORKERS", file + ": log-format", "default");
    }

    @Test
    void boltPortIsRequiredOnlyIfItIsGiven() {
        assertThat(read().listening().bolt())
                .contains(new ServerConfiguration.Bolt(7687, false, Set.of(), false));
        assertThat(read("--bolt-port", "7687").listening().bolt())
                .contains(new ServerConfiguration.Bolt(7687, true, Set.of(), false));
        assertThat(read("--bolt-port", "off").listening().bolt()).isEmpty();
    }

    @Test
    void dynamoDbPortIsOffUnlessSaid() {
        assertThat(read().listening().dynamodb()).isEmpty();
        assertThat(read("--dynamodb-port", "8000").listening().dynamodb())
                .contains(new ServerConfiguration.DynamoDb(8000, false));
        assertThat(read("--dynamodb-port", "0", "--unsigned").listening().dynamodb())
                .contains(new ServerConfiguration.DynamoDb(0, true));
    }

    @Test
    void unsignedRequestsAreNeverTakenFromOtherMachines() {
        for (String bind : List.of("0.0.0.0", "192.0.2.1", "::")) {
            var refused =
                    catchThrowableOfType(
                            HedgerowException.class,
                            () ->
                                    read(
                                            "--bind",
                                            bind,
                                            "--insecure",
                                            "--dynamodb-port",
                                            "0",
                                            "--unsigned"));
            assertThat(refused.failure()).isEqualTo(Failure.INVALID_CONFIGURATION);
            assertThat(refused.violations())
                    .singleElement()
                    .asString()
                    .contains("--unsigned", bind, "hedgerow table key create");
        }
        var alone = catchThrowableOfType(HedgerowException.class, () -> read("--unsigned"));
        assertThat(alone.violations())
                .singleElement()
                .asString()
                .contains("add --dynamodb-port 8000");
    }

    private ServerConfiguration read(String... flags) {
        return ConfigurationReader.read(List.of(flags), Map.of());
    }

    @Test
    void unknownNameIsRefusedWithASuggestion() throws IOException {
        Path file = folder.resolve("node.properties");
        Files.writeString(file, "wokers = 2\n");
        var flags =
                List.of(
                        "--config",
                        file.toString(),
                        "--prot",
                        "1",
                        "--log-format=jsn",
                        "--zzz",
                        "1");

        var refused =
                catchThrowableOfType(
                        HedgerowException.class, () -> ConfigurationReader.read(flags, Map.of()));

        assertThat(refused.failure()).isEqualTo(Failure.INVALID_CONFIGURATION);
        assertThat(refused.violations())
                .extracting(Object::toString)
                .anySatisfy(message ->
                        assertThat(message).contains("wokers", "did you mean `workers`?"))
                .anySatisfy(
                        message -> assertThat(message).contains("--prot", "did you mean `port`?"))
                .anySatisfy(message -> assertThat(message).contains("jsn", "did you mean `json`?"))
                .anySatisfy(message ->
                        assertThat(message).contains("--zzz", "settings are data, bind"));
    }

    @Test
    void csvFolderCannotOverlapTheData() throws IOException {
        String data = folder.resolve("data").toString();
        Path files = Files.createDirectory(folder.resolve("files"));

        assertThat(read("--data", data, "--csv-folders", files.toString()).queries().csvFolders())
                .containsExactly(files);
        assertThatThrownBy(() -> read("--data", data, "--csv-folders", files + "," + folder))
                .hasMessageContaining("overlaps");
        assertThatThrownBy(() -> read("--csv-hosts", "https://example.com"))
                .hasMessageContaining("HOST:PORT");
    }

    @Test
    void settingsOfVolumesAndPeersAreChecked(@TempDir Path open) {
        Map.of(
                        List.of(
                                "--provider",
                                "local:" + open + "/pool",
                                "--csv-folders",
                                open.toString()),
                        "overlaps the volumes",
                        List.of("--provider", "local:pool"),
                        "not a provider",
                        List.of("--on-volume"),
                        "needs --provider",
                        List.of("--peers", "127.0.0.1:7420"),
                        "expected hg_",
                        List.of("--peers", "a:7420", "--peer-token", "hg_" + "a".repeat(32)),
                        "does not name this node")
                .forEach((flags, problem) ->
                        assertThatThrownBy(() -> ConfigurationReader.read(flags, Map.of()))
                                .hasMessageContaining(problem));
    }

    @Test
    void collectorIsAUrlAndASampleNeedsOne() {
        assertThatThrownBy(() -> read("--otlp-endpoint", "localhost:4318"))
                .hasMessageContaining("http or https URL");
        assertThatThrownBy(() -> read("--otlp-sample", "10"))
                .hasMessageContaining("set otlp-endpoint");
    }

    @Test
    void boltIsAnonymousOnlyOnLoopbackAndOriginsHaveNoPath() {
        assertThat(
                        read("--bolt-anonymous", "--bolt-origins", "http://a:1,https://b")
                                .listening()
                                .bolt())
                .contains(
                        new ServerConfiguration.Bolt(
                                7687, false, Set.of("http://a:1", "https://b"), true));
        assertThatThrownBy(() -> read("--bolt-anonymous", "--bind", "0.0.0.0", "--insecure"))
                .hasMessageContaining("all rights");
        assertThatThrownBy(() -> read("--bolt-origins", "http://a/"))
                .hasMessageContaining("origins");
        assertThatThrownBy(() -> read("--bolt-origins", "*")).hasMessageContaining("origins");
    }
}
