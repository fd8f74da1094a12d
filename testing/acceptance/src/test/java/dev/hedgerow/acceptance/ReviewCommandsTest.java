package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.PackagedCommand.Result;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command line merges exactly what it has shown of a review. */
@Timeout(300)
@LongTier
class ReviewCommandsTest {
    @TempDir Path folder;

    private String run(PackagedServer server, String... arguments) {
        Result result = AcceptanceFixture.command(folder).run(server, arguments);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    private static String found(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group();
    }

    @Test
    void printedCommandMergesTheDecidedReviewUntilItsBranchMoves() throws IOException {
        Files.writeString(folder.resolve("items.csv"), "id,price\na.b,1\n");
        try (PackagedServer server = AcceptanceFixture.server(folder)) {
            server.start();
            run(server, "import", "shop", "items.csv", "--yes");
            run(server, "branch", "create", "shop", "dev");
            run(server, "query", "shop@dev", "MATCH (i:Item) SET i.price = 2");
            run(server, "query", "shop", "MATCH (i:Item) SET i.price = 3");
            String id = found("(?<=review )\\d+", run(server, "review", "open", "shop", "dev"));
            run(server, "review", "resolve", "shop", id, "Item[a.b].price=theirs");
            String shown = run(server, "review", "show", "shop", id);
            assertThat(shown)
                    .contains(
                            "Item[a.b].price = the version of dev", "no conflicts", "--if-version");

            run(server, "query", "shop@dev", "CREATE (:Item {id: 'unseen', price: 0})");
            Result stale =
                    AcceptanceFixture.command(folder)
                            .run(server, found("review merge .*", shown).split(" ", -1));
            assertThat(stale.err()).contains("has new commits");

            run(
                    server,
                    found("review merge .*", run(server, "review", "show", "shop", id))
                            .split(" ", -1));
            assertThat(run(server, "query", "shop", "MATCH (i:Item {price: 2}) RETURN i.id"))
                    .contains("a.b");
        }
    }
}
