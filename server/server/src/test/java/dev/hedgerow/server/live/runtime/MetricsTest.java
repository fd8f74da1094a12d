package dev.hedgerow.server.live.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.GraphDatabase;

/** The metrics of a server. */
@Timeout(300)
@SystemTier
class MetricsTest {
    @TempDir Path folder;

    /** Waits until the metrics contain one of the lines, and returns them. */
    private static List<String> metrics(LiveServer server, String line) {
        var clock = server.environment().clock();
        var deadline = clock.deadline(Duration.ofMinutes(2));
        List<String> lines = server.get("/metrics").body().lines().toList();
        while (!lines.contains(line) && !deadline.passed(clock)) {
            clock.sleep(Duration.ofMillis(100));
            lines = server.get("/metrics").body().lines().toList();
        }
        assertThat(lines).contains(line);
        return lines;
    }

    @Test
    void pageAboutOperatingNamesExistingMetricsSettingsAndExitCodes() throws IOException {
        String page = Files.readString(Repository.file("docs/reference/server.md"));
        String settings = Files.readString(Repository.file("docs/reference/configuration.md"));
        var codes = new TreeSet<>(Set.of(0, 141));
        Stream.of(Failure.Kind.values()).map(Failure.Kind::exitCode).forEach(codes::add);

        assertThat(found(page, "(?m)^\\| (\\d+) \\|").map(Integer::valueOf))
                .containsExactlyElementsOf(codes);
        assertThat(
                        found(
                                page.substring(
                                        page.indexOf("## Settings"), page.indexOf("## Memory")),
                                "(?m)^\\| (`.+`) \\|"))
                .flatMap(names -> List.of(names.split(", ")))
                .hasSizeGreaterThan(5)
                .allMatch(settings::contains);
        try (var server = LiveServer.inCluster(folder)) {
            try (var driver =
                    GraphDatabase.driver(
                            "bolt://127.0.0.1:" + server.openBolt(BoltLimits.DEFAULT),
                            AuthTokens.bearer(server.token()))) {
                var _ = driver.executableQuery("RETURN 1").execute();
            }
            var _ = metrics(server, "hedgerow_operations{state=\"failed\"} 0.0");
            String metrics = server.get("/metrics").body();
            assertThat(found(page, "(?m)^\\| `(hedgerow_\\w+)"))
                    .hasSizeGreaterThan(5)
                    .allMatch(name -> metrics.contains("\n" + name));
        }
    }

    private static Stream<String> found(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
    }

    @Test
    void metricsCoverGraphsOperationsDiskAndJvm() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("served");
            server.towns("plain");
            server.warmed("served");
        }
        try (var server = new LiveServer(folder)) {
            var counted = metrics(server, "hedgerow_graphs{state=\"fresh\"} 2.0");
            assertThat(counted)
                    .contains(
                            "hedgerow_graphs{state=\"behind\"} 0.0",
                            "hedgerow_operations{state=\"failed\"} 0.0")
                    .noneMatch(line -> line.endsWith("NaN"));
            for (String name :
                    List.of(
                            "hedgerow_operations{state=\"succeeded\"}",
                            "hedgerow_release_lag_seconds",
                            "hedgerow_schema_rows_total",
                            "hedgerow_disk_free_bytes",
                            "hedgerow_store_bytes",
                            "hedgerow_embedding_texts_total",
                            "hedgerow_embedding_failures_total",
                            "hedgerow_webhook_failures_total",
                            "hedgerow_http_requests_running",
                            "jvm_memory_used_bytes",
                            "process_uptime_seconds")) {
                assertThat(counted).as(name).anyMatch(line -> line.startsWith(name));
            }

            server.post("/v1/graphs/served/release", Map.of("action", "promote"));
            var row = Map.of("type", "Town", "data", Map.of("code", "LATER"));
            server.post("/v1/graphs/served/mutate", Map.of("ops", List.of(row)));
            var _ = metrics(server, "hedgerow_graphs{state=\"behind\"} 1.0");
        }
    }

    @Test
    void alertsAndDashboardUseMetricsThatAServerHas(@TempDir Path other) throws IOException {
        try (var plain = new LiveServer(other.resolve("plain"));
                var member = LiveServer.withTls(other.resolve("member"))) {
            // a request is counted after its response
            while (!plain.scrape().contains("hedgerow_http_requests_seconds")) {
                plain.get("/v1/graphs");
            }
            List<String> names =
                    (plain.scrape() + member.scrape())
                            .lines()
                            .map(line -> line.split("[ {]", 2)[0])
                            .toList();
            for (String file : List.of("alerts.yaml", "dashboard.json")) {
                assertThat(
                                Pattern.compile("hedgerow_[a-z_]+")
                                        .matcher(
                                                Files.readString(
                                                        Repository.file("dist/monitoring/" + file)))
                                        .results()
                                        .map(MatchResult::group))
                        .isNotEmpty()
                        .isSubsetOf(names);
            }
        }
    }
}
