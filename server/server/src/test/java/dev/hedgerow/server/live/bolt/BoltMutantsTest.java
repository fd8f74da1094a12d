package dev.hedgerow.server.live.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.testsupport.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mutation tests: each removes a protection of sessions, and expects a test to fail. */
@LongTier
@Timeout(300)
final class BoltMutantsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    core.OpenGraphTest | thirtyConcurrentIndexesAreCreatedBesideWriters | database.host.ChangeRule | return ApplySchema.targets(request.graph()); | return List.of();
                    bolt.BoltTest | concurrentCommandsBesideTransactionsFailNoneAndScanNothing | columns.VersionReader | if (!view.eachChangeFrom( | if (isMigrated && view.schema().isOpen()) return Optional.empty(); if (!view.eachChangeFrom(
                    bolt.BoltTest | releaseHidesLaterCommitsExceptFromABookmarkOfItsOwnBranch | bolt.session.Bookmarks | writes.merge(branch, | writes.merge(own,
                    bolt.BoltHostileClientsTest | openTransactionsCountAsRequestsOfTheirToken | bolt.session.Account | var _ = ticket(); | ;
                    bolt.BoltHostileClientsTest | idleTransactionLosesItsLocksAndItsNextRequestFails | bolt.session.LocalTransaction | deadline.min(clock.deadline(context.settings().limits().idle())) | deadline
                    """)
    void testFailsWithoutItsProtection(
            String test,
            String method,
            String type,
            String before,
            String after,
            @TempDir Path folder)
            throws Exception {
        Class<?> subject = Class.forName("dev.hedgerow.server.live." + test);

        assertThat(new Mutant(type, before, after).run(subject, method, folder)).isPresent();
    }

    @Test
    void mutantWithoutEffectPasses(@TempDir Path folder) throws Exception {
        var mutant = new Mutant("bolt.session.Account", "var _ = ticket();", "ticket();");

        assertThat(
                        mutant.run(
                                BoltTest.class,
                                "releaseHidesLaterCommitsExceptFromABookmarkOfItsOwnBranch",
                                folder))
                .isEmpty();
    }
}
