package dev.hedgerow.server.live.sources;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.ClonePair;
import dev.hedgerow.server.live.ClonePair.Kind;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A migration that a push or a pull brings merges as if it had run in the same graph. */
@SystemTier
final class RemoteMigrationsTest {
    private static final String STOCK = "MATCH (i:Item {k: 1}) RETURN i.n";
    private static final String RENAME = "MATCH (i:Item {k: 2}) SET i.name = 'renamed'";

    @TempDir static Path folder;
    private static LiveServer origin;
    private static LiveServer local;

    @BeforeAll
    static void start() throws IOException {
        origin = new LiveServer(folder.resolve("origin"));
        local = ClonePair.reader(folder.resolve("local"), origin);
    }

    @AfterAll
    static void stop() {
        local.close();
        origin.close();
    }

    /** Its item 1 has the stock 5, and the clone has the branch {@code b}. */
    private static ClonePair cloned(ClonePair pair) {
        pair.write("MATCH (i:Item {k: 1}) SET i.n = 5");
        ok(pair.cloneWith(Map.of()));
        pair.branch("b", RENAME);
        return pair;
    }

    private static List<String> conflicts(LiveServer server, ClonePair pair, Map<?, ?> merge) {
        return ok(server.post(pair.path("/merge/dry-run"), merge))
                .json()
                .get("conflicts")
                .valueStream()
                .map(each -> each.get("property").asString())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"TYPED, false", "TYPED, true", "OPEN, false", "OPEN, true"})
    void pushedMigrationSharesItsResultsWithTheOrigins(Kind kind, boolean isSecondPush) {
        ClonePair pair = cloned(ClonePair.create(origin, local, kind));
        if (isSecondPush) {
            ok(pair.push("b", Map.of()));
        }
        pair.migrate(local, "b");
        String constant = "MATCH (i:Item {k: 3}) SET i.n = 7";
        ok(pair.query("b", constant));
        pair.migrate(origin, "main");
        pair.write(constant);

        ok(pair.push("b", Map.of()));

        assertThat(conflicts(origin, pair, Map.of("from", "b"))).containsExactly("execution");
    }

    @ParameterizedTest
    @EnumSource
    void pulledMigrationSharesItsResultsWithTheClones(Kind kind) {
        ClonePair pair = cloned(ClonePair.create(origin, local, kind));
        pair.migrate(local, "b");
        pair.migrate(origin, "main");

        pair.pulled();

        assertThat(conflicts(local, pair, Map.of("from", "main", "into", "b")))
                .containsExactly("execution");
    }

    @Test
    void sumCountsAMigrationOfBothServersOnce() {
        ClonePair pair = ClonePair.create(origin, local, Kind.TYPED);
        pair.apply(
                origin, "main", ClonePair.SCHEMA.replace("@default(1)", "@default(1) @merge(sum)"));
        cloned(pair).migrate(local, "b");
        ok(pair.query("b", "MATCH (i:Item {k: 1}) SET i.n = i.n - 1"));
        pair.migrate(origin, "main");
        pair.write("MATCH (i:Item {k: 1}) SET i.n = i.n - 10");
        ok(pair.push("b", Map.of()));
        ok(origin.post(pair.path("/reviews/1/close"), Map.of()));

        assertThat(conflicts(origin, pair, Map.of("from", "b"))).containsExactly("execution");
        ok(origin.post(pair.path("/merge"), Map.of("from", "b", "take", "theirs")));
        pair.pulled();

        assertThat(pair.rows("main", STOCK)).isEqualTo("[[489]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void migrationThatHasMissedTheMergedRowsOfMainIsNotPushed(Kind kind) {
        ClonePair pair = cloned(ClonePair.create(origin, local, kind));
        pair.migrate(local, "b");
        pair.write("CREATE (:Item {k: 4, n: 3})");
        pair.pulled();
        ok(local.post(pair.path("/merge"), Map.of("from", "main", "into", "b")));

        Answer pushed = pair.push("b", Map.of());

        assertThat(pushed.code()).isEqualTo("check_failed");
        assertThat(pushed.body()).contains("1_cents.cypher", "missed newer rows of main");
        assertThat(origin.get(pair.path("/branches/b")).code()).isEqualTo("branch_not_found");
    }

    @ParameterizedTest
    @CsvSource({"TYPED, false", "TYPED, true", "OPEN, false", "OPEN, true"})
    void secondPushOfAMigrationMergesUnlessMainHasNewRows(Kind kind, boolean hasNewRows) {
        ClonePair pair = cloned(ClonePair.create(origin, local, kind));
        ok(pair.push("b", Map.of()));
        if (hasNewRows) {
            pair.write("CREATE (:Item {k: 4, n: 3})");
            ok(origin.post(pair.path("/merge"), Map.of("from", "main", "into", "b")));
        }
        pair.migrate(local, "b");
        ok(pair.push("b", Map.of()));

        Answer merged = pair.merge("1");

        assertThat(merged.body().contains("missed newer rows of main")).isEqualTo(hasNewRows);
        pair.pulled();
        assertThat(pair.rows("main", STOCK)).isEqualTo(hasNewRows ? "[[5]]" : "[[500]]");
    }
}
