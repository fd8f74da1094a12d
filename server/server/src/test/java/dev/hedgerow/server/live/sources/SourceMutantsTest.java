package dev.hedgerow.server.live.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.testsupport.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The tests of sources fail without their protections. */
@LongTier
@Timeout(400)
class SourceMutantsTest {
    @TempDir Path folder;

    private void caught(String type, String before, String after, String test) throws Exception {
        assertThat(
                        new Mutant("sources." + type, before, after)
                                .run(PostgresSourceTest.class, test, folder))
                .get()
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void unchangedCodePasses() throws Exception {
        assertThat(
                        new Mutant("sources.Follower", "failures = 0;", "failures = 0;")
                                .run(
                                        PostgresSourceTest.class,
                                        "checkpointIsInTheTransactionOfItsCommit",
                                        folder))
                .isEmpty();
    }

    @Test
    void positionStoredOutsideTheCommitIsCaught() throws Exception {
        caught(
                "Subscriber",
                "next.set(advance(tx, position, continuity, tx.stamp()));",
                "",
                "checkpointIsInTheTransactionOfItsCommit");
    }

    @Test
    void slotAdvancedEarlyIsCaught() throws Exception {
        caught(
                "Follower",
                "log.release(",
                "log.release(log.position() + 0 * ",
                "sharedSlotKeepsTheLogOfAPausedGraph");
    }

    @Test
    void positionWithoutItsWitnessIsCaught() throws Exception {
        assertThat(
                        new Mutant(
                                        "sources.Continuity",
                                        "next.checkpoint().witness().filter(this::holds).isPresent()",
                                        "true")
                                .run(
                                        SourceHistoryTest.class,
                                        "restoredDiskIsNoticedAfterItsLogHasPassedTheCheckpoint",
                                        folder))
                .get()
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void releasedWitnessOfAPausedGraphIsCaught() throws Exception {
        assertThat(
                        new Mutant(
                                        "sources.Retention",
                                        ": proofStart(each.getValue());",
                                        ": each.getValue().position();")
                                .run(
                                        SourceHistoryTest.class,
                                        "otherGraphsDoNotReleaseTheEvidenceOfAPausedOne",
                                        folder))
                .get()
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void stalenessClearedAfterARefreshIsCaught() throws Exception {
        caught(
                "Rebuild",
                "new Checkpoint( demand,",
                "new Checkpoint(SourceStore.require(SourceStore.DEMAND, tx, id).count(),",
                "touchDuringARefreshLeavesTheGraphStale");
    }
}
