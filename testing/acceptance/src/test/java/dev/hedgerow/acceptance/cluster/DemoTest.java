package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTier
class DemoTest {
    @Test
    void demoOnThreeServersKillsTheLeaderAndPrintsTheGap(@TempDir Path folder) {
        PackagedCommand.Result demo =
                new PackagedCommand(PackagedServer.distribution(), folder)
                        .run(
                                Map.of(),
                                "demo",
                                "--servers",
                                "3",
                                "--exit",
                                "--data",
                                folder.resolve("demo").toString());

        assertThat(demo.code()).as(demo.out() + demo.err()).isZero();
        assertThat(demo.out())
                .contains(
                        "TransactGetItems  → ServiceUnavailable",
                        "→ price 5",
                        "killed the leader",
                        "the killed server")
                .containsPattern("acknowledged after \\d+ ms");
    }

    @Test
    void demoOfAFleetMovesAGraphAndReplacesAnInstance(@TempDir Path folder) {
        PackagedCommand.Result demo =
                new PackagedCommand(PackagedServer.distribution(), folder)
                        .run(
                                Map.of(),
                                "demo",
                                "--fleet",
                                "--exit",
                                "--data",
                                folder.resolve("demo").toString());

        System.out.println(demo.out());
        assertThat(demo.code()).as(demo.out() + demo.err()).isZero();
        assertThat(demo.out())
                .contains(
                        "no request failed",
                        "the registry has all 24 graphs",
                        "all 25 graphs have their last commits",
                        "each reached their graph, 12 of them in west");
    }
}
