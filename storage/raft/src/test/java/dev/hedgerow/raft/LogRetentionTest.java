package dev.hedgerow.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class LogRetentionTest {
    private static final Subspace ROWS = new Subspace(100, "rows");
    private static final long PART = LogRetention.PART_BYTES;

    @Test
    void heldLogKeepsMoreUpToALimit() {
        var isHeld = new AtomicBoolean(true);
        var retention = new LogRetention(PART, isHeld::get, () -> Long.MAX_VALUE);
        var newest = new LogPosition(1, LogRetention.HOLD_FACTOR + 2);
        for (int index = 1; index <= newest.index(); index++) {
            retention.applied(new LogPosition(1, index), PART);
        }

        assertThat(retention.drop(() -> newest).index()).isEqualTo(2);
        isHeld.set(false);
        assertThat(retention.drop(() -> newest).index()).isEqualTo(newest.index() - 1);
    }

    @Test
    void holdDoesNotFillTheDisk() {
        var retention = new LogRetention(PART, () -> true, () -> LogRetention.HOLD_ROOM_MIN - 1);
        for (int index = 1; index <= 4; index++) {
            retention.applied(new LogPosition(1, index), PART);
        }

        assertThat(retention.drop(() -> new LogPosition(1, 4)).index()).isEqualTo(3);
    }

    @Test
    @Timeout(60)
    void holdReachesAllMembers(@TempDir Path folder) {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(3);
            cluster.ready(cluster.store(0)).close();
            assertThat(cluster.ratis(1).isHeld()).isFalse();

            cluster.groups(0).holdLogs(Duration.ofHours(1));

            while (!IntStream.range(0, 3).allMatch(member -> cluster.ratis(member).isHeld())) {
                cluster.environment.clock().sleep(Duration.ofMillis(5));
            }
        }
    }

    @Test
    @LongTier
    void logOfAMemberThatOftenRestartsDoesNotGrow(@TempDir Path folder) throws IOException {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(1);
            for (int run = 0; run < 6; run++) {
                // less than a process needs to drop any entry
                writeMegabytes(cluster.store(0), run, 7);
                cluster.close(0);
                cluster.open(0);
            }

            assertThat(logBytes(cluster)).isLessThan(3 * PART);
            assertThat(
                            LogSegments.firstIndexIn(
                                            cluster.log(0).resolve(cluster.group() + "/current"))
                                    .orElseThrow())
                    .isPositive();
            try (var now = cluster.ready(cluster.store(0))) {
                assertThat(now.get(ROWS.key(0, 0))).isPresent();
            }
        }
    }

    private static void writeMegabytes(Store store, int run, int megabytes) {
        for (int i = 0; i < 2 * megabytes; i++) {
            int row = i;
            store.transact(
                            TestCluster.PATIENT,
                            tx -> {
                                tx.put(ROWS.key(run, row), new byte[500_000]);
                                return row;
                            })
                    .committed();
        }
    }

    private static long logBytes(TestCluster cluster) throws IOException {
        long bytes = 0;
        try (var segments =
                Files.newDirectoryStream(
                        cluster.log(0).resolve(cluster.group() + "/current"), "log_*")) {
            for (Path segment : segments) {
                bytes += Files.size(segment);
            }
        }
        return bytes;
    }
}
