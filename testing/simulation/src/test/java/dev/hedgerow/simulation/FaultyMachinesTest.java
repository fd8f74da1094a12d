package dev.hedgerow.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.StoreOptions.SharedRetention;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Wrong clocks, different settings and a hanging disk, in simulated time. */
final class FaultyMachinesTest {

    private static final Key ROW = new Subspace(100, "rows").key(1);
    private static final Duration CLOSE = Duration.ofMinutes(1);
    private static final int SEEDS = 4;

    private static CommitTimestamp write(Store store) {
        return store.transact(
                        TransactionOptions.DEFAULT.withTimeout(TransactionOptions.TIMEOUT_MAX),
                        tx -> {
                            tx.put(ROW, Tuple.of(1));
                            return ROW;
                        })
                .stamp();
    }

    @ParameterizedTest
    @CsvSource({"40, true", "40, false", "-40, true", "-40, false"})
    void oneWrongClockAtTheStartDoesNotMoveTheTimeOfACluster(int days, boolean isThirdDown) {
        int led = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            led += startWithWrongClock(seed, Duration.ofDays(days), isThirdDown) ? 1 : 0;
        }
        assertThat(led).as("seeds in which the wrong clock leads").isPositive();
    }

    private static boolean startWithWrongClock(long seed, Duration error, boolean isThirdDown) {
        var world = new SimulatedWorld(seed);
        var machine = new ClusterMachine(world, 3, StoreOptions.DEFAULT);
        Clock truth = world.outside().clock();
        var leads = new AtomicBoolean();
        world.play(() -> {
            var _ = write(machine.start().getFirst());
            machine.cluster().servers().getFirst().machine().jump(error);
            List<Store> stores = machine.runWithoutFaults((_, _, _) -> {});
            if (isThirdDown) {
                machine.crash(2);
            }
            // the second round comes after the time for which one clock can be ahead
            for (Duration pause : List.of(Duration.ZERO, Duration.ofMinutes(11))) {
                truth.sleep(pause);
                for (Store store : stores.subList(0, 2)) {
                    assertThat(List.of(write(store).instant(), store.time()))
                            .as("seed %d", seed)
                            .allSatisfy(time ->
                                    assertThat(Duration.between(time, truth.instant()).abs())
                                            .isLessThan(CLOSE));
                    assertThat(store.expiryTime()).isBefore(truth.instant().plus(CLOSE));
                }
                if (!leads.get() && !stores.getFirst().leadership().leads()) {
                    break;
                }
                leads.set(true);
            }
        });
        return leads.get();
    }

    @Test
    void allMembersDelayExpiryAfterALongPause() {
        var world = new SimulatedWorld(1);
        var machine = new ClusterMachine(world, 3, StoreOptions.DEFAULT);
        world.play(() -> {
            Instant before = write(machine.start().getFirst()).instant();
            machine.cluster()
                    .servers()
                    .forEach(server -> server.machine().jump(Duration.ofDays(3)));
            for (Store store : machine.runWithoutFaults((_, _, _) -> {})) {
                assertThat(write(store).instant()).isAfter(before.plus(Duration.ofDays(2)));
                assertThat(store.expiryTime()).isBefore(before.plus(CLOSE));
            }
        });
    }

    @Test
    void retentionOfTheClusterOverridesThatOfItsLeader() {
        var world = new SimulatedWorld(1);
        var options =
                StoreOptions.DEFAULT
                        .withRetention(Duration.ofSeconds(5))
                        .withPace(Duration.ofSeconds(1));
        var machine = new ClusterMachine(world, 3, options);
        world.play(() -> {
            Store store = machine.start().getFirst();
            CommitTimestamp old = setRetention(store, Duration.ofHours(1));
            world.outside().clock().sleep(Duration.ofSeconds(20));
            assertThat(store.oldestReadable()).isLessThan(old);

            var _ = setRetention(store, Duration.ofSeconds(5));
            world.outside().clock().sleep(Duration.ofSeconds(20));
            assertThat(store.oldestReadable()).isGreaterThan(old);
        });
    }

    private static CommitTimestamp setRetention(Store store, Duration retention) {
        return store.transact(
                        TransactionOptions.DEFAULT,
                        tx -> {
                            SharedRetention.write(tx, retention);
                            return retention;
                        })
                .stamp();
    }

    @Test
    void writesReturnWithinTenSecondsWhileTheDiskHangs() {
        var world = new SimulatedWorld(1);
        Environment environment = world.outside();
        Clock clock = environment.clock();
        world.play(() -> {
            var disk = new MemoryDisk(clock);
            try (Store store = Stores.open(disk.attach(), environment)) {
                var _ = write(store);
                disk.latency(Duration.ofDays(1));
                Deadline limit = clock.deadline(Duration.ofSeconds(10));
                Task<Failure> inFlight =
                        Task.call(environment.threads(), "first", () -> failureOf(store));
                clock.sleep(Duration.ofSeconds(1));

                assertThat(failureOf(store)).as("queued").isEqualTo(Failure.NOT_READY);
                assertThat(inFlight.await()).isEqualTo(Failure.OUTCOME_UNKNOWN);
                assertThat(failureOf(store)).as("later").isEqualTo(Failure.NOT_READY);
                assertThat(limit.passed(clock)).isFalse();
                assertThat(store.writeFailure().map(HedgerowException::failure))
                        .contains(Failure.NOT_READY);

                disk.latency(Duration.ZERO);
                clock.sleep(Duration.ofDays(2));
                assertThat(store.writeFailure()).isEmpty();
                var _ = write(store);
            }
        });
    }

    private static Failure failureOf(Store store) {
        try {
            throw new AssertionError("committed at " + write(store));
        } catch (HedgerowException e) {
            return e.failure();
        }
    }

    @Test
    void storeThatCannotWriteSaysWhy() {
        var disk = new MemoryDisk(Environment.system().clock());
        try (Store store = Stores.open(disk.attach(), Environment.system())) {
            assertThat(store.writeFailure()).isEmpty();
            disk.low(true);
            assertThat(store.writeFailure().map(HedgerowException::failure))
                    .contains(Failure.DISK_FULL);
            disk.low(false);
            disk.failing(true);
            assertThat(failureOf(store)).isEqualTo(Failure.OUTCOME_UNKNOWN);
            assertThat(store.writeFailure().map(HedgerowException::failure))
                    .contains(Failure.UNAVAILABLE);
        }
    }
}
