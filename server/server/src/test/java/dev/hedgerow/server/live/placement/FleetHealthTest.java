package dev.hedgerow.server.live.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellRegistry;
import dev.hedgerow.core.Core;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Alerts of a fleet reach the operator's webhook once for each change of a state. */
@Timeout(300)
class FleetHealthTest {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final Set<String> ids = ConcurrentHashMap.newKeySet();

    @TempDir Path folder;
    private HttpServer receiver;
    private LiveFleet fleet;
    private String host;

    @BeforeEach
    void start() throws IOException {
        receiver =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        exchange -> {
                            String body =
                                    new String(
                                            exchange.getRequestBody().readAllBytes(),
                                            StandardCharsets.UTF_8);
                            if (ids.add(exchange.getRequestHeaders().getFirst("webhook-id"))) {
                                received.add(body);
                            }
                            exchange.sendResponseHeaders(204, -1);
                            exchange.close();
                        });
        receiver.start();
        host = "127.0.0.1:" + receiver.getAddress().getPort();
        fleet = new LiveFleet(folder, List.of("--webhook-hosts", host), "east");
    }

    @AfterEach
    void stop() {
        fleet.close();
        receiver.stop(0);
    }

    private LiveServer.Answer subscribe(String token, String... events) {
        return fleet.control()
                .ask(
                        token,
                        "PUT",
                        "/v1/webhooks/pager",
                        Map.of("url", "http://" + host, "events", List.of(events)));
    }

    private void heartbeatOfEast(long free) {
        heartbeatOfEast(free, Optional.empty());
    }

    private void heartbeatOfEast(long free, Optional<String> writeFailure) {
        Core core = fleet.control().runtime().core();
        CellRegistry registry = core.cells().registry();
        Cell.Report last = core.store().transact(registry::statuses).get(1).report();
        core.store()
                .transact(tx -> {
                    registry.report(
                            tx,
                            1,
                            new Cell.Report(
                                    last.members(),
                                    "",
                                    new Cell.Load(0, free, 1L << 40, 0),
                                    last.started(),
                                    writeFailure));
                    return last;
                });
    }

    @Test
    @LongTier
    void silentCellIsOneEventAlsoAcrossARestartOfTheControlCell() throws Exception {
        subscribe(fleet.control().token(), "cell.silent", "cell.recovered");
        fleet.stop("east");
        assertThat(received.take()).contains("cell.silent", "east");

        fleet.stop("control");
        fleet.start("control");
        fleet.add("west", "standard");
        fleet.stop("west");
        assertThat(received.take()).contains("cell.silent", "west");
        heartbeatOfEast(1L << 40);

        assertThat(received.take()).contains("cell.recovered", "east");
    }

    @Test
    void cellWithALowDiskOrWithoutCommitsIsReportedAndGetsNoGraph() throws Exception {
        subscribe(fleet.control().token(), "disk.low", "cell.unwritable");
        fleet.stop("east");

        heartbeatOfEast(7);

        assertThat(received.take()).contains("disk.low", "east", "\"freeBytes\":\"7\"");

        heartbeatOfEast(1L << 40, Optional.of("its log failed"));

        assertThat(
                        fleet.control()
                                .post(
                                        "/v1/graphs",
                                        Map.of("name", "g", "placement", Map.of("cell", "east")))
                                .body())
                .contains("it cannot commit (its log failed)");
        assertThat(fleet.control().get("/v1/cells").body())
                .contains("\"writeFailure\":\"its log failed\"");
        assertThat(received.take()).contains("cell.unwritable", "east", "its log failed");
    }

    @Test
    @LongTier
    void cellReportsItsOverdueBackupThroughTheControlCell() throws Exception {
        subscribe(fleet.control().token(), "backup.overdue");
        fleet.stop("east");
        Path archive = Files.createDirectory(folder.resolve("broken"));
        Files.createFile(archive.resolve("cells"));

        try (var _ =
                LiveServer.withFlags(
                        folder.resolve("east"),
                        List.of(
                                "--archive-location",
                                archive.toString(),
                                "--backup-interval",
                                "2s"))) {
            assertThat(received.take()).contains("backup.overdue", "east");
        }
    }

    @Test
    void tenantGetsNeitherAlertsNorATierThatIsNotOpenToIt() throws IOException {
        LiveServer control = fleet.control();
        String acme = control.post("/v1/tenants", Map.of("name", "acme")).text("token");
        assertThat(subscribe(acme, "cell.silent").body()).contains("must belong to the operator");

        control.ask(
                control.token(), "PUT", "/v1/tiers/gold", Map.of("tenants", List.of("default")));
        fleet.add("vault", "gold");
        assertThat(control.ask(acme, "GET", "/v1/tiers", null).body())
                .contains("standard")
                .doesNotContain("gold");
        for (var wish : List.of(Map.of("tier", "gold"), Map.of("cell", "vault"))) {
            for (LiveServer server : fleet.all()) {
                assertThat(
                                server.ask(
                                                acme,
                                                "POST",
                                                "/v1/graphs",
                                                Map.of("name", "g", "placement", wish))
                                        .body())
                        .contains("tier or cell is not available to the tenant acme", "[standard]");
            }
        }

        control.ask(
                control.token(),
                "PUT",
                "/v1/tiers/gold",
                Map.of("tenants", List.of("default", "acme")));
        assertThat(control.ask(acme, "GET", "/v1/tiers", null).body())
                .contains("gold")
                .doesNotContain("default");
        assertThat(
                        control.ask(
                                        acme,
                                        "POST",
                                        "/v1/graphs",
                                        Map.of("name", "g", "placement", Map.of("tier", "gold")))
                                .status())
                .isEqualTo(201);
    }
}
