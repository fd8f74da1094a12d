package dev.hedgerow.query.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.query.admission.WriteGroups.Participant;
import dev.hedgerow.query.admission.WriteTurns.Branch;
import dev.hedgerow.query.admission.WriteTurns.WaitLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Time stands still unless a test moves it, so no turn is too long by chance. */
@Timeout(60)
final class WriteGroupsTest {
    private static final Branch MAIN = new Branch(new GraphId("gr_" + "0".repeat(26)), "main");

    private final Clock system = Environment.system().clock();
    private final AtomicLong nanos = new AtomicLong();
    private final Clock clock =
            new Clock() {
                @Override
                public long nanos() {
                    return nanos.get();
                }

                @Override
                public Instant instant() {
                    return system.instant();
                }

                @Override
                public void sleep(Duration duration) {
                    system.sleep(duration);
                }

                @Override
                public boolean await(Lock lock, Condition condition, Duration max) {
                    return system.await(lock, condition, Duration.ofMillis(1));
                }
            };
    private final WriteGroups groups = new WriteGroups(clock, () -> true);
    private final WaitLimit patient =
            new WaitLimit(clock.deadline(Duration.ofHours(1)), () -> false);
    private final List<Integer> submitted = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void close() {
        threads.shutdownNow();
    }

    /** Returns when the statement waits. */
    private Future<Participant> queued(WaitLimit limit) {
        int before = groups.waiting();
        Future<Participant> participant = threads.submit(() -> groups.join(MAIN, limit));
        while (groups.waiting() == before) {
            assertThat(participant).isNotDone();
            system.sleep(Duration.ofNanos(100_000));
        }
        return participant;
    }

    private List<Future<Participant>> queued(int statements) {
        return Stream.generate(() -> queued(patient))
                .limit(statements)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private void submit(Participant participant, int number) {
        participant.submit(() -> submitted.add(number));
    }

    @Test
    void statementWithoutCompanyNeverWaits() {
        Participant other = groups.join(new Branch(MAIN.graph(), "other"), patient);
        for (int number = 0; number < 3; number++) {
            Participant participant = groups.join(MAIN, patient);
            submit(participant, number);

            assertThat(submitted).hasSize(number + 1);
            assertThat(participant.isShared()).isFalse();
        }
        other.close();
    }

    @Test
    void thoseWhoWaitRunInOrderAndAreSubmittedTogether() throws Exception {
        Participant first = groups.join(MAIN, patient);
        List<Future<Participant>> group = queued(3);
        submit(first, 0);
        assertThat(submitted).containsExactly(0);
        List<Future<Participant>> later = queued(1);

        submit(group.get(0).get(), 1);
        assertThat(group.get(2)).isNotDone();
        group.get(1).get().close();
        assertThat(submitted).containsExactly(0);
        submit(group.get(2).get(), 3);

        assertThat(submitted).containsExactly(0, 1, 3);
        assertThat(later.getFirst().get().isShared()).isTrue();
    }

    @Test
    void groupHasALimit() throws Exception {
        Participant first = groups.join(MAIN, patient);
        List<Future<Participant>> all = queued(WriteGroups.GROUP_MAX + 5);
        first.close();

        for (int number = 0; number < WriteGroups.GROUP_MAX; number++) {
            assertThat(submitted).isEmpty();
            submit(all.get(number).get(), number);
        }

        assertThat(submitted).hasSize(WriteGroups.GROUP_MAX);
    }

    @Test
    void nothingIsHeldBackForALastStatementThatNobodyWatches() throws Exception {
        Participant first = groups.join(MAIN, patient);
        List<Future<Participant>> group = queued(2);
        first.close();

        submit(group.getFirst().get(), 1);

        assertThat(submitted).containsExactly(1);
    }

    @Test
    void slowStatementHoldsUpNeitherTheSubmissionsNorTheQueue() throws Exception {
        Participant first = groups.join(MAIN, patient);
        List<Future<Participant>> group = queued(4);
        first.close();
        submit(group.get(0).get(), 0);
        Participant slow = group.get(1).get();

        nanos.addAndGet(WriteGroups.TURN_MAX.toNanos());
        List<Participant> others = List.of(group.get(2).get(), group.get(3).get());
        assertThat(submitted).containsExactly(0);

        Participant newcomer = groups.join(MAIN, patient);
        Future<Participant> behind = queued(patient);
        submit(others.getLast(), 3);
        submit(slow, 1);
        assertThat(submitted).containsExactly(0, 3, 1);
        assertThat(behind).isNotDone();
        newcomer.close();
        behind.get().close();
    }

    @Test
    void cancelledWaiterLeavesNoSubmissionBehind() throws Exception {
        var isCancelled = new AtomicBoolean();
        Participant first = groups.join(MAIN, patient);
        List<Future<Participant>> group = queued(2);
        Future<Participant> last = queued(new WaitLimit(patient.deadline(), isCancelled::get));
        first.close();
        submit(group.getFirst().get(), 0);
        assertThat(submitted).isEmpty();

        isCancelled.set(true);
        last.get().close();

        assertThat(submitted).containsExactly(0);
        assertThat(groups.waiting()).isZero();
    }

    @Test
    void disabledGroupsLetAllRunAtOnce() {
        var disabled = new WriteGroups(clock, () -> false);
        Participant first = disabled.join(MAIN, patient);

        submit(disabled.join(MAIN, patient), 1);

        assertThat(submitted).containsExactly(1);
        first.close();
    }
}
