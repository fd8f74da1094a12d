package dev.hedgerow.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.api.ServerStatus.Version;
import dev.hedgerow.http.HttpServer;
import dev.hedgerow.http.Limits;
import dev.hedgerow.http.Routes;
import dev.hedgerow.kernel.Environment;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class StatusRoutesTest {
    @TempDir Path folder;
    private final Semaphore arrived = new Semaphore(0);
    private volatile boolean ok = true;
    private volatile CountDownLatch answering = new CountDownLatch(0);
    private HttpServer httpServer;

    @BeforeEach
    void start() {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        var version = new Version("1", "25", "rocksdb 1", Instant.EPOCH);
        var routes =
                new StatusRoutes(
                        new Liveness(Environment.system(), () -> Liveness.Vitals.NONE),
                        () -> List.of(new ServerStatus.Check("store", ok, ok ? "" : "is closed")),
                        () -> {
                            arrived.release();
                            await(answering);
                            return version;
                        },
                        meters,
                        new SplittableRandom(1));
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var settings = new HttpServer.Settings(address, folder, Set.of(), Limits.DEFAULT);
        httpServer =
                HttpServer.start(
                        settings, new Routes(routes.routes()), Environment.system(), meters);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void stop() {
        answering.countDown();
        httpServer.close();
    }

    private HttpResponse<String> get(String path) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://127.0.0.1:" + httpServer.port() + path);
            return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
        }
    }

    @Test
    void consoleLoadsNothingFromElsewhere() throws Exception {
        HttpResponse<String> page = get("/");

        assertThat(policy(page)).contains("default-src 'none'", "require-trusted-types-for");
        var sources = Pattern.compile("(?:src|href)=\"(/[^\"]+)\"").matcher(page.body());
        assertThat(sources.results().map(found -> found.group(1)))
                .hasSizeGreaterThan(2)
                .allSatisfy(path -> {
                    HttpResponse<String> file = get(path);
                    assertThat(file.statusCode()).as(path).isEqualTo(200);
                    assertThat(file.headers().firstValue("Cache-Control").orElse(""))
                            .contains("immutable");
                });
        assertThat(get("/assets/other/main.js").statusCode()).isEqualTo(404);
    }

    private static String policy(HttpResponse<String> page) {
        return page.headers().firstValue("Content-Security-Policy").orElse("");
    }

    @Test
    void everyViewIsThePageWithItsOwnNonce() throws Exception {
        HttpResponse<String> first = get("/g/cust%2Fone/node/Town/%5B1%2C2%5D");
        HttpResponse<String> second = get("/operations");

        assertThat(policy(first)).isNotEqualTo(policy(second));
        String nonce = policy(first).replaceAll(".*'nonce-([0-9a-f]+)'.*", "$1");
        assertThat(nonce).hasSize(32);
        assertThat(first.body()).contains("content=\"" + nonce + "\"");
        assertThat(second.body()).doesNotContain(nonce);
    }

    @Test
    void serverThatIsNotReadySaysWhy() throws Exception {
        assertThat(get("/readyz").body())
                .isEqualTo(
                        "{\"status\":\"ready\",\"checks\":[{\"name\":\"store\",\"ok\":true,"
                                + "\"detail\":\"\"}]}");
        ok = false;
        HttpResponse<String> reply = get("/readyz");
        assertThat(reply.statusCode()).isEqualTo(503);
        assertThat(reply.body()).contains("not_ready", "\"place\":\"store\"", "is closed");
        assertThat(get("/healthz").statusCode()).isEqualTo(200);
    }

    @Test
    @Timeout(60)
    void clientsWithoutATokenShareALimitThatProbesDoNotHave() throws Exception {
        answering = new CountDownLatch(1);
        URI uri = URI.create("http://127.0.0.1:" + httpServer.port() + "/v1/version");
        try (HttpClient http = HttpClient.newHttpClient()) {
            List<CompletableFuture<HttpResponse<String>>> running =
                    Stream.generate(() -> HttpRequest.newBuilder(uri).build())
                            .limit(64)
                            .map(request -> http.sendAsync(request, BodyHandlers.ofString()))
                            .toList();
            // a request counts as running before it is charged to the quota
            arrived.acquire(64);

            assertThat(get("/metrics").body())
                    .contains("64 concurrent requests for clients without a token");
            assertThat(get("/healthz").statusCode()).isEqualTo(200);
            assertThat(get("/readyz").statusCode()).isEqualTo(200);
            answering.countDown();
            for (var each : running) {
                assertThat(each.get().statusCode()).isEqualTo(200);
            }
        }
    }

    @Test
    void metricsCountRequestsWithTheirUnit() throws Exception {
        get("/healthz");
        String metrics = get("/metrics").body();
        while (!metrics.contains("route=\"/healthz\"")) {
            metrics = get("/metrics").body();
        }

        assertThat(metrics)
                .contains("hedgerow_http_requests_seconds_count{method=\"GET\",route=\"/healthz\"")
                .contains("hedgerow_http_requests_seconds_bucket");
    }

    @Test
    void versionAndOpenapiAreServed() throws Exception {
        assertThat(get("/v1/version").body())
                .contains("\"version\":\"1\"", "\"startedAt\":\"1970-01-01T00:00:00Z\"")
                .doesNotContain(folder.toString());
        assertThat(get("/openapi.yaml").body()).startsWith("openapi: 3.1.0");
    }
}
