package dev.hedgerow.query.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.query.admission.WriteTurns.WaitLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WriteTurnsTest {
    private static final Set<String> MEMBERS = Set.of("Member");

    private final Clock clock = Environment.system().clock();
    private final WriteTurns turns = new WriteTurns(clock);
    private final WriteTurns.Branch main =
            new WriteTurns.Branch(new Ids(Environment.system()).graph(), "main");
    private final WaitLimit patient =
            new WaitLimit(clock.deadline(Duration.ofMinutes(1)), () -> false);
    private final WaitLimit late = new WaitLimit(clock.deadline(Duration.ZERO), () -> false);

    private static Thread waiting(Runnable work) {
        Thread thread = Thread.ofPlatform().start(work);
        while (thread.getState() != Thread.State.TIMED_WAITING && thread.isAlive()) {
            Thread.onSpinWait();
        }
        return thread;
    }

    @Test
    void commitsRunBetweenTurnsAndTurnsInTheirOrder() throws InterruptedException {
        List<String> events = new CopyOnWriteArrayList<>();
        List<Thread> threads = new ArrayList<>();

        var _ =
                turns.inTurn(
                        main,
                        MEMBERS,
                        patient,
                        () -> {
                            threads.add(
                                    waiting(() ->
                                            turns.inTurn(
                                                    main,
                                                    MEMBERS,
                                                    patient,
                                                    () -> events.add("second"))));
                            threads.add(
                                    waiting(() ->
                                            turns.inTurn(
                                                    main,
                                                    MEMBERS,
                                                    patient,
                                                    () -> events.add("third"))));
                            threads.add(
                                    waiting(() ->
                                            turns.betweenTurns(
                                                    main,
                                                    MEMBERS,
                                                    patient,
                                                    () -> events.add("commit"))));
                            var _ =
                                    turns.betweenTurns(
                                            main,
                                            Set.of("Note"),
                                            patient,
                                            () -> events.add("other type"));
                            var draft = new WriteTurns.Branch(main.graph(), "draft");
                            var _ =
                                    turns.betweenTurns(
                                            draft,
                                            MEMBERS,
                                            patient,
                                            () -> events.add("other branch"));
                            return events.add("first");
                        });
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(events)
                .containsExactly(
                        "other type", "other branch", "first", "commit", "second", "third");
        assertThat(turns.size()).isZero();
    }

    @Test
    void deadlineEndsTheWaitForATurnButLetsACommitPass() {
        boolean committed =
                turns.inTurn(
                        main,
                        MEMBERS,
                        patient,
                        () -> {
                            assertFailure(Failure.DEADLINE_EXCEEDED, late);
                            assertFailure(
                                    Failure.CANCELLED,
                                    new WaitLimit(patient.deadline(), () -> true));
                            return turns.betweenTurns(main, MEMBERS, late, () -> true);
                        });

        assertThat(committed).isTrue();
        assertThat(turns.size()).isZero();
    }

    private void assertFailure(Failure failure, WaitLimit limit) {
        assertThatThrownBy(() -> turns.inTurn(main, MEMBERS, limit, () -> true))
                .isInstanceOfSatisfying(
                        HedgerowException.class, e -> assertThat(e.failure()).isEqualTo(failure));
    }
}
