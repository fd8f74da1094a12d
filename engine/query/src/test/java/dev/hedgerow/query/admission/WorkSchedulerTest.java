package dev.hedgerow.query.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WorkSchedulerTest {
    private static final long MIB = 1 << 20;

    private final Clock clock = Environment.system().clock();
    private final WorkScheduler scheduler =
            new WorkScheduler(
                    new Environment(
                            clock, Environment.system().threads(), Environment.system().random()),
                    1,
                    64 * MIB,
                    new SpillFiles(Optional.empty(), _ -> 0));

    private Deadline minute() {
        return clock.deadline(Duration.ofMinutes(1));
    }

    private static void fails(Failure failure, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        HedgerowException.class, e -> assertThat(e.failure()).isEqualTo(failure));
    }

    @Test
    void slotsGoRoundTheTokensAndThenRoundTheirGraphs() {
        assertThat(served(List.of("a1", "a1", "a2", "a3", "b1")))
                .containsExactly("a1", "b1", "a2", "a3", "a1");
        assertThat(scheduler.stalled()).isZero();
    }

    @Test
    void slotsGoRoundTheTenantsFirst() {
        assertThat(served(List.of("x/a1", "x/b1", "x/c1", "y/a1", "y/a2")))
                .containsExactly("x/a1", "y/a1", "x/b1", "y/a2", "x/c1");
    }

    /**
     * The order in which waiters run. The last character of a name is the graph, and the rest its
     * owner.
     */
    private List<String> served(List<String> names) {
        List<String> order = new CopyOnWriteArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ =
                    scheduler.run(
                            "first",
                            "",
                            minute(),
                            _ -> {
                                for (String name : names) {
                                    int before = scheduler.waiting();
                                    threads.execute(() ->
                                            scheduler.run(
                                                    name.substring(0, name.length() - 1),
                                                    name,
                                                    minute(),
                                                    _ -> order.add(name)));
                                    while (scheduler.waiting() == before) {
                                        Thread.onSpinWait();
                                    }
                                }
                                assertThat(scheduler.stalled()).isPositive();
                                return true;
                            });
        }

        return order;
    }

    @Test
    void loadWaitsForItsTurnWhileAQueryHasTheSlot() {
        var isDone = new AtomicBoolean();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ =
                    scheduler.run(
                            "a",
                            "",
                            minute(),
                            _ -> {
                                threads.execute(() ->
                                        scheduler.runBorrowing(
                                                new WorkScheduler.Job("b"),
                                                load -> {
                                                    while (!isDone.get()) {
                                                        load.checkpoint();
                                                    }
                                                    return true;
                                                }));
                                Deadline patience = clock.deadline(Duration.ofSeconds(30));
                                while (scheduler.waiting() == 0 && !patience.passed(clock)) {
                                    Thread.onSpinWait();
                                }
                                int waiting = scheduler.waiting();
                                isDone.set(true);
                                return assertThat(waiting).isOne();
                            });
        }
    }

    @Test
    void requestHoldsItsSlotOnlyUntilItWaits() {
        Supplier<Boolean> isFree =
                () ->
                        CompletableFuture.supplyAsync(
                                        () ->
                                                scheduler.run(
                                                        "b",
                                                        "",
                                                        clock.deadline(Duration.ZERO),
                                                        _ -> true),
                                        Thread::startVirtualThread)
                                .exceptionally(_ -> false)
                                .join();

        var _ =
                scheduler.runRequest(
                        "a",
                        account ->
                                account.bind(() -> {
                                    assertThat(isFree.get()).isFalse();
                                    clock.sleep(Duration.ZERO);
                                    return assertThat(isFree.get()).isTrue();
                                }));
    }

    @Test
    void requestDoesNotWaitForTheSlotOfItsOwnQuery() {
        boolean hasEnded =
                scheduler.runRequest(
                        "a", request -> scheduler.run("a", "", minute(), _ -> compute(request)));

        assertThat(hasEnded).isTrue();
    }

    @Test
    void callerWhoseRequestsNeverYieldWaitsWhileOthersAreAdmitted() {
        var slots = new QuerySlots(clock, 1);
        // This thread is running, so its loans count as work without checkpoints.
        QuerySlots.Loan first = slots.admit("x/a", minute());
        var _ = slots.admit("x/a", minute());

        fails(
                Failure.DEADLINE_EXCEEDED,
                () -> slots.admit("x/a", clock.deadline(Duration.ofMillis(200))));
        slots.giveBack(slots.admit("x/b", minute()));
        slots.giveBack(slots.admit("y/a", minute()));
        slots.giveBack(first);
        slots.giveBack(slots.admit("x/a", minute()));
    }

    /** Passes checkpoints for longer than a time slice. */
    private boolean compute(ResourceAccount account) {
        for (Deadline end = clock.deadline(Duration.ofMillis(25)); !end.passed(clock); ) {
            account.checkpoint();
        }
        return true;
    }

    @Test
    void slotOfALoadThatBlocksIsRetaken() {
        var _ =
                scheduler.runBorrowing(
                        new WorkScheduler.Job("a"),
                        load -> {
                            var _ = compute(load);
                            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                                return CompletableFuture.supplyAsync(
                                                () -> scheduler.run("b", "", minute(), _ -> true),
                                                threads)
                                        .join();
                            }
                        });
        assertOneSlot();
    }

    @Test
    void loadOfAnImportUsesTheSlotOfTheImport() {
        boolean hasEnded =
                scheduler.run(
                        "a",
                        "",
                        minute(),
                        _ -> scheduler.runBorrowing(new WorkScheduler.Job("a"), this::compute));
        assertThat(hasEnded).isTrue();
    }

    @Test
    void workThatWaitsUntilItsDeadlineLeavesTheQueue() {
        assertOneSlot();
    }

    /** Work waits until its deadline while other work has the slot, and gets it afterwards. */
    private void assertOneSlot() {
        var _ =
                scheduler.run(
                        "a",
                        "",
                        minute(),
                        _ -> {
                            fails(
                                    Failure.DEADLINE_EXCEEDED,
                                    () ->
                                            scheduler.run(
                                                    "b",
                                                    "",
                                                    clock.deadline(Duration.ofMillis(20)),
                                                    _ -> "never"));
                            return true;
                        });

        assertThat(scheduler.waiting()).isZero();
        assertThat(scheduler.<String>run("b", "", minute(), _ -> "later")).isEqualTo("later");
    }

    private void holding(String owner, long bytes, Runnable meanwhile) {
        var _ =
                scheduler.runBorrowing(
                        new WorkScheduler.Job(owner),
                        account -> {
                            account.reserve(bytes);
                            meanwhile.run();
                            return true;
                        });
    }

    @Test
    void twoGreedyTokensLeaveMemoryForASmallQuery() {
        fails(Failure.LIMIT_EXCEEDED, () -> holding("a", 33 * MIB, () -> {}));
        holding(
                "a",
                32 * MIB,
                () -> {
                    fails(Failure.OVERLOADED, () -> holding("a", MIB, () -> {}));
                    fails(Failure.OVERLOADED, () -> holding("b", 32 * MIB, () -> {}));
                    holding("b", 24 * MIB, () -> holding("c", 3 * MIB, () -> {}));
                });

        assertThat(scheduler.used()).isZero();
    }

    @Test
    void oneOfTheRequestsThatGrowTogetherGetsItsMemory() {
        var hasBegun = new CyclicBarrier(2);
        var results = new CopyOnWriteArrayList<String>();
        Function<ResourceAccount, Boolean> work =
                account -> {
                    account.reserve(14 * MIB);
                    assertThatCode(hasBegun::await).doesNotThrowAnyException();
                    try {
                        account.reserve(14 * MIB);
                        return results.add("done");
                    } catch (HedgerowException e) {
                        // as long as it takes to unwind, it keeps its memory
                        clock.sleep(Duration.ofMillis(50));
                        return results.add(e.failure().name());
                    }
                };
        Callable<Boolean> request =
                () ->
                        scheduler.runBorrowing(
                                new WorkScheduler.Job("a"),
                                _ -> scheduler.runBorrowing(new WorkScheduler.Job("a"), work));

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ = threads.submit(request);
            var _ = threads.submit(request);
        }

        assertThat(results).containsExactly("OVERLOADED", "done");
    }

    @Test
    void onlyLongWorkGetsAHelperAndOnlyOnAnIdleCpu() {
        var two =
                new WorkScheduler(
                        new Environment(
                                clock,
                                Environment.system().threads(),
                                Environment.system().random()),
                        2,
                        64 * MIB,
                        new SpillFiles(Optional.empty(), _ -> 0));
        var release = new CompletableFuture<Boolean>();
        Consumer<ResourceAccount> helper =
                own -> {
                    own.reserve(MIB);
                    release.join();
                };
        var _ =
                two.run(
                        "a",
                        "",
                        minute(),
                        account -> {
                            assertThat(account.fork(helper)).isFalse();
                            while (!account.fork(helper)) {
                                account.checkpoint();
                            }
                            assertThat(account.fork(helper)).isFalse();
                            while (two.used() == 0) {
                                account.checkpoint();
                            }
                            return release.complete(true);
                        });
        while (two.used() > 0) {
            Thread.onSpinWait();
        }
        // both slots are free again
        boolean nested = two.run("a", "", minute(), _ -> two.run("b", "", minute(), _ -> true));
        assertThat(nested).isTrue();
        assertThat(two.helpers()).isEqualTo(1);
    }
}
