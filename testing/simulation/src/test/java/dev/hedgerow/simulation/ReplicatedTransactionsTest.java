package dev.hedgerow.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.WouldBlockException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Transactions on several servers of a simulated cluster, without random faults. */
final class ReplicatedTransactionsTest {
    private static final Subspace ROWS = new Subspace(100, "rows");
    private static final int SEEDS = 3;

    /** A running cluster. */
    private record Nodes(ClusterMachine machine, List<Store> stores, Environment environment) {
        Store leader() {
            return stores.stream()
                    .filter(store -> store.leadership().leads())
                    .findFirst()
                    .orElseThrow();
        }

        Store follower() {
            return stores.stream()
                    .filter(store -> !store.leadership().leads())
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void play(Consumer<Nodes> test) {
        for (long seed = 0; seed < SEEDS; seed++) {
            var world = new SimulatedWorld(seed);
            var machine = new ClusterMachine(world, 3, StoreOptions.DEFAULT);
            world.play(() -> {
                List<Store> stores = machine.start();
                stores.forEach(store -> increment(store, "first"));
                test.accept(new Nodes(machine, stores, world.outside()));
            });
        }
    }

    private static long increment(Transaction tx, String row) {
        long next = tx.get(ROWS.key(row)).map(entry -> entry.tuple().number(0)).orElse(0L) + 1;
        tx.put(ROWS.key(row), Tuple.of(next));
        return next;
    }

    private static void increment(Store store, String row) {
        var _ =
                store.transact(
                        TransactionOptions.DEFAULT.withTimeout(TransactionOptions.TIMEOUT_MAX),
                        tx -> increment(tx, row));
    }

    @Test
    void followerCommitsToARowThatTheLeaderChangesAllTheTime() {
        play(servers -> {
            var isDone = new AtomicBoolean();
            Task<?> writer =
                    Task.start(
                            servers.environment.threads(),
                            "writer",
                            () -> {
                                while (!isDone.get()) {
                                    increment(servers.leader(), "hot");
                                }
                            });
            for (int i = 0; i < 20; i++) {
                increment(servers.follower(), "hot");
            }
            isDone.set(true);
            writer.await();
        });
    }

    @Test
    void clientsOfOneFollowerTakeTurnsAtARow() {
        play(servers -> {
            Store follower = servers.follower();
            var clients = new ArrayList<Task<?>>();
            for (int i = 0; i < 12; i++) {
                int client = i;
                clients.add(
                        Task.start(
                                servers.environment.threads(),
                                "client",
                                () -> incrementTenTimes(follower, client)));
            }
            clients.forEach(Task::await);
            long next = follower.transact(tx -> increment(tx, "hot"));
            assertThat(next).isEqualTo(121);
        });
    }

    /** Clients differ in how their transactions begin. None needs more than a few attempts. */
    private static void incrementTenTimes(Store store, int client) {
        TransactionOptions few = TransactionOptions.DEFAULT.withAttempts(6);
        for (int i = 0; i < 10; i++) {
            if (client % 3 != 0 || !incrementsAsync(store)) {
                var _ =
                        store.transact(
                                client % 3 == 1 ? few : few.withCheckedReads(),
                                tx -> increment(tx, "hot"));
            }
        }
    }

    private static boolean incrementsAsync(Store store) {
        var outcome = new CompletableFuture<Store.AsyncOutcome<Long>>();
        try {
            store.transactAsync(tx -> increment(tx, "hot"), outcome::complete);
        } catch (WouldBlockException _) {
            return false;
        }
        return outcome.join() instanceof Store.AsyncOutcome.Committed<Long>;
    }

    @Test
    void nestedTransactionWaitsForOneTurnAtMost() {
        nestDuringATurn(TransactionOptions.DEFAULT.withTimeout(TransactionOptions.TIMEOUT_MAX));
    }

    @Test
    void transactionStopsWaitingForItsTurnBeforeItsDeadline() {
        nestDuringATurn(TransactionOptions.DEFAULT.withTimeout(Duration.ofMillis(400)));
    }

    @Test
    void lastAttemptDoesNotGiveWay() {
        nestDuringATurn(TransactionOptions.DEFAULT.withAttempts(1));
    }

    /** The outer transaction loses to inner ones, and has the turn during the fourth. */
    private static void nestDuringATurn(TransactionOptions inner) {
        play(servers -> {
            Store store = servers.follower();
            long last =
                    store.transact(outer -> {
                        long next = increment(outer, "hot");
                        if (next <= 4) {
                            var _ = store.transact(inner, tx -> increment(tx, "hot"));
                        }
                        return next;
                    });
            assertThat(last).isEqualTo(5);
        });
    }

    @Test
    void commitOfAnotherRowCausesNoConflictOnAFollower() {
        play(servers -> {
            Function<Transaction, Long> overlapping =
                    tx -> {
                        increment(servers.leader(), "other");
                        return increment(tx, "own");
                    };
            assertThat(
                            servers.follower()
                                    .transact(
                                            TransactionOptions.DEFAULT.withAttempts(1), overlapping)
                                    .committed()
                                    .value())
                    .isEqualTo(1);
        });
    }

    @Test
    void nextLeaderKeepsTheClaimOfABulkLoad() {
        play(servers -> {
            Store follower = servers.follower();
            var _ = follower.bulkLoad(List.of(KeyRange.all(ROWS)));
            servers.machine.crash(servers.stores.indexOf(servers.leader()));

            assertThatThrownBy(() -> increment(follower, "row"))
                    .hasMessageContaining("bulk load is writing");
        });
    }

    @Test
    void K13_transactionWithoutALeaderEndsAtItsOwnDeadline() {
        play(servers -> {
            Store alone = servers.follower();
            servers.stores.stream()
                    .filter(store -> !store.equals(alone))
                    .forEach(store -> servers.machine.crash(servers.stores.indexOf(store)));
            TransactionOptions options = TransactionOptions.DEFAULT.withCheckedReads();
            Clock clock = servers.environment.clock();
            var _ =
                    Task.call(
                            servers.environment.threads(),
                            "patient",
                            () ->
                                    alone.transact(
                                            options.withTimeout(TransactionOptions.TIMEOUT_MAX),
                                            tx -> increment(tx, "patient")));
            clock.sleep(Duration.ofSeconds(2));
            Deadline end = clock.deadline(options.timeout().plusSeconds(1));

            assertThatThrownBy(() -> alone.transact(options, tx -> increment(tx, "row")))
                    .isInstanceOf(HedgerowException.class);
            assertThat(end.passed(clock)).as("its deadline has passed").isFalse();
        });
    }
}
