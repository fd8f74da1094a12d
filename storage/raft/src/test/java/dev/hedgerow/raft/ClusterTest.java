package dev.hedgerow.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers in one process, with their logs on disk and their requests over TCP. */
@SystemTier
class ClusterTest {
    private static final Subspace ROWS = new Subspace(100, "rows");
    private static final int MEMBERS = 3;

    @TempDir private Path folder;
    private TestCluster cluster;

    @BeforeEach
    void start() {
        cluster = new TestCluster(folder);
        cluster.found(MEMBERS);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private long number(Store store, String key) {
        try (var now = cluster.ready(store)) {
            return now.get(ROWS.key(key)).orElseThrow().tuple().number(0);
        }
    }

    private List<Long> counts(Store store) {
        var counts = new ArrayList<Long>();
        try (var now = cluster.ready(store)) {
            now.stream(KeyRange.prefix(ROWS, Tuple.of("client")))
                    .forEach(entry -> counts.add(entry.tuple().number(0)));
        }
        return counts;
    }

    private static void write(Store store, String key, long number) {
        write(store, TestCluster.PATIENT, key, number);
    }

    private static void write(Store store, TransactionOptions options, String key, long number) {
        store.transact(
                        options,
                        tx -> {
                            tx.put(ROWS.key(key), Tuple.of(number));
                            return number;
                        })
                .committed();
    }

    @Test
    void everyMemberReadsWhatAnotherOneHasWritten() {
        for (int i = 0; i < 30; i++) {
            write(cluster.store(i % MEMBERS), "row", i);
            for (Store reader : cluster.stores()) {
                assertThat(number(reader, "row")).isEqualTo(i);
            }
        }
    }

    @Test
    void valuesThatNeedSeveralEntriesAreWritten() {
        var value = new byte[900_000];
        value[899_999] = 7;
        cluster.store(0)
                .transact(
                        TestCluster.PATIENT,
                        tx -> {
                            for (int i = 0; i < 10; i++) {
                                tx.put(ROWS.key("large", i), value);
                            }
                            return 0;
                        })
                .committed();
        try (var now = cluster.ready(cluster.store(1))) {
            assertThat(now.stream(KeyRange.all(ROWS)))
                    .hasSize(10)
                    .allMatch(entry -> entry.value()[899_999] == 7);
        }
    }

    @Test
    void bulkLoadReachesEveryMember() {
        int count = 20_000;
        Store loader = cluster.store(1);
        KeyRange range = KeyRange.prefix(ROWS, Tuple.of("loaded"));
        try (var load = loader.bulkLoad(List.of(range))) {
            for (int i = 0; i < count; i++) {
                load.put(ROWS.key("loaded", i * 7L % count), Tuple.of(i).encode());
            }
            load.finish();
            loader.transact(
                            TestCluster.PATIENT,
                            tx -> {
                                tx.publish(load);
                                return 0;
                            })
                    .committed();
        }
        for (Store store : cluster.stores()) {
            try (var now = cluster.ready(store)) {
                assertThat(now.stream(range)).hasSize(count);
            }
        }
    }

    @Test
    @LongTier
    void incrementsAreCountedOnceAlthoughMembersStopAndStartAgain() {
        int clients = 4;
        int each = 150;
        var running = new ArrayList<Task<?>>();
        for (int client = 0; client < clients; client++) {
            Store store = cluster.store(client % 2);
            var own = ROWS.key("client", client);
            running.add(
                    Task.start(
                            cluster.environment.threads(),
                            "client",
                            () -> {
                                for (int i = 0; i < each; i++) {
                                    store.transact(
                                                    TestCluster.PATIENT,
                                                    tx -> {
                                                        long now =
                                                                tx.get(own)
                                                                        .map(entry ->
                                                                                entry.tuple()
                                                                                        .number(0))
                                                                        .orElse(0L);
                                                        tx.put(own, Tuple.of(now + 1));
                                                        return now;
                                                    })
                                            .committed();
                                }
                            }));
        }
        cluster.close(2);
        cluster.open(2);
        running.forEach(Task::await);
        assertThat(counts(cluster.store(2))).hasSize(clients).containsOnly((long) each);
        // the two others must elect a new leader if the first one leads
        cluster.close(0);
        write(cluster.store(1), "after", 1);
        assertThat(number(cluster.store(2), "after")).isEqualTo(1);
        cluster.open(0);
        assertThat(counts(cluster.store(0))).hasSize(clients).containsOnly((long) each);
    }

    @Test
    void K13_memberWithoutAMajorityRefusesReadsAndWritesInTime() {
        Store alone = cluster.store(0);
        write(alone, "row", 1);
        cluster.close(1);
        cluster.close(2);
        // a leader answers reads until its lease ends
        Eventually.holds(() -> assertThat(alone.leadership().hasLease()).isFalse());
        long begun = cluster.environment.clock().nanos();
        assertNotReady(alone::snapshot);
        assertNotReady(() -> write(alone, TransactionOptions.DEFAULT, "row", 2));
        assertThat(Duration.ofNanos(cluster.environment.clock().nanos() - begun))
                .isLessThan(Duration.ofSeconds(20));
        cluster.open(1);
        try (var now = cluster.ready(alone)) {
            assertThat(now.get(ROWS.key("row")).orElseThrow().tuple().number(0)).isEqualTo(1);
        }
    }

    /** As Ratis leaves the file if the disk is full while the server votes. */
    @Test
    void K14_memberThatLostItsVoteContinuesInATermInWhichItCannotHaveVoted() throws IOException {
        write(cluster.store(0), "row", 1);
        Path vote = cluster.log(1).resolve(cluster.group().toString()).resolve("current/raft-meta");
        for (int i = 0; i < 2; i++) {
            cluster.close(1);
            Files.writeString(vote, "");
            cluster.open(1);
            write(cluster.store(0), "row", i);
            assertThat(number(cluster.store(1), "row")).isEqualTo(i);
            // each skip counts from the term at the server's start, whatever elections have
            // followed
            assertThat(cluster.leader().status().term())
                    .isGreaterThanOrEqualTo((i + 1) * VoteFile.TERMS_SKIPPED);
        }
    }

    private static void assertNotReady(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.NOT_READY));
    }
}
