package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskBudgetTest {
    private static final long MIB = 1 << 20;

    @TempDir Path data;
    private final AtomicLong free = new AtomicLong(DiskBudget.FLOOR + 128 * MIB);
    private DiskBudget budget;

    @BeforeEach
    void open() {
        budget = DiskBudget.open(data, free::get);
    }

    @AfterEach
    void close() {
        budget.close();
    }

    /** Writes until the claim is refused, and returns the MiB. */
    private long fill(DiskClaim claim) {
        for (long written = 0; ; written++) {
            try {
                claim.add(MIB);
            } catch (IOException e) {
                assertThat(HedgerowException.ofFile(e, "").failure()).isEqualTo(Failure.DISK_FULL);
                return written;
            }
            free.addAndGet(-MIB);
            claim.settle();
        }
    }

    @Test
    void sharedFilesStopBeforeTheReserve() {
        assertThat(fill(DiskClaim.shared(data.resolve("a/b")))).isEqualTo(128);
        assertThat(budget.admitsStore(free::get)).isTrue();
    }

    @Test
    void bytesThatAreNotWrittenYetAreNotGrantedTwice() throws IOException {
        try (var first = DiskClaim.shared(data)) {
            first.add(100 * MIB);
            assertThatIOException()
                    .isThrownBy(() -> DiskClaim.shared(data).add(100 * MIB))
                    .withMessageContaining("100 MiB");
        }
        DiskClaim.shared(data).add(100 * MIB);
    }

    @Test
    void tenantWithManyTokensLeavesRoomForAnother() {
        budget.shareByTenant(() -> false);
        long taken = 0;
        for (int token = 0; token < 20; token++) {
            taken += fill(DiskClaim.of("greedy/" + token, data));
        }

        assertThat(taken).isEqualTo(72);
        assertThat(fill(DiskClaim.of("quiet/1", data))).isEqualTo(12);
        assertThat(fill(DiskClaim.shared(data))).isEqualTo(44);
    }

    @Test
    void deletedFilesReturnToTheirAccount() throws IOException {
        var claim = DiskClaim.of("a/1", data);
        long written = fill(claim);
        free.addAndGet(written * MIB);
        claim.measure();

        assertThat(fill(DiskClaim.of("a/2", data))).isEqualTo(written);
    }

    @Test
    void onlyTheStoreDeletesCachesThatAreInUse() {
        List<Boolean> calls = new ArrayList<>();
        budget.add((alsoUsed, _) -> {
            calls.add(alsoUsed);
            free.addAndGet(alsoUsed ? MIB : 0);
        });
        free.set(DiskBudget.RESERVE - 1);

        assertThat(fill(DiskClaim.of("a/1", data))).isZero();
        assertThat(calls).containsOnly(false);
        assertThat(budget.admitsStore(free::get)).isTrue();
    }

    @Test
    void storeOfATemporaryDatabaseIsChargedToItsImport() throws IOException {
        free.set(DiskBudget.FLOOR + 2 * MIB);
        Path inner = Files.createDirectories(data.resolve("import/database"));
        try (var claim = DiskClaim.of("a/1", data.resolve("import"));
                var temporary = DiskBudget.open(inner, free::get)) {
            var _ =
                    claim.bind(() -> {
                        temporary.chargeToBoundClaim();
                        return true;
                    });
            assertThat(temporary.admitsStore(free::get)).isTrue();
            Files.write(inner.resolve("table"), new byte[1 << 20]);
            free.addAndGet(-MIB);

            assertThat(temporary.admitsStore(free::get)).isFalse();
        }
    }
}
