package dev.hedgerow.simulation.cells;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.CellCalls;
import dev.hedgerow.moves.MoveStatus;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.simulation.Scenarios;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.simulationruntime.SimulatedServer;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.testsupport.Mutant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Moves between cells, and a mutant for each of their protections. */
final class CellsTest {
    private static final String ANOMALY =
            "goes back|applied twice|is lost|read lacks|history is gone|wrong rows|no cell serves|does not end|two owners|a move fails";

    record Case(String name, Mutant mutant, String method, String failure) {
        Case(String name, String type, String before, String after) {
            this(name, new Mutant(type, before, after), "searchForAnAnomaly", ANOMALY);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static final List<Case> CASES =
            List.of(
                    new Case(
                            "seal in the sequencer",
                            "store.load.LoadClaims",
                            "fences.checkWrites(changes, records);",
                            ""),
                    new Case(
                            "ownership check of reads",
                            "moves.Departure",
                            "context.cargo().release(tx, graph, sealed.peer());",
                            ""),
                    new Case(
                            "one row for abort and release",
                            "moves.Departure",
                            "sealed = require(tx, State.SEALED)",
                            "sealed = row"),
                    new Case(
                            "no timeout at the destination",
                            "moves.Moves",
                            "status(row.peer(), row.root(), row.epoch()) instanceof MoveStatus.Aborted",
                            "true"),
                    new Case(
                            "epoch in messages",
                            "moves.MoveContext",
                            "row.epoch() == epoch",
                            "true"),
                    new Case(
                            "timestamps above the release",
                            new Mutant(
                                    "moves.Receiver", "context.transfers().raise(released);", ""),
                            "destinationWithASlowClockCommitsAfterTheLastReadOfTheSource",
                            "after the last read"),
                    new Case(
                            "timestamps of bulk loads",
                            "store.transfer.PageFormat",
                            "each.commit()",
                            "each.stamp()"),
                    new Case(
                            "bulk loads between passes",
                            "store.replica.ChangedKeys",
                            "unknownUpTo.isAfter(after)",
                            "after.value() == 0"),
                    new Case(
                            "protections copied",
                            "store.transfer.ReplicaTransfers",
                            "i < row.tuple(2).size()",
                            "i < 0"),
                    new Case(
                            "no collection during the import",
                            "store.transfer.ReplicaTransfers",
                            "forEach(tx::unprotect); Scopes.put(tx, uncollected(extent));",
                            "forEach(tx::unprotect);"),
                    new Case(
                            "horizon copied",
                            "store.transfer.ReplicaTransfers",
                            "horizon = row.stamp(1)",
                            "horizon = CommitTimestamp.ZERO"),
                    new Case(
                            "horizon known to readers",
                            "store.replica.Replica",
                            "Scopes.announce(own, horizon);",
                            ""),
                    new Case(
                            "protections by scope",
                            new Mutant(
                                    "store.version.ProtectedTimestamps",
                                    "decode(entry).keys().contains(read.keys())",
                                    "true"),
                            "protectionOfAnotherGraphDoesNotRevealAnExpiredCommit",
                            "to raise a throwable"),
                    new Case(
                            "idempotency tokens copied",
                            "store.Transfers",
                            ", IdempotencyTokens.withHomeIn(scope)",
                            ""),
                    new Case(
                            "state validated at the release",
                            "moves.Departure",
                            "!manifest(tx).equals(staged)",
                            "false"),
                    new Case(
                            "drop without tombstones",
                            "store.transfer.ReplicaTransfers",
                            "tx.erase(key, tx.stamp())",
                            "((TransactionAttempt) tx).edit(key, new VersionEdit.Insert(tx.stamp(), new byte[1]))"),
                    new Case(
                            "readers of a dropped copy",
                            new Mutant(
                                    "store.version.VersionedReader",
                                    "bulkLoadRegistry.fences().checkRead(key);",
                                    ""),
                            "earlierReaderOfADroppedCopyFails",
                            "to raise a throwable"),
                    new Case(
                            "drop after a backup",
                            new Mutant("moves.Moves", "context.cargo().mayDrop(row)", "true"),
                            "copyStaysUntilTheDestinationHasABackup",
                            "before the backup"),
                    new Case(
                            "erasure between passes",
                            new Mutant(
                                    "store.transfer.ExtentExport", "changed.isEdited()", "false"),
                            "erasureEndsAnExport",
                            "to raise a throwable"));

    @Test
    void movesSurviveACrashAfterEveryStep() {
        var crashed = EnumSet.noneOf(Moves.Step.class);
        var all = WorkloadStatistics.NONE;
        for (long seed = 0; seed < 200 && crashed.size() < Moves.Step.values().length; seed++) {
            all = all.plus(Scenarios.play(new CellsScenario(1, crashed::add), seed));
        }
        assertThat(crashed).containsExactly(Moves.Step.values());
        assertThat(all.recovered()).isGreaterThan(2 * all.plays());
        assertThat(all.refused()).isPositive();
    }

    @Test
    void movesSurviveTheFaultsOfAReplicatedCell() {
        assertThat(
                        LongStream.range(0, 3)
                                .map(seed -> Scenarios.play(new CellsScenario(3), seed).recovered())
                                .sum())
                .isPositive();
    }

    private static final Key ROW = TestCargo.SPACE.key(TestCargo.GRAPH, "row");
    private static final Transfers.Extent EXTENT = new TestCargo().extent(TestCargo.GRAPH);

    private static void withRow(Consumer<Store> test) {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            try (Store store =
                    Stores.open(
                            new MemoryDisk(world.outside().clock()).attach(), world.outside())) {
                store.transact(tx -> {
                    tx.put(ROW, Tuple.of(1));
                    return ROW;
                });
                test.accept(store);
            }
        });
    }

    @Test
    void earlierReaderOfADroppedCopyFails() {
        withRow(store -> {
            try (var reader = store.snapshot()) {
                store.transact(tx -> {
                    store.transfers().hide(tx, EXTENT);
                    return ROW;
                });
                store.transfers().drop(EXTENT).run(_ -> {});
                assertThatThrownBy(() -> reader.get(ROW)).hasMessageContaining("moved");
                assertThatThrownBy(() -> reader.slice(TestCargo.SCOPE, 1))
                        .hasMessageContaining("moved");
                assertThatThrownBy(
                                () -> reader.scan(TestCargo.SCOPE, 1, Reader.Direction.DESCENDING))
                        .hasMessageContaining("moved");
                try (var blocks = reader.blocks(TestCargo.SCOPE, 1024)) {
                    assertThatThrownBy(blocks::next).hasMessageContaining("moved");
                }
            }
        });
    }

    @Test
    void protectionOfAnotherGraphDoesNotRevealAnExpiredCommit() {
        withRow(store -> {
            CommitTimestamp expired = store.lastCommitted();
            KeyRange other = KeyRange.below(TestCargo.SPACE, Tuple.of("other"));
            store.transact(tx -> {
                Store.Scope.create(tx, TestCargo.SCOPE);
                tx.protect(TestCargo.SPACE.key("other", "fork"), other, expired);
                tx.put(ROW, Tuple.of(2));
                return ROW;
            });
            store.transact(tx -> {
                Store.Scope.find(tx, TestCargo.SCOPE).orElseThrow().dropHistory(tx);
                return ROW;
            });
            store.collect();
            assertThatThrownBy(() -> store.snapshot(TestCargo.SCOPE, expired).close())
                    .hasMessageContaining("no longer retained");
        });
    }

    @Test
    void erasureEndsAnExport() {
        withRow(store -> {
            try (var export = store.transfers().export(List.of(EXTENT))) {
                assertThat(export.pass(_ -> {})).isPositive();
                assertThat(export.pass(_ -> {})).isZero();
                store.transact(tx -> {
                    tx.erase(ROW, tx.stamp());
                    return ROW;
                });
                assertThatThrownBy(() -> export.pass(_ -> {})).hasMessageContaining("erasure");
            }
        });
    }

    /** Always the same seeds: new ones could all miss the schedule that exposes a mutant. */
    void searchForAnAnomaly() {
        for (long seed = 0; seed < 300; seed++) {
            Scenarios.play(new CellsScenario(1), seed);
        }
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void mutantFitsTheSource(Case each) throws IOException {
        assertThat(each.mutant().source()).contains(each.mutant().after());
    }

    @LongTier
    @ParameterizedTest
    @FieldSource("CASES")
    void mutantIsKilled(Case each, @TempDir Path folder) throws Exception {
        assertThat(
                        each.mutant()
                                .run(CellsTest.class, each.method(), folder)
                                .map(Throwable::toString)
                                .orElse("the test passes"))
                .containsPattern(each.failure());
    }

    /** Two cells without faults; the first has the graph. */
    private static final class Pair {
        final TestCargo cargo = new TestCargo();
        final List<Moves> cells = new ArrayList<>();
        final Store source;
        final Store destination;
        final MemoryDisk disk;
        final Clock clock;
        boolean isCut;

        Pair(SimulatedWorld world, Duration skew, Failpoints<Moves.Step> steps) {
            clock = world.outside().clock();
            disk = new MemoryDisk(clock);
            SimulatedServer far = world.server("far");
            far.jump(skew);
            source = Stores.open(new MemoryDisk(clock).attach(), world.outside());
            var settings =
                    new Moves.Settings(
                            Duration.ofSeconds(9),
                            Duration.ofSeconds(5),
                            Duration.ofSeconds(1),
                            () -> Long.MAX_VALUE,
                            steps);
            destination = Stores.open(disk.attach(), far.environment());
            for (Store store : List.of(source, destination)) {
                cells.add(
                        new Moves(
                                cells.size(),
                                store,
                                cargo,
                                new CellCalls() {
                                    final int self = cells.size();

                                    @Override
                                    public byte[] call(int cell, byte[] message) {
                                        if (isCut && cell != self) {
                                            throw HedgerowException.of(Failure.UNAVAILABLE);
                                        }
                                        return cells.get(cell).handle(message);
                                    }

                                    @Override
                                    public boolean isRemoved(int cell) {
                                        return isCut;
                                    }
                                },
                                settings,
                                world.outside()));
            }
            source.transact(tx -> {
                Store.Scope.create(tx, TestCargo.SCOPE);
                tx.put(TestCargo.OWNED, Tuple.of(0));
                return ROW;
            });
            write();
        }

        void write() {
            source.transact(tx -> {
                tx.put(ROW, Tuple.of(1));
                return ROW;
            });
        }

        MoveStatus move() {
            var _ = cells.getFirst().start(0, List.of(TestCargo.GRAPH), 1, 1);
            for (int second = 0; second < 20; second++) {
                clock.sleep(Duration.ofSeconds(1));
                cells.forEach(each -> each.settle(true));
            }
            return cells.getFirst().status(0, TestCargo.GRAPH, 1);
        }
    }

    @Test
    void copyStaysUntilTheDestinationHasABackup() {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            var pair = new Pair(world, Duration.ZERO, Failpoints.none());
            Iterable<Store.Version> copy =
                    pair.source.versions().scan(TestCargo.SCOPE, CommitTimestamp.MAX);
            pair.cargo.backedUp(false);
            assertThat(pair.move()).isEqualTo(new MoveStatus.Completed());
            assertThat(copy).as("before the backup").isNotEmpty();
            pair.cargo.backedUp(true);
            pair.move();
            assertThat(copy).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "STARTED, 0, DISK_FULL",
        "SEALED, 0, DISK_FULL",
        "DROPPED, 60, PRECONDITION_FAILED"
    })
    void fullDiskOrWrongClockLeavesTheGraphWritable(Moves.Step full, int skew, Failure expected) {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            var disks = new ArrayList<MemoryDisk>();
            var pair =
                    new Pair(
                            world,
                            Duration.ofSeconds(skew),
                            step -> disks.getFirst().low(step == full));
            disks.add(pair.disk);
            assertThat(pair.move()).extracting("failure").isEqualTo(expected);
            pair.write();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"PREPARED", "RELEASED"})
    void moveEndsWhenTheOtherCellIsRemoved(Moves.Step last) {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            var pairs = new ArrayList<Pair>();
            var pair =
                    new Pair(world, Duration.ZERO, step -> pairs.getFirst().isCut |= step == last);
            pairs.add(pair);
            pair.move();
            assertThat(pair.cells).noneMatch(each -> each.settle(true));
        });
    }

    @Test
    void destinationWithASlowClockCommitsAfterTheLastReadOfTheSource() {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            var pair = new Pair(world, Duration.ofSeconds(-8), Failpoints.none());
            // a commit of another graph, so that a read is newer than every version that moves
            pair.clock.sleep(Duration.ofSeconds(5));
            pair.source.transact(tx -> {
                tx.put(TestCargo.SPACE.key("other"), Tuple.of(1));
                return ROW;
            });
            CommitTimestamp read = pair.source.lastCommitted();
            var _ = pair.cells.getFirst().start(0, List.of(TestCargo.GRAPH), 1, 1);
            pair.clock.sleep(Duration.ofSeconds(1));
            assertThat(pair.cells.getFirst().status(0, TestCargo.GRAPH, 1))
                    .isEqualTo(new MoveStatus.Completed());
            pair.destination.transact(tx -> {
                tx.put(ROW, Tuple.of(2));
                return ROW;
            });
            assertThat(pair.destination.lastCommitted())
                    .as("after the last read")
                    .isGreaterThan(read);
        });
    }

    @Test
    void dropThatStopsAfterEachTransactionLeavesNoVersion() {
        withRow(store -> {
            store.transact(tx -> {
                for (int i = 0; i < 2_500; i++) {
                    tx.put(TestCargo.SPACE.key(TestCargo.GRAPH, i), Tuple.of());
                    tx.put(TestCargo.SPACE.key("notes", i), Tuple.of());
                }
                return ROW;
            });
            store.transact(tx -> {
                store.transfers().hide(tx, EXTENT);
                return ROW;
            });
            Transfers.Drop drop = store.transfers().drop(EXTENT);
            var calls = new AtomicInteger();
            for (int stops = 0; stops < 4; stops++) {
                assertThatThrownBy(() ->
                                drop.run(_ -> {
                                    if (calls.incrementAndGet() % 2 == 0) {
                                        throw HedgerowException.of(Failure.CANCELLED);
                                    }
                                }))
                        .isInstanceOf(HedgerowException.class);
            }
            drop.run(_ -> {});

            try (var export = store.transfers().export(List.of(EXTENT))) {
                assertThat(export.pass(_ -> {})).isZero();
            }
        });
    }
}
