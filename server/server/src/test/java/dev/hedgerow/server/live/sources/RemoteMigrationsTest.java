package dev.hedgerow.server.live.sources;

import static dev.hedgerow.server.live.GraphTour.done;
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
import org.junit.jupiter.params.provider.ValueSource;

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

    private static ClonePair summing() {
        ClonePair pair = ClonePair.create(origin, local, Kind.TYPED);
        pair.apply(
                origin, "main", ClonePair.SCHEMA.replace("@default(1)", "@default(1) @merge(sum)"));
        return cloned(pair);
    }

    @Test
    void sumCountsAMigrationOfBothServersOnce() {
        ClonePair pair = summing();
        pair.migrate(local, "b");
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
    @ValueSource(booleans = {true, false})
    void sumIsAConflictIfAMergeHidesWhichCommitRanTheMigration(boolean isPushed) {
        ClonePair pair = summing();
        LiveServer merging = isPushed ? local : origin;
        ok(merging.post(pair.path("/branches"), Map.of("name", "side")));
        pair.migrate(merging, "side");
        ok(
                merging.post(
                        pair.path("/merge"),
                        Map.of("from", "side", "into", isPushed ? "b" : "main")));
        pair.migrate(isPushed ? origin : local, isPushed ? "main" : "b");
        pair.write("MATCH (i:Item {k: 1}) SET i.n = i.n - 10");

        ok(isPushed ? pair.push("b", Map.of()) : pair.pull(Map.of()));

        assertThat(
                        isPushed
                                ? conflicts(origin, pair, Map.of("from", "b"))
                                : conflicts(local, pair, Map.of("from", "main", "into", "b")))
                .containsExactlyInAnyOrder("n", "n", "n", "execution");
    }

    @ParameterizedTest
    @CsvSource({"true, false, 500", "true, true, 5", "false, false, 500", "false, true, 5"})
    void revertedMigrationLeavesTheSumOfTheOtherSide(
            boolean isPushed, boolean bothRevert, int stock) {
        ClonePair pair = summing();
        LiveServer server = isPushed ? local : origin;
        if (!isPushed) {
            ok(origin.post(pair.path("/branches"), Map.of("name", "b")));
        }
        pair.migrate(server, "b");
        ok(server.post(pair.path("/revert"), Map.of("commit", "b", "on", "b")));
        pair.migrate(origin, "main");
        if (bothRevert) {
            ok(origin.post(pair.path("/revert"), Map.of("commit", "main")));
        }
        if (isPushed) {
            ok(pair.push("b", Map.of()));
        }

        ok(isPushed ? pair.merge("1") : origin.post(pair.path("/merge"), Map.of("from", "b")));

        pair.pulled();
        assertThat(pair.rows("main", STOCK)).isEqualTo("[[%d]]".formatted(stock));
    }

    @Test
    void sumIsAConflictIfTheRunsOfAMigrationMadeUnequalDifferences() {
        ClonePair pair = summing();
        ok(pair.query("b", "MATCH (i:Item {k: 1}) SET i.n = i.n + 1"));
        pair.migrate(local, "b");
        pair.write("MATCH (i:Item {k: 1}) SET i.n = i.n + 10");
        pair.migrate(origin, "main");

        ok(pair.push("b", Map.of()));

        assertThat(conflicts(origin, pair, Map.of("from", "b")))
                .containsExactlyInAnyOrder("n", "execution");
    }

    @ParameterizedTest
    @CsvSource({"TYPED, false", "TYPED, true", "OPEN, false", "OPEN, true"})
    void migrationThatHasMissedTheMergedRowsOfMainIsNotPushed(Kind kind, boolean cameByMigration) {
        ClonePair pair = cloned(ClonePair.create(origin, local, kind));
        pair.migrate(local, "b");
        String create = "CREATE (:Item {k: 4, n: 3})";
        if (cameByMigration) {
            var files = Map.of("0_seed.cypher", create);
            done(
                    origin,
                    origin.post("/v1/schema/apply", Map.of("graphs", pair.name(), "files", files)));
        } else {
            pair.write(create);
        }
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
