package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.database.host.CheckedMerges;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.Program;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two doctors are on duty, and each takes leave on a branch. One of them must stay. */
@Timeout(120)
final class MergeChecksTest {
    private static final String ON_DUTY = "MATCH (d:Doctor {duty: true}) RETURN count(d) AS n";
    private static final String LEAVE = "MATCH (d:Doctor {id: %d}) SET d.duty = false";
    private static final MergeOptions PLAIN = MergeOptions.DEFAULT;

    @TempDir Path directory;
    private Database db;
    private Session main;

    @BeforeEach
    void createBranches() {
        db = Database.open(directory);
        main = db.createGraph("rota");
        main.run("CREATE (:Doctor {id: 1, duty: true}), (:Doctor {id: 2, duty: true})");
        main.createBranch("leave1").run(LEAVE.formatted(1));
        main.createBranch("leave2").run(LEAVE.formatted(2));
    }

    @AfterEach
    void close() {
        db.close();
    }

    private void addCheck() {
        var check =
                new SavedQuery(
                        "staffed",
                        SavedQuery.Kind.CHECK,
                        Cypher.Language.CYPHER,
                        "MATCH (d:Doctor {duty: true}) WITH count(d) AS n WHERE n = 0 RETURN n",
                        new SavedQuery.Parameters(Map.of(), Map.of()),
                        Optional.empty(),
                        CommitTimestamp.ZERO);
        var write =
                new WriteRequest(
                        "main",
                        List.of(GraphQueries.upsert(check)),
                        Optional.empty(),
                        "",
                        "ann",
                        Optional.empty());
        var _ = main.graph().write(CommitPolicy.TRUSTED, write).orThrow();
    }

    private String head(String branch) {
        return main.graph().head(branch).toString();
    }

    private void assertOnDuty(long doctors) {
        assertThat(main.run(ON_DUTY).single().get("n")).isEqualTo(doctors);
    }

    private void assertRefused(ThrowingCallable merge) {
        assertThatThrownBy(merge).hasMessageContaining("fails staffed");
        assertOnDuty(1);
    }

    @Test
    void mergeAndCherryPickNeedAReasonToBreakACheck() {
        addCheck();
        assertThat(main.merge("leave1")).isInstanceOf(MergeOutcome.Merged.class);

        assertThatThrownBy(() -> main.merge("leave2"))
                .isInstanceOfSatisfying(
                        DatabaseException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.CHECK_FAILED));
        assertRefused(() -> main.cherryPick(head("leave2"), PLAIN));
        assertRefused(() -> main.run("CALL hedgerow.merge('leave2')"));

        assertThat(main.merge("leave2", PLAIN.reason("closed today")))
                .isInstanceOf(MergeOutcome.Merged.class);
        assertOnDuty(0);
        assertThat(main.graph().log("main", Optional.empty(), 1).getFirst().message())
                .contains("Reason: closed today");
        assertThat(main.merge("leave2")).isInstanceOf(MergeOutcome.UpToDate.class);
    }

    @Test
    void revertOfACommitNeedsAReasonToBreakACheck() {
        addCheck();
        main.run("CREATE (:Doctor {id: 3, duty: true})");
        String hired = head("main");
        main.merge("leave1");
        main.merge("leave2");

        assertRefused(() -> main.revert(hired, PLAIN));
        assertRefused(() -> main.run("CALL hedgerow.revert('%s')".formatted(hired)));

        main.run("CALL hedgerow.revert('%s', {reason: 'never came'})".formatted(hired));
        assertOnDuty(0);
    }

    @Test
    void unprotectedBranchRunsNoChecks() {
        addCheck();
        main.merge("leave1");

        assertThat(main.createBranch("draft").merge("leave2"))
                .isInstanceOf(MergeOutcome.Merged.class);
    }

    @Test
    void conflictsComeBeforeChecksWhichSeeTheResolutions() {
        addCheck();
        main.run("MATCH (d:Doctor {id: 1}) SET d.duty = false");
        main.run("MATCH (d:Doctor {id: 2}) SET d.duty = 'on call'");
        assertThat(main.merge("leave2")).isInstanceOf(MergeOutcome.Conflicts.class);

        assertThatThrownBy(() -> main.merge("leave2", PLAIN.resolveAll(Conflict.Side.THEIRS)))
                .hasMessageContaining("fails staffed");
    }

    @Test
    void repeatedMergeIsAnsweredAlthoughTheCheckFailsNow() {
        addCheck();
        main.merge("leave1", PLAIN.idempotencyKey("once"));
        db.session("rota@leave1").run(LEAVE.formatted(2));

        assertThat(main.merge("leave1", PLAIN.idempotencyKey("once")))
                .isInstanceOfSatisfying(
                        MergeOutcome.Merged.class,
                        merged -> assertThat(merged.replayed()).isTrue());
    }

    @Test
    void checksRunAgainIfMainMovesBeforeTheCommit() {
        addCheck();

        assertRefused(() -> mergeOvertakenBy(() -> main.run(LEAVE.formatted(1))));
    }

    @Test
    void firstCheckThatArrivesBeforeTheCommitRuns() {
        main.merge("leave1");

        assertRefused(() -> mergeOvertakenBy(this::addCheck));
    }

    /** The write commits while the transaction of the merge is open. */
    private void mergeOvertakenBy(Runnable write) {
        var isFirst = new AtomicBoolean(true);
        var policy =
                CommitPolicy.of(_ -> {
                    if (isFirst.getAndSet(false)) {
                        CompletableFuture.runAsync(write, Thread::startVirtualThread).join();
                    }
                });
        Program program = db.program();
        var request = MergeRequest.of("leave2", "main", "ann");
        var _ =
                program.engine()
                        .merges()
                        .merge(
                                policy,
                                program.origin(),
                                program.account(),
                                main.graph(),
                                request,
                                CheckedMerges.Gate.ofProgram(request, ""),
                                _ -> {});
    }

    @Test
    void revertToAnEarlierStateKeepsANewerCheckUnlessAsked() {
        String before = head("main");
        addCheck();
        main.run(LEAVE.formatted(1));

        main.revertTo(before);
        assertOnDuty(2);
        assertThat(GraphQueries.all(main.graph(), main.graph().head("main"))).hasSize(1);

        main.revertWithChecksTo(before);
        assertThat(GraphQueries.all(main.graph(), main.graph().head("main"))).isEmpty();
    }
}
