package dev.hedgerow.cypher.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class BatchTest {
    private static final String LONG = "a".repeat(1 << 20);

    private final Batch batch = new Batch(1, Batch.CAPACITY, _ -> {});

    private int fill(Supplier<Object> values) {
        batch.reuse();
        int size = 0;
        while (batch.hasRoom(size)) {
            batch.values(0)[size++] = values.get();
        }
        batch.setSize(size);
        return size;
    }

    @Test
    void largeValuesEndABatchUnlessItsRowsShareThem() {
        assertThat(fill(() -> LONG.concat("b"))).isEqualTo(5);
        assertThat(fill(() -> LONG)).isEqualTo(Batch.CAPACITY);
    }

    @Test
    void largeValuesDoNotStayBehindTheRowsOfAShorterBatch() {
        var _ = fill(() -> LONG.concat("b"));

        batch.reuse();

        assertThat(batch.values(0)).containsOnlyNulls();
    }
}
