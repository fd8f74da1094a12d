package dev.hedgerow.query;

import static dev.hedgerow.query.QueryFixture.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@AlsoReplicated
class ReleasesTest {
    private static final String MAIN = "main";
    private final QueryFixture fixture = new QueryFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void P1_resultContainsTheCommitThatWasJustMade() {
        for (int number = 1; number <= 5; number++) {
            CommitTimestamp commit = fixture.mark(MAIN, number);

            QueryAnswer answer = fixture.ask(ViewAddress.MAIN, Optional.of(commit));

            assertThat(answer.version().commit()).isEqualTo(commit);
            assertThat(answer.rows()).hasSize(number);
        }
    }

    @Test
    void P8_resultThatCannotContainTheWantedCommitIsRefused() {
        CommitTimestamp first = fixture.mark(MAIN, 1);
        fixture.promote(MAIN, Optional.empty());
        CommitTimestamp second = fixture.mark(MAIN, 2);
        fixture.clock.advance(Duration.ofSeconds(3));

        HedgerowException behind =
                refused(Failure.BEHIND, () -> fixture.ask(ViewAddress.MAIN, Optional.of(second)));

        assertThat(behind).hasMessageContaining(first.toString()).hasMessageContaining("release");
        assertThat(fixture.queries.freshness(fixture.graph, MAIN))
                .isEqualTo(
                        new Freshness(
                                Freshness.State.BEHIND, second, first, 1, Duration.ofSeconds(3)));
    }

    @Test
    void P2_rollbackAndFollowChangeWhatReadersSee() {
        fixture.mark(MAIN, 1);
        fixture.promote(MAIN, Optional.empty());
        fixture.mark(MAIN, 2);
        assertThat(fixture.seen()).isEqualTo("[[1]]");
        fixture.promote(MAIN, Optional.empty());
        assertThat(fixture.seen()).isEqualTo("[[1], [2]]");

        fixture.rollback(fixture.takenOver());

        assertThat(fixture.seen()).isEqualTo("[[1]]");
        fixture.rollback(fixture.takenOver());
        assertThat(fixture.seen()).isEqualTo("[[1], [2]]");
        fixture.mark(MAIN, 3);
        fixture.follow(fixture.takenOver());
        assertThat(fixture.seen()).isEqualTo("[[1], [2], [3]]");
        refused(Failure.WRONG_STATE, () -> fixture.rollback(fixture.takenOver()));
    }

    @Test
    void P3_releaseSurvivesARestartAndTheRetention() {
        retainAWeek();
        CommitTimestamp first = fixture.mark(MAIN, 1);
        fixture.promote(MAIN, Optional.empty());
        CommitTimestamp second = fixture.mark(MAIN, 2);
        fixture.mark(MAIN, 3);
        for (int day = 0; day < 20; day++) {
            fixture.clock.advance(Duration.ofDays(1));
            fixture.store.collect();
        }
        fixture.restart();

        assertThat(fixture.seen()).isEqualTo("[[1]]");
        assertThat(fixture.ask(new ViewAddress.AtCommit(first)).rows()).hasSize(1);
        refused(Failure.HISTORY_GONE, () -> fixture.ask(new ViewAddress.AtCommit(second)));
    }

    @Test
    void graphWithoutWritesForLongerThanTheRetentionCanBeReleasedAndReadByItsCommit() {
        retainAWeek();
        CommitTimestamp commit = fixture.mark(MAIN, 1);
        for (int day = 0; day < 20; day++) {
            fixture.clock.advance(Duration.ofDays(1));
            fixture.store.collect();
        }

        assertThat(fixture.ask(new ViewAddress.AtCommit(commit)).rows()).hasSize(1);
        assertThat(fixture.promote(MAIN, Optional.of(commit)).commit()).isEqualTo(commit);
        fixture.mark(MAIN, 2);
        fixture.restart();
        assertThat(fixture.seen()).isEqualTo("[[1]]");
    }

    @Test
    void P5_commitWhoseCountsDifferFromThoseOfTheStoreIsNotReleased() {
        int type;
        try (var view = fixture.graph.view(ViewAddress.MAIN)) {
            type = view.schema().node("Mark").orElseThrow().number();
        }
        var keys = new BranchKeys(fixture.graph.id(), 0);
        fixture.store.transact(tx -> {
            tx.add(keys.count(type), 1);
            return type;
        });
        fixture.mark(MAIN, 1);

        HedgerowException corrupt =
                refused(Failure.CORRUPT, () -> fixture.promote(MAIN, Optional.empty()));

        assertThat(corrupt)
                .hasMessageContaining("1 nodes and relationships in memory, but 2 in the store");
        assertThat(fixture.queries.releases().find(fixture.graph, MAIN)).isEmpty();
    }

    @Test
    void emptyGraphCanBeReleased() {
        fixture.promote(MAIN, Optional.empty());
        fixture.mark(MAIN, 1);

        assertThat(fixture.seen()).isEqualTo("[]");
    }

    @Test
    void branchIsReleasedWithCommitsThatItInheritedAndNoOthers() {
        CommitTimestamp first = fixture.mark(MAIN, 1);
        fixture.graph.createBranch(CreateBranch.of("dev", "ann"));
        CommitTimestamp later = fixture.mark(MAIN, 2);
        fixture.mark("dev", 3);

        fixture.promote("dev", Optional.of(first));

        assertThat(fixture.ask(new ViewAddress.Head("dev")).rows()).hasToString("[[1]]");
        refused(Failure.COMMIT_NOT_FOUND, () -> fixture.promote("dev", Optional.of(later)));
    }

    @Test
    void releaseEndsWithItsBranch() {
        fixture.mark(MAIN, 1);
        var dev = CreateBranch.of("dev", "ann");
        fixture.graph.createBranch(dev);
        fixture.promote("dev", Optional.empty());
        fixture.graph.deleteBranch("dev");
        fixture.mark(MAIN, 2);
        fixture.graph.createBranch(dev);

        assertThat(fixture.ask(new ViewAddress.Head("dev")).rows()).hasSize(2);
        assertThat(fixture.queries.releases().find(fixture.graph, "dev")).isEmpty();
    }

    private void retainAWeek() {
        fixture.store.transact(tx -> {
            Store.Scope.find(tx, fixture.graph.keys())
                    .orElseThrow()
                    .retain(tx, Optional.of(Duration.ofDays(7)));
            return true;
        });
    }
}
