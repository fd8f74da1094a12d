package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.commit.Change;
import dev.hedgerow.store.commit.OldestWork;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Sequencer;
import dev.hedgerow.store.log.LocalLog;
import dev.hedgerow.store.replica.Replica;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verdicts of transactions whose log entry fails. */
@Timeout(300)
final class FailedEntryTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final Key KEY = SPACE.key("key");
    private static final StoreOptions QUIET = StoreOptions.DEFAULT;

    private final Environment environment = Environment.system();
    private final MemoryDisk disk = new MemoryDisk(environment.clock());

    private static String put(Transaction tx, Key key, String value) {
        tx.get(key);
        tx.put(key, Tuple.of(value));
        return value;
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The second transaction is rejected before the entry of the first one fails. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void transactionHasOneVerdictWhenItsEntryFails(boolean full) {
        try (var store = Stores.open(disk.attach(), environment, QUIET)) {
            store.transact(tx -> put(tx, KEY, "old"));
            var busy = new CountDownLatch(1);
            var release = new CountDownLatch(1);
            // blocks the sequencer, so that the next two transactions are in one entry
            store.transactAsync(
                    tx -> put(tx, SPACE.key("other"), "other"),
                    _ -> {
                        busy.countDown();
                        await(release);
                    });
            await(busy);
            List<String> verdicts = Collections.synchronizedList(new ArrayList<>());
            var decided = new CountDownLatch(2);
            store.transactAsync(tx -> put(tx, KEY, "first"), record("first", verdicts, decided));
            store.transactAsync(tx -> put(tx, KEY, "second"), record("second", verdicts, decided));
            disk.full(full);
            disk.failing(!full);
            release.countDown();
            await(decided);
            disk.full(false);
            disk.failing(false);
            if (full) {
                // a later entry shows that the sequencer has finished the failed one
                store.transact(tx -> put(tx, SPACE.key("last"), "last"));
            }
            assertThat(verdicts).containsExactlyInAnyOrder("first Failed", "second Refused");
        }
    }

    private static Consumer<Store.AsyncOutcome<String>> record(
            String name, List<String> verdicts, CountDownLatch decided) {
        return verdict -> {
            verdicts.add(name + " " + verdict.getClass().getSimpleName());
            decided.countDown();
        };
    }

    @Test
    void keyOfAFailedEntryCanBeWrittenWhenTheDiskHasRoomAgain() {
        try (var store = Stores.open(disk.attach(), environment, QUIET)) {
            store.transact(tx -> put(tx, KEY, "old"));
            disk.full(true);
            assertThatThrownBy(() -> store.transact(tx -> put(tx, KEY, "lost")))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.OUTCOME_UNKNOWN));
            disk.full(false);
            assertThat(store.<String>transact(tx -> put(tx, KEY, "new"))).isEqualTo("new");
        }
    }

    /** The entry in doubt was written, and reading its changes fails. */
    @Test
    void waitingTransactionGetsAVerdictWhenTheSequencerFails() {
        var unreadable = new AtomicBoolean();
        var replica = new Replica(unreadable(disk.attach(), unreadable), environment.clock(), 0);
        var log = new LocalLog(replica, environment.clock());
        var sequencer =
                new Sequencer(
                        log,
                        replica,
                        new OldestWork(visible -> visible, CommitTimestamp.ZERO),
                        environment);
        sequencer.start();
        disk.full(true);
        // of two writes to a full disk, the second one succeeds
        assertThat(failure(sequencer)).isEqualTo(Failure.OUTCOME_UNKNOWN);
        disk.full(false);
        assertThat(failure(sequencer)).isNull();
        disk.full(true);
        assertThat(failure(sequencer)).isEqualTo(Failure.OUTCOME_UNKNOWN);
        disk.full(false);
        unreadable.set(true);
        assertThat(failure(sequencer)).isEqualTo(Failure.OUTCOME_UNKNOWN);
        assertThat(failure(sequencer)).isEqualTo(Failure.UNAVAILABLE);
        sequencer.close();
        log.close();
    }

    /** A storage without cursors while the flag is set. */
    private static Storage unreadable(Storage storage, AtomicBoolean flag) {
        return (Storage)
                Proxy.newProxyInstance(
                        Storage.class.getClassLoader(),
                        new Class<?>[] {Storage.class},
                        (_, method, arguments) -> {
                            if (flag.get() && method.getName().equals("cursor")) {
                                throw new IllegalStateException("cannot be read");
                            }
                            try {
                                return method.invoke(storage, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getTargetException();
                            }
                        });
    }

    private static @Nullable Failure failure(Sequencer sequencer) {
        var verdict = new CompletableFuture<Proposal.Verdict>();
        var changes = java.util.Map.<Key, Change>of(KEY, new Change.Put(new byte[1]));
        sequencer.submit(
                new Proposal(
                        Proposal.Reads.NONE,
                        new Proposal.Writes(changes, List.of(), java.util.Set.of(), List.of(), 10),
                        verdict::complete));
        return verdict.join() instanceof Proposal.Verdict.Failed(var failed)
                ? failed.failure()
                : null;
    }
}
