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
                    OpenGraphTest | thirtyConcurrentIndexesAreCreatedBesideWriters | database.host.ChangeRule | return ApplySchema.targets(request.graph()); | return List.of();
                    BoltTest | concurrentCommandsBesideTransactionsFailNoneAndScanNothing | columns.VersionReader | Tables migrated = | if (view.schema().isOpen()) return null; Tables migrated =
                    BoltTest | releaseHidesLaterCommitsExceptFromABookmarkOfItsOwnBranch | bolt.session.Bookmarks | parts[2].equals(branch(database)) | true
                    BoltHostileClientsTest | openTransactionsCountAsRequestsOfTheirToken | bolt.session.Account | var _ = ticket(); | ;
                    BoltHostileClientsTest | idleTransactionLosesItsLocksAndItsNextRequestFails | bolt.session.LocalTransaction | deadline.min(clock.deadline(context.settings().limits().idle())) | deadline
                    """)
    void testFailsWithoutItsProtection(
            String test,
            String method,
            String type,
            String before,
            String after,
            @TempDir Path folder)
            throws Exception {
        Class<?> subject = Class.forName(getClass().getPackageName() + "." + test);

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
