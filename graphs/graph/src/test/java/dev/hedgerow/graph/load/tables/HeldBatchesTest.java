package dev.hedgerow.graph.load.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.graph.FirstLoad;
import dev.hedgerow.graph.load.rows.LoadMemory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HeldBatchesTest {
    private static final int BYTES_MAX = 1 << 20;

    /** A vector with one letter has arrays that are 40 times as large. */
    @Test
    void smallBatchesPayForTheRoomOfTheirVectors() {
        var sorted = new ArrayList<RowBatch>();
        long allocated = 0;
        try (var held =
                new HeldBatches(
                        new LoadMemory(FirstLoad.Host.NONE, BYTES_MAX),
                        true,
                        (batch, _) -> sorted.add(batch))) {
            int count = 0;
            for (; allocated <= BYTES_MAX; count++) {
                var values = new HashMap<String, RawVector>();
                for (int column = 0; column < 20; column++) {
                    var vector = new RawVector("c" + column);
                    vector.add("x");
                    values.put(vector.name(), vector);
                    allocated += vector.text().length;
                }
                held.add(
                        new RowBatch(
                                "f",
                                new long[] {count},
                                "A",
                                values,
                                Optional.empty(),
                                List.of(),
                                List.of()),
                        0);
            }

            assertThat(held.holds()).isFalse();
            assertThat(sorted).hasSize(count);
        }
    }
}
