package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Volume;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.FolderLock;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.testsupport.Mutant;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cell on a volume of the provider {@code local} goes from one process to another. */
@Timeout(600)
final class ReplacementTest {
    private static final Duration RETRIES = Duration.ofMinutes(1);
    private final List<PackagedServer> servers = new ArrayList<>();
    private final BlockingQueue<String> alerts = new LinkedBlockingQueue<>();
    @TempDir Path folder;
    @TempDir Path archives;
    private HttpServer receiver;
    private PackagedServer control;
    private PackagedServer old;
    private HedgerowClient client;
    private String oldId;

    @BeforeEach
    @Timeout(600)
    void start() throws Exception {
        receiver =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        exchange -> {
                            alerts.add(
                                    new String(
                                            exchange.getRequestBody().readAllBytes(),
                                            StandardCharsets.UTF_8));
                            exchange.sendResponseHeaders(204, -1);
                            exchange.close();
                        });
        receiver.start();
        String hook = "127.0.0.1:" + receiver.getAddress().getPort();
        control = server("control", "--webhook-hosts", hook);
        client = control.startReady(RETRIES);
        old =
                server(
                        "old",
                        "--on-volume",
                        "--cell-token",
                        client.call(
                                        FleetEndpoints.CREATE_CELL,
                                        new Cell.CreateCell("east", Optional.empty()))
                                .token()
                                .orElseThrow());
        oldId = begin(old, "new");
        run("webhook", "set", "pager", "http://" + hook, "--events", "instance.replaced");
        succeed(
                client.call(
                        FleetEndpoints.START_PROVIDER_TASK,
                        Volume.ProviderTask.sized("create-volume", oldId, 1)));
        run("graph", "create", "shop", "--cell", "east");
        client.graph("shop").query(Query.of("CREATE (:Row)"));
    }

    @AfterEach
    void stop() {
        servers.forEach(PackagedServer::kill);
        receiver.stop(0);
    }

    private PackagedServer server(String name, String... flags) {
        servers.add(
                new PackagedServer(
                        PackagedServer.distribution(),
                        folder.resolve(name),
                        Environment.system(),
                        List.of(flags)));
        servers.getLast()
                .addFlags(
                        List.of(
                                "--archive-location",
                                archives.toString(),
                                "--provider",
                                "local:" + folder.resolve("pool")));
        return servers.getLast();
    }

    /** Starts an instance, and returns its id when it has this state. */
    private String begin(PackagedServer server, String state) throws Exception {
        var _ = server.begin();
        Programs.await(
                () -> !server.isRunning() || server.logTail().contains("waits for a volume"));
        assertThat(server.isRunning()).as("%s", server.logTail()).isTrue();
        return client.call(FleetEndpoints.SHOW_PROVIDER).instances().stream()
                .filter(each -> each.state().equals(state) && server.logTail().contains(each.id()))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private String run(String... words) {
        var result = new PackagedCommand(PackagedServer.distribution(), folder).run(control, words);
        assertThat(result.code()).as("%s", result).isZero();
        return result.out();
    }

    private Operation ended(Operation operation) {
        return client.operations().watch(operation.id(), _ -> {});
    }

    private Operation succeed(Operation operation) {
        Operation ended = ended(operation);
        assertThat(ended.succeeded()).as("%s%n%s", ended, servers.getLast().logTail()).isTrue();
        return ended;
    }

    private Operation replace(String instance) {
        return client.call(
                FleetEndpoints.START_PROVIDER_TASK,
                Volume.ProviderTask.replace(instance, Optional.empty()));
    }

    private Volume.Disk volume() {
        return client.call(FleetEndpoints.SHOW_PROVIDER).volumes().getFirst();
    }

    private void assertServed() {
        assertThat(client.graph("shop").query(Query.of("MATCH (r:Row) RETURN count(r)")).rows())
                .hasToString("[[1]]");
    }

    @Test
    @SystemTier
    void F5_F6_F7_pausedInstanceIsStoppedBeforeASlowSpareGetsItsVolume() throws Exception {
        assertThatThrownBy(() -> replace(oldId)).hasMessageContaining("not a free spare");
        PackagedServer spare = server("spare", "--on-volume");
        String spareId = begin(spare, "spare");
        old.pause();
        spare.pause();
        Operation replacement = replace(oldId);
        Programs.await(
                () -> volume().epoch() == 2 || client.operations().show(replacement.id()).ended());
        assertThat(old.ended()).as("the end of the old instance").isPresent();

        control.keepPort();
        control.kill();
        control.start();
        assertThat(client.operations().show(replacement.id()).ended()).isFalse();
        spare.resume();
        assertThat(succeed(replacement).output())
                .asString()
                .contains("updatedGraphs=[shop]", "failed=0");
        assertServed();
        assertThat(alerts.take()).contains("instance.replaced", oldId, spareId);
        assertThat(
                        client.pages(FleetEndpoints.LIST_INSTANCES, page -> page).stream()
                                .flatMap(page -> page.instances().stream())
                                .toList())
                .extracting(each -> each.id() + " " + each.state())
                .contains(oldId + " retired", spareId + " ready");
        assertThat(begin(old, "spare")).isNotEqualTo(oldId);
        assertThat(volume().instance()).contains(spareId);
    }

    @Test
    @LongTier
    void killedInstanceIsReplacedWithoutACommandOnceASpareWaits() throws Exception {
        control.keepPort();
        control.close();
        control.addFlags(List.of("--replace-after", "2m"));
        control.start();
        run(
                "webhook",
                "set",
                "pager",
                "http://127.0.0.1:" + receiver.getAddress().getPort(),
                "--events",
                "instance.replaced,cell.silent,cell.recovered,replacement.blocked");
        old.kill();

        assertThat(alerts.take() + alerts.take())
                .contains("cell.silent", "replacement.blocked", "not a free spare");
        assertThat(run("fleet", "cell", "list")).contains("replacement blocked: spare");
        var _ = server("spare", "--on-volume").begin();

        assertThat(alerts.take() + alerts.take()).contains("cell.recovered", "instance.replaced");
        assertServed();
        assertThat(run("fleet", "cell", "maintain", "east", "--for", "1h"))
                .contains("maintained until")
                .doesNotContain("blocked");
    }

    @Test
    @LongTier
    void volumeThatDoesNotDetachStaysWithItsInstance() throws Exception {
        begin(server("far", "--on-volume", "--zone", "far"), "spare");
        assertThatThrownBy(() -> replace(oldId))
                .hasMessageContaining("not a free spare in the zone local");
        String spareId = begin(server("spare", "--on-volume"), "spare");
        old.kill();
        assertThatThrownBy(server("old")::start).hasMessageContaining("add --on-volume");
        assertThat(run("fleet", "instance", "list", "--provider"))
                .contains("hedgerow fleet instance replace " + oldId);
        Operation failed;
        try (var _ = FolderLock.take(Path.of(volume().handle()))) {
            failed = ended(replace(oldId));
        }
        assertThat(failed.failure().orElseThrow().detail())
                .contains(volume().id() + " failed to detach", "still uses");
        old.start();
        assertServed();

        succeed(client.operations().retry(failed.id()));
        List.of("moved", "idle", "deleted")
                .forEach(name -> run("graph", "create", name, "--cell", "east"));
        run("graph", "move", "moved", "--to", "control");
        run("graph", "hibernate", "idle");
        run("graph", "delete", "deleted", "--yes");
        String again = begin(old, "spare");
        String output = run("fleet", "instance", "replace", spareId, "--with", again);

        assertThat(output).contains("2 graphs").doesNotContain("not placed");
        assertThat(volume().epoch()).isEqualTo(3);
        assertServed();
    }

    @Test
    @LongTier
    void volumeGrowsAndGraphsThatItsSnapshotLacksAreReported() throws Exception {
        String id = volume().id();
        assertThat(client.call(FleetEndpoints.LIST_CELLS).cells().getLast().freeBytes())
                .isLessThanOrEqualTo(1L << 30);
        run("fleet", "volume", "grow", id, "--size", "3GiB");
        Programs.await(() ->
                client.call(FleetEndpoints.LIST_CELLS).cells().getLast().freeBytes() > 1L << 30);
        assertThatThrownBy(() ->
                        client.call(
                                FleetEndpoints.START_PROVIDER_TASK,
                                Volume.ProviderTask.sized("grow-volume", id, 2)))
                .hasMessageContaining("must be between 3 and");
        assertThatThrownBy(() ->
                        client.call(
                                FleetEndpoints.START_PROVIDER_TASK,
                                Volume.ProviderTask.named("snapshot-volume", id, "../x")))
                .hasMessageContaining("Invalid snapshot name");
        run("graph", "create", "purged", "--cell", "east");
        run("fleet", "volume", "snapshot", id, "monday");
        assertThat(run("graph", "delete", "purged", "--purge", "--yes"))
                .contains("the snapshot monday");
        assertThat(run("fleet", "volume", "list", "--provider")).contains("monday", "east");
        run("graph", "create", "later", "--cell", "east");

        old.kill();
        Path store = Path.of(volume().handle(), "store");
        DurableFiles.delete(store);
        PackagedServer refusing = server("refusing", "--on-volume");
        String refusingId = begin(refusing, "spare");
        assertThat(ended(replace(oldId)).failure().orElseThrow().detail())
                .contains(refusingId + " has stopped");
        assertThat(refusing.logTail()).contains("does not contain the data of the volume");

        run("backup", "restore", volume().snapshots().getFirst().handle(), "--data", "restored");
        Files.move(folder.resolve("restored/store"), store);
        begin(server("spare", "--on-volume"), "spare");
        assertThat(ended(replace(refusingId)).failure().orElseThrow().detail())
                .contains("is missing 1 of its graphs: [later]");
        assertThat(alerts.take()).contains("\"failed\":\"1\"");
        assertServed();
        run("fleet", "volume", "snapshot", id, "monday", "--delete");
        assertThat(volume().snapshots()).isEmpty();
    }

    @Test
    @LongTier
    void replacementWithoutTheStopIsNoticed() throws Exception {
        control.keepPort();
        control.close();
        control.startWith(
                Programs.changedRelease(
                        folder,
                        new Mutant(
                                "machines.ReplaceInstance",
                                "provider.stop(from, grace.passed(poll.clock()))",
                                "true")));
        control.start();
        assertThatThrownBy(this::F5_F6_F7_pausedInstanceIsStoppedBeforeASlowSpareGetsItsVolume)
                .hasMessageContaining("the end of the old instance");
    }

    @Test
    @LongTier
    void spareWithoutTheArchiveSettingsOfItsCellIsReported() throws Exception {
        old.close();
        old.addFlags(List.of("--backup-interval", "6h"));
        old.start();
        run("graph", "create", "awake", "--cell", "east");
        run("graph", "hibernate", "shop");
        PackagedServer wrong = server("wrong", "--on-volume");
        wrong.addFlags(
                List.of(
                        "--archive-location",
                        Files.createDirectory(archives.resolve("other")).toString()));
        String wrongId = begin(wrong, "spare");

        Operation failed = ended(replace(oldId));

        assertThat(failed.failure().orElseThrow().code()).isEqualTo("precondition_failed");
        assertThat(failed.succeeded()).as("%s", failed).isFalse();
        assertThat(failed.failure().orElseThrow().detail())
                .contains(
                        "cannot wake: [shop]",
                        "--archive-location '%s'".formatted(archives),
                        "backup-interval");
        assertThat(alerts.take())
                .contains("\"updated\":\"1\"", "\"failed\":\"1\"", "backup-interval");

        String idleId = begin(server("without-backups", "--on-volume"), "spare");
        assertThat(ended(replace(wrongId)).failure().orElseThrow().detail())
                .contains("backup-interval")
                .doesNotContain("cannot wake", "archive-location");

        begin(old, "spare");
        succeed(replace(idleId));
        assertServed();
    }
}
