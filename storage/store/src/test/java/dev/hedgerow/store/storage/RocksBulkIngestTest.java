package dev.hedgerow.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.disk.Durability;
import dev.hedgerow.disk.KeyedBytes;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Small ingests are batches, and large ones files. */
final class RocksBulkIngestTest {
    @TempDir Path folder;

    private static KeyedBytes row(int number) {
        return new KeyedBytes(
                ByteBuffer.allocate(Integer.BYTES).putInt(number).array(), new byte[1000]);
    }

    @Test
    void smallIngestsAddNoFiles() {
        try (var storage = new RocksStorage(folder, 32 << 20)) {
            for (int number = 0; number < 20; number++) {
                try (var ingest = storage.stage("small")) {
                    ingest.ingest(List.of(row(number)).iterator());
                }
            }

            assertThat(storage.liveTables()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void heldAndSpilledRowsAreDurableOnlyOnceIngested(Durability durability) {
        List<KeyedBytes> rows =
                IntStream.range(0, 3000).mapToObj(RocksBulkIngestTest::row).toList();
        try (var storage = new RocksStorage(folder, 32 << 20, durability);
                var ingest = storage.stage("both");
                var small = ingest.lane();
                var large = ingest.lane()) {
            small.add(rows.subList(0, 10));
            large.add(rows.subList(10, 500));
            large.add(rows.subList(500, rows.size()));
            assertThat(rows).noneMatch(row -> storage.read(row.key()).isPresent());

            large.ingest();
            small.ingest();

            assertThat(rows).allMatch(row -> storage.readDurable(row.key()).isPresent());
        }
    }
}
