package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Query;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cell that only seemed lost returns after a backup has taken its place. */
@LongTier
final class FencedCellTest {
    @TempDir Path folder;

    @Test
    void formerProcessExitsWhenItResumes() throws Exception {
        try (var control = server("control");
                var former = server("former");
                var restored = server("restored")) {
            HedgerowClient client = control.startReady(Duration.ofMinutes(1));
            String token =
                    client.call(
                                    FleetEndpoints.CREATE_CELL,
                                    new Cell.CreateCell("east", Optional.empty()))
                            .token()
                            .orElseThrow();
            former.addFlags(List.of("--cell-token", token));
            former.start();
            Files.writeString(former.data().resolve("token"), control.token().orElseThrow());
            run(control, "graph", "create", "shop", "--cell", "east");
            run(former, "backup", "create", "backup");
            run(control, "backup", "restore", "backup", "--data", "restored");

            former.pause();
            restored.addFlags(List.of("--restore-as", "cell"));
            restored.start();
            former.resume();

            Programs.await(() -> !former.isRunning());
            assertThat(former.logTail()).contains("restored elsewhere", "This server is exiting");
            assertThat(
                            client.graph("shop")
                                    .query(Query.of("CREATE (r:Row) RETURN count(r)"))
                                    .rows())
                    .hasToString("[[1]]");
        }
    }

    private PackagedServer server(String name) {
        return new PackagedServer(
                PackagedServer.distribution(), folder.resolve(name), Environment.system());
    }

    private void run(PackagedServer server, String... words) {
        var result = new PackagedCommand(PackagedServer.distribution(), folder).run(server, words);
        assertThat(result.code()).as("%s", result).isZero();
    }
}
