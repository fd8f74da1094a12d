package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.api.Query;
import dev.hedgerow.client.McpMessages;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.MemoryFileSystem;
import dev.hedgerow.packagedserver.NetworkNamespaces;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A single server on a file system without a free byte. */
@Timeout(300)
@LongTier
class FullDiskTest {
    private static final int NOTES = 4_000;

    @TempDir Path folder;
    private MemoryFileSystem disk;
    private PackagedServer server;

    @BeforeEach
    void start() {
        Optional<String> obstacle = NetworkNamespaces.obstacle();
        assumeTrue(obstacle.isEmpty(), () -> "needs root on Linux: " + obstacle.orElse(""));
        disk = MemoryFileSystem.mount(folder.resolve("data"));
        server = AcceptanceFixture.server(folder);
        server.start();
        var _ = server.client(Duration.ZERO).graphs().create("notes");
        run("CREATE FULLTEXT INDEX texts FOR (n:Note) ON EACH [n.text]");
        // more than an index keeps in memory, and than the reserve could take as an SST file
        run(
                "UNWIND range(1, %d) AS i CREATE (:Note {text: reduce(s = 'note' + i, w IN range(1, 30) | s + ' ' + randomUUID())})"
                        .formatted(NOTES));
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
            disk.close();
        }
    }

    private String run(String cypher) {
        return server.client(Duration.ZERO)
                .graph("notes")
                .query(Query.of(cypher))
                .rows()
                .toString();
    }

    @Test
    void firstTextSearchIsAnswered() {
        disk.fill();

        assertThat(
                        run(
                                "CALL db.index.fulltext.queryNodes('texts', 'note17') YIELD node RETURN count(*)"))
                .isEqualTo("[[1]]");
    }

    @Test
    void memoryRefusesNewFactsAndRecallsTheOldOnes() {
        var _ = server.client(Duration.ZERO).graphs().create("memory");
        McpMessages tools = server.client(Duration.ZERO).memoryTools("memory", Optional.empty());
        assertThat(tools.call("remember", fact("Anna likes tea.")).has("ids")).isTrue();
        disk.fill();

        assertThat(tools.call("remember", fact("Anna likes coffee.")).toString())
                .contains("disk_full", "Tell the user that the disk is full");
        assertThat(tools.call("recall", Map.of("query", "Anna")).path("facts"))
                .singleElement()
                .asString()
                .contains("tea");
        disk.makeRoom();
        assertThat(tools.call("remember", fact("Anna likes coffee.")).propertyNames())
                .as("the refused fact is not known, and resembles the first")
                .containsExactly("ids", "similar", "note");
    }

    private static Map<String, Object> fact(String text) {
        return Map.of("facts", List.of(Map.of("text", text)));
    }

    @Test
    void serverStartsAnswersReadsAndLosesNothing() {
        for (int start = 0; start < 2; start++) {
            server.kill();
            if (start == 0) {
                disk.fill();
            }
            server.start();

            assertThat(run("MATCH (n:Note) RETURN count(*)")).isEqualTo("[[%d]]".formatted(NOTES));
            assertThat(AcceptanceFixture.failure(() -> run("CREATE (:Note)")).code())
                    .isEqualTo("disk_full");
        }
        disk.makeRoom();
        run("CREATE (:Note)");
        server.kill();
        server.start();

        assertThat(run("MATCH (n:Note) RETURN count(*)")).isEqualTo("[[%d]]".formatted(NOTES + 1));
    }
}
