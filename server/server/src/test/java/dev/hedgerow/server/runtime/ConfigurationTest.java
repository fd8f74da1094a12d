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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
        Path file = folder.resolve("server.properties");
        Files.writeString(file, "port = 1\noperation-workers = 2\nlog-format = json\n");
        var flags = List.of("--config", file.toString(), "--port", "3");
        var environment =
                Map.of(
                        "HEDGEROW_PORT",
                        "4",
                        "HEDGEROW_OPERATION_WORKERS",
                        "5",
                        "HEDGEROW_STORE_RETENTION",
                        "30d");

        ServerConfiguration read = ConfigurationReader.read(flags, environment);

        assertThat(read.port()).isEqualTo(3);
        assertThat(read.workers()).isEqualTo(5);
        assertThat(read.store().retention()).contains(Duration.ofDays(30));
        assertThat(read.logging()).isEqualTo(new ServerConfiguration.LogOptions(true, "info"));
        assertThat(ConfigurationReader.effective(flags, environment))
                .extracting(ConfigurationReader.Effective::place)
                .contains("--port", "HEDGEROW_OPERATION_WORKERS", file + ": log-format", "default");
    }

    @Test
    void passwordsAreHashedAsSecurityPolicyStates() {
        assertThat(read().access().passwordIterations()).isEqualTo(600_000);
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
        assertThat(read("--dynamodb-port", "0", "--dynamodb-unsigned").listening().dynamodb())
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
                                            "--dynamodb-unsigned"));
            assertThat(refused.failure()).isEqualTo(Failure.INVALID_CONFIGURATION);
            assertThat(refused.violations())
                    .singleElement()
                    .asString()
                    .contains("--dynamodb-unsigned", bind, "hedgerow table key create");
        }
        var alone =
                catchThrowableOfType(HedgerowException.class, () -> read("--dynamodb-unsigned"));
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
        Path file = folder.resolve("server.properties");
        Files.writeString(file, "operation-wokers = 2\n");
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
                        assertThat(message)
                                .contains("operation-wokers", "did you mean `operation-workers`?"))
                .anySatisfy(
                        message -> assertThat(message).contains("--prot", "did you mean `port`?"))
                .anySatisfy(message -> assertThat(message).contains("jsn", "did you mean `json`?"))
                .anySatisfy(message ->
                        assertThat(message)
                                .contains(
                                        "--zzz", "'hedgerow config reference' lists all settings"));
    }

    @Test
    void csvFolderCannotOverlapTheData() throws IOException {
        String data = folder.resolve("data").toString();
        Path files = Files.createDirectory(folder.resolve("files"));

        assertThat(
                        read("--data", data, "--csv-directories", files.toString())
                                .queries()
                                .csvFolders())
                .containsExactly(files);
        assertThatThrownBy(() -> read("--data", data, "--csv-directories", files + "," + folder))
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
                                "--csv-directories",
                                open.toString()),
                        "overlaps the volumes",
                        List.of("--provider", "local:pool"),
                        "Unknown provider",
                        List.of("--on-volume"),
                        "requires --provider",
                        List.of("--peers", "127.0.0.1:7420"),
                        "expected hg_",
                        List.of("--peers", "a:7420", "--peer-token", "hg_" + "a".repeat(32)),
                        "must include this server")
                .forEach((flags, problem) ->
                        assertThatThrownBy(() -> ConfigurationReader.read(flags, Map.of()))
                                .hasMessageContaining(problem));
    }

    @Test
    void collectorIsAUrlAndASampleNeedsOne() {
        assertThatThrownBy(() -> read("--otlp-endpoint", "localhost:4318"))
                .hasMessageContaining("http or https URL");
        assertThatThrownBy(() -> read("--otlp-sample-rate", "10%"))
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
                .hasMessageContaining("full access");
        assertThatThrownBy(() -> read("--bolt-origins", "http://a/"))
                .hasMessageContaining("origins");
        assertThatThrownBy(() -> read("--bolt-origins", "*")).hasMessageContaining("origins");
    }

    @Test
    void quantitiesAreReadWithTheirUnits() {
        ServerConfiguration read =
                read(
                        "--store-memory=1GiB",
                        "--raft-log-size=8MiB",
                        "--graph-cache-memory=40%",
                        "--slow-query-threshold=250ms",
                        "--token-cache-grace=2m");

        assertThat(read.store().memory()).isEqualTo(1L << 30);
        assertThat(read.cluster().logBytes()).isEqualTo(8L << 20);
        assertThat(read.queries().memory()).isEqualTo(40);
        assertThat(read.queries().slow()).hasMillis(250);
        assertThat(read.cell().grace()).hasMinutes(2);
        assertThat(read("--max-storage-per-tenant=unlimited").quotas()).isEqualTo(read.quotas());
    }

    @Test
    void invalidQuantitiesShowTheExpectedForm() {
        Map.of(
                        "--audit-retention=400",
                        "must be 1d to 36500d, got '400' (use an integer with a unit: ms, s, m, h or d)",
                        "--store-memory=96",
                        "must be 16MiB to 64GiB, got '96' (use an integer with a unit: MiB, GiB or TiB)",
                        "--graph-cache-memory=33",
                        "must be 1% to 50%, got '33' (use an integer followed by %)",
                        "--max-storage-per-tenant=0MiB",
                        "must be 1MiB to 1000TiB, or unlimited, got '0MiB'",
                        "--store-retention=36h",
                        "must be a whole number of days, got '36h'")
                .forEach((flag, problem) ->
                        assertThatThrownBy(() -> read(flag)).hasMessageEndingWith(problem));
    }

    @Test
    void documentedRangesAreEnforced() {
        Pattern range = Pattern.compile("(\\d+)(\\S*) to (\\d+)([^,]*).*");
        for (ServerOption option : ServerOption.values()) {
            Matcher bounds = range.matcher(option.accepts());
            if (bounds.matches()) {
                long min = Long.parseLong(bounds.group(1));
                long max = Long.parseLong(bounds.group(3));
                assertThat(
                                List.of(
                                        (min - 1) + bounds.group(2),
                                        min + bounds.group(2),
                                        max + bounds.group(4),
                                        (max + 1) + bounds.group(4)))
                        .as(option.key())
                        .map(value -> isInRange(option, value))
                        .containsExactly(false, true, true, false);
            }
        }
    }

    private boolean isInRange(ServerOption option, String value) {
        try {
            var _ = read("--" + option.key(), value);
            return true;
        } catch (HedgerowException e) {
            return e.violations().stream()
                    .noneMatch(each -> each.problem().contains(option.accepts()));
        }
    }

    @Test
    void heapFlagNamesItsVariable() {
        assertThatThrownBy(() -> ConfigurationReader.read(List.of("--heap", "64m"), Map.of()))
                .hasMessageContaining("HEDGEROW_HEAP");
    }
}
